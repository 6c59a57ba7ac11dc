import type { ByteString, Clock, Logger, Millis } from "@holdfast/base";
import { phasesOf, type RequestDescription, type RequestTimes } from "./measured-request.ts";

/**
 * The limit for log lines about slow requests. The next line has the number of those that were left
 * out.
 */
const LINES_PER_SECOND = 5;
/** The log has only the beginning of a longer prefix, in bytes. */
const PREFIX_BYTES_MAX = 256;
/** The leading parts of a key that are too short for a secret. */
const SHORT_PARTS = /^(?:[^/:]{0,15}[/:])+/;

/** Logs requests that take long, with the time of each phase (docs/guides/troubleshoot.md). */
export class SlowRequests {
  /** Requests that take at least this long are slow, in ms. */
  limitMs: Millis;
  readonly #clock: Clock;
  readonly #logger: Logger;
  #count = 0;
  #secondEnds: Millis = 0;
  #lines = 0;
  #omitted = 0;

  constructor(clock: Clock, logger: Logger, limitMs: Millis) {
    this.#clock = clock;
    this.#logger = logger;
    this.limitMs = limitMs;
  }

  /** The number of slow requests since the start. */
  get count(): number {
    return this.#count;
  }

  /** Counts a slow request that a keyspace has logged itself. */
  countOfKeyspace(): void {
    this.#count++;
  }

  /**
   * Call this when a slow request has ended.
   *
   * @param failure Why the request failed.
   * @param describe Called only if the request gets a line in the log.
   */
  ended(
    times: RequestTimes,
    failure: string | undefined,
    describe: () => RequestDescription,
  ): void {
    const now = this.#clock.now();
    this.#count++;
    if (now >= this.#secondEnds) {
      this.#secondEnds = now + 1000;
      this.#lines = 0;
    }
    if (this.#lines === LINES_PER_SECOND) {
      this.#omitted++;
      return;
    }
    this.#lines++;
    const { method, operations, keyOf, client } = describe();
    this.#logger.warn(
      {
        code: "slow-request",
        method,
        operations,
        prefix: prefixOf(keyOf(0) ?? ""),
        client: client.name || undefined,
        user: client.user || undefined,
        from: client.host,
        port: client.port || undefined,
        ...durationsOf(times, now),
        why: failure,
        omitted: this.#omitted || undefined,
      },
      "slow request",
    );
    this.#omitted = 0;
  }
}

/** Omits the last part of a key, which may be a secret such as a session ID. */
function prefixOf(key: ByteString): ByteString | undefined {
  return SHORT_PARTS.exec(key.slice(0, Math.min(key.length - 1, PREFIX_BYTES_MAX)))?.[0];
}

/** Returns the duration of the request and of each phase that it has ended, in whole ms. */
function durationsOf(times: RequestTimes, now: Millis): Readonly<Record<string, Millis>> {
  const phases = phasesOf(times, now).map(({ name, from, to }) => [
    `${name}Ms`,
    Math.round(to - from),
  ]);
  return { totalMs: Math.round(now - times.since), ...Object.fromEntries(phases) };
}
