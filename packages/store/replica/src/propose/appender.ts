import { OLDEST_LEVEL, SEVENTH_LEVEL } from "@holdfast/base";
import { datedEntry, type TtlTime } from "@holdfast/protocol/commands";
import type { Outcome, Token } from "@holdfast/raft";
import type { CoreLoop } from "../consensus/core-loop.ts";
import type { ReplicaOptions } from "../replica-options.ts";

export interface AppenderDeps {
  readonly core: Pick<CoreLoop, "isLeader" | "status" | "request">;
  readonly options: Pick<ReplicaOptions, "pendingBytesMax">;
}

export interface Append {
  readonly batch: Uint8Array;
  isUrgent(): boolean;
  settle(outcome: Outcome): void;
}

/** Dates batches with the leader's clock, and has the core append them to the log (decision 76). */
export class Appender {
  readonly #deps: AppenderDeps;
  readonly #now: () => TtlTime | undefined;
  /** A new leader starts its clock when a majority has told it the time. Batches wait for that. */
  readonly #waiting: Append[] = [];
  #waitingBytes = 0;

  /** @param now `undefined` until this member, as the leader, has started its clock. */
  constructor(deps: AppenderDeps, now: () => TtlTime | undefined) {
    this.#deps = deps;
    this.#now = now;
  }

  append(append: Append): void {
    if (this.#waitingBytes >= this.#deps.options.pendingBytesMax)
      return append.settle({ kind: "rejected", token: 0, reason: "busy" });
    this.#waiting.push(append);
    this.#waitingBytes += append.batch.length;
    this.resume();
  }

  /** Call this when the clock may have started, or the leader or the membership has changed. */
  resume(): void {
    if (this.#waiting.length === 0) return;
    const { core } = this.#deps;
    const { clusterVersion } = core.status().membership;
    // Batches use the formats of `OLDEST_LEVEL`, so they follow the entry that raises the version.
    if (core.isLeader && clusterVersion < OLDEST_LEVEL) return;
    const needsTime = core.isLeader && clusterVersion >= SEVENTH_LEVEL;
    const time = needsTime ? this.#now() : undefined;
    if (needsTime && time === undefined) return;
    this.#waitingBytes = 0;
    for (const { batch, isUrgent, settle } of this.#waiting.splice(0)) {
      const payload = time === undefined ? batch : datedEntry(batch, time);
      const input = (token: Token) =>
        ({ kind: "propose", proposals: [{ token, payload, isUrgent }] }) as const;
      // The core may win an election before it takes the batch, and would append it without a time.
      if (core.isLeader) core.request(input, settle);
      else settle({ kind: "rejected", token: 0, reason: "not-leader" });
    }
  }
}
