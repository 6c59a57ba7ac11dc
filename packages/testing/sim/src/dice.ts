import { below, type Random, SeededRandom } from "@holdfast/base";

/** Random values from one of the {@link RandomStreams}. */
export class Dice {
  readonly #random: Random;

  constructor(random: Random) {
    this.#random = random;
  }

  get random(): Random {
    return this.#random;
  }

  /** An integer in `[0, limit)`. */
  below(limit: number): number {
    return below(this.#random, limit);
  }

  /** An integer in `[min, max]`. */
  between(min: number, max: number): number {
    return min + this.below(max - min + 1);
  }

  /** A number in `[0, 1)`. */
  fraction(): number {
    return this.#random.uint32() / 0x1_0000_0000;
  }

  chance(probability: number): boolean {
    return this.fraction() < probability;
  }

  /** An exponentially distributed number. */
  exponential(mean: number): number {
    return -Math.log(1 - this.fraction()) * mean;
  }

  /** Uniformly distributed on a logarithmic scale. */
  logarithmic(min: number, max: number): number {
    return min * (max / min) ** this.fraction();
  }

  pick<Item>(items: readonly [Item, ...Item[]]): Item;
  pick<Item>(items: readonly Item[]): Item | undefined;
  pick<Item>(items: readonly Item[]): Item | undefined {
    return items[this.below(items.length)];
  }

  shuffled<Item>(items: readonly Item[]): Item[] {
    const rest = [...items];
    const order: Item[] = [];
    while (rest.length > 0) order.push(...rest.splice(this.below(rest.length), 1));
    return order;
  }
}

/**
 * Named streams of random numbers from one seed. An additional draw in one stream does not change
 * the others.
 */
export class RandomStreams {
  readonly #seed: number;
  readonly #streams = new Map<string, Dice>();

  constructor(seed: number) {
    this.#seed = seed;
  }

  stream(name: string): Dice {
    const known = this.#streams.get(name);
    if (known !== undefined) return known;
    const dice = new Dice(new SeededRandom(streamSeed(this.#seed, name)));
    this.#streams.set(name, dice);
    return dice;
  }
}

/** Combines the seed with the FNV-1a hash of the name. */
function streamSeed(seed: number, name: string): number {
  let hash = 0x811c9dc5 ^ (seed >>> 0);
  for (let at = 0; at < name.length; at++) {
    hash = Math.imul(hash ^ name.charCodeAt(at), 0x01000193) >>> 0;
  }
  return (Math.floor(seed) % 0x20_0000) * 0x1_0000_0000 + hash;
}
