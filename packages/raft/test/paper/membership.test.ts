import { describe, expect, test } from "vitest";
import { type Node, RaftCluster } from "../harness/raft-cluster.ts";

function membershipOf(node: Node): string {
  const { voters, outgoing, learners } = node.raft.status().membership;
  return `${voters}${outgoing.length > 0 ? `&${outgoing}` : ""}${learners.length > 0 ? `+${learners}` : ""}`;
}

function outcomeOf(node: Node, token = 900): object | undefined {
  return node.outcomes.find((outcome) => outcome.token === token);
}

function follower(cluster: RaftCluster, leader: Node): Node {
  const found = cluster.nodes.find(({ id }) => id !== leader.id);
  if (found === undefined) throw new Error("there are others");
  return found;
}

describe("joint consensus (dissertation, section 4.3)", () => {
  test("a change of voters goes through a joint configuration that ends automatically", () => {
    const cluster = new RaftCluster();
    const leader = cluster.elect();
    cluster.advance(200);
    cluster.add();
    cluster.change(leader.id, [1, 2, 4]);
    expect(membershipOf(leader)).toBe("1,2,4&1,2,3");

    cluster.advance(1_000);

    const now = cluster.elect();
    for (const id of [1, 2, 4]) expect(membershipOf(cluster.node(id))).toBe("1,2,4");
    const index = now.raft.status().membershipIndex;
    expect(outcomeOf(leader)).toEqual({ kind: "membership-done", token: 900, index });
  });

  test("one entry adds or removes learners", () => {
    const cluster = new RaftCluster();
    const leader = cluster.elect();
    cluster.advance(200);
    cluster.add();
    cluster.change(leader.id, [1, 2, 3], { learners: [4] });
    cluster.advance(500);
    expect(outcomeOf(leader)).toMatchObject({ kind: "membership-done" });
    const { lastIndex } = leader.raft.status();

    cluster.change(leader.id, [1, 2, 3], { token: 901 });
    cluster.advance(500);

    expect(leader.raft.status().lastIndex).toBe(lastIndex + 1);
    expect(membershipOf(cluster.node(4))).toBe("1,2,3");
    expect(leader.raft.status().peers.map(({ id }) => id)).toHaveLength(2);
  });

  test("in a joint configuration, commits, elections and check-quorum need both halves", () => {
    const cluster = new RaftCluster({ members: 3 });
    const leader = cluster.elect();
    cluster.advance(200);
    for (let at = 0; at < 3; at++) cluster.add();
    const cut = new Set<number>([4, 5, 6].filter((id) => id !== leader.id));
    cluster.delivers = ({ to, from }) => !cut.has(to) && !cut.has(from);
    cluster.change(leader.id, [4, 5, 6]);
    cluster.settle();
    const { commit } = leader.raft.status();
    cluster.propose(leader.id, "x");
    cluster.settle();
    expect(leader.raft.status().commit).toBe(commit);

    cluster.advance(1_500);
    expect(leader.raft.status().role).not.toBe("leader");
    expect(outcomeOf(leader)).toEqual({ kind: "membership-unknown", token: 900 });

    cluster.delivers = () => true;
    cluster.advance(5_000);
    const next = cluster.elect();
    expect(membershipOf(next)).toBe("4,5,6");
    expect([4, 5, 6]).toContain(next.id);
  });

  test("a later leader ends an existing joint configuration (etcd#12136)", () => {
    const cluster = new RaftCluster();
    const leader = cluster.elect();
    cluster.advance(200);
    cluster.add();
    // All members have the joint configuration, but the leader does not know that it is committed.
    cluster.change(leader.id, [1, 2, 3, 4]);
    cluster.deliver();
    for (const { id } of cluster.nodes) if (id !== leader.id) cluster.persist(id);
    cluster.crash(leader.id);
    cluster.advance(5_000);

    expect(membershipOf(cluster.elect())).toBe("1,2,3,4");
  });

  test("truncation restores the previous membership (dissertation, section 4.1)", () => {
    const cluster = new RaftCluster();
    const leader = cluster.elect();
    cluster.advance(200);
    cluster.delivers = () => false;
    cluster.change(leader.id, [leader.id]);
    cluster.settle();
    cluster.crash(leader.id);
    cluster.delivers = () => true;
    cluster.elect();
    cluster.restart(leader.id);
    expect(membershipOf(cluster.node(leader.id))).toBe(`${leader.id}&1,2,3`);

    cluster.advance(1_000);
    expect(membershipOf(cluster.node(leader.id))).toBe("1,2,3");
  });
});

describe("when a change is rejected", () => {
  test("before the leader has committed an entry of its term (docs/design/raft.md F08)", () => {
    const cluster = new RaftCluster();
    cluster.delivers = ({ kind }) => !kind.startsWith("append");
    const leader = cluster.elect();
    cluster.change(leader.id, [1, 2]);
    expect(outcomeOf(leader)).toMatchObject({ kind: "membership-rejected", reason: "in-progress" });
  });

  test("during another change, at a follower, if it is outdated, or if it is invalid", () => {
    const cluster = new RaftCluster();
    const leader = cluster.elect();
    cluster.advance(200);
    cluster.change(follower(cluster, leader).id, [1, 2], { token: 1 });
    expect(outcomeOf(follower(cluster, leader), 1)).toMatchObject({ reason: "not-leader" });
    cluster.change(leader.id, [], { token: 2 });
    cluster.change(leader.id, [1, 2, 3], { learners: [3], token: 3 });
    cluster.change(leader.id, [1, 2, 3], { promotions: [[4]], token: 4 });
    for (const token of [2, 3, 4])
      expect(outcomeOf(leader, token)).toMatchObject({ reason: "invalid" });
    const target = leader.raft.status().membership;
    cluster.step(leader.id, { kind: "change-membership", token: 5, basedOn: 99, target });
    expect(outcomeOf(leader, 5)).toMatchObject({ reason: "outdated" });
    cluster.change(leader.id, [1, 2, 3], { token: 6 });
    cluster.change(leader.id, [1, 2, 3], { token: 7 });
    expect(outcomeOf(leader, 7)).toMatchObject({ reason: "in-progress" });
    cluster.settle();
    expect(outcomeOf(leader, 6)).toMatchObject({ kind: "membership-done" });
  });
});

describe("removal (dissertation, section 4.2.2)", () => {
  test("a leader that removes itself replicates and reports the change, steps down and starts no election", () => {
    const cluster = new RaftCluster();
    const leader = cluster.elect();
    cluster.advance(200);
    cluster.change(
      leader.id,
      [1, 2, 3].filter((id) => id !== leader.id),
    );
    cluster.settle();
    expect(outcomeOf(leader)).toMatchObject({ kind: "membership-done" });
    expect(leader.raft.status().role).toBe("follower");

    const { term } = cluster.elect().raft.status();
    cluster.advance(10_000);
    expect(leader.raft.status().role).toBe("follower");
    expect(cluster.elect().raft.status().term).toBe(term);
  });

  test("the successor of a removed leader takes over without an election timeout", () => {
    const cluster = new RaftCluster();
    const leader = cluster.elect();
    cluster.advance(200);
    cluster.change(
      leader.id,
      [1, 2, 3].filter((id) => id !== leader.id),
    );
    cluster.settle();

    expect(cluster.leader?.id).not.toBe(leader.id);
    expect(cluster.leader).toBeDefined();
  });

  test("a removed follower learns of its removal; one that does not causes no elections", () => {
    const cluster = new RaftCluster({ members: 4 });
    const leader = cluster.elect();
    cluster.advance(200);
    const [told, deaf] = cluster.nodes.filter(({ id }) => id !== leader.id);
    if (told === undefined || deaf === undefined) throw new Error("four nodes");
    cluster.delivers = ({ to }) => to !== deaf.id;
    const rest = [1, 2, 3, 4].filter((id) => id !== told.id && id !== deaf.id);
    cluster.change(leader.id, rest);
    cluster.settle();
    const { membershipIndex, term } = leader.raft.status();
    expect(told.raft.status()).toMatchObject({ membershipIndex, commit: membershipIndex });

    cluster.delivers = () => true;
    cluster.advance(10_000);
    expect(leader.raft.status()).toMatchObject({ role: "leader", term });
    expect(leader.raft.status().peers).toHaveLength(1);
  });

  test("a member that is added again is a new peer: acknowledgements from its former session do not count", () => {
    const cluster = new RaftCluster({ members: 4 });
    const leader = cluster.elect();
    cluster.advance(200);
    const gone = follower(cluster, leader);
    cluster.change(
      leader.id,
      [1, 2, 3, 4].filter((id) => id !== gone.id),
    );
    cluster.settle();
    cluster.change(leader.id, [1, 2, 3, 4], { token: 901 });
    cluster.step(leader.id, {
      kind: "message",
      message: {
        kind: "append-accepted",
        from: gone.id,
        to: leader.id,
        term: leader.raft.status().term,
        epoch: 1,
        round: 1,
        match: 2,
      },
    });
    expect(leader.raft.status().peers.find(({ id }) => id === gone.id)).toMatchObject({ match: 0 });
    cluster.settle();
    expect(outcomeOf(leader, 901)).toMatchObject({ kind: "membership-done" });
  });

  test("a voter becomes a learner only when the joint configuration ends", () => {
    const cluster = new RaftCluster();
    const leader = cluster.elect();
    cluster.advance(200);
    const demoted = follower(cluster, leader).id;
    cluster.change(
      leader.id,
      [1, 2, 3].filter((id) => id !== demoted),
      { learners: [demoted] },
    );
    expect(leader.raft.status().membership).toMatchObject({
      outgoing: [1, 2, 3],
      learners: [],
      learnersNext: [demoted],
    });
    cluster.settle();
    expect(leader.raft.status().membership).toMatchObject({
      outgoing: [],
      learners: [demoted],
      learnersNext: [],
    });
  });
});
