import { problemText } from "@holdfast/base";
import { saveFile } from "@holdfast/client/core";
import type { KeyspaceServices, Node } from "@holdfast/replica-host";
import type { MemberCalls, StatusReply } from "./messages.ts";
import { OWNER } from "./served-streams.ts";

/** @param time how far the member's wall clock is ahead */
export function memberCalls(node: Node, time: { aheadMs: number }): MemberCalls {
  const { services, replica } = node.replicas.default;
  return {
    status: () => statusOf(services),
    async leaseSeconds({ id, timeoutMs }) {
      const context = { timeoutMs, requireLeader: false, identity: OWNER };
      const { remainingSeconds } = await services.lease.timeToLive({ id, keys: false }, context);
      return remainingSeconds < 0 ? undefined : remainingSeconds;
    },
    saveSnapshot: (path, signal) =>
      saveFile(path, (file) => file.appendSnapshot(snapshotOf(services, signal))),
    async advanceTime(ms) {
      // This records the revision from before the step.
      await replica.removeExpired();
      time.aheadMs += ms;
      await replica.removeExpired(ms);
    },
  };
}

async function* snapshotOf(
  { maintenance, headers }: KeyspaceServices,
  signal: AbortSignal,
): AsyncGenerator<Uint8Array> {
  const { snapshotFileParts } = await import("@holdfast/backup");
  const backup = await maintenance.openClientSnapshot({
    timeoutMs: Number.POSITIVE_INFINITY,
    requireLeader: false,
    identity: OWNER,
  });
  try {
    const { clusterId, memberId } = headers.at(backup.revision);
    for await (const { blob } of snapshotFileParts(backup, { clusterId, memberId })) {
      signal.throwIfAborted();
      yield blob;
    }
  } finally {
    await backup.close();
  }
}

function statusOf({ replica, maintenance }: KeyspaceServices): StatusReply {
  const { clusterId = 0, memberId = 0 } = replica.status();
  const { version, leader, isLearner, revision, stateBytes, problems, ...raft } =
    maintenance.status();
  return {
    kind: "up",
    version,
    clusterId,
    memberId,
    leaderId: leader,
    isLeader: leader !== 0 && leader === memberId,
    isLearner,
    revision,
    raftTerm: raft.term,
    raftIndex: raft.lastIndex,
    raftAppliedIndex: raft.appliedIndex,
    stateBytes,
    errors: problems.map(problemText),
    problems,
  };
}
