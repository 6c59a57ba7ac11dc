/**
 * Units of work between two pauses. One unit costs about as much as a put, so a slice takes less
 * than 5 ms (decision 4).
 */
const UNITS_PER_SLICE = 500;

/**
 * Counts work to decide when to pause. It uses no clock, so pauses are at the same places in every
 * run.
 */
export class WorkMeter {
  #units = 0;

  /** Adds finished work; returns true when a pause is due. */
  spend(units = 1): boolean {
    this.#units += units;
    if (this.#units < UNITS_PER_SLICE) return false;
    this.#units = 0;
    return true;
  }
}
