import type { Millis } from "@holdfast/base";
import { ACTIONS_MAX, type Action, RUN_MS_MAX, type Run } from "./actions.ts";
import { Simulation } from "./simulation.ts";

/** How many times slower than real time the simulated time passes. */
export const SLOWDOWNS = [40, 20, 10, 5] as const;
/** A browser tab in the background gets no frames; the run continues where it was. */
const FRAME_MS_MAX = 100;

/** Plays a run: forward in slow motion, in single steps, and to any earlier moment. */
export class Player {
  simulation: Simulation;
  /** The shown moment; it is between two whole milliseconds of the simulation. */
  time: Millis = 0;
  /** The latest moment that was shown. */
  furthest: Millis = 0;
  isPlaying = true;
  slowdown: number = 10;

  constructor(run: Run) {
    this.simulation = new Simulation(run);
  }

  get isOver(): boolean {
    return this.time >= RUN_MS_MAX;
  }

  get mayAct(): boolean {
    return !this.isOver && this.simulation.actions.length < ACTIONS_MAX;
  }

  /** Call this with the real time since the last frame. */
  play(realMs: Millis): void {
    if (!this.isPlaying) return;
    this.#show(this.time + Math.min(realMs, FRAME_MS_MAX) / this.slowdown);
  }

  /** Shows the next event. */
  step(): void {
    this.isPlaying = false;
    this.#show(this.simulation.nextEventAt);
  }

  /** The simulation cannot run backwards, but it repeats itself exactly. */
  goTo(time: Millis): void {
    const { seed, actions, now } = this.simulation;
    if (time < now) this.simulation = new Simulation({ seed, actions });
    this.#show(time);
  }

  act(...actions: readonly Action[]): void {
    if (!this.mayAct) return;
    this.simulation.act(...actions);
    this.furthest = this.time;
  }

  #show(time: Millis): void {
    this.time = Math.min(time, RUN_MS_MAX);
    this.furthest = Math.max(this.furthest, this.time);
    if (this.isOver) this.isPlaying = false;
    this.simulation.advanceTo(Math.floor(this.time));
  }
}
