/** Results with consecutive sequence numbers, stored in one row. */
export interface CompletedRun {
  readonly first: number;
  readonly count: number;
}

/**
 * The sequence numbers of a session that have results, as ordered runs that do not overlap. Stored
 * as two numbers for each run, because 100,000 sessions may have thousands of runs each.
 */
export class CompletedRuns {
  #flat: number[] = [];

  /** Adds a run. Runs may come in any order but must not overlap. */
  add(run: CompletedRun): void {
    const at = this.#firstAbove(run.first);
    if (at === this.#flat.length) this.#flat.push(run.first, run.count);
    else this.#flat.splice(at, 0, run.first, run.count);
  }

  /** The run that contains a sequence number. */
  find(sequence: number): CompletedRun | undefined {
    const at = this.#firstAbove(sequence) - 2;
    // V8 would look a negative index up as the name of a property, which takes longer than the rest
    // of this method.
    if (at < 0) return undefined;
    const first = this.#flat[at] as number;
    const count = this.#flat[at + 1] as number;
    return sequence < first + count ? { first, count } : undefined;
  }

  /** Removes and returns the runs that end below `sequence`. */
  takeBelow(sequence: number): readonly CompletedRun[] {
    const taken: CompletedRun[] = [];
    for (let at = 0; at < this.#flat.length; at += 2) {
      const first = this.#flat[at] as number;
      const count = this.#flat[at + 1] as number;
      if (first + count > sequence) break;
      taken.push({ first, count });
    }
    if (taken.length > 0) this.#flat.splice(0, taken.length * 2);
    return taken;
  }

  /** The position of the first run that starts above `sequence`. */
  #firstAbove(sequence: number): number {
    let low = 0;
    let high = this.#flat.length / 2;
    // Fast path: usually the sequence number is the highest.
    if (high > 0 && (this.#flat[(high - 1) * 2] as number) <= sequence) return high * 2;
    while (low < high) {
      const middle = (low + high) >>> 1;
      if ((this.#flat[middle * 2] as number) <= sequence) low = middle + 1;
      else high = middle;
    }
    return low * 2;
  }
}
