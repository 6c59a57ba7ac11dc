import leven from "leven";

/** Words that differ by more edits are not suggested. */
const EDITS_MAX = 3;
/** Longer words are not compared, because the cost grows with the product of the lengths. */
const LENGTH_MAX = 64;

/** The known word that `given` probably misspells; `undefined` if none is similar. */
export function nearest(given: string, known: readonly string[]): string | undefined {
  if (given.length > LENGTH_MAX) return undefined;
  const distances = known.map((word) => ({
    word,
    edits: leven(given.toLowerCase(), word.toLowerCase()),
  }));
  const best = distances.sort((a, b) => a.edits - b.edits)[0];
  if (best === undefined) return undefined;
  return best.edits <= Math.min(EDITS_MAX, Math.floor(best.word.length / 2))
    ? best.word
    : undefined;
}
