import { encodeBatch, type Operation } from "@holdfast/protocol/commands";
import { del, put, txn } from "@holdfast/protocol/samples";
import { resolveRaftOptions } from "@holdfast/raft";
import { ITEM_BYTES, KEY_INDEX_LIMITS } from "@holdfast/state-machine";
import { STATE_LIMITS } from "@holdfast/storage";
import { describe, expect, test } from "vitest";
import { replicaOn } from "../test/lone-replica.ts";
import { ManualTime } from "../test/manual-time.ts";
import { MemoryDisk } from "../test/memory-disk.ts";
import {
  type CountedReplica,
  MEMORY_REBALANCE_MS,
  NodeBudgets,
  type ReplicaMemory,
} from "./node-budgets.ts";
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

test("each replica of a small node has its share of the leases", async () => {
  const time = new ManualTime();
  const raft = resolveRaftOptions();
  const options = resolveReplicaOptions({ raft, writeBytesMax: 10 * ITEM_BYTES });
  const budgets = new NodeBudgets(time, options);
  const [first, second] = [
    await start(time, budgets, options),
    await start(time, budgets, options),
  ];
  await time.advance(1_000);
  const granted = async ({ propose }: typeof first) =>
    (await propose(grants(10))).filter(({ kind }) => kind === "lease-grant").length;

  expect([await granted(first), await granted(second)]).toEqual([5, 5]);
  expect(first.replica.usage()).toMatchObject({ leases: 1 });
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

describe("a replica whose data needs more memory than its node has", () => {
  const small = resolveReplicaOptions({
    raft: resolveRaftOptions(),
    heldBytesMax: 20 * ITEM_BYTES,
  });
  const ample = resolveReplicaOptions({ raft: resolveRaftOptions() });
  const keys = (count: number) => times(count, (at) => put(`k${at}`, ""));

  async function diskWith(time: ManualTime, operations: readonly Operation[]) {
    const { replica, disk, propose } = await start(time, new NodeBudgets(time, ample));
    await propose(operations);
    await time.until(replica.stop());
    return disk.clone();
  }

  test("does not start with too many leases", async () => {
    const time = new ManualTime();
    const disk = await diskWith(time, grants(21));

    const { replica, network } = await replicaOn(disk, time, new NodeBudgets(time, small), small);

    await expect(time.until(replica.start(network))).rejects.toThrow("20 leases and sessions, but");
  });

  test.for([
    ["deletes", keys(21), del("k", "l")],
    [
      "copies",
      times(2, (at) => put(`k${at}`, "v".repeat(6 * ITEM_BYTES))),
      txn([], [put("k0", "", { ignoreValue: true }), put("k1", "", { ignoreValue: true })]),
    ],
  ] as const)(
    "stops at an entry that %s more than its limits knew, and applies it with more",
    async ([, ...writes]) => {
      const [before, large] = writes;
      const time = new ManualTime();
      const { replica, disk, propose } = await start(time, new NodeBudgets(time, small), small);
      await propose(before);
      const { revision } = replica.status();

      await expect(propose([large])).rejects.toThrow("an earlier one needs");
      expect(replica.status()).toMatchObject({ role: "stopped", revision });

      await time.until(replica.stop());
      const again = await start(time, new NodeBudgets(time, ample), ample, disk.clone());
      await time.until(again.replica.barrier(CALL));
      expect(again.replica.status().revision).toBe(revision + 1);
    },
  );

  test("counts each revision by itself", async () => {
    const time = new ManualTime();
    const { replica, propose } = await start(time, new NodeBudgets(time, small), small);

    await propose([...keys(20), del("k", "l"), ...keys(20), del("k", "l")]);

    expect(replica.status()).toMatchObject({ role: "leader", revision: 43 });
  });
});

function times(count: number, operation: (at: number) => Operation): Operation[] {
  return Array.from({ length: count }, (_, at) => operation(at));
}

function grants(count: number): Operation[] {
  return times(count, (at) => ({ kind: "lease-grant", id: BigInt(at + 1), ttlSeconds: 600 }));
}

async function start(
  time: ManualTime,
  budgets: NodeBudgets,
  options?: ReplicaOptions,
  disk = new MemoryDisk(),
) {
  const { replica, network } = await replicaOn(disk, time, budgets, options);
  await time.until(replica.start(network));
  while (replica.status().role !== "leader") await time.advance(100);
  const fill = async (): Promise<void> => {
    const puts = Array.from({ length: 300 }, (_, at) =>
      put(`${at}/`.padEnd(500, "k"), "v".repeat(500)),
    );
    while (puts.length > 0)
      await time.until(Promise.all(puts.splice(0, 10).map((one) => replica.propose(one, CALL))));
    await time.advance(2 * STATE_LIMITS.flushDelayMs + MEMORY_REBALANCE_MS);
  };
  const submit = (client: number, operation: Operation) => {
    const header = { session: new Uint8Array(16).fill(client), firstSequence: 1 };
    const bytes = encodeBatch({ ...header, ackedBelow: 1, operations: [operation] });
    return replica.submit({ ...header, bytes, count: 1 }, CALL);
  };
  const propose = (operations: readonly Operation[]) =>
    time.until(Promise.all(operations.map((one) => replica.propose(one, CALL))));
  return { replica, disk, fill, submit, propose };
}
