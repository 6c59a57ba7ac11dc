import type { Millis } from "@holdfast/base";

export interface AdmissionLimits {
  /**
   * If requests take longer than this on average, in ms, the node serves fewer at a time.
   *
   * @default 500
   */
  readonly serviceMs: Millis;
  /**
   * Approximate maximum time that a request waits for its turn in an overloaded node, in ms.
   * Requests that would wait longer are rejected.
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
  readonly inFlightMin: number;
  /**
   * Number of requests that a new node serves at a time, until it has measured how long they take.
   *
   * @default 64
   */
  readonly inFlightInitial: number;
  /**
   * Maximum number of requests that the node serves at a time.
   *
   * @default 16384
   */
  readonly inFlightMax: number;
  /**
   * Further requests wait while those that the node serves have this size, in bytes.
   *
   * @default 16777216 (16 MiB)
   */
  readonly inFlightBytesMax: number;
  /**
   * Until requests miss their deadlines in the queue, up to this many may wait for longer than
   * `waitMs`. That does not apply to background requests.
   *
   * @default 16384
   */
  readonly burst: number;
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
  inFlightMin: 16,
  inFlightInitial: 64,
  inFlightMax: 16_384,
  inFlightBytesMax: 16 * 1024 * 1024,
  burst: 16_384,
  waitingMax: 65_536,
  waitingBytesMax: 64 * 1024 * 1024,
});
