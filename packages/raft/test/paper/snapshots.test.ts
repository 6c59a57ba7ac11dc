import { describe, expect, test } from "vitest";
import type { AppendRequest, Message, SnapshotOffer } from "../../src/index.ts";
import { type Node, RaftCluster } from "../harness/raft-cluster.ts";

const COMPACTED_AT_ONCE = { trailingEntries: 0, trailingBytes: 1 };

/** A cluster whose members have written and compacted thirty entries while one was down. */
function withOneBehind(): { cluster: RaftCluster; leader: Node; behind: Node } {
  const cluster = new RaftCluster(COMPACTED_AT_ONCE);
  const leader = cluster.elect();
  const behind = cluster.nodes.find(({ id }) => id !== leader.id);
  if (behind === undefined) throw new Error("three nodes");
  cluster.crash(behind.id);
  for (let at = 0; at < 30; at++) cluster.propose(leader.id, `v${at}`);
  // After this time without a response, the member no longer counts as live.
  cluster.advance(1_500);
  const { commit: index } = leader.raft.status();
  for (const { id } of cluster.nodes) cluster.step(id, { kind: "state-durable", index });
  cluster.settle();
  return { cluster, leader, behind };
}

/** A message from member 1, the leader of term 3, to member 2. */
function fromLeader<Kind extends AppendRequest | SnapshotOffer>(
  cluster: RaftCluster,
  fields: Omit<Kind, "from" | "to" | "term" | "epoch" | "round">,
): { readonly kind: "message"; readonly message: Message } {
  const { id: from } = cluster.node(1);
  const { id: to } = cluster.node(2);
  const message = { from, to, term: 3, epoch: 1, round: 1, ...fields } as Kind;
  return { kind: "message", message };
}

function entries(first: number, last: number, term: number): AppendRequest["entries"] {
  return Array.from({ length: last - first + 1 }, (_, at) => ({
    index: first + at,
    term,
    kind: "commands" as const,
    payload: new Uint8Array(),
  }));
}

describe("log compaction (Raft, section 7)", () => {
  test("a follower that needs compacted entries receives a snapshot and continues from there", () => {
    const { cluster, leader, behind } = withOneBehind();
    expect(leader.raft.status().compacted).toBe(leader.raft.status().commit);

    cluster.restart(behind.id);
    cluster.advance(500);
    cluster.propose(leader.id, "after");
    cluster.settle();

    expect(cluster.snapshotsInstalled).toBe(1);
    expect(cluster.applied(behind.id)).toEqual(cluster.applied(leader.id));
    expect(cluster.applied(behind.id).at(-1)).toBe("after");
  });

  test("each member compacts its own log as far as its applied state is durable", () => {
    const cluster = new RaftCluster(COMPACTED_AT_ONCE);
    const leader = cluster.elect();
    for (let at = 0; at < 10; at++) cluster.propose(leader.id, `v${at}`);
    cluster.advance(300);

    for (const { id } of cluster.nodes) cluster.step(id, { kind: "state-durable", index: 2 * id });
    cluster.settle();

    expect(cluster.nodes.map(({ disk }) => disk.compacted.index)).toEqual([2, 4, 6]);
  });

  test("a snapshot contains the membership in effect at its last entry", () => {
    const { cluster, leader, behind } = withOneBehind();
    const { commit } = leader.raft.status();
    cluster.change(leader.id, [1, 2, 3], { learners: [4] });
    cluster.settle();
    cluster.snapshots = "hold";
    cluster.restart(behind.id);
    cluster.advance(300);

    const epoch = leader.wanted.get(behind.id) ?? 0;
    cluster.step(leader.id, { kind: "snapshot-opened", peer: behind.id, epoch, index: commit });
    cluster.settle();

    expect(behind.snapshotFetch?.meta).toMatchObject({
      last: { index: commit },
      membership: { voters: [1, 2, 3], learners: [] },
    });
    cluster.stageSnapshot(behind.id);
    cluster.settle();
    expect(behind.disk.base.learners).toEqual([]);
    expect(behind.raft.status().membership.learners).toEqual([4]);
  });
});

describe("installing a snapshot (Raft, figure 13)", () => {
  const last = { index: 5, term: 2 };

  test("keeps the entries after it if the log has its last entry (step 6)", () => {
    const cluster = new RaftCluster();
    const { membership } = cluster;
    cluster.snapshots = "hold";
    const offer = fromLeader<SnapshotOffer>(cluster, {
      kind: "snapshot-offer",
      meta: { last, membership },
    });
    const append = fromLeader<AppendRequest>(cluster, {
      kind: "append-request",
      prev: { index: 0, term: 0 },
      entries: [...entries(1, 5, 2), ...entries(6, 8, 3)],
      commit: 0,
      floor: 0,
    });
    cluster.step(2, offer);
    cluster.persist(2);
    cluster.step(2, append);
    cluster.persist(2);

    cluster.step(2, { kind: "snapshot-staged", meta: { last, membership } });
    cluster.persist(2);

    expect(cluster.node(2).raft.status()).toMatchObject({ lastIndex: 8, compacted: 0 });
    expect(cluster.node(2).disk.entries).toHaveLength(8);
  });

  test("otherwise discards the whole log (step 7)", () => {
    const cluster = new RaftCluster();
    const { membership } = cluster;
    cluster.snapshots = "hold";
    // These entries have nothing in common with the leader's log.
    const append = fromLeader<AppendRequest>(cluster, {
      kind: "append-request",
      prev: { index: 0, term: 0 },
      entries: entries(1, 8, 1),
      commit: 0,
      floor: 0,
    });
    const offer = fromLeader<SnapshotOffer>(cluster, {
      kind: "snapshot-offer",
      meta: { last, membership },
    });
    cluster.step(2, append);
    cluster.persist(2);
    cluster.step(2, offer);
    cluster.persist(2);
    expect(cluster.node(2).snapshotFetch?.meta.last).toEqual(last);

    cluster.network = [];
    cluster.step(2, { kind: "snapshot-staged", meta: { last, membership } });
    const write = cluster.node(2).writes.at(-1);
    expect(write).toMatchObject({ install: { last }, entries: [] });

    // The snapshot is acknowledged once it is installed.
    expect(cluster.network).toEqual([]);
    expect(cluster.node(2).raft.status()).toMatchObject({ lastIndex: 5, compacted: 5, commit: 5 });
  });

  test("a member does not fetch a snapshot of entries that it has committed", () => {
    const cluster = new RaftCluster();
    const { membership } = cluster;
    cluster.snapshots = "hold";
    const append = fromLeader<AppendRequest>(cluster, {
      kind: "append-request",
      prev: { index: 0, term: 0 },
      entries: entries(1, 6, 2),
      commit: 6,
      floor: 0,
    });
    const offer = fromLeader<SnapshotOffer>(cluster, {
      kind: "snapshot-offer",
      meta: { last, membership },
    });
    cluster.step(2, append);
    cluster.persist(2);
    cluster.network = [];
    cluster.step(2, offer);

    expect(cluster.node(2).snapshotFetch).toBeUndefined();
    expect(cluster.network).toMatchObject([{ kind: "append-accepted", match: 6 }]);
  });
});

test.each([
  { isDiskTight: false, isCompacted: false },
  { isDiskTight: true, isCompacted: true },
])("a restarted member compacts its recovered log only when disk space is low: %o", (row) => {
  const cluster = new RaftCluster();
  const leader = cluster.elect();
  for (let at = 0; at < 30; at++) cluster.propose(leader.id, `v${at}`);
  cluster.advance(500);
  const { commit: index } = leader.raft.status();
  const { id } = cluster.node(leader.id === 1 ? 2 : 1);
  cluster.crash(id);
  cluster.restart(id);
  cluster.advance(500);

  cluster.step(id, { kind: "state-durable", index, isDiskTight: row.isDiskTight });

  expect(cluster.node(id).raft.status().compacted).toBe(row.isCompacted ? index : 0);
});
