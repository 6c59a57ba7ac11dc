import type { Holdfast } from "@holdfast/client";
import { eventually } from "@holdfast/testkit";
import { expect } from "vitest";

export const PATIENT = { within: 120_000 };

/** Writes and reads one key after the other, until the test checks them. */
export class Tenant implements Disposable {
  readonly #store: Pick<Holdfast, "put" | "get">;
  readonly #failures: string[] = [];
  readonly #running: Promise<void>;
  #written = 0;
  #isStopped = false;

  constructor(store: Pick<Holdfast, "put" | "get">) {
    this.#store = store;
    this.#running = this.#run().catch(
      (failure: unknown) => void this.#failures.push(String(failure)),
    );
  }

  async untilMore(): Promise<void> {
    const wanted = this.#written + 5;
    await eventually(() => this.#written >= wanted || this.#failures.length > 0, PATIENT);
    expect(this.#failures).toEqual([]);
  }

  /** Checks that no request has failed, and that each acknowledged write was applied once. */
  async check(): Promise<void> {
    await this.untilMore();
    this.#isStopped = true;
    await this.#running;
    expect(this.#failures).toEqual([]);
    const entries = await Promise.all(
      Array.from({ length: this.#written }, (_, at) => this.#store.get(`key/${at}`)),
    );
    expect(entries.filter((entry) => entry?.version !== 1)).toEqual([]);
  }

  [Symbol.dispose](): void {
    this.#isStopped = true;
  }

  async #run(): Promise<void> {
    while (!this.#isStopped) {
      await this.#store.put(`key/${this.#written}`, "value");
      expect(await this.#store.get(`key/${this.#written++}`)).toBeDefined();
    }
  }
}

export async function untilHealth(store: Holdfast, name: string, health: string): Promise<void> {
  await eventually(
    async () => expect(await store.keyspaces.describe(name)).toMatchObject({ health }) ?? true,
    PATIENT,
  );
}
