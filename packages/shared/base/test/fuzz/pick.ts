import { below, type Random } from "@holdfast/base";

/** Returns a random item. There must be at least one. */
export function pick<Item>(random: Random, items: readonly Item[]): Item {
  return items[below(random, items.length)] as Item;
}
