import type { NodeBudgets } from "../node-budgets.ts";

/** One replica's hold on the memory that its node keeps for a single large write (decision 81). */
export class WritePermit {
  readonly #budgets: Pick<NodeBudgets, "largeWrites" | "concurrentWriteBytes">;
  #release: (() => void) | undefined;

  constructor(budgets: Pick<NodeBudgets, "largeWrites" | "concurrentWriteBytes">) {
    this.#budgets = budgets;
  }

  /** Whether a write of this many bytes must {@link acquire} the permit first. */
  isNeeded(bytes: number): boolean {
    return this.#release === undefined && bytes > this.#budgets.concurrentWriteBytes;
  }

  /** Resolves when this replica has the permit, or when {@link release} cancels the wait. */
  acquire(): Promise<void> {
    const released = new Promise<void>((resolve) => {
      this.#release = resolve;
    });
    return new Promise((resolve) => {
      void released.then(resolve);
      void this.#budgets.largeWrites.run(() => {
        resolve();
        return released;
      });
    });
  }

  release(): void {
    this.#release?.();
    this.#release = undefined;
  }
}
