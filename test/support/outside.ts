import { AsyncLocalStorage } from "node:async_hooks";

/**
 * Runs a call as concurrent code would, outside the transaction or lock function that the caller is
 * in. One client can then play both the function and its rival.
 */
export const outside: <Result>(call: () => Result) => Result = AsyncLocalStorage.snapshot();
