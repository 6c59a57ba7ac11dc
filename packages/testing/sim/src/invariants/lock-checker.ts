import type { Revision } from "@holdfast/base";
import { ensure } from "../violation.ts";

/** A successful write with the guard of a lock. */
interface GuardedWrite {
  readonly token: Revision;
  readonly revision: Revision;
  readonly holder: string;
}

/** Checks that writes with the guard of a lock have the order of the lock tokens (I25). */
export class LockChecker {
  readonly #writes: GuardedWrite[] = [];

  written(write: GuardedWrite): void {
    this.#writes.push(write);
  }

  check(): void {
    const inOrder = this.#writes.toSorted((a, b) => a.revision - b.revision);
    for (const [at, write] of inOrder.entries()) {
      const before = inOrder[at - 1];
      ensure(before === undefined || before.token <= write.token, "I25", () => {
        return `${write.holder} wrote with token ${write.token} at revision ${write.revision}, after ${before?.holder} had written with token ${before?.token}`;
      });
      ensure(before?.token !== write.token || before.holder === write.holder, "I25", () => {
        return `${write.holder} and ${before?.holder} hold the lock with the same token ${write.token}`;
      });
    }
  }
}
