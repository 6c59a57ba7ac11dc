import type { MemberId, StoreId } from "@holdfast/base";
import { LEARNERS_MAX } from "@holdfast/base";
import { type Membership, NO_MEMBERSHIP, RESERVED_STORE } from "@holdfast/raft";
import { describe, expect, test } from "vitest";
import { type ClusterView, MEMBERS_MAX, planChange } from "./plan-change.ts";

const NEW = 99 as MemberId;
const add = {
  kind: "add",
  name: "n4",
  peerAddress: "n4:2380",
  clientAddress: "n4:2379",
  learner: false,
} as const;

describe("setting the voters", () => {
  const current = {
    ...cluster([1, 2, 3, 4]),
    voters: [1, 2] as MemberId[],
    learners: [3, 4] as MemberId[],
  };
  const plan = (ids: readonly number[], connected: number[], isInSync = true) =>
    planChange(
      current,
      { kind: "set-voters", ids: ids as MemberId[] },
      { ...seeing(connected), isInSync: () => isInSync },
    );

  test("voters and learners change places", () => {
    expect(plan([4, 3], [1, 2, 3, 4]).target).toMatchObject({ voters: [3, 4], learners: [1, 2] });
  });

  test.each([
    ["LAST_VOTER", () => plan([], [1, 2])],
    ["MEMBER_NOT_FOUND", () => plan([1, 9], [1, 2])],
    ["LEARNER_NOT_READY", () => plan([3, 4], [1, 2, 3, 4], false)],
    ["QUORUM_NOT_CONNECTED", () => plan([3, 4], [1, 2, 3])],
  ])("the leader rejects with %s", (code, attempt) => {
    expect(attempt).toThrow(expect.objectContaining({ code }));
  });
});

describe("adding", () => {
  test("a new voter starts as a learner with a promotion", () => {
    const { target, member } = planChange(cluster([1, 2, 3]), add, seeing([1, 2, 3]));

    expect(member).toBe(NEW);
    expect(target).toMatchObject({
      voters: [1, 2, 3],
      learners: [NEW],
      promotions: [{ learner: NEW, replaces: undefined }],
    });
    expect(target.profiles.at(-1)).toEqual({
      id: NEW,
      name: "n4",
      storeId: RESERVED_STORE,
      peerAddress: "n4:2380",
      clientAddress: "n4:2379",
    });
  });

  test("a learner gets no promotion", () => {
    const { target } = planChange(cluster([1, 2, 3]), { ...add, learner: true }, seeing([1, 2, 3]));

    expect(target).toMatchObject({ learners: [NEW], promotions: [] });
  });

  test("a second member needs no other connected member", () => {
    expect(planChange(cluster([1]), add, seeing([1])).target.learners).toEqual([NEW]);
  });

  test("a voter is rejected if the larger quorum would not be connected", () => {
    // Three of four would be needed, and two are connected.
    expect(() => planChange(cluster([1, 2, 3]), add, seeing([1, 2]))).toThrow(
      expect.objectContaining({ code: "QUORUM_NOT_CONNECTED", retryable: true }),
    );
  });

  test.each([
    [{ peerAddress: "n2:2380" }, "PEER_ADDRESS_TAKEN"],
    [{ name: "n2" }, "MEMBER_NAME_TAKEN"],
  ])("a name or address of another member is rejected: %o", (part, code) => {
    expect(() => planChange(cluster([1, 2, 3]), { ...add, ...part }, seeing([1, 2, 3]))).toThrow(
      expect.objectContaining({ code, outcome: "not-applied" }),
    );
  });

  test("the numbers of learners and members are limited", () => {
    const learners = Array.from({ length: LEARNERS_MAX }, (_, at) => at + 4);
    const named = { ...add, name: "x", peerAddress: "x:1" };
    expect(() => planChange(cluster([1, 2, 3], learners), named, seeing([1, 2, 3]))).toThrow(
      expect.objectContaining({ code: "TOO_MANY_LEARNERS" }),
    );
    const voters = Array.from({ length: MEMBERS_MAX }, (_, at) => at + 1);
    expect(() => planChange(cluster(voters), named, seeing(voters))).toThrow(
      expect.objectContaining({ code: "TOO_MANY_MEMBERS" }),
    );
  });

  test("the largest cluster of a cluster file can add a member after it has removed one", () => {
    const remaining = Array.from({ length: 30 }, (_, at) => at + 1);
    const named = { ...add, name: "x", peerAddress: "x:1" };

    const { target } = planChange(cluster(remaining), named, seeing(remaining));

    expect(target.profiles).toHaveLength(31);
  });
});

describe("removing", () => {
  test("a voter is removed with its profile", () => {
    const { target } = planChange(cluster([1, 2, 3]), remove(3), seeing([1, 2]));

    expect(target.voters).toEqual([1, 2]);
    expect(target.profiles.map(({ id }) => id)).toEqual([1, 2]);
  });

  test("a removal is rejected if the remaining voters have no connected quorum", () => {
    expect(() => planChange(cluster([1, 2, 3]), remove(1), seeing([1, 2]))).toThrow(
      expect.objectContaining({ code: "QUORUM_NOT_CONNECTED" }),
    );
  });

  test("the last voter and an unknown member are rejected", () => {
    expect(() => planChange(cluster([1]), remove(1), seeing([1]))).toThrow(
      expect.objectContaining({ code: "LAST_VOTER" }),
    );
    expect(() => planChange(cluster([1]), remove(7), seeing([1]))).toThrow(
      expect.objectContaining({ code: "MEMBER_NOT_FOUND" }),
    );
  });

  test("a learner is removed with its promotion", () => {
    const current = {
      ...cluster([1, 2], [4]),
      promotions: [{ learner: id(4), replaces: undefined }],
    };

    const { target } = planChange(current, remove(4), seeing([1, 2]));

    expect(target).toMatchObject({ voters: [1, 2], learners: [], promotions: [] });
  });

  test("if a learner was to replace the removed voter, it is still promoted", () => {
    const current = {
      ...cluster([1, 2, 3], [4]),
      promotions: [{ learner: id(4), replaces: id(3) }],
    };

    const { target } = planChange(current, remove(3), seeing([1, 2]));

    expect(target).toMatchObject({
      voters: [1, 2],
      promotions: [{ learner: 4, replaces: undefined }],
    });
  });
});

describe("promoting", () => {
  test("a learner in sync becomes a voter, and the voter that it replaces is removed", () => {
    const current = {
      ...cluster([1, 2, 3], [4]),
      promotions: [{ learner: id(4), replaces: id(3) }],
    };

    const { target } = planChange(current, promote(4), seeing([1, 2], [4]));

    expect(target).toMatchObject({ voters: [1, 2, 4], learners: [], promotions: [] });
    expect(target.profiles.map(({ id: member }) => member)).toEqual([1, 2, 4]);
  });

  test("a lagging learner and a voter are rejected", () => {
    expect(() => planChange(cluster([1, 2], [4]), promote(4), seeing([1, 2]))).toThrow(
      expect.objectContaining({ code: "LEARNER_NOT_READY" }),
    );
    expect(() => planChange(cluster([1, 2], [4]), promote(2), seeing([1, 2]))).toThrow(
      expect.objectContaining({ code: "NOT_A_LEARNER" }),
    );
  });
});

test("an update changes only the given addresses", () => {
  const { target } = planChange(
    cluster([1, 2], [4]),
    { kind: "update", id: id(2), peerAddress: "elsewhere:1", clientAddress: "" },
    seeing([1, 2]),
  );

  expect(target).toMatchObject({ voters: [1, 2], learners: [4] });
  expect(target.profiles[1]).toMatchObject({
    peerAddress: "elsewhere:1",
    clientAddress: "n2:2379",
  });
});

test("the address of another member is rejected, unless the leader reaches the updated member there", () => {
  const request = {
    kind: "update",
    id: id(2),
    peerAddress: "n1:2380",
    clientAddress: "",
  } as const;
  const view = seeing([1, 2]);

  expect(() => planChange(cluster([1, 2]), request, view)).toThrow(
    expect.objectContaining({ code: "PEER_ADDRESS_TAKEN" }),
  );
  const { target } = planChange(cluster([1, 2]), request, {
    ...view,
    isAt: (member, address) => member === id(2) && address === "n1:2380",
  });
  expect(target.profiles.map(({ peerAddress }) => peerAddress)).toEqual(["n1:2380", "n1:2380"]);
});

test("healing is paused and resumed", () => {
  const current = cluster([1, 2, 3]);
  const pause = { kind: "pause-healing" } as const;

  expect(planChange(current, pause, seeing([])).target).toMatchObject({ healingPaused: true });
  expect(planChange(current, { kind: "resume-healing" }, seeing([])).target).toMatchObject({
    healingPaused: false,
  });
});

test("a joint configuration cannot be changed", () => {
  const joint = { ...cluster([1, 2, 3]), outgoing: [id(1)] };

  expect(() => planChange(joint, add, seeing([1, 2, 3]))).toThrow(
    expect.objectContaining({ code: "CHANGE_IN_PROGRESS" }),
  );
});

function id(number: number): MemberId {
  return number as MemberId;
}

function remove(member: number) {
  return { kind: "remove", id: id(member) } as const;
}

function promote(member: number) {
  return { kind: "promote", id: id(member) } as const;
}

function cluster(voters: readonly number[], learners: readonly number[] = []): Membership {
  return {
    ...NO_MEMBERSHIP,
    voters: voters.map(id),
    learners: learners.map(id),
    profiles: [...voters, ...learners].map((number) => ({
      id: id(number),
      name: `n${number}`,
      storeId: String(number).repeat(32).slice(0, 32) as StoreId,
      peerAddress: `n${number}:2380`,
      clientAddress: `n${number}:2379`,
    })),
  };
}

function seeing(connected: readonly number[], inSync: readonly number[] = []): ClusterView {
  return {
    isAt: () => false,
    isConnected: (member) => connected.includes(member),
    isInSync: (member) => inSync.includes(member),
    newId: () => NEW,
  };
}
