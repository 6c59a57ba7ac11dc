import type { Millis } from "@holdfast/base";

export interface AdmissionLimits {
  /**
   * If requests take longer than this on average, in ms, the node serves fewer at a time.
   *
   * @default 500
   */
  readonly serviceMs: Millis;
  /**
   * Approximate maximum time that a request waits for its turn, in ms. Requests that would wait
   * longer are refused.
   *
   * @default 500
   */
  readonly waitMs: Millis;
  /**
   * The node may always serve this many requests at a time, however long they take. It serves as
   * many critical requests in addition to others.
   *
   * @default 16
   */
  readonly underWayMin: number;
  /**
   * Number of requests that a new node serves at a time, until it has measured how long they take.
   *
   * @default 64
   */
  readonly underWayFirst: number;
  /**
   * Maximum number of requests that the node serves at a time.
   *
   * @default 16384
   */
  readonly underWayMax: number;
  /**
   * Clients may send this many requests at once, and the node accepts them all if it can serve them
   * within `burstMs`.
   *
   * @default 512
   */
  readonly burst: number;
  /**
   * Approximate maximum time that the requests of a burst wait, in ms. If requests have waited for
   * longer without a break, they are no burst.
   *
   * @default 1500
   */
  readonly burstMs: Millis;
  /**
   * Maximum number of requests that wait, however fast they are served.
   *
   * @default 65536
   */
  readonly waitingMax: number;
  /**
   * Maximum size of the keys and values of the requests that wait, in bytes.
   *
   * @default 67108864 (64 MiB)
   */
  readonly waitingBytesMax: number;
}

export const ADMISSION_LIMITS: AdmissionLimits = Object.freeze({
  serviceMs: 500,
  waitMs: 500,
  underWayMin: 16,
  underWayFirst: 64,
  underWayMax: 16_384,
  burst: 512,
  burstMs: 1_500,
  waitingMax: 65_536,
  waitingBytesMax: 64 * 1024 * 1024,
});
