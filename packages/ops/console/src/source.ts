import { messageOf } from "@holdfast/base";
import { RequestFailure } from "./request-failure.ts";

/** What a view knows about its data. Only a live value may be shown without a warning. */
export type Source<Value> =
  | { readonly state: "loading"; readonly value?: undefined }
  | { readonly state: "live"; readonly value: Value; readonly readAt?: number }
  | {
      readonly state: "stale";
      readonly value: Value;
      readonly reason: string;
      /** When the value was last live, in ms since 1970; missing if that is unknown. */
      readonly readAt?: number | undefined;
    }
  | {
      readonly state: "failed";
      readonly value?: undefined;
      readonly reason: string;
      readonly status?: number | undefined;
    };

export const LOADING: Source<never> = { state: "loading" };

/** The shortest pause between a response and the next request, in ms. */
const POLL_MS = 1_000;
/** A value becomes stale if its refresh takes this much longer than usual, in ms. */
const OVERDUE_MS = 3_000;

export interface PollOptions<Value> {
  /** Lengthens the pause after a response. */
  readonly pauseMsAfter?: (value: Value) => number;
  /** Returns why a response is stale as soon as it arrives; `undefined` if it is live. */
  readonly whyStale?: (value: Value) => string | undefined;
}

/**
 * Repeats a request, and passes each change of the source to `update`. Returns a function that
 * stops the polling, and aborts the signal of the request.
 */
export function poll<Value>(
  ask: (signal: AbortSignal) => Promise<Value>,
  update: (change: (last: Source<Value>) => Source<Value>) => void,
  { pauseMsAfter, whyStale }: PollOptions<Value> = {},
): () => void {
  const stopped = new AbortController();
  let timer: ReturnType<typeof setTimeout> | undefined;
  let usualMs = 0;
  const next = async (): Promise<void> => {
    const began = performance.now();
    const overdue = (): void => update((last) => staled(last, "the node is not responding"));
    timer = setTimeout(overdue, OVERDUE_MS + usualMs);
    const [result] = await Promise.allSettled([ask(stopped.signal)]);
    if (stopped.signal.aborted) return;
    clearTimeout(timer);
    let pauseMs = POLL_MS;
    if (result.status === "fulfilled") {
      const { value } = result;
      const reason = whyStale?.(value);
      usualMs = performance.now() - began;
      pauseMs = Math.max(pauseMs, pauseMsAfter?.(value) ?? 0);
      update(() =>
        reason === undefined
          ? { state: "live", value, readAt: Date.now() }
          : { state: "stale", value, reason },
      );
    } else update((last) => afterFailure(last, result.reason));
    timer = setTimeout(() => void next(), pauseMs);
  };
  void next();
  return () => {
    stopped.abort();
    clearTimeout(timer);
  };
}

function staled<Value>(last: Source<Value>, reason: string): Source<Value> {
  return last.state === "live" || last.state === "stale"
    ? { ...last, state: "stale", reason }
    : last;
}

/** A rejection discards the value, because the user may have lost the permission to see it. */
function afterFailure<Value>(last: Source<Value>, failure: unknown): Source<Value> {
  const reason = messageOf(failure);
  if (!(failure instanceof RequestFailure)) return { state: "failed", reason };
  return last.value === undefined || failure.isRejection
    ? { state: "failed", reason, status: failure.status }
    : staled(last, reason);
}
