import type { Dice } from "../dice.ts";

export type DirectedLink = readonly [from: number, to: number];
type Pair = readonly [number, number];

const SHAPES = ["halves", "isolate", "random", "ring"] as const;

/** Draws the links that a partition cuts. Half of the partitions cut them in one direction only. */
export function drawPartition(dice: Dice, machines: readonly number[]): readonly DirectedLink[] {
  const pairs = drawPairs(dice, machines);
  const direction = dice.pick(["both", "both", "to", "from"]);
  return pairs.flatMap(([a, b]): DirectedLink[] => {
    if (direction === "to") return [[a, b]];
    if (direction === "from") return [[b, a]];
    return [
      [a, b],
      [b, a],
    ];
  });
}

/** Whether one of these links is cut in one direction only. */
export function cutsOneWay(links: readonly DirectedLink[]): boolean {
  const cut = new Set(links.map(([from, to]) => `${from}>${to}`));
  return links.some(([from, to]) => !cut.has(`${to}>${from}`));
}

/** Draws the pairs of machines that a partition separates. */
function drawPairs(dice: Dice, machines: readonly number[]): Pair[] {
  const order = dice.shuffled(machines);
  const pairs = order.flatMap((a, at) => order.slice(at + 1).map((b): Pair => [a, b]));
  const shape = dice.pick(SHAPES);
  switch (shape) {
    case "halves": {
      const half = new Set(order.slice(0, order.length >> 1));
      return pairs.filter(([a, b]) => half.has(a) !== half.has(b));
    }
    case "isolate":
      return pairs.filter(([a]) => a === order[0]);
    case "random":
      return pairs.filter(() => dice.chance(0.5));
    case "ring":
      // Separates all pairs except neighbours in a ring.
      return pairs.filter(([a, b]) => {
        const apart = Math.abs(order.indexOf(a) - order.indexOf(b));
        return apart > 1 && apart < order.length - 1;
      });
  }
}
