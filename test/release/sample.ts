import { createHash } from "node:crypto";
import type { Part } from "./parts.ts";

export interface Candidate {
  readonly file: string;
  readonly part: Part;
  /** From `test/seconds.json`. */
  readonly seconds: number;
}

export interface SampleOptions {
  readonly changedPaths: readonly string[];
  /** Another text gives other files among those of the same rank. */
  readonly seed: string;
  /** The limit for the chosen files together, with the installation of their tools. */
  readonly secondsMax: number;
}

/**
 * Chooses the release files for one run of CI: first changed files, then those of the parts that
 * watch a changed path, then any others.
 */
export function chooseSample(
  candidates: readonly Candidate[],
  { changedPaths, seed, secondsMax }: SampleOptions,
): readonly Candidate[] {
  const keyOf = ({ file, part }: Candidate): string => {
    const isWatching = changedPaths.some((path) => part.watches?.test(path));
    const rank = changedPaths.includes(file) ? 0 : isWatching ? 1 : 2;
    return rank + createHash("sha256").update(seed).update(file).digest("hex");
  };
  const chosen: Candidate[] = [];
  let secondsLeft = secondsMax;
  for (const one of candidates.toSorted((a, b) => (keyOf(a) < keyOf(b) ? -1 : 1))) {
    const isInstalled = chosen.some(({ part }) => part === one.part);
    const seconds = one.seconds + (isInstalled ? 0 : (one.part.setupSeconds ?? 0));
    if (seconds > secondsLeft) continue;
    chosen.push(one);
    secondsLeft -= seconds;
  }
  return chosen;
}
