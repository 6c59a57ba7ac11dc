import type { MemberId, StoreId } from "@holdfast/base";
import { type Membership, NO_MEMBERSHIP, RESERVED_STORE } from "@holdfast/raft";
import { expect, test } from "vitest";
import {
  type JoinRequest,
  type JoinView,
  reviewJoinRequest,
} from "../../src/membership/join-requests.ts";

const NEW = 99 as MemberId;

test("a store in the membership is admitted", () => {
  expect(reviewJoinRequest(cluster([1, 2, 3]), requestOf(2, store(2)), lost([]))).toEqual({
    kind: "admitted",
  });
});

test("a node that is not in the membership is unknown", () => {
  expect(reviewJoinRequest(cluster([1, 2, 3]), requestOf(7, store(7)), lost([]))).toEqual({
    kind: "unknown",
  });
});

test("the node with the name of a reserved place takes it, with its store and addresses", () => {
  const current = withReserved({ name: "n4", peerAddress: "elsewhere:1" });

  const review = reviewJoinRequest(current, requestOf(4, store(4)), lost([]));

  expect(review).toMatchObject({ kind: "bind", member: 4 });
  if (review.kind !== "bind") return;
  expect(review.target).toMatchObject({ voters: [1, 2, 3], learners: [4] });
  expect(review.target.profiles.at(-1)).toEqual({
    id: 4,
    ...requestOf(4, store(4)),
    readsLevel: undefined,
  });
});

test("the node at the address of a reserved place without a name takes it", () => {
  const current = withReserved({ name: "", peerAddress: "n4:2380" });

  expect(reviewJoinRequest(current, requestOf(4, store(4)), lost([]))).toMatchObject({
    kind: "bind",
    member: 4,
  });
  expect(reviewJoinRequest(current, requestOf(5, store(5)), lost([])).kind).toBe("unknown");
});

test("a node with the name of another member does not take a reserved place", () => {
  const current = withReserved({ name: "", peerAddress: "n4:2380" });

  const review = reviewJoinRequest(current, { ...requestOf(4, store(4)), name: "n2" }, lost([2]));

  expect(review).toMatchObject({ kind: "wait", reason: expect.stringContaining("n2") });
});

test("a node with the address of another member is not admitted", () => {
  const elsewhere = (number: number) => ({
    ...requestOf(number, store(9)),
    peerAddress: "n1:2380",
  });
  const reserved = withReserved({ name: "n4", peerAddress: "n4:2380" });

  for (const review of [
    reviewJoinRequest(reserved, elsewhere(4), lost([])),
    reviewJoinRequest(cluster([1, 2, 3]), elsewhere(3), lost([3])),
  ]) {
    expect(review).toMatchObject({ kind: "wait", reason: expect.stringContaining("n1") });
  }
});

test("a repeated request of one store gets a new member id", () => {
  let ids: number = NEW;
  const view = { ...lost([3]), newId: () => ids++ as MemberId };

  const [first, second] = [1, 2].map(() =>
    reviewJoinRequest(cluster([1, 2, 3]), requestOf(3, store(9)), view),
  );

  expect(first).toMatchObject({ kind: "replace", member: NEW });
  expect(second).toMatchObject({ kind: "replace", member: NEW + 1 });
});

test("a wiped voter returns as a learner that will replace its former store", () => {
  const review = reviewJoinRequest(cluster([1, 2, 3]), requestOf(3, store(9)), lost([3]));

  expect(review).toMatchObject({ kind: "replace", member: NEW, replaces: 3 });
  if (review.kind !== "replace") return;
  expect(review.target).toMatchObject({
    voters: [1, 2, 3],
    learners: [NEW],
    promotions: [{ learner: NEW, replaces: 3 }],
  });
  expect(review.target.profiles.map(({ id }) => id)).toEqual([1, 2, 3, NEW]);
});

test("a store is not replaced while it is connected", () => {
  expect(reviewJoinRequest(cluster([1, 2, 3]), requestOf(3, store(9)), lost([])).kind).toBe("wait");
});

test("a store is not replaced while too few of the other voters are connected", () => {
  expect(reviewJoinRequest(cluster([1, 2, 3]), requestOf(3, store(9)), lost([2, 3])).kind).toBe(
    "wait",
  );
});

test("a store is not replaced during a joint configuration", () => {
  const joint = { ...cluster([1, 2, 3]), outgoing: [1 as MemberId] };

  expect(reviewJoinRequest(joint, requestOf(3, store(9)), lost([3])).kind).toBe("wait");
});

test("a store that replaces a wiped replacement inherits its promotion", () => {
  const current = cluster([1, 2, 3], [4], { 4: "n3" });
  const promotions = [{ learner: 4 as MemberId, replaces: 3 as MemberId }];

  const review = reviewJoinRequest(
    { ...current, promotions },
    requestOf(3, store(9)),
    lost([3, 4]),
  );

  expect(review).toMatchObject({ kind: "replace", member: NEW, replaces: 4 });
  if (review.kind !== "replace") return;
  expect(review.target).toMatchObject({
    voters: [1, 2, 3],
    learners: [NEW],
    promotions: [{ learner: NEW, replaces: 3 }],
  });
  expect(review.target.profiles.map(({ id }) => id)).toEqual([1, 2, 3, NEW]);
});

test("a wiped learner returns as a learner", () => {
  const review = reviewJoinRequest(cluster([1, 2, 3], [4]), requestOf(4, store(9)), lost([4]));

  expect(review).toMatchObject({
    kind: "replace",
    target: { voters: [1, 2, 3], learners: [NEW], promotions: [] },
  });
});

test("a node whose build cannot read the formats of the cluster is not admitted", () => {
  const current = { ...withReserved({ name: "n4", peerAddress: "n4:2380" }), clusterVersion: 7 };
  const review = (readsLevel: number) =>
    reviewJoinRequest(current, { ...requestOf(4, store(4)), readsLevel }, lost([]));

  expect(review(7).kind).toBe("bind");
  expect(review(6)).toMatchInlineSnapshot(`
    {
      "kind": "wait",
      "reason": "node n4: this build supports cluster versions up to 6, but the cluster is at 7: run a newer build",
    }
  `);
});

function store(number: number): StoreId {
  return String(number).repeat(32) as StoreId;
}

function requestOf(number: number, storeId: StoreId): JoinRequest {
  return {
    name: `n${number}`,
    storeId,
    peerAddress: `n${number}:2380`,
    clientAddress: `n${number}:2379`,
    readsLevel: 1,
  };
}

function cluster(
  voters: readonly number[],
  learners: readonly number[] = [],
  names: Readonly<Record<number, string>> = {},
): Membership {
  return {
    ...NO_MEMBERSHIP,
    voters: voters as MemberId[],
    learners: learners as MemberId[],
    profiles: [...voters, ...learners].map((number) => ({
      id: number as MemberId,
      ...requestOf(number, store(number)),
      name: names[number] ?? `n${number}`,
    })),
  };
}

function withReserved(place: { readonly name: string; readonly peerAddress: string }): Membership {
  const base = cluster([1, 2, 3]);
  const profile = { id: 4 as MemberId, storeId: RESERVED_STORE, clientAddress: "", ...place };
  return { ...base, learners: [4 as MemberId], profiles: [...base.profiles, profile] };
}

function lost(members: readonly number[]): JoinView {
  return {
    isConnected: (id) => !members.includes(id),
    isLost: (id) => members.includes(id),
    newId: () => NEW,
  };
}
