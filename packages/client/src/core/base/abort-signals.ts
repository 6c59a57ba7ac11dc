import type { AbortSignalLike, Cancel } from "@holdfast/protocol/runtime";

interface Subscribers {
  readonly callbacks: Set<() => void>;
  readonly listener: () => void;
}

const subscribers = new WeakMap<AbortSignalLike, Subscribers>();

/**
 * Calls `aborted` when the signal fires, unless it has fired already. All callbacks of a signal
 * share one listener, because Node.js warns of a leak at the eleventh, and takes linear time to add
 * one. The listener is removed with the last callback.
 */
export function onAbort(signal: AbortSignalLike | undefined, aborted: () => void): Cancel {
  if (signal === undefined || signal.aborted) return () => undefined;
  const { callbacks, listener } = subscribers.get(signal) ?? subscribe(signal);
  const cancel = (): void => {
    if (!callbacks.delete(callback) || callbacks.size > 0) return;
    subscribers.delete(signal);
    signal.removeEventListener("abort", listener);
  };
  const callback = (): void => {
    cancel();
    aborted();
  };
  callbacks.add(callback);
  return cancel;
}

function subscribe(signal: AbortSignalLike): Subscribers {
  const callbacks = new Set<() => void>();
  const listener = (): void => {
    for (const callback of callbacks) callback();
  };
  const added = { callbacks, listener };
  subscribers.set(signal, added);
  signal.addEventListener("abort", listener);
  return added;
}

/** A signal that follows others until it fires or is disposed of. */
export interface LinkedSignal extends Disposable {
  readonly signal: AbortSignal;
}

/**
 * Fires with the reason of the first source that fires. `AbortSignal.any` would leave a reference
 * in each source, which may live as long as the process.
 */
export function linkSignals(...sources: readonly (AbortSignal | undefined)[]): LinkedSignal {
  const linked = new AbortController();
  const unlink = (): void => {
    for (const cancel of cancels) cancel();
  };
  const follow = (): void => {
    const fired = sources.find((source) => source?.aborted);
    if (fired === undefined) return;
    unlink();
    linked.abort(fired.reason);
  };
  const cancels = sources.map((source) => onAbort(source, follow));
  follow();
  return { signal: linked.signal, [Symbol.dispose]: unlink };
}
