import type { Millis } from "@holdfast/base";
import type { Dice } from "../dice.ts";
import type { Machine } from "../machine/machine.ts";
import type { Marks } from "../marks.ts";
import type { Timeline } from "../timeline.ts";

const HOUR_MS = 3_600_000;
/** Half of the runs have no jumps, so that most of their restores to a time succeed. */
const JUMPS_PROBABILITY = 0.5;

/** The wall clocks with which the machines of a run date their backups. */
export class WallClocks {
  /**
   * The largest error so far that is too small to prove itself, in ms. A restart or another leader
   * can hide such a jump.
   */
  smallErrorMs: Millis = 0;
  hasJumped = false;
  readonly #timeline: Timeline;
  readonly #marks: Marks;
  readonly #dice: Dice;
  readonly #isFaulty: boolean;
  readonly #errors = new Map<Machine, { readonly ms: number; readonly until: Millis }>();

  constructor(run: { timeline: Timeline; marks: Marks; stream(name: string): Dice }) {
    this.#timeline = run.timeline;
    this.#marks = run.marks;
    this.#dice = run.stream("backup clocks");
    this.#isFaulty = this.#dice.chance(JUMPS_PROBABILITY);
  }

  /** How far the clock of a machine is ahead, in ms. */
  offsetOf(machine: Machine): number {
    const error = this.#errors.get(machine);
    return error !== undefined && this.#timeline.now < error.until ? error.ms : 0;
  }

  /** Makes a clock wrong by `ms`, also through restarts. It jumps back after `forMs`. */
  jump(machine: Machine, ms: number, forMs: Millis = Number.POSITIVE_INFINITY): void {
    this.#errors.set(machine, { ms, until: this.#timeline.now + forMs });
    this.hasJumped = true;
    if (Math.abs(ms) < HOUR_MS) this.smallErrorMs = Math.max(this.smallErrorMs, Math.abs(ms));
  }

  /** With this probability, the clock of one of the machines is wrong for a while. */
  disturb(machines: readonly Machine[], probability: number): void {
    const dice = this.#dice;
    if (!this.#isFaulty || machines.length === 0 || !dice.chance(probability)) return;
    const machine = dice.pick(machines) as Machine;
    const ms = dice.chance(0.15) ? dice.logarithmic(500, 60_000) : dice.pick([2, 720]) * HOUR_MS;
    this.jump(machine, dice.pick([-1, 1]) * Math.round(ms), dice.logarithmic(1_000, 30_000));
    if (machine.process?.replica?.status().role === "leader")
      this.#marks.hit("clock of a backup jumped");
  }
}
