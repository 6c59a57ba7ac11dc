import * as timers from "node:timers";

// Connections must also close while a test of an application fakes the timers.
const { setImmediate } = timers;

/**
 * Runs code that cancels gRPC calls, closes a client or stops a server in the next event-loop
 * iteration.
 *
 * Otherwise it can hang the HTTP/2 module of Node.js 20, and the event loop never runs again. The
 * linter rejects cancellations outside this function.
 */
export function endLater(end: () => void): void {
  setImmediate(end);
}
