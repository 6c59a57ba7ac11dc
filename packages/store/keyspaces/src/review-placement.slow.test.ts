import { below, type ClusterId, type MemberId, SeededRandom } from "@holdfast/base";
import { expect, test } from "vitest";
import { type Catalogue, type KeyspaceUpdate, NO_CATALOGUE, withKeyspace } from "./catalogue.ts";
import { changeCatalogue } from "./change-catalogue.ts";
import { type NodeView, replicaCount } from "./choose-nodes.ts";
import type { GroupMember, ReplicaReport } from "./reports.ts";
import { type Move, type PlacementReview, reviewPlacement } from "./review-placement.ts";

const DEAD_MS = 60_000;

/** Nodes n1, n2 and so on, whose groups do at once what the controller asks. */
class Model {
  catalogue: Catalogue = NO_CATALOGUE;
  zones: string;
  isPaused = false;
  /** The nodes that have left the cluster. */
  gone: readonly string[] = [];
  readonly changes: Record<string, Partial<NodeView>> = {};
  readonly groups = new Map<ClusterId, { leader: string; members: readonly GroupMember[] }>();
  readonly justPlaced = new Set<ClusterId>();
  /** The nodes whose replicas have writes without a result. */
  readonly writing = new Set<string>();
  #lastId = 0;

  /** @param zones One letter for each node: a capital in the region without voters. */
  constructor(zones: string, keyspaces: number, settings: KeyspaceUpdate = {}) {
    this.zones = zones;
    for (let count = 1; count <= keyspaces; count++) {
      const id = count as ClusterId;
      const request = {
        kind: "create",
        id,
        level: 1,
        settings: { name: `k${id}`, replicas: 3, ...settings },
      } as const;
      const created = changeCatalogue(this.catalogue, request, this.nodes);
      this.catalogue = {
        ...created,
        keyspaces: created.keyspaces.map((each) => ({ ...each, founders: [] })),
      };
      const nodes = created.keyspaces.at(-1)?.nodes ?? [];
      this.groups.set(id, {
        leader: nodes[0] ?? "",
        members: nodes.map((node) => this.#voter(node)),
      });
    }
  }

  get nodes(): readonly NodeView[] {
    return [...this.zones]
      .map((zone, at) => {
        const name = `n${at + 1}`;
        const report = { bootId: "", sequence: 1, takesWork: true, replicas: this.#replicas(name) };
        return {
          name,
          zone,
          missingMs: undefined,
          isStable: true,
          isReadReplica: false,
          isRemote: zone < "a",
          report,
          ...this.changes[name],
        };
      })
      .filter(({ name }) => !this.gone.includes(name));
  }

  get replicaCounts(): number[] {
    return this.nodes.map(({ name }) => replicaCount(this.catalogue, name));
  }

  get leaderCounts(): number[] {
    return this.nodes.map(
      ({ name }) => [...this.groups.values()].filter(({ leader }) => leader === name).length,
    );
  }

  kill(name: string, missingMs = DEAD_MS): void {
    this.changes[name] = { missingMs, isStable: false, report: undefined };
    for (const group of this.groups.values()) {
      if (group.leader === name)
        group.leader = group.members.find(({ node, votes }) => votes && node !== name)?.node ?? "";
    }
  }

  /** Leaves the groups as a recovery does. The catalogue stays. */
  recover(...lost: readonly string[]): void {
    this.gone = lost;
    this.zones = this.zones.toLowerCase();
    for (const group of this.groups.values()) {
      group.members = group.members
        .filter(({ node }) => !lost.includes(node))
        .map((each, at) => withVote(each, at < 3));
      group.leader = group.members[0]?.node ?? "";
    }
  }

  /** Settles, and returns the distinct placements, each as `voters / standbys`. */
  settled(): string {
    this.settle();
    const all = this.catalogue.keyspaces.map(
      ({ nodes, standbys = [] }) => `${nodes.toSorted()} / ${standbys.toSorted()}`,
    );
    return [...new Set(all)].join("; ").trim();
  }

  drain(node: string): void {
    this.catalogue = changeCatalogue(
      this.catalogue,
      { kind: "drain", node, isDrained: true },
      this.nodes,
    );
  }

  review(): PlacementReview {
    const { catalogue, nodes, isPaused } = this;
    return reviewPlacement({
      catalogue,
      nodes,
      isPaused,
      deadAfterMs: DEAD_MS,
      justTransferred: new Set(),
      justPlaced: this.justPlaced,
    });
  }

  step(): boolean {
    const { moves } = this.review();
    for (const move of moves) this.#executeEffects(move);
    return moves.length > 0;
  }

  settle(): void {
    for (let steps = 0; this.step(); steps++) expect(steps).toBeLessThan(200);
    for (const { id, nodes, standbys = [] } of this.catalogue.keyspaces) {
      expect(
        this.groups
          .get(id)
          ?.members.map(({ node, votes }) => (votes ? node : `(${node})`))
          .sort(),
      ).toEqual([...nodes, ...standbys.map((node) => `(${node})`)].sort());
    }
  }

  #executeEffects(move: Move): void {
    if ("placed" in move) {
      this.catalogue = withKeyspace(this.catalogue, move.placed);
      return;
    }
    const { keyspace, change } = move.request;
    const group = this.groups.get(keyspace) ?? expect.unreachable();
    if ("node" in change) expect(this.gone).not.toContain(change.node);
    if (change.kind === "add")
      group.members = [
        ...group.members.filter(({ id }) => id !== change.replaces),
        this.#voter(change.node),
      ];
    else if (change.kind === "add-standby")
      group.members = [...group.members, withVote(this.#voter(change.node), false)];
    else if (change.kind === "remove-learner")
      group.members = group.members.filter(({ id }) => id !== change.member);
    else if (change.kind === "set-voters") {
      group.members = group.members.map((each) => withVote(each, change.ids.includes(each.id)));
    } else group.leader = group.members.find(({ id }) => id === change.member)?.node ?? "";
    const voters = group.members.flatMap(({ node, votes }) => (votes ? node : []));
    if (!voters.includes(group.leader)) group.leader = voters[0] ?? "";
  }

  #voter(node: string): GroupMember {
    return { id: ++this.#lastId as MemberId, node, votes: true };
  }

  #replicas(name: string): readonly ReplicaReport[] {
    const same = {
      term: 1,
      hasJoined: true,
      membershipIndex: 0,
      isChanging: false,
      revision: 1,
      stateBytes: 0,
      alarms: [],
    };
    return [...this.groups].flatMap(([keyspace, { leader, members }]) =>
      members
        .filter(({ node }) => node === name)
        .map(({ id }) => ({
          keyspace,
          isInUse: this.writing.has(name),
          member: { ...same, id, members, isLeader: leader === name },
        })),
    );
  }
}

function withVote(member: GroupMember, votes: boolean): GroupMember {
  return { ...member, votes, isStandby: !votes };
}

test("new keyspaces use all zones and nodes, and their leaders spread", () => {
  const model = new Model("abcabc", 6);
  expect(model.replicaCounts).toEqual([3, 3, 3, 3, 3, 3]);
  model.settle();
  expect(model.leaderCounts).toEqual([1, 1, 1, 1, 1, 1]);
});

test.each([
  ["its writes have their results", "writing"],
  ["the time for its writes has passed", "justPlaced"],
] as const)("a replica stays on a drained node until %s", (_, reason) => {
  const model = new Model("abca", 1);
  model.justPlaced.add(1 as ClusterId);
  model.writing.add("n2");
  model.drain("n2");
  model.step();

  expect(model.review().moves).toEqual([]);
  expect(model.review().decisions).toMatchSnapshot();
  model[reason].clear();
  expect(model.settled()).toBe("n1,n3,n4 /");
});

test("leaders stay in their leader zone", () => {
  const model = new Model("abcabc", 6, { leaderZone: "c" });
  for (const group of model.groups.values()) group.leader = group.members[1]?.node ?? "";
  model.settle();
  expect(model.leaderCounts).toEqual([0, 0, 3, 0, 0, 3]);
});

test("the replicas of a dead node stay in its zone, and three keyspaces move at a time", () => {
  const model = new Model("abcabc", 12);
  model.kill("n1");
  expect(model.review().moves).toHaveLength(3);
  model.settle();
  expect(model.replicaCounts).toEqual([0, 6, 6, 12, 6, 6]);
});

test.each<[string, (model: Model) => unknown]>([
  ["healing is paused", (model) => Object.assign(model, { isPaused: true })],
  ["n1 has been unreachable for 59 s of 60 s", (model) => model.kill("n1", DEAD_MS - 1)],
  ["3 of 6 nodes are unreachable", (model) => ["n5", "n6"].map((name) => model.kill(name))],
  ["n6 has not reported", (model) => Object.assign(model.changes, { n6: { report: undefined } })],
])("nothing moves while %s", (_, cause) => {
  const model = new Model("abcabc", 1);
  model.kill("n1");
  cause(model);
  const { moves, decisions } = model.review();
  expect(moves).toEqual([]);
  expect(decisions).toMatchSnapshot();
});

test("a move whose target dies gets another target", () => {
  const model = new Model("abcabc", 1);
  model.drain("n1");
  model.step();
  model.kill("n4");
  model.settle();
  expect(model.replicaCounts).toEqual([0, 1, 1, 0, 1, 0]);
});

test.each<Partial<NodeView>>([
  { report: { bootId: "", sequence: 1, takesWork: false, replicas: [] } },
  {
    failed: new Set(["k1"]),
    report: {
      bootId: "",
      sequence: 1,
      takesWork: true,
      replicas: [{ keyspace: 1 as ClusterId, problem: { text: "", forMs: DEAD_MS } }],
    },
  },
])("a move whose target has a full or broken disk gets another target", (change) => {
  const model = new Model("abcabc", 1);
  model.kill("n1");
  model.step();
  model.changes["n4"] = change;
  model.settle();
  expect(model.replicaCounts).toEqual([0, 1, 1, 0, 1, 0]);
});

test("an impossible drain and the 33rd replica are rejected", () => {
  expect(() => new Model("abc", 31).drain("n1")).toThrowErrorMatchingInlineSnapshot(
    `[KeyspaceError: keyspace "k1" requires 3 nodes, but without n1 only 2 can host a replica (n2, n3): start or add a node]`,
  );
  expect(() => new Model("abc", 32)).toThrowErrorMatchingInlineSnapshot(
    `[KeyspaceError: keyspace "k32" requires 3 nodes, but too few have capacity: a node hosts at most 32 replicas, including that of "default". Add a node]`,
  );
});

test("in random clusters the moves end, with even counts within each zone", () => {
  const random = new SeededRandom(1);
  const zones = (length: number): string =>
    Array.from({ length }, () => "abcd"[below(random, 4)]).join("");
  for (let round = 0; round < 60; round++) {
    const model = new Model(zones(4 + below(random, 3)), 1 + below(random, 20));
    model.kill("n1");
    model.step();
    model.zones += zones(1 + below(random, 3));
    model.drain("n2");
    model.settle();
    const counts = model.replicaCounts;
    expect(counts.slice(0, 2)).toEqual([0, 0]);
    for (const zone of model.zones.slice(2)) {
      const inZone = counts.filter((_, at) => at >= 2 && model.zones[at] === zone);
      expect(Math.max(...inZone) - Math.min(...inZone)).toBeLessThanOrEqual(1);
    }
  }
});

test("a replica does not wait for a target whose disk has become full", () => {
  const model = new Model("abcaa", 1);
  model.drain("n1");
  model.step();
  expect(model.replicaCounts).toEqual([0, 1, 1, 1, 0]);

  model.changes["n4"] = { report: { bootId: "", sequence: 2, takesWork: false, replicas: [] } };
  model.settle();

  expect(model.replicaCounts).toEqual([0, 1, 1, 0, 1]);
});

test("the other region gets standbys, and never a voter", () => {
  const model = new Model("abcDEF", 5);
  model.settle();
  model.kill("n1");
  expect(model.settled()).toBe("n1,n2,n3 / n4,n5,n6");
  model.drain("n6");
  expect(model.settled()).toBe("n1,n2,n3 / n4,n5");
});

test("repairs continue while the standby region is down", () => {
  const model = new Model("abcDEFa", 1);
  model.settle();
  for (const name of ["n1", "n4", "n5", "n6"]) model.kill(name);
  expect(model.settled()).toBe("n2,n3,n7 / n4,n5,n6");
});

test("keyspaces follow a switch of the regions and the way back, without a new replica", () => {
  const model = new Model("abcDEF", 5);
  const ids = () =>
    [...model.groups.values()].flatMap(({ members }) => members.map(({ id }) => id));
  model.settle();
  const before = ids();
  model.zones = "ABCdef";
  expect(model.settled()).toBe("n4,n5,n6 / n1,n2,n3");
  model.zones = "abcDEF";
  expect(model.settled()).toBe("n1,n2,n3 / n4,n5,n6");
  expect(ids()).toEqual(before);
});

test("switches and failures at any step end with the voters in the voting region", () => {
  const random = new SeededRandom(1);
  for (let round = 0; round < 200; round++) {
    const model = new Model("abcDEF", 4);
    for (const zones of ["abcDEF", "ABCdef", "abcdef", "abcDEF", "ABCdef"]) {
      const name = `n${1 + below(random, 9)}`;
      model.zones = zones;
      model.kill(name);
      for (let steps = below(random, 6); steps > 0; steps--) model.step();
      model.changes[name] = {};
    }
    expect(model.settled()).toBe("n4,n5,n6 / n1,n2,n3");
  }
});

test.each([true, false])(
  "a recovered region votes, and the lost one returns (late: %s)",
  (isLate) => {
    const model = new Model("abcDEF", 5);
    model.settle();
    model.recover("n1", "n2", "n3");
    if (isLate) expect(model.settled()).toBe("n4,n5,n6 /");
    model.gone = [];
    model.zones = "ABCdef";
    expect(model.settled()).toBe("n4,n5,n6 / n1,n2,n3");
  },
);

test("a keyspace with one survivor grows back as nodes are added", () => {
  const model = new Model("abc", 5);
  model.recover("n1", "n2");
  expect(model.settled()).toBe("n3 /");
  model.zones += "a";
  expect(model.settled()).toBe("n3,n4 /");
  model.zones += "b";
  expect(model.settled()).toBe("n3,n4,n5 /");
});

test("the promotions of a recovery stay", () => {
  const model = new Model("abcDEF", 1);
  model.settle();
  model.recover("n1", "n2", "n3");
  for (const group of model.groups.values())
    group.members = group.members.map((each, at) => ({ ...each, votes: at === 0 }));
  model.step();
  expect(model.review().moves).toEqual([]);
  expect(model.review().decisions).toMatchSnapshot();
});
