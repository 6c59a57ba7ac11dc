import type { ClusterId, MemberId } from "@holdfast/base";
import type { PeerIdentity } from "@holdfast/transport/interface";
import { expect, test } from "vitest";
import { confirmMembership } from "../../src/membership/removal.ts";

const HERE = identity({ memberId: 1, members: [1, 2, 3] });

async function confirmed(
  caller: PeerIdentity,
  here: PeerIdentity = HERE,
  barrier = () => Promise.resolve(),
): Promise<{ readonly answer: boolean; readonly barriers: number }> {
  let barriers = 0;
  const answer = await confirmMembership(caller, here, () => {
    barriers++;
    return barrier();
  });
  return { answer, barriers };
}

test("the membership is confirmed for a caller that believes it is a member but is not in it", async () => {
  expect(await confirmed(identity({ memberId: 4 }))).toEqual({ answer: true, barriers: 1 });
});

test("the membership is not confirmed if the linearizable read fails", async () => {
  const barrier = () => Promise.reject(new Error("no leader is known"));

  expect(await confirmed(identity({ memberId: 4 }), HERE, barrier)).toEqual({
    answer: false,
    barriers: 1,
  });
});

test.each([
  ["a member", identity({ memberId: 2 }), HERE],
  ["an uninitialized node", identity({}), HERE],
  ["a member of another cluster", identity({ memberId: 4, cluster: 8 }), HERE],
  ["a member that contacts an uninitialized node", identity({ memberId: 4 }), identity({})],
])("%s causes no read", async (_, caller, here) => {
  expect(await confirmed(caller, here)).toEqual({ answer: false, barriers: 0 });
});

function identity(given: {
  readonly memberId?: number;
  readonly cluster?: number;
  readonly members?: readonly number[];
}): PeerIdentity {
  const { memberId, cluster = 7, members } = given;
  return {
    clusterId: memberId === undefined ? undefined : (cluster as ClusterId),
    memberId: memberId as MemberId | undefined,
    membership: members && { profiles: members.map((id) => ({ id })) },
  } as unknown as PeerIdentity;
}
