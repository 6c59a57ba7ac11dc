import { expect, test } from "vitest";
import { type MemberState, nextMemberStep, planMembers, type WantedNode } from "./member-plan.ts";

/** One letter for each node: a capital for a voter. The nodes from x on are in the west. */
function file(letters: string): WantedNode[] {
  return [...letters].map((letter) => {
    const id = letter.toLowerCase();
    return {
      id,
      peer: id,
      role: id === letter ? "standby" : "voter",
      region: id < "x" ? "east" : "west",
    };
  });
}

function cluster(letters: string, { shop = "", down = "", drained = "" } = {}): MemberState {
  const members = file(shop).map(({ id: node, role }, at) => {
    const voter = at === 0 ? "leader" : "follower";
    return {
      node,
      zone: undefined,
      problem: undefined,
      role: role === "voter" ? voter : "standby",
    } as const;
  });
  const nodes = members.filter(({ role }) => role !== "standby").map(({ node }) => node);
  return {
    members: file(letters).map(({ id: name, role, region }, id) => ({
      ...{ id, name, region, peerAddress: name, isStarted: true, becomesVoter: false },
      isLearner: role !== "voter",
      isConnected: !down.includes(name),
    })),
    keyspaces:
      shop === "" ? [] : [{ name: "shop", replicas: nodes.length, quorum: 2, nodes, members }],
    drainedNodes: [...drained],
  };
}

test.each([
  ["ABC", "ABC", {}, ""],
  ["ABC", "ABCDE", {}, "add d, add e, abcde"],
  ["ABCd", "ABCDE", {}, "add e, abcde"],
  ["ABCDE", "ABC", { shop: "CDE" }, "abc, drain d, drain e, remove d, remove e"],
  ["ABCde", "ABCDE", { drained: "d" }, "undrain d, abcde"],
  ["ABC", "ABD", { down: "c" }, "add d, abd, remove c"],
  ["ABCxyz", "abcXYZ", { shop: "ABCxyz" }, "xyz"],
  ["ABCxyz", "ABCDExyz", {}, "add d, abcd, add e, abcde"],
  ["ABCDExyz", "ABCFGxyz", { down: "de" }, "add f, abcf, remove d, remove e, add g, abcfg"],
  ["ABCdef", "ABCxyz", {}, "add x, remove d, add y, remove e, add z, remove f"],
])("the plan from %s to %s with %o is: %s", (from, to, given, expected) => {
  const steps = planMembers(file(to), cluster(from, given));

  const texts = steps.map((step) =>
    "names" in step ? step.names.join("") : `${step.kind} ${step.name}`,
  );
  expect(texts.join(", ")).toBe(expected);
});

test.each([
  ["ABCde", "ABCDE", { down: "e" }],
  ["ABCDE", "ABC", { down: "a" }],
  ["ABCd", "ABC", { shop: "ABD", drained: "d" }],
  ["abcXYZ", "abcXYZ", { shop: "ABCxyz" }],
  ["ABCxyz", "ABCxyz", { shop: "ABCxy" }],
])("the change from %s to %s with %o waits", (from, to, given) => {
  const step = nextMemberStep(file(to), cluster(from, given));

  expect(step.kind).toBe("wait");
  expect(step).toMatchSnapshot();
});

test("waiting for an unjoined node explains how a removed node rejoins", () => {
  const state = cluster("Ab", { down: "b" });
  const members = state.members.map((one) => ({ ...one, isStarted: one.isConnected }));

  expect(nextMemberStep(file("AB"), { ...state, members })).toMatchObject({
    kind: "wait",
    reason: expect.stringContaining("--rejoin"),
  });
});

test.each([
  ["waits for a starting node, which may have the last copy", true, "wait"],
  ["does not wait for a keyspace that has no copy", false, "done"],
])("the last step %s", (_, isBehind, kind) => {
  const state = cluster("ABC", { shop: "A" });
  const keyspaces = state.keyspaces.map((shop) => ({
    ...shop,
    replicas: 3,
    members: shop.members.map((one) => ({ ...one, role: "joining" as const, isBehind })),
  }));

  expect(nextMemberStep(file("ABC"), { ...state, keyspaces }).kind).toBe(kind);
});

test("a file is rejected if a keyspace would lose a voter", () => {
  expect(() =>
    planMembers(file("ABCxy"), cluster("ABCDE", { shop: "ABCDE" })),
  ).toThrowErrorMatchingInlineSnapshot(
    `[RequestError: keyspace "shop" requires 5 nodes for its voters, but the file leaves 3 (a, b, c): keep more nodes]`,
  );
});

test.each([{ peer: "other" }, { region: "north" }])("a member with %o is rejected", (change) => {
  const wanted = file("ABC").map((node) => ({ ...node, ...change }));

  expect(() => planMembers(wanted, cluster("ABC"))).toThrowErrorMatchingSnapshot();
});

test("a node that is down leaves before its replicas have moved, unless a keyspace needs it", () => {
  const next = (shop: string) =>
    nextMemberStep(file("ABC"), cluster("ABCd", { shop, down: "d", drained: "d" })).kind;

  expect([next("ABD"), next("AD")]).toEqual(["remove", "wait"]);
});
