import { useEffect, useState } from "preact/hooks";
import { gateway } from "./requests.ts";
import { LOADING, type PollOptions, poll, type Source } from "./source.ts";

/**
 * Polls the data of a view. Asks again at once if one of `inputs` or the gateway changes, and keeps
 * the last value meanwhile. So a component needs a new `key` to show something else.
 */
export function useSource<Value>(
  ask: (signal: AbortSignal) => Promise<Value>,
  inputs: readonly unknown[],
  options?: PollOptions<Value>,
): Source<Value> {
  const [source, update] = useState<Source<Value>>(LOADING);
  useEffect(() => poll(ask, update, options), [gateway.value, ...inputs]);
  return source;
}
