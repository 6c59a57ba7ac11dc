import { checkFields, type Fields, RECORD, rule } from "./fields.ts";
import { invalidArgument } from "./request-error.ts";

/** Client limits and timeouts. The defaults are {@link CLIENT_LIMITS}. */
export interface ClientLimits {
  /** Maximum number of operations in flight (decision 29). A node may set a lower limit. */
  readonly window: number;
  /** Maximum size of the writes in flight, and of the reads in flight. */
  readonly inFlightBytesMax: number;
  /** Maximum number of queued writes, and of queued reads; further ones fail with `OVERLOADED`. */
  readonly queueOperationsMax: number;
  /**
   * Maximum size of the queued writes, and of the queued reads; further ones fail with
   * `OVERLOADED`.
   */
  readonly queueBytesMax: number;
  /** Maximum number of operations in one frame. */
  readonly batchOperationsMax: number;
  /**
   * Maximum size of one frame, unless a single operation is larger. The default fits into the 1 MiB
   * that nginx allows for a stream.
   */
  readonly batchBytesMax: number;
  /**
   * Maximum size of one operation; a larger one fails with `REQUEST_TOO_LARGE`. The client also
   * learns the node's limit, which is usually lower.
   */
  readonly operationBytesMax: number;
  /**
   * Maximum memory of the unread changes of all watches, besides the response that each consumer
   * has started. Watches fetch further changes when their consumers get to them.
   */
  readonly watchBytesMax: number;
  /** Maximum number of known addresses. */
  readonly addressesMax: number;
  /** Timeout for opening a stream, in ms. */
  readonly openMs: number;
  /**
   * The client moves to another node if requests are pending and the current one has sent nothing
   * for this long, in ms. Large writes get this time for each 512 KiB, up to half of any timeout.
   */
  readonly stallMs: number;
  /**
   * Retry backoff, in ms: it doubles from `min` up to `max`, and half of it is jitter.
   */
  readonly backoffMs: { readonly min: number; readonly max: number };
  /**
   * A session that was idle for this long, in ms, may have expired: the client replaces it before
   * the next write.
   */
  readonly sessionIdleMs: number;
  /**
   * After an outage of this length, in ms, calls that need a quorum fail fast until the quorum
   * is back.
   */
  readonly outageMs: number;
  /** How long `close` waits for the functions of `withLock` and `lead`, and for jobs, in ms. */
  readonly closeMs: number;
}

export const CLIENT_LIMITS: ClientLimits = Object.freeze({
  window: 8192,
  inFlightBytesMax: 16 * 1024 * 1024,
  queueOperationsMax: 65_536,
  queueBytesMax: 64 * 1024 * 1024,
  batchOperationsMax: 1024,
  batchBytesMax: 512 * 1024,
  operationBytesMax: 63 * 1024 * 1024,
  watchBytesMax: 16 * 1024 * 1024,
  addressesMax: 64,
  openMs: 1500,
  stallMs: 1500,
  backoffMs: Object.freeze({ min: 50, max: 500 }),
  sessionIdleMs: 600_000,
  outageMs: 5000,
  closeMs: 5000,
});

const LIMIT = rule("a number of at least 1", (value) => typeof value === "number" && value >= 1);
const LIMIT_FIELDS = Object.fromEntries(
  Object.keys(CLIENT_LIMITS).map((name) => [name, name === "backoffMs" ? RECORD : LIMIT]),
);
const BACKOFF_FIELDS: Fields<ClientLimits["backoffMs"]> = { min: LIMIT, max: LIMIT };

/**
 * Returns {@link CLIENT_LIMITS} with the given changes.
 *
 * @throws RequestError `INVALID_ARGUMENT`
 */
export function toLimits(given: Partial<ClientLimits> = {}): ClientLimits {
  checkFields("limits", given, LIMIT_FIELDS);
  const { backoffMs = CLIENT_LIMITS.backoffMs } = given;
  checkFields("backoffMs", backoffMs, BACKOFF_FIELDS);
  const { min, max } = backoffMs;
  if (!(min <= max)) throw invalidArgument("backoffMs needs `min` and `max`, with min <= max");
  const changes = Object.entries(given).filter(([, value]) => value !== undefined);
  return Object.freeze({
    ...CLIENT_LIMITS,
    ...Object.fromEntries(changes),
    backoffMs: { min, max },
  });
}
