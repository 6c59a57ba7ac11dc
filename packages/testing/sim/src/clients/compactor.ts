import { HoldfastError } from "@holdfast/base";
import type { Holdfast } from "@holdfast/client/core";
import type { Dice } from "../dice.ts";
import { ProcessTime } from "../machine/process-time.ts";
import { CallLoops, sharedKey } from "./call-loop.ts";
import type { Workload } from "./workload.ts";
import { connectClient } from "./workload.ts";

/** Compacts the history at random intervals. */
export class Compactor {
  readonly #workload: Workload;
  readonly #dice: Dice;
  readonly #loops: CallLoops;

  constructor(workload: Workload, dice: Dice) {
    this.#workload = workload;
    this.#dice = dice;
    this.#loops = new CallLoops(workload, dice);
  }

  start(): void {
    const { timeline, plan } = this.#workload;
    if (plan.compactMs === undefined) return;
    const time = new ProcessTime(timeline);
    const client = connectClient(this.#workload, this.#dice, time, plan.timeoutMs);
    this.#loops.atRandomIntervals(plan.compactMs, () => this.#compact(client));
  }

  stop(): void {
    this.#loops.stop();
  }

  async #compact(client: Holdfast): Promise<void> {
    try {
      const { revision } = await client.range(sharedKey(0));
      await client.compact(revision);
      // At revision 1 the store is still empty: nothing was compacted.
      if (revision > 1) this.#workload.marks.hit("history compacted");
    } catch (error) {
      if (!(error instanceof HoldfastError)) throw error;
    }
  }
}
