import { assertNever, type MemberId } from "@holdfast/base";
import { commitWithLeader } from "./early-commit.ts";
import { onPeerGone, onSelfVoteDurable } from "./election/campaign.ts";
import { onSnapshotFetchFailed, onSnapshotStaged } from "./follower/install-snapshot.ts";
import { onChangeMembership } from "./leader/change-membership.ts";
import { advanceCommit, releaseQuota } from "./leader/commit.ts";
import { peerOf } from "./leader/leader-role.ts";
import { onTransferLeadership } from "./leader/leadership-transfer.ts";
import { onSnapshotClosed, onSnapshotOpened, onSnapshotProgress } from "./leader/offer-snapshot.ts";
import { propose } from "./leader/proposals.ts";
import { onEntriesFetched } from "./leader/replicate.ts";
import { onStateDurable } from "./log/retention.ts";
import { knownLeader, type RaftState } from "./raft-state.ts";
import { failForwardedReads, onReadIndex } from "./read-index.ts";
import { onMessage } from "./receive.ts";
import { tick } from "./tick.ts";
import type { Input, Proposal, WriteSeq } from "./types/input.ts";

export function handle(state: RaftState, input: Input): void {
  const { role } = state;
  switch (input.kind) {
    case "tick":
      return tick(state);
    case "message":
      return onMessage(state, input.message);
    case "propose":
      return onPropose(state, input.proposals);
    case "read-index":
      return onReadIndex(state, input.token);
    case "persisted":
      return onPersisted(state, input.seq);
    case "state-durable":
      return onStateDurable(state, input.index, input.isDiskTight);
    case "entries-fetched":
      if (role.kind === "leader") onEntriesFetched(state, role, input.fetchId, input.entries);
      return;
    case "change-membership":
      return onChangeMembership(state, input);
    case "transfer-leadership":
      return onTransferLeadership(state, input.token, input.to);
    case "snapshot-opened":
      if (role.kind === "leader") onSnapshotOpened(state, role, input);
      return;
    case "snapshot-progress":
      if (role.kind === "leader") onSnapshotProgress(state, role, input);
      return;
    case "snapshot-closed":
      if (role.kind === "leader") onSnapshotClosed(role, input);
      return;
    case "snapshot-staged":
      return onSnapshotStaged(state, input.meta);
    case "snapshot-given-up":
      return onSnapshotFetchFailed(state, input.meta);
    case "peer-gone":
      return onPeerGone(state, input.peer);
    case "peer-disconnected":
    case "peer-connected":
      return onPeerConnection(state, input.peer);
    default:
      return assertNever(input, "input");
  }
}

function onPropose(state: RaftState, proposals: readonly Proposal[]): void {
  const { role, outbox } = state;
  if (role.kind === "leader") return propose(state, role, proposals);
  for (const { token } of proposals) {
    outbox.outcomes.push({ kind: "rejected", token, reason: "not-leader" });
  }
}

/** Appends in flight to the peer, and reads that were forwarded to it, may be lost. */
function onPeerConnection(state: RaftState, peer: MemberId): void {
  if (state.role.kind === "leader") peerOf(state.role, peer)?.disconnected();
  else if (knownLeader(state) === peer) failForwardedReads(state);
}

/**
 * Releases the messages that waited for these writes; this member's own acknowledgement counts from
 * now on.
 */
export function onPersisted(state: RaftState, seq: WriteSeq): void {
  const released = state.persist.persisted(seq);
  if (released === undefined) return;
  state.log.advanceDurable(released.durable);
  for (const message of released.messages) {
    // An acknowledgement to an earlier leader is dropped: that part of the log may have been
    // replaced since.
    const stale = message.kind === "append-accepted" && message.term < state.term;
    if (!stale) state.outbox.messages.push(message);
  }
  for (const term of released.selfVotes) onSelfVoteDurable(state, term);
  const { role } = state;
  if (role.kind !== "leader") return commitWithLeader(state);
  advanceCommit(state, role);
  releaseQuota(state, role);
}
