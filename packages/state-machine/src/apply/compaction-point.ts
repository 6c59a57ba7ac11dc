import type { Revision } from "@holdfast/base";
import type { ApplyFailure, CompactOperation, OperationResult } from "@holdfast/protocol/commands";
import { FRESH_STATE } from "../rows/meta-row.ts";

/** The compacted revision as the running operation sees it. */
export class CompactionPoint {
  #revision: Revision = FRESH_STATE.compactRevision;

  get revision(): Revision {
    return this.#revision;
  }

  begin(revision: Revision): void {
    this.#revision = revision;
  }

  /** Takes effect at once; the garbage is collected later (decision 26). */
  apply({ revision }: CompactOperation, newest: Revision): OperationResult {
    const failure = this.#move(revision, newest);
    if (failure === undefined) return { kind: "compact", revision: newest };
    return { kind: "failed", revision: newest, failure };
  }

  #move(revision: Revision, newest: Revision): ApplyFailure | undefined {
    if (revision <= this.#revision) return { reason: "compacted", compactRevision: this.#revision };
    if (revision > newest) return { reason: "future-revision" };
    this.#revision = revision;
    return undefined;
  }
}
