import { type ClusterId, type MemberId, silentLogger } from "@holdfast/base";
import { type Membership, NO_MEMBERSHIP, type RaftStatus } from "@holdfast/raft";
import type { PeerIdentity } from "@holdfast/transport/interface";
import { expect, test } from "vitest";
import { ManualTime } from "../../test/manual-time.ts";
import type { ConfiguredNode } from "../peers/configured-node.ts";
import { MembershipMonitor } from "./membership-monitor.ts";

const SELF = 1 as MemberId;
const CLUSTER = 7 as ClusterId;
const EVERY_MS = 1000;

interface Answers {
  /** The response of each member. Missing members do not respond. */
  readonly [id: number]: Partial<PeerIdentity>;
}

const WITHOUT = { membership: of({ voters: [2, 3] }) };
const FOREIGN = { clusterId: 8 as ClusterId };
const WITH = { membership: of({ voters: [1, 2, 3] }) };

test.each([
  {
    what: "the memberships of both others do not contain this member",
    answers: { 2: WITHOUT, 3: WITHOUT },
    isRemoved: true,
  },
  { what: "one member does not respond", answers: { 2: WITHOUT }, isRemoved: false },
  {
    what: "one membership still contains this member",
    answers: { 2: WITHOUT, 3: WITH },
    isRemoved: false,
  },
  {
    what: "one membership is not committed",
    answers: { 2: WITHOUT, 3: { ...WITHOUT, membershipCommitted: false } },
    isRemoved: false,
  },
  {
    what: "one member belongs to another cluster",
    answers: { 2: WITHOUT, 3: { ...WITHOUT, clusterId: 8 as ClusterId } },
    isRemoved: false,
  },
  {
    what: "one address belongs to an unknown member now",
    answers: { 2: WITHOUT, 3: { ...WITHOUT, memberId: 9 as MemberId } },
    isRemoved: false,
  },
  {
    what: "one member is uninitialized",
    answers: { 2: WITHOUT, 3: { membership: undefined } },
    isRemoved: false,
  },
])("of three: $what", async ({ answers, isRemoved }) => {
  expect(await isFoundRemoved(WITH.membership, answers)).toBe(isRemoved);
});

test("if there are two voters, the other one decides alone whether this one was removed", async () => {
  const two = of({ voters: [1, 2] });

  expect(await isFoundRemoved(two, { 2: { membership: of({ voters: [2] }) } })).toBe(true);
  expect(await isFoundRemoved(two, {})).toBe(false);
});

test("a majority of five decides, in a joint configuration one of each half", async () => {
  const joint = of({ voters: [1, 2, 3], outgoing: [1, 4, 5] });

  expect(
    await isFoundRemoved(of({ voters: [1, 2, 3, 4, 5] }), { 2: WITHOUT, 3: WITHOUT, 4: WITHOUT }),
  ).toBe(true);
  expect(await isFoundRemoved(joint, { 2: WITHOUT, 3: WITHOUT })).toBe(false);
  expect(await isFoundRemoved(joint, { 2: WITHOUT, 3: WITHOUT, 4: WITHOUT, 5: WITHOUT })).toBe(
    true,
  );
});

test("a learner asks the voters, and a single voter sends no request", async () => {
  const learner = of({ voters: [2, 3, 4], learners: [1] });

  expect(await isFoundRemoved(learner, { 2: WITHOUT, 4: WITHOUT })).toBe(true);
  expect(await isFoundRemoved(of({ voters: [1] }), {})).toBe(false);
});

test("a member that knows a leader sends no request", async () => {
  const leader = 2 as MemberId;

  expect(await isFoundRemoved(WITH.membership, { 2: WITHOUT, 3: WITHOUT }, { leader })).toBe(false);
});

test("a voter that has moved is reached at its address in the cluster file", async () => {
  const voters = [1, 2, 3].map((id) => ({ id, name: `n${id}`, peerAddress: `gone:${id}` }));
  const membership = { ...WITH.membership, profiles: voters } as unknown as Membership;
  const nodes = [2, 3].map((id) => ({
    name: `n${id}`,
    peerAddress: String(id),
    clientAddress: "",
  }));

  expect(await isFoundRemoved(membership, { 2: WITHOUT, 3: WITHOUT })).toBe(false);
  expect(await isFoundRemoved(membership, { 2: WITHOUT, 3: WITHOUT }, { nodes })).toBe(true);
});

test("a single confirmed membership decides, even that of an unknown member", async () => {
  const confirmed = { ...WITHOUT, membershipConfirmed: true };
  const other = { ...confirmed, memberId: 9 as MemberId };

  expect(await isFoundRemoved(WITH.membership, { 2: confirmed })).toBe(true);
  expect(await isFoundRemoved(WITH.membership, { 2: other })).toBe(true);
});

test.each([
  { what: "contains this member", answer: WITH },
  { what: "is not committed", answer: { ...WITHOUT, membershipCommitted: false } },
  { what: "belongs to another cluster", answer: { ...WITHOUT, clusterId: 8 as ClusterId } },
])("a confirmed membership that $what proves nothing", async ({ answer }) => {
  const answers = { 2: { ...answer, membershipConfirmed: true } };

  expect(await isFoundRemoved(WITH.membership, answers)).toBe(false);
});

test("a member that reaches only another cluster's members is foreign until it reaches one of its own", async () => {
  const answers: Record<number, Partial<PeerIdentity>> = { 3: FOREIGN };
  const { watch, time, changes } = watched(WITH.membership, answers);
  watch.start();
  await time.until(watch.settled);

  expect(watch.foreignReason).toMatchInlineSnapshot(
    `"this node belongs to cluster 7 and has reached only members of other clusters (n3: 8): a node has the data directory of another cluster. Stop that node, move the directory aside, and give the node its own or a new one"`,
  );

  answers[2] = WITH;
  await time.advance(2 * EVERY_MS);

  expect(watch.foreignReason).toBeUndefined();
  expect(changes).toEqual(["foreign", "not foreign"]);
  watch.stop();
});

test("a member that has reached its cluster ignores members of another one, even when it reaches no others", async () => {
  const answers: Record<number, Partial<PeerIdentity>> = { 2: WITH, 3: FOREIGN };
  const { watch, time, changes } = watched(WITH.membership, answers);
  watch.start();
  await time.until(watch.settled);
  delete answers[2];
  await time.advance(3 * EVERY_MS);

  expect(changes).toEqual([]);
  watch.stop();
});

async function isFoundRemoved(
  membership: Membership,
  answers: Answers,
  options: WatchedOptions = {},
): Promise<boolean> {
  const { watch, time, changes } = watched(membership, answers, options);
  watch.start();
  await time.advance(3 * EVERY_MS);
  watch.stop();
  return changes.includes("removed");
}

interface WatchedOptions {
  readonly leader?: MemberId;
  readonly nodes?: readonly ConfiguredNode[];
}

function watched(
  membership: Membership,
  answers: Answers,
  { leader, nodes = [] }: WatchedOptions = {},
) {
  const time = new ManualTime();
  const changes: string[] = [];
  const watch: MembershipMonitor = new MembershipMonitor({
    self: SELF,
    core: { leader, status: () => ({ membership }) as RaftStatus },
    own: { membershipToAsk: (current) => current },
    clusterId: CLUSTER,
    clock: time,
    logger: silentLogger,
    nodes,
    network: {
      hello: (address) => {
        const id = Number(address) as MemberId;
        const answer = answers[id];
        if (answer === undefined) return Promise.reject(new Error("silent"));
        const identity = {
          name: `n${id}`,
          clusterId: CLUSTER,
          memberId: id,
          membershipCommitted: true,
          ...answer,
        };
        return Promise.resolve(identity as PeerIdentity);
      },
    },
    everyMs: EVERY_MS,
    removed: () => changes.push("removed"),
    changed: () => changes.push(watch.foreignReason === undefined ? "not foreign" : "foreign"),
  });
  return { watch, time, changes };
}

function of(given: {
  readonly voters: readonly number[];
  readonly outgoing?: readonly number[];
  readonly learners?: readonly number[];
}): Membership {
  const { voters, outgoing = [], learners = [] } = given;
  const ids = [...new Set([...voters, ...outgoing, ...learners])];
  const profiles = ids.map((id) => ({ id, peerAddress: String(id) }));
  return { ...NO_MEMBERSHIP, voters, outgoing, learners, profiles } as unknown as Membership;
}
