import { type MemberId, silentLogger } from "@holdfast/base";
import { NO_MEMBERSHIP, type RaftStatus } from "@holdfast/raft";
import type { PeerMessage } from "@holdfast/transport/interface";
import { expect, test } from "vitest";
import { ManualTime } from "../../test/manual-time.ts";
import { FullDiskGuard, REPORT_EVERY_MS, SETTLE_MS } from "./full-disk-guard.ts";

const [SELF, SECOND, THIRD, LEARNER] = [1, 2, 3, 4] as MemberId[] as [
  MemberId,
  MemberId,
  MemberId,
  MemberId,
];

/** A member whose disk, leader and peers are controlled by the test. */
function createFixture() {
  const time = new ManualTime();
  const state = {
    leader: SELF as MemberId | undefined,
    diskFullReason: undefined as string | undefined,
  };
  const listeners: (() => void)[] = [];
  const sent: { readonly to: MemberId; readonly message: PeerMessage }[] = [];
  const transferTargets: MemberId[] = [];
  let takeOver: (failure?: Error) => void = () => undefined;
  const status = {
    membership: { ...NO_MEMBERSHIP, voters: [SELF, SECOND, THIRD], learners: [LEARNER] },
    peers: [
      { id: SECOND, state: "replicate", match: 10, next: 11 },
      { id: THIRD, state: "replicate", match: 12, next: 13 },
      { id: LEARNER, state: "replicate", match: 14, next: 15 },
    ],
  } as unknown as RaftStatus;
  const watch = new FullDiskGuard({
    self: SELF,
    clock: time,
    logger: silentLogger,
    diskSpace: {
      get diskFullReason() {
        return state.diskFullReason;
      },
      onChange: (listener) => listeners.push(listener),
    },
    core: {
      get leader() {
        return state.leader;
      },
      status: () => status,
    },
    presence: { isConnected: () => true },
    admin: {
      request: (request) => {
        const { to = SELF } = request as { readonly to?: MemberId };
        transferTargets.push(to);
        return new Promise((resolve, reject) => {
          takeOver = (failure) => (failure === undefined ? resolve(to) : reject(failure));
        });
      },
    },
    network: { send: (to, messages) => sent.push(...messages.map((message) => ({ to, message }))) },
    requests: { listen: () => undefined, notify: () => undefined },
    electionTimeoutMs: 1000,
  });
  watch.start();
  return {
    time,
    state,
    sent,
    status,
    transferTargets,
    watch,
    setFullReason: (diskFullReason: string | undefined) => {
      state.diskFullReason = diskFullReason;
      for (const listener of listeners) listener();
    },
    takeOver: (failure?: Error) => takeOver(failure),
  };
}

test("a leader with disk space accepts proposals and keeps leading", async () => {
  const { watch, transferTargets, time } = createFixture();
  watch.reported(SECOND, true);

  await time.advance(SETTLE_MS + REPORT_EVERY_MS);

  expect({ policy: watch.proposalPolicy, transferTargets }).toEqual({
    policy: "accept",
    transferTargets: [],
  });
});

test("a leader with a full disk transfers its leadership to the voter with disk space and the longest log", async () => {
  const { watch, setFullReason, transferTargets, time } = createFixture();
  setFullReason("full");
  for (const id of [SECOND, THIRD, LEARNER]) watch.reported(id, true);
  expect(watch.proposalPolicy).toBe("hold");

  await time.advance(SETTLE_MS + REPORT_EVERY_MS);

  expect({ policy: watch.proposalPolicy, transferTargets }).toEqual({
    policy: "hold",
    transferTargets: [THIRD],
  });
});

test("a leader waits for new reports before the transfer, because the other disks may become full too", async () => {
  const { watch, setFullReason, transferTargets, time } = createFixture();
  for (const id of [SECOND, THIRD]) watch.reported(id, true);
  setFullReason("full");
  await time.advance(REPORT_EVERY_MS);
  for (const id of [SECOND, THIRD]) watch.reported(id, false);

  await time.advance(SETTLE_MS);

  expect({ policy: watch.proposalPolicy, transferTargets }).toEqual({
    policy: "reject",
    transferTargets: [],
  });
});

test("if no voter has disk space, the leader rejects proposals until it has space again", async () => {
  const { watch, setFullReason, transferTargets, time } = createFixture();
  setFullReason("full");
  await time.advance(SETTLE_MS);
  expect({ policy: watch.proposalPolicy, transferTargets }).toEqual({
    policy: "reject",
    transferTargets: [],
  });

  setFullReason(undefined);

  expect(watch.proposalPolicy).toBe("accept");
});

test("if a voter does not take over, the leader tries the next one", async () => {
  const { watch, setFullReason, transferTargets, time, takeOver } = createFixture();
  setFullReason("full");
  const tell = (): void => {
    for (const id of [SECOND, THIRD]) watch.reported(id, true);
  };
  tell();
  await time.advance(SETTLE_MS + REPORT_EVERY_MS);
  takeOver(new Error("it did not take over in time"));
  tell();
  await time.advance(REPORT_EVERY_MS);
  takeOver(new Error("it did not take over in time"));
  tell();
  await time.advance(REPORT_EVERY_MS);

  expect({ policy: watch.proposalPolicy, transferTargets }).toEqual({
    policy: "reject",
    transferTargets: [THIRD, SECOND],
  });
});

test("a follower reports changes of its disk space at once, and repeats its reports", async () => {
  const { state, watch, setFullReason, sent, time } = createFixture();
  state.leader = SECOND;
  watch.leaderChanged();
  setFullReason("full");
  await time.advance(REPORT_EVERY_MS);

  expect(sent).toEqual(
    [true, false, false].map((hasSpace) => ({
      to: SECOND,
      message: { kind: "disk-space", from: SELF, hasSpace },
    })),
  );
  expect(watch.proposalPolicy).toBe("accept");
});

test("old reports, and reports to a former leader, do not count", async () => {
  const { watch, setFullReason, transferTargets, time } = createFixture();
  watch.reported(SECOND, true);
  watch.leaderChanged();
  watch.reported(THIRD, true);
  await time.advance(4 * REPORT_EVERY_MS);
  setFullReason("full");

  await time.advance(SETTLE_MS + REPORT_EVERY_MS);

  expect({ policy: watch.proposalPolicy, transferTargets }).toEqual({
    policy: "reject",
    transferTargets: [],
  });
});

test("a leader with disk space rejects puts only if every quorum needs a full disk", () => {
  const { watch } = createFixture();
  watch.reported(SECOND, false);
  expect([watch.proposalPolicy, watch.fullVoter]).toEqual(["accept", undefined]);

  watch.reported(THIRD, false);

  expect([watch.proposalPolicy, watch.fullVoter]).toEqual(["reject", SECOND]);
});

test("a leader that is low on space does not transfer to a voter that awaits a snapshot", async () => {
  const { watch, status, transferTargets, time } = createFixture();
  Object.assign(status.peers[0] ?? {}, { state: "snapshot", match: 0 });
  watch.reported(SECOND, true);
  watch.reported(THIRD, false);

  watch.measured({ share: 0.95 });
  await time.advance(SETTLE_MS + REPORT_EVERY_MS);

  expect(transferTargets).toEqual([]);
});
