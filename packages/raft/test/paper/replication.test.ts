import { describe, expect, test } from "vitest";
import { UNNEEDED_BYTES_MAX } from "../../src/log/tail.ts";
import { RaftCluster } from "../harness/raft-cluster.ts";

const noBytes = new Uint8Array();
const entry = (index: number, term: number) =>
  ({ index, term, kind: "commands", payload: noBytes }) as const;

function append(cluster: RaftCluster, fields: object) {
  return {
    kind: "append-request",
    from: cluster.node(1).id,
    to: cluster.node(2).id,
    term: 1,
    epoch: 1,
    round: 1,
    prev: { term: 0, index: 0 },
    entries: [],
    commit: 0,
    floor: 0,
    ...fields,
  } as const;
}

describe("log replication (Raft, section 5.3)", () => {
  test("all members apply the leader's proposals in order", () => {
    const cluster = new RaftCluster();
    const leader = cluster.elect();

    for (const text of ["a", "b", "c"]) cluster.propose(leader.id, text);
    cluster.settle();

    for (const { id } of cluster.nodes) expect(cluster.applied(id)).toEqual(["a", "b", "c"]);
  });

  test("the leader's own durable write is not enough to commit an entry", () => {
    const cluster = new RaftCluster();
    const leader = cluster.elect();
    const before = leader.raft.status().commit;
    cluster.propose(leader.id, "x");
    for (const { id } of cluster.nodes) cluster.deliver(({ to }) => to === id);

    cluster.persist(leader.id);
    expect(leader.raft.status().commit).toBe(before);

    cluster.settle();
    expect(leader.raft.status().commit).toBe(before + 1);
  });

  test("a sole voter commits an entry only once it is durable (etcd#14370)", () => {
    const cluster = new RaftCluster({ members: 1 });
    cluster.elect();
    cluster.propose(1, "x");
    expect(cluster.applied(1)).toEqual([]);

    cluster.persist(1);
    expect(cluster.applied(1)).toEqual(["x"]);
  });

  test("a delayed shorter append truncates nothing (docs/design/raft.md G4)", () => {
    const cluster = new RaftCluster();
    const long = append(cluster, { entries: [entry(1, 1), entry(2, 1)] });
    const short = append(cluster, { entries: [entry(1, 1)] });

    cluster.step(2, { kind: "message", message: long }, { kind: "message", message: short });
    cluster.persist(2);

    expect(cluster.node(2).disk.entries.map(({ index }) => index)).toEqual([1, 2]);
  });

  test("a follower commits only entries that the message verified (CCF#8172)", () => {
    const cluster = new RaftCluster();
    const own = append(cluster, { term: 3, entries: [entry(1, 3), entry(2, 3)] });
    cluster.step(2, { kind: "message", message: own });
    cluster.persist(2);

    const partial = append(cluster, { term: 4, entries: [entry(1, 3)], commit: 2 });
    cluster.step(2, { kind: "message", message: partial });
    cluster.persist(2);

    expect(cluster.node(2).raft.status().commit).toBe(1);
  });

  test("an acknowledgement has the verified index, not the last index of the follower's log (docs/design/raft.md G6)", () => {
    const cluster = new RaftCluster();
    const own = append(cluster, { term: 3, entries: [entry(1, 3), entry(2, 3), entry(3, 3)] });
    cluster.step(2, { kind: "message", message: own });
    cluster.persist(2);
    cluster.network = [];

    const first = append(cluster, { term: 4, entries: [entry(1, 3)] });
    cluster.step(2, { kind: "message", message: first });
    cluster.persist(2);

    expect(cluster.network).toMatchObject([{ kind: "append-accepted", match: 1 }]);
  });

  test("the completion of a replaced write does not count for its successor (ABA)", () => {
    const cluster = new RaftCluster();
    cluster.step(2, { kind: "message", message: append(cluster, { entries: [entry(1, 1)] }) });
    const newer = append(cluster, { from: cluster.node(3).id, term: 2, entries: [entry(1, 2)] });
    cluster.step(2, { kind: "message", message: newer });

    cluster.persist(2, 1);
    expect(cluster.node(2).raft.status().durable).toBe(0);
    expect(cluster.network.filter(({ kind }) => kind === "append-accepted")).toEqual([]);

    cluster.persist(2);
    expect(cluster.node(2).raft.status().durable).toBe(1);
    expect(cluster.network).toMatchObject([{ kind: "append-accepted", to: 3, match: 1 }]);
  });

  test("entries that only a former leader has are never applied; those of the next leader replace them", () => {
    const cluster = new RaftCluster({ members: 5 });
    const first = cluster.elect();
    cluster.delivers = ({ kind }) => kind !== "append-request";
    cluster.propose(first.id, "old");
    cluster.settle();
    cluster.crash(first.id);
    cluster.delivers = () => true;
    const second = cluster.elect();
    cluster.restart(first.id);
    cluster.advance(3_000);

    expect(cluster.applied(first.id)).toEqual([]);
    cluster.propose(second.id, "new");
    cluster.settle();
    cluster.advance(1_000);
    for (const { id } of cluster.nodes) expect(cluster.applied(id)).toEqual(["new"]);
  });

  test("heartbeats reveal lost appends, which are sent again", () => {
    const cluster = new RaftCluster();
    const leader = cluster.elect();
    cluster.advance(500);
    cluster.delivers = ({ kind }) => kind !== "append-request";
    for (let at = 0; at < 200; at++) cluster.propose(leader.id, `v${at}`);
    cluster.settle();
    cluster.delivers = () => true;

    cluster.advance(1_000);

    for (const { id } of cluster.nodes) expect(cluster.applied(id)).toHaveLength(200);
  });

  test("entries that are no longer in memory are read from disk for a peer", () => {
    const cluster = new RaftCluster({ cacheBytesMax: 64 });
    const leader = cluster.elect();
    const late = cluster.nodes.find(({ id }) => id !== leader.id);
    if (late === undefined) throw new Error("three nodes");
    cluster.crash(late.id);
    for (let at = 0; at < 50; at++) {
      cluster.propose(leader.id, `v${at}`);
      cluster.settle();
    }
    cluster.restart(late.id);

    cluster.advance(2_000);

    expect(cluster.applied(late.id)).toHaveLength(50);
  });

  test("large entries are evicted early only if they are applied and all live members have them", () => {
    const cluster = new RaftCluster();
    const leader = cluster.elect();
    const { raft } = leader;
    const slow = cluster.nodes.find(({ id }) => id !== leader.id);
    const first = raft.status().lastIndex + 1;
    const inMemory = (): readonly boolean[] =>
      [0, 1, 2, 3].map((at) => raft.entriesInMemory(first + at, first + at, 1) !== undefined);
    cluster.delivers = ({ to }) => to !== slow?.id;
    for (let at = 0; at < 4; at++) {
      cluster.propose(leader.id, "v".repeat(0.6 * UNNEEDED_BYTES_MAX));
      cluster.settle();
    }

    raft.applied(first);
    expect(inMemory()).toEqual([true, true, true, true]);

    cluster.delivers = () => true;
    cluster.advance(2_000);
    raft.applied(first);
    expect(inMemory()).toEqual([false, true, true, true]);

    raft.applied(first + 3);
    expect(inMemory()).toEqual([false, false, false, true]);
  });

  test("small entries stay in memory, where a late backup finds them after their compaction", () => {
    const cluster = new RaftCluster();
    const { id, raft } = cluster.elect();
    for (let at = 0; at < 1400; at++) cluster.propose(id, "v".repeat(UNNEEDED_BYTES_MAX / 1024));
    cluster.advance(1_000);

    raft.applied(raft.status().commit);

    expect(raft.entriesInMemory(1, 1, 1)).toHaveLength(1);
  });

  test("proposals beyond the quota are rejected as busy until entries are committed", () => {
    const cluster = new RaftCluster({ uncommittedBytesMax: 100 });
    const leader = cluster.elect();
    cluster.delivers = () => false;
    cluster.propose(leader.id, "x".repeat(500), 1);
    cluster.propose(leader.id, "y", 2);
    expect(leader.outcomes).toMatchObject([
      { kind: "accepted", token: 1 },
      { kind: "rejected", token: 2, reason: "busy" },
    ]);

    cluster.delivers = () => true;
    cluster.advance(500);
    cluster.propose(leader.id, "z", 3);
    expect(leader.outcomes.at(-1)).toMatchObject({ kind: "accepted", token: 3 });
  });
});

describe("linearizable reads (dissertation, section 6.4)", () => {
  test("a read waits for a round that began after it", () => {
    const cluster = new RaftCluster();
    const leader = cluster.elect();
    cluster.propose(leader.id, "x");
    cluster.settle();

    cluster.step(leader.id, { kind: "read-index", token: 9 });
    expect(leader.outcomes.filter(({ kind }) => kind === "read-ready")).toEqual([]);
    cluster.settle();

    const { commit } = leader.raft.status();
    expect(leader.outcomes).toContainEqual({ kind: "read-ready", token: 9, index: commit });
  });

  test("late responses to an earlier round confirm no newer read (etcd#20418)", () => {
    const cluster = new RaftCluster();
    const leader = cluster.elect();
    cluster.step(leader.id, { kind: "read-index", token: 1 });
    cluster.deliver(({ kind }) => kind === "heartbeat-request");
    const late = cluster.network;
    cluster.network = [];
    cluster.step(leader.id, { kind: "read-index", token: 2 });
    cluster.network = late;
    cluster.deliver();

    const ready = leader.outcomes.filter(({ kind }) => kind === "read-ready");
    expect(ready.map(({ token }) => token)).toEqual([1]);
  });

  test("a follower's read gets the leader's read index", () => {
    const cluster = new RaftCluster();
    const leader = cluster.elect();
    const follower = cluster.nodes.find(({ id }) => id !== leader.id);
    if (follower === undefined) throw new Error("three nodes");
    cluster.propose(leader.id, "x");
    cluster.settle();

    cluster.step(follower.id, { kind: "read-index", token: 3 }, { kind: "read-index", token: 4 });
    expect(cluster.network.filter(({ kind }) => kind === "read-index-request")).toHaveLength(1);
    cluster.settle();

    const index = leader.raft.status().commit;
    expect(follower.outcomes).toEqual([
      { kind: "read-ready", token: 3, index },
      { kind: "read-ready", token: 4, index },
    ]);
  });

  test("a new leader's read index covers everything committed before it", () => {
    const cluster = new RaftCluster();
    const leader = cluster.elect();
    cluster.propose(leader.id, "x");
    cluster.settle();
    const { commit } = leader.raft.status();
    cluster.crash(leader.id);
    const next = cluster.elect();
    cluster.step(next.id, { kind: "read-index", token: 5 });
    cluster.advance(200);

    const ready = next.outcomes.find(({ kind }) => kind === "read-ready");
    expect(ready).toMatchObject({ token: 5 });
    if (ready?.kind === "read-ready") expect(ready.index).toBeGreaterThan(commit);
  });
});
