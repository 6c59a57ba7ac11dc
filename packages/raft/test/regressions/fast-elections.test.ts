import { expect, test } from "vitest";
import { type Node, RaftCluster } from "../harness/raft-cluster.ts";

const STEP_MS = 5;

/** Disks that need `writeMs` for each write, one at a time. */
class SlowDisks {
  readonly #cluster: RaftCluster;
  readonly #writeMs: number;
  readonly #writing = new Map<number, { readonly count: number; readonly until: number }>();

  constructor(cluster: RaftCluster, writeMs: number) {
    this.#cluster = cluster;
    this.#writeMs = writeMs;
  }

  turn({ id, writes }: Node): void {
    const { now } = this.#cluster;
    const inFlight = this.#writing.get(id);
    if (inFlight !== undefined && now >= inFlight.until) {
      this.#writing.delete(id);
      this.#cluster.persist(id, inFlight.count);
    }
    if (this.#writing.has(id) || writes.length === 0) return;
    this.#writing.set(id, { count: writes.length, until: now + this.#writeMs });
  }
}

/** Time until three members that start together have a leader. */
function timeToLeader(writeMs: number, seed: number): number {
  const cluster = new RaftCluster({ seed });
  const disks = new SlowDisks(cluster, writeMs);
  while (cluster.leader === undefined && cluster.now < 5_000) {
    cluster.now += STEP_MS;
    for (const { id, raft } of cluster.nodes) {
      if (cluster.now >= raft.nextDeadline()) cluster.step(id, { kind: "tick" });
    }
    cluster.deliver();
    for (const node of cluster.nodes) disks.turn(node);
  }
  return cluster.now;
}

test.each([1, 40, 80])("members elect a leader although each write takes %i ms", (writeMs) => {
  // It used to take longer than an election timeout: members retried before the votes were durable.
  for (let seed = 1; seed <= 20; seed++) expect(timeToLeader(writeMs, seed)).toBeLessThan(700);
});
