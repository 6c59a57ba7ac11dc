import {
  type ByteString,
  type Clock,
  fromByteString,
  type Millis,
  type Random,
  toByteString,
} from "@holdfast/base";
import type { RequestClient, RequestDescription } from "./measured-request.ts";

/**
 * The average number of samples per second under load. A 20 % share of the requests is then
 * measured to about one percent.
 */
const SAMPLES_PER_SECOND = 50;
/** Maximum number of samples. The next one replaces the oldest. */
const SAMPLES_MAX = 6_000;
/** Samples of a longer key have only its beginning, in bytes. */
const KEY_BYTES_MAX = 256;
/** After this time without a sample, the distance belongs to a load that has ended, in ms. */
const STALE_MS = 2_000;

export interface Sample {
  /** `undefined` for an operation without a key, such as a lease grant. */
  readonly key: ByteString | undefined;
  readonly client: RequestClient;
  readonly kind: "read" | "write";
  readonly at: Millis;
  /** The number of operations that the sample stands for. */
  readonly weight: number;
}

/**
 * Keeps a sample of the operations, which shows the hottest keys and the busiest clients. It looks
 * at a few operations per second, so it costs nearly nothing.
 */
export class RequestSamples {
  readonly #clock: Clock;
  readonly #random: Random;
  readonly #startedAt: Millis;
  readonly #samples: Sample[] = [];
  #next = 0;
  /** The average distance of two samples, in operations. */
  #distance = 1;
  /** The number of operations until the next sample. */
  #left = 1;
  #secondBegan: Millis = 0;
  #taken = 0;
  /** The number of operations since `#secondBegan`. */
  #operations = 0;

  constructor(clock: Clock, random: Random) {
    this.#clock = clock;
    this.#random = random;
    this.#startedAt = clock.now();
  }

  /** Call this for each request, with the number of its operations and the time of its end. */
  requested(
    kind: "read" | "write",
    count: number,
    now: Millis,
    describe: () => RequestDescription,
  ): void {
    if (now - this.#secondBegan > STALE_MS) {
      this.#left = 1;
      this.#operations = 0;
    }
    this.#left -= count;
    if (this.#left <= 0) this.#take(kind, count, now, describe());
  }

  /** Returns the samples of the last `windowMs`, and the time that they cover. */
  ofLast(windowMs: Millis): { readonly samples: readonly Sample[]; readonly seconds: number } {
    const now = this.#clock.now();
    return {
      samples: this.#samples.filter(({ at }) => now - at <= windowMs),
      seconds: Math.min(windowMs, Math.max(1000, now - this.#startedAt)) / 1000,
    };
  }

  #take(
    kind: "read" | "write",
    count: number,
    at: Millis,
    { keyOf, client }: RequestDescription,
  ): void {
    this.#adapt(at);
    while (this.#left <= 0) {
      const key = keyOf(count - 1 + this.#left);
      this.#add({ key: key && copyOf(key), client, kind, at, weight: this.#distance });
      this.#operations += this.#distance;
      this.#taken++;
      // A burst after a quiet time must not replace all older samples.
      if (this.#taken % (2 * SAMPLES_PER_SECOND) === 0) this.#distance *= 2;
      // Random, so that clients which repeat a sequence of keys are measured correctly.
      this.#left += 1 + (this.#random.uint32() % (2 * this.#distance - 1));
    }
  }

  /** Chooses the distance of the samples after each second. */
  #adapt(now: Millis): void {
    const seconds = (now - this.#secondBegan) / 1000;
    if (seconds < 1) return;
    this.#distance = Math.max(1, Math.round(this.#operations / seconds / SAMPLES_PER_SECOND));
    this.#secondBegan = now;
    this.#taken = 0;
    this.#operations = 0;
  }

  #add(sample: Sample): void {
    this.#samples[this.#next] = sample;
    this.#next = (this.#next + 1) % SAMPLES_MAX;
  }
}

/** Copies the beginning of a key, because a part of a string keeps the whole string in memory. */
function copyOf(key: ByteString): ByteString {
  return toByteString(fromByteString(key.slice(0, KEY_BYTES_MAX)));
}
