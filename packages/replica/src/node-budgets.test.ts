import { encodeBatch, type Operation } from "@holdfast/protocol/commands";
import { put } from "@holdfast/protocol/samples";
import { resolveRaftOptions } from "@holdfast/raft";
import { KEY_INDEX_LIMITS } from "@holdfast/state-machine";
import { STATE_LIMITS } from "@holdfast/storage";
import { expect, test } from "vitest";
import { replicaOn } from "../test/lone-replica.ts";
import { ManualTime } from "../test/manual-time.ts";
import { MemoryDisk } from "../test/memory-disk.ts";
import { type CountedReplica, DIVIDE_MS, NodeBudgets, type ReplicaMemory } from "./node-budgets.ts";
import { type ReplicaOptions, resolveReplicaOptions } from "./replica-options.ts";

const CALL = { deadline: Number.POSITIVE_INFINITY };
const BUDGET = 256 * 1024;
const CACHES = ["keyIndex", "recentRows", "logCache"] as const;

class ObservedBudgets extends NodeBudgets {
  readonly added: { readonly memory: ReplicaMemory }[] = [];

  override add(replica: CountedReplica): void {
    this.added.push(replica);
    super.add(replica);
  }

  used(kind: keyof ReplicaMemory): number[] {
    return this.added.map(({ memory }) => memory[kind].memoryBytes);
  }
}

test("a replica uses the memory that another leaves, and returns half when the other needs it", async () => {
  const time = new ManualTime();
  const budgets = new ObservedBudgets(
    time,
    resolveReplicaOptions({
      raft: resolveRaftOptions({ cacheBytesMax: BUDGET }),
      state: { ...STATE_LIMITS, recentBytesMax: BUDGET },
      keyIndex: { ...KEY_INDEX_LIMITS, loadedBytesMax: BUDGET },
    }),
  );
  const [first, second] = [await start(time, budgets), await start(time, budgets)];

  await first.fill();
  for (const kind of CACHES) expect(budgets.used(kind)[0], kind).toBeGreaterThan(BUDGET / 2);

  await second.fill();
  for (const kind of CACHES) {
    const [one = 0, other = 0] = budgets.used(kind);
    expect(one + other, kind).toBeLessThanOrEqual(BUDGET);
  }
  for (const bytes of budgets.used("logCache")) expect(bytes / BUDGET).toBeCloseTo(0.5, 1);

  await time.until(second.replica.stop());
  await first.fill();
  expect(budgets.used("logCache")[0]).toBeGreaterThan(0.9 * BUDGET);
});

test("the sessions of all replicas count against the memory of a small node", async () => {
  const time = new ManualTime();
  const options = resolveReplicaOptions({ raft: resolveRaftOptions(), deletionsMax: 2 });
  const budgets = new NodeBudgets(time, options);
  const [first, second] = [
    await start(time, budgets, options),
    await start(time, budgets, options),
  ];

  await time.until(first.submit(1, { kind: "session-open" }));
  await time.until(second.submit(2, { kind: "session-open" }));

  await expect(time.until(first.submit(3, { kind: "session-open" }))).rejects.toMatchObject({
    code: "NO_MEMORY",
  });
});

test("the uncommitted entries of a leader count against the budget of its node", async () => {
  const time = new ManualTime();
  const budgets = new NodeBudgets(
    time,
    resolveReplicaOptions({ raft: resolveRaftOptions({ uncommittedBytesMax: 40_000 }) }),
  );
  const [{ submit }] = [await start(time, budgets), await start(time, budgets)];
  await time.until(submit(1, { kind: "session-open" }));
  const large = put("k", "v".repeat(30_000));

  const [first, second] = [submit(1, large), submit(2, large)];
  await time.until(Promise.allSettled([first, second]));

  await expect(first).resolves.toHaveLength(1);
  await expect(second).rejects.toThrow("too many uncommitted entries");
});

async function start(time: ManualTime, budgets: NodeBudgets, options?: ReplicaOptions) {
  const { replica, network } = await replicaOn(new MemoryDisk(), time, budgets, options);
  await replica.start(network);
  while (replica.status().role !== "leader") await time.advance(100);
  const fill = async (): Promise<void> => {
    const puts = Array.from({ length: 300 }, (_, at) =>
      put(`${at}/`.padEnd(500, "k"), "v".repeat(500)),
    );
    while (puts.length > 0)
      await time.until(Promise.all(puts.splice(0, 10).map((one) => replica.propose(one, CALL))));
    await time.advance(2 * STATE_LIMITS.flushDelayMs + DIVIDE_MS);
  };
  const submit = (client: number, operation: Operation) => {
    const header = { session: new Uint8Array(16).fill(client), firstSequence: 1 };
    const bytes = encodeBatch({ ...header, ackedBelow: 1, operations: [operation] });
    return replica.submit({ ...header, bytes, count: 1 }, CALL);
  };
  return { replica, fill, submit };
}
