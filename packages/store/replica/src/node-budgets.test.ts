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

describe("four replicas on a node with memory for 320 leases or deleted keys", () => {
  async function startAll() {
    const time = new ManualTime();
    const raft = resolveRaftOptions();
    const options = resolveReplicaOptions({ raft, writeBytesMax: 320 * ITEM_BYTES });
    const budgets = new NodeBudgets(time, options);
    const next = () => start(time, budgets, options);
    const all = [await next(), await next(), await next(), await next()] as const;
    await time.advance(1_000);
    return { time, budgets, all };
  }
  type Started = Awaited<ReturnType<typeof start>>;
  const leasesOf = ({ replica }: Started) => replica.leases.counts().leases;

  test("one uses the leases that the others leave idle, and each keeps a minimum", async () => {
    const { time, all } = await startAll();
    const exhaust = async (one: Started): Promise<number> => {
      for (const all = grants(320); all.length > 0;) await one.propose(all.splice(0, 20));
      await time.advance(1_000);
      return leasesOf(one);
    };

    for (const one of all) await exhaust(one);
    expect(all.map(leasesOf)).toEqual([280, 35, 10, 10]);

    await all[0].propose(
      times(280, (at) => ({ kind: "lease-revoke", id: BigInt(at + 1), expiry: undefined })),
    );
    await time.advance(1_000);
    expect(await exhaust(all[1])).toBe(263);
    expect(all[1].replica.usage()).toMatchObject({ leases: 1 });
  });

  test("simultaneous bursts cannot each take the idle leases", async () => {
    const { time, all } = await startAll();

    const calls = all.flatMap(({ replica }) =>
      grants(320).map((one) => replica.propose(one, CALL)),
    );
    await time.until(Promise.all(calls));

    for (const one of all) expect(leasesOf(one)).toBeLessThanOrEqual(320 / 4 + 1);
  });

  test("one uses the sessions that the others leave idle", async () => {
    const { time, all } = await startAll();

    for (let client = 1; client <= 200; client++)
      await time.until(all[0].submit(client, { kind: "session-open" }));

    expect(all[0].replica.status().sessions).toBeGreaterThanOrEqual(200);
  });

  test("each deletes as much as a lone replica, but only small deletes run concurrently", async () => {
    const { time, budgets, all } = await startAll();
    for (const { propose } of all) await propose(times(320, (at) => put(`k${at}`, "")));
    const [small, ...large] = all;
    let release = (): void => undefined;
    void budgets.largeWrites.run(() => new Promise<void>((resolve) => (release = resolve)));

    const deletes = large.map(({ replica }) => replica.propose(del("k", "l"), CALL));
    expect(await small.propose([del("k9", "l")])).toMatchObject([{ deleted: 11 }]);
    await time.advance(1_000);
    expect(large.map(({ replica }) => replica.status().revision)).toEqual([321, 321, 321]);

    release();
    expect(await time.until(Promise.all(deletes))).toMatchObject(Array(3).fill({ deleted: 320 }));
    await time.advance(1_000);
    expect(budgets.largeWrites.isIdle).toBe(true);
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
  await expect(second).rejects.toThrowErrorMatchingInlineSnapshot(
    `[OverloadedError: the leader has too many uncommitted entries, or is throttling writes while a member catches up]`,
  );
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

    await expect(time.until(replica.start(network))).rejects.toThrowErrorMatchingInlineSnapshot(
      `[TooLittleMemoryError: the node has enough memory for 20 leases and sessions, but a keyspace has more: raise its container limit or limits.memoryBytes]`,
    );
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

      await expect(propose([large])).rejects.toThrowErrorMatchingSnapshot();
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
