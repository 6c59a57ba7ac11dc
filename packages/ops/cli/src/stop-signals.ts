import { addAbortListener } from "node:events";
import { isatty } from "node:tty";
import { STOP_MESSAGE, SystemClock } from "@holdfast/base/node";
import { statusAfterSignal } from "./exit-codes.ts";

/**
 * npm forwards a signal that this process has already received. The copy arrives within this time,
 * in ms.
 */
const DUPLICATE_MS = 1000;

const STOP_SIGNALS = ["SIGINT", "SIGTERM", "SIGHUP"] as const;

/** Handlers for the signals that end a process. */
export interface StopActions {
  /** Called for the first signal. */
  readonly stop: (signal: string) => void;
  /**
   * Called for another signal at least a second later, to end the process at once (decision 34). An
   * earlier one may be a duplicate that npm has forwarded.
   */
  readonly force: () => void;
  /**
   * Called for SIGHUP, unless the terminal of this process has closed. Default: SIGHUP is a stop
   * signal.
   */
  readonly reload?: (() => void) | undefined;
}

/** Listens to the signals that end a process. Returns a function that stops listening. */
export function watchStopSignals(actions: StopActions): () => void {
  const stopping = signalHandler(actions, () => performance.now());
  const terminals = [0, 1, 2].filter((fd) => isatty(fd));
  const handler = (signal: string): void => {
    const hasTerminals = terminals.every((fd) => isatty(fd));
    if (signal === "SIGHUP" && actions.reload !== undefined && hasTerminals) actions.reload();
    else stopping(signal);
  };
  const onMessage = (message: unknown): void => {
    if (message === STOP_MESSAGE) stopping("SIGTERM");
  };
  for (const signal of STOP_SIGNALS) process.on(signal, handler);
  process.on("message", onMessage);
  return () => {
    process.off("message", onMessage);
    for (const signal of STOP_SIGNALS) process.off(signal, handler);
  };
}

/**
 * Distinguishes a second signal from a duplicate of the first. `now` is a monotonic clock, in ms.
 */
export function signalHandler(actions: StopActions, now: () => number): (signal: string) => void {
  let firstAt: number | undefined;
  return (signal) => {
    if (firstAt === undefined) {
      firstAt = now();
      actions.stop(signal);
    } else if (now() - firstAt >= DUPLICATE_MS) {
      actions.force();
    }
  };
}

/**
 * The first stop signal aborts the AbortSignal `signal`. Another one at least a second later ends
 * the process at once. Disposal stops listening to the signals.
 */
export interface StopWait extends Disposable {
  readonly signal: AbortSignal;
  /** Waits for a signal; resolves with false after `ms`. */
  within(ms: number): Promise<boolean>;
  /** The exit status of a command that the signal has kept from doing its work. */
  exitStatus(): number;
}

export function listenForStopSignal(): StopWait {
  const controller = new AbortController();
  const { signal } = controller;
  let received: NodeJS.Signals = "SIGTERM";
  const remove = watchStopSignals({
    stop: (name) => {
      received = name as NodeJS.Signals;
      controller.abort();
    },
    force: () => process.exit(1),
  });
  return {
    signal,
    [Symbol.dispose]: remove,
    exitStatus: () => statusAfterSignal(received),
    async within(ms) {
      const { promise, resolve } = Promise.withResolvers<unknown>();
      // Unlike `setTimeout`, the clock accepts delays of more than 24 days.
      const cancel = new SystemClock().timer(ms, () => resolve(undefined));
      using _ = addAbortListener(signal, resolve);
      await promise;
      cancel();
      return signal.aborted;
    },
  };
}

/** Resolves when one of the signals has fired. */
export function untilAborted(...signals: readonly AbortSignal[]): Promise<void> {
  return new Promise((resolve) => {
    for (const signal of signals) {
      if (signal.aborted) resolve();
      else signal.addEventListener("abort", () => resolve(), { once: true });
    }
  });
}
