import { resolveRaftOptions } from "@holdfast/raft";
import { KEY_INDEX_LIMITS } from "@holdfast/state-machine";
import { STATE_LIMITS } from "@holdfast/storage";
import { expect, test } from "vitest";
import { replicaOn } from "../test/lone-replica.ts";
import { ManualTime } from "../test/manual-time.ts";
import { MemoryDisk } from "../test/memory-disk.ts";
import { DIVIDE_MS, NodeBudgets, type ReplicaMemory } from "./node-budgets.ts";
import { resolveReplicaOptions } from "./replica-options.ts";

const BUDGET = 256 * 1024;
const CACHES = ["keyIndex", "recentRows", "logCache"] as const;

class ObservedBudgets extends NodeBudgets {
  readonly added: { readonly memory: ReplicaMemory }[] = [];

  override add(replica: { readonly memory: ReplicaMemory; readonly leaseCount: number }): void {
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

async function start(time: ManualTime, budgets: NodeBudgets) {
  const { replica, network } = await replicaOn(new MemoryDisk(), time, budgets);
  await replica.start(network);
  while (replica.status().role !== "leader") await time.advance(100);
  const fill = async (): Promise<void> => {
    const puts = Array.from({ length: 300 }, (_, at) => {
      const key = new TextEncoder().encode(`${at}/`.padEnd(500, "k"));
      const put = {
        kind: "put",
        key,
        value: new Uint8Array(500),
        lease: 0n,
        prevKv: false,
        ignoreValue: false,
        ignoreLease: false,
      } as const;
      return () => replica.propose(put, { deadline: Number.POSITIVE_INFINITY });
    });
    while (puts.length > 0) await time.until(Promise.all(puts.splice(0, 10).map((put) => put())));
    await time.advance(2 * STATE_LIMITS.flushDelayMs + DIVIDE_MS);
  };
  return { replica, fill };
}
