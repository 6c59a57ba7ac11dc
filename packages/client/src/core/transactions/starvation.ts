import type { ByteString, Millis } from "@holdfast/protocol/runtime";

/** A transaction gives up only after this many conflicts, and after this time, in ms. */
const CONFLICTS_MIN = 10;
const CONFLICTS_MS_MIN = 2000;
/**
 * The writes to one key during an average run of the function, at which it starves. Among
 * equally slow transactions this is below 1, because those that commit do not overlap.
 */
const WRITES_PER_RUN_MAX = 1.5;

/** Detects a transaction that is starved by faster concurrent writers. */
export class Starvation {
  #versions: ReadonlyMap<ByteString, number> = new Map();
  #firstAt: Millis | undefined;
  #conflicts = 0;
  #runsMs: Millis = 0;
  #writes = 0;

  /**
   * Call this after each conflict. Returns the reason if further attempts are useless.
   *
   * @param versions see `Attempt.versions`
   */
  conflict(
    versions: ReadonlyMap<ByteString, number>,
    { startedAt, ranMs }: { readonly startedAt: Millis; readonly ranMs: Millis },
  ): string | undefined {
    let most = 0;
    for (const [key, version] of versions)
      most = Math.max(most, Math.abs(version - (this.#versions.get(key) ?? version)));
    this.#versions = versions;
    this.#writes += most;
    this.#runsMs += ranMs;
    this.#firstAt ??= startedAt;
    const sinceMs = startedAt - this.#firstAt;
    if (++this.#conflicts < CONFLICTS_MIN || sinceMs < CONFLICTS_MS_MIN) return undefined;
    const [runMs, gapMs] = [this.#runsMs / this.#conflicts, sinceMs / this.#writes];
    if (runMs < WRITES_PER_RUN_MAX * gapMs) return undefined;
    return `its function takes ${Math.ceil(runMs)} ms, and its read set changes every ${Math.ceil(gapMs)} ms`;
  }
}
