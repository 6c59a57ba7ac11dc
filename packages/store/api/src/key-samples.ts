import {
  type ByteString,
  type Clock,
  fromByteString,
  type Millis,
  type Random,
  toByteString,
} from "@holdfast/base";
import type { RequestDescription } from "./measured-request.ts";

/** A key or a prefix that clients requested often. */
export interface FrequentKey {
  readonly key: Uint8Array;
  readonly readsPerSecond: number;
  readonly writesPerSecond: number;
}

/**
 * The average number of samples per second under load. A 20 % share of the requests is then
 * measured to about one percent.
 */
const SAMPLES_PER_SECOND = 50;
/** Maximum number of samples. The next one replaces the oldest. */
const SAMPLES_MAX = 6_000;
/** Samples of a longer key have only its beginning, in bytes. */
const KEY_BYTES_MAX = 256;
/** The number of keys, and of prefixes, that {@link KeySamples.frequent} returns. */
const FREQUENT_MAX = 20;
const WINDOW_MS = 60_000;
/** A key with a smaller part of the requests is not frequent, and its rate would be inaccurate. */
const SHARE_MIN = 0.01;
/** A prefix is left out if one longer prefix or one key has more than this part of its requests. */
const SAME_SHARE = 0.9;

interface Sample {
  readonly key: ByteString;
  readonly kind: "read" | "write";
  readonly at: Millis;
  /** The number of operations that the sample stands for. */
  readonly weight: number;
}

/**
 * Finds the keys that clients request most. It looks at a few operations per second, so it costs
 * nearly nothing.
 */
export class KeySamples {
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

  /** Call this for each request, with the number of its operations. */
  requested(kind: "read" | "write", count: number, describe: () => RequestDescription): void {
    this.#left -= count;
    if (this.#left <= 0) this.#take(kind, count, describe());
  }

  /**
   * Returns the keys that clients requested most in the last minute, and the most frequent prefixes
   * that end with `/`.
   */
  frequent(): { readonly keys: readonly FrequentKey[]; readonly prefixes: readonly FrequentKey[] } {
    const now = this.#clock.now();
    const seconds = Math.min(WINDOW_MS, Math.max(1000, now - this.#startedAt)) / 1000;
    const keys = new Totals();
    const prefixes = new Totals();
    let requests = 0;
    for (const sample of this.#samples) {
      if (now - sample.at > WINDOW_MS) continue;
      requests += sample.weight;
      keys.add(sample.key, sample);
      for (let end = sample.key.indexOf("/"); end >= 0; end = sample.key.indexOf("/", end + 1)) {
        prefixes.add(sample.key.slice(0, end + 1), sample);
      }
    }
    const least = SHARE_MIN * requests;
    const contained = dominated(keys, prefixes);
    return {
      keys: keys.largest(seconds, ([, total]) => sum(total) >= least),
      prefixes: prefixes.largest(
        seconds,
        ([prefix, total]) => sum(total) >= least && !contained.has(prefix),
      ),
    };
  }

  #take(kind: "read" | "write", count: number, { keyOf }: RequestDescription): void {
    const at = this.#clock.now();
    this.#adapt(at);
    while (this.#left <= 0) {
      const key = keyOf(count - 1 + this.#left);
      if (key !== undefined) this.#add({ key: copyOf(key), kind, at, weight: this.#distance });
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

/** Returns the prefixes of which nearly all requests belong to one longer prefix or one key. */
function dominated(keys: Totals, prefixes: Totals): ReadonlySet<ByteString> {
  const found = new Set<ByteString>();
  for (const totals of [keys, prefixes]) {
    for (const [key, total] of totals.all) {
      const parent = key.slice(0, key.lastIndexOf("/", key.length - 2) + 1);
      const ofParent = prefixes.all.get(parent);
      if (ofParent !== undefined && parent !== key && sum(total) > SAME_SHARE * sum(ofParent)) {
        found.add(parent);
      }
    }
  }
  return found;
}

interface Total {
  read: number;
  write: number;
}

function sum({ read, write }: Total): number {
  return read + write;
}

/** The number of requests for each key. */
class Totals {
  readonly all = new Map<ByteString, Total>();

  add(key: ByteString, { kind, weight }: Sample): void {
    const total = this.all.get(key) ?? { read: 0, write: 0 };
    total[kind] += weight;
    this.all.set(key, total);
  }

  largest(
    seconds: number,
    isWanted: (entry: readonly [ByteString, Total]) => boolean,
  ): readonly FrequentKey[] {
    return [...this.all]
      .filter(isWanted)
      .sort(([, a], [, b]) => sum(b) - sum(a))
      .slice(0, FREQUENT_MAX)
      .map(([key, { read, write }]) => ({
        key: fromByteString(key),
        readsPerSecond: read / seconds,
        writesPerSecond: write / seconds,
      }));
  }
}
