import { assert, type Outcome, type Revision } from "@holdfast/base";
import { ensure } from "../violation.ts";

interface Write {
  outcome: Outcome | "pending";
  revision: Revision | undefined;
}

export interface FoundKey {
  readonly version: number;
  readonly modRevision: Revision;
}

/**
 * Writes to unique keys. At the end each key shows whether its write was applied, and how many
 * times. This is compared with the response (I12, I13, I18).
 */
export class UniqueWrites {
  readonly #writes = new Map<string, Write>();
  get size(): number {
    return this.#writes.size;
  }

  begin(key: string): void {
    this.#writes.set(key, { outcome: "pending", revision: undefined });
  }

  acknowledged(key: string, revision: Revision): void {
    Object.assign(this.#write(key), { outcome: "applied", revision });
  }

  failed(key: string, outcome: Outcome): void {
    this.#write(key).outcome = outcome;
  }

  /** Compares the outcomes with the keys that exist at the end. */
  check(found: ReadonlyMap<string, FoundKey>): void {
    for (const [key, { outcome, revision }] of this.#writes) {
      const entry = found.get(key);
      ensure(outcome !== "pending", "I18", () => `the write of ${key} did not end`);
      ensure(outcome !== "applied" || entry !== undefined, "I12", () => {
        return `the acknowledged write of ${key} at revision ${revision} is lost`;
      });
      ensure(outcome !== "not-applied" || entry === undefined, "I18", () => {
        return `the write of ${key} failed as not applied, but was applied`;
      });
      if (entry === undefined) continue;
      ensure(entry.version === 1, "I13", () => `${key} was written ${entry.version} times`);
      ensure(revision === undefined || revision === entry.modRevision, "I12", () => {
        return `${key} was acknowledged at revision ${revision}, but has revision ${entry.modRevision}`;
      });
    }
    for (const key of found.keys()) {
      ensure(this.#writes.has(key), "I18", () => `no client has written ${key}`);
    }
  }

  #write(key: string): Write {
    const write = this.#writes.get(key);
    assert(write !== undefined, "a write begins before it ends");
    return write;
  }
}
