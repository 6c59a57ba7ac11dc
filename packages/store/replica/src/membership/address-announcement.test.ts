import { type MemberId, silentLogger } from "@holdfast/base";
import { NO_MEMBERSHIP, type RaftStatus } from "@holdfast/raft";
import { expect, test } from "vitest";
import { ManualTime } from "../../test/manual-time.ts";
import { NoLeaderError } from "../replica-errors.ts";
import { AddressAnnouncement } from "./address-announcement.ts";
import type { MembershipRequest } from "./leader-request.ts";

const ID = 7 as MemberId;
const SELF = { id: ID, peerAddress: "new:2380", clientAddress: "new:2379" };
const PAUSE_MS = 1000;

/**
 * A member with the addresses `recorded` in the membership. Its leader rejects the first
 * `rejections` requests.
 */
function announcing(recorded: Partial<typeof SELF>, rejections = 0) {
  const time = new ManualTime();
  const requests: MembershipRequest[] = [];
  let profile = { ...SELF, ...recorded };
  const announcement = new AddressAnnouncement({
    self: SELF,
    clock: time,
    logger: silentLogger,
    pauseMs: PAUSE_MS,
    core: {
      status: () =>
        ({ membership: { ...NO_MEMBERSHIP, profiles: [profile] } }) as never as RaftStatus,
    },
    readIndex: { wait: () => Promise.resolve() },
    admin: {
      request: (request) => {
        if (request.kind === "change-membership") requests.push(request.request);
        if (requests.length <= rejections) return Promise.reject(new NoLeaderError("no leader"));
        profile = SELF;
        return Promise.resolve(ID);
      },
    },
  });
  const update = (addresses: Partial<typeof SELF>): void => {
    profile = { ...profile, ...addresses };
  };
  return { time, requests, announcement, update };
}

const UPDATE = {
  kind: "update",
  id: ID,
  peerAddress: "new:2380",
  clientAddress: "new:2379",
} as const;

test("a new address is recorded once, and does not replace what an operator records later", async () => {
  const { time, requests, announcement, update } = announcing({ clientAddress: "old:2379" });

  announcement.start();
  await time.advance(1);
  update({ peerAddress: "by-operator:2380" });
  await time.advance(1000 * PAUSE_MS);

  expect(requests).toEqual([UPDATE]);
});

test("recorded addresses are not announced again", async () => {
  const { time, requests, announcement } = announcing({});

  announcement.start();
  await time.advance(1000 * PAUSE_MS);

  expect(requests).toEqual([]);
});

test("a failed request is repeated after growing pauses, until the node stops", async () => {
  const { time, requests, announcement } = announcing({ peerAddress: "old:2380" }, 100);

  announcement.start();
  await time.advance(7 * PAUSE_MS);
  const early = requests.length;
  await time.advance(600_000);
  const late = requests.length;
  announcement.stop();
  await time.advance(600_000);

  expect(early).toBe(4);
  expect(late).toBeLessThan(20);
  expect(requests).toHaveLength(late);
});
