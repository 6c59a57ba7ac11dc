import { type MemberId, SeededRandom, type StoreId, silentLogger } from "@holdfast/base";
import { NO_MEMBERSHIP, type RaftStatus } from "@holdfast/raft";
import { expect, test } from "vitest";
import { testContext } from "../../test/test-context.ts";
import { JoinRequests } from "./join-requests.ts";

const LEADER = 1 as MemberId;
const store = (digit: number): StoreId => String(digit).padStart(32, "0") as StoreId;

/**
 * Returns which members the leader of three replaces if a wiped node `name` asks to join while
 * `gone` are disconnected.
 */
function replacedBy(name: string, gone: readonly number[]): readonly number[] {
  const profiles = [1, 2, 3].map((id) => ({
    id: id as MemberId,
    name: `n${id}`,
    storeId: store(id),
    peerAddress: `n${id}:1`,
    clientAddress: `n${id}:2`,
  }));
  const voters = profiles.map(({ id }) => id);
  const membership = { ...NO_MEMBERSHIP, voters, profiles };
  const replaced: number[] = [];
  const joinRequests = new JoinRequests(
    testContext({ logger: silentLogger, random: new SeededRandom(1), electionTimeoutMs: 1000 }),
    {
      status: () => {
        const status: Partial<RaftStatus> = { id: LEADER, role: "leader", membershipIndex: 1 };
        return { ...status, membership } as RaftStatus;
      },
    },
    {
      isConnected: (id) => id !== LEADER && !gone.includes(id),
      // A member is not connected to itself.
      isLost: (id) => id === LEADER || gone.includes(id),
    },
    {
      propose: (_basedOn, { promotions }) => {
        for (const { replaces } of promotions) if (replaces !== undefined) replaced.push(replaces);
        return Promise.resolve(undefined);
      },
    },
  );
  joinRequests.received({
    name,
    storeId: store(9),
    peerAddress: "n9:1",
    clientAddress: "n9:2",
    readsLevel: 1,
  });
  return replaced;
}

test("a wiped node replaces its former store", () => {
  expect(replacedBy("n2", [2])).toEqual([2]);
});

test("a leader is not replaced by a node with its name", () => {
  expect(replacedBy("n1", [])).toEqual([]);
});
