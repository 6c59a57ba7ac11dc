import { messageOf } from "@holdfast/base";

export interface EventuallyOptions {
  /** Time limit, in ms. Default: 30000. */
  readonly within?: number;
  /** Describes the condition for the error message. */
  readonly what?: string;
  /** The maximum retry backoff, in ms. Default: 200. */
  readonly pauseMsMax?: number;
}

const PAUSE_MS = { min: 5, max: 200 } as const;

/**
 * Retries `condition` until it returns a value other than `false` and `undefined`, without an
 * error.
 *
 * @throws Error after the time limit, with the last error as its cause.
 */
export async function eventually<Value>(
  condition: () => Promise<Value> | Value,
  { within = 30_000, what = "the condition", pauseMsMax = PAUSE_MS.max }: EventuallyOptions = {},
): Promise<Exclude<Value, false | undefined>> {
  const deadline = performance.now() + within;
  let lastFailure: unknown;
  for (let pauseMs: number = PAUSE_MS.min; ; pauseMs = Math.min(pauseMs * 2, pauseMsMax)) {
    try {
      const value = await condition();
      if (value !== false && value !== undefined) return value as Exclude<Value, false | undefined>;
      lastFailure = undefined;
    } catch (error) {
      lastFailure = error;
    }
    const left = deadline - performance.now();
    if (left <= 0) throw gaveUp(what, within, lastFailure);
    await pause(Math.min(pauseMs, left));
  }
}

function gaveUp(what: string, within: number, lastFailure: unknown): Error {
  const why = lastFailure === undefined ? "" : `: ${messageOf(lastFailure)}`;
  return new Error(`${what} did not hold within ${within} ms${why}`, { cause: lastFailure });
}

function pause(ms: number): Promise<void> {
  return new Promise((resolve) => {
    setTimeout(resolve, ms);
  });
}
