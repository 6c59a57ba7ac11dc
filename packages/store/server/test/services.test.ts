import {
  ClusterService,
  Executor,
  Headers,
  HealthService,
  LeaseService,
  ReplicaCalls,
} from "@holdfast/api";
import type { MemberId } from "@holdfast/base";
import { SystemClock, SystemEventLoop, SystemRandom } from "@holdfast/base/node";
import { DEFAULT_OPERATION_LIMITS, pointQuery } from "@holdfast/protocol/commands";
import { NoLeaderError } from "@holdfast/replica";
import { expect, test } from "vitest";
import { bytes } from "./open-edge.ts";
import { SingleReplica } from "./single-replica.ts";

const clock = new SystemClock();
const eventLoop = new SystemEventLoop();
const ANY = { timeoutMs: Number.POSITIVE_INFINITY, requireLeader: false };

test("a header does not read the status of the replica, and calls in one event-loop iteration share one status", async () => {
  const replica = new SingleReplica();
  const headers = new Headers(replica, eventLoop);

  const header = headers.at(5);
  const readsForHeader = replica.counts.statuses;
  headers.replicaStatus();
  headers.replicaStatus();
  const readsInIteration = replica.counts.statuses;
  await eventLoop.next();
  headers.replicaStatus();

  expect(header).toMatchObject({ revision: 5, term: 2 });
  expect([readsForHeader, readsInIteration, replica.counts.statuses]).toEqual([0, 1, 2]);
});

test("a call ends at the client's deadline or the server's timeout, whichever is earlier", () => {
  const calls = new ReplicaCalls({ clock, replica: new SingleReplica() });
  const before = clock.now();

  const short = calls.deadline(100) - before;
  const long = calls.deadline(60_000) - before;

  expect(short).toBeGreaterThanOrEqual(100);
  expect(short).toBeLessThan(1000);
  expect(long).toBeGreaterThanOrEqual(7000);
  expect(long).toBeLessThan(8000);
});

test("an invalid request is rejected at once and not proposed", () => {
  const replica = new SingleReplica();
  const calls = new ReplicaCalls({ clock, replica });
  const { layout } = replica;
  const executor = new Executor({ replica, calls, layout, limits: DEFAULT_OPERATION_LIMITS });
  const before = { ...replica.counts };

  const range = executor.run({ kind: "range", query: pointQuery(bytes("")) }, ANY);
  const txn = executor.run(
    {
      kind: "txn",
      compares: [],
      success: [{ kind: "range", query: pointQuery(bytes("")) }],
      failure: [],
    },
    ANY,
  );

  expect(range).toMatchObject({ kind: "rejection", reason: "key-not-provided" });
  expect(txn).toMatchObject({ kind: "rejection", reason: "key-not-provided" });
  expect(replica.counts.entries).toBe(before.entries);
  expect(replica.counts.reads).toBe(before.reads);
});

test("a node that has not joined the cluster refuses to list members and leases", async () => {
  const replica = new SingleReplica();
  replica.untilStarted = () => Promise.reject(new NoLeaderError("this node is not serving yet"));
  const calls = new ReplicaCalls({ clock, replica });
  const { layout } = replica;
  const cluster = new ClusterService(replica, calls, new Map());
  const executor = new Executor({ replica, calls, layout, limits: DEFAULT_OPERATION_LIMITS });
  const lease = new LeaseService({ replica, calls, executor, random: new SystemRandom(), layout });

  await expect(cluster.members({ ...ANY, linearizable: false })).rejects.toThrow(NoLeaderError);
  await expect(lease.leases(ANY)).rejects.toThrow(NoLeaderError);
});

test("during a joint change, the members say in which half they vote", async () => {
  const replica = new SingleReplica();
  const status = replica.status();
  const [profile] = status.membership.profiles;
  const ids = [1, 2, 3] as MemberId[];
  const profiles = ids.map((id) => ({ ...(profile as NonNullable<typeof profile>), id }));
  const halves = { voters: ids.slice(1), outgoing: ids.slice(0, 2) };
  replica.status = () => ({ ...status, membership: { ...status.membership, profiles, ...halves } });
  const calls = new ReplicaCalls({ clock, replica });
  const cluster = new ClusterService(replica, calls, new Map([["n1", "east"]]));

  const members = await cluster.members({ ...ANY, linearizable: false });

  expect(members.map(({ jointHalf }) => jointHalf)).toEqual(["old", "both", "new"]);
  expect(members[0]).toMatchObject({ zone: "east" });
});

test("without a leader a serializable read is healthy, and a linearizable one is not", async () => {
  const replica = new SingleReplica();
  const health = new HealthService(replica, new ReplicaCalls({ clock, replica }));
  replica.loseLeader();

  expect(await health.checkReads({ linearizable: false })).toBeUndefined();
  expect(await health.checkReads({ linearizable: true })).toBe("RANGE ERROR: no leader is known");
  expect(health.checkLeader()).toBe("RAFT NO LEADER");
  expect(health.checkRunning()).toBeUndefined();
});
