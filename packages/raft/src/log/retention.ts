import type { LogIndex } from "@holdfast/base";
import type { LeaderRole } from "../leader/leader-role.ts";
import { isNeeded } from "../leader/needed-peers.ts";
import type { PeerProgress } from "../progress/peer-progress.ts";
import { knowsOwnStore, type RaftState } from "../raft-state.ts";
import { isVoter, membersOf } from "../types/membership.ts";

/** The share of `trailingBytes` that a member keeps on a nearly full disk, enough for a restart. */
const TIGHT_DISK_SHARE = 1 / 8;

/**
 * Call this when the applied state is durable up to `applied`, so only other members need the log
 * before it. Some of it stays for members that return soon, and what live members lack stays up to
 * a hard limit (decision 6).
 */
export function onStateDurable(state: RaftState, applied: LogIndex, isDiskTight = false): void {
  const { log, options, role } = state;
  state.stateDurable = applied;
  for (const peer of role.kind === "leader" ? role.peers : []) {
    if (peer.snapshotBytes > 0 && !continuesSnapshot(state, peer)) peer.snapshotBytes = 0;
  }
  const ready = Math.min(applied, log.applicable);
  const trailingBytes = options.trailingBytes * (isDiskTight ? TIGHT_DISK_SHARE : 1);
  // Entries from before a restart have unknown sizes, so they may be what fills the disk.
  const unmeasured = isDiskTight ? log.lastRestored : 0;
  const beyondBytes = Math.min(ready, Math.max(unmeasured, log.beyondTrailing(trailingBytes)));
  const trailing = Math.max(ready - options.trailingEntries, beyondBytes);
  const hardLimit = Math.min(ready, log.beyondTrailing(retainedBytesMax(state)));
  const floor = isDiskTight ? neededFloorOf(state) : floorOf(state);
  const upTo = Math.max(Math.min(trailing, floor), hardLimit);
  // Compacts in batches, because each compaction is written to the WAL.
  const step = upTo <= beyondBytes ? 1 : Math.max(1, Math.floor(options.trailingEntries / 4));
  if (upTo < log.compacted.index + step || !identifiesThisMember(state, upTo)) return;
  const membership = state.memberships.compact(upTo);
  state.outbox.compact = { upTo: log.compact(upTo), membership };
}

/**
 * Call this when the entries up to `applied` are applied. Those that all live members have are then
 * rarely read again.
 */
export function releaseApplied(state: RaftState, applied: LogIndex): void {
  state.log.release(Math.min(applied, floorOf(state)));
}

/**
 * Call this at each heartbeat. A log above the fixed limit must shrink even if no further state
 * becomes durable, because that log may fill the disk and so prevent all writes.
 */
export function compactLongLog(state: RaftState): void {
  const { log, options, stateDurable } = state;
  const isLong = log.beyondTrailing(options.retainBytesMax) > log.compacted.index;
  if (isLong) onStateDurable(state, stateDurable);
}

/** Whether the peer's snapshot will soon throttle clients, or makes the log exceed its limit. */
export function isSnapshotUrgent(
  { log, now, options }: RaftState,
  { offered, pace }: PeerProgress,
): boolean {
  if (offered === undefined || offered.last.index < log.compacted.index) return false;
  return (
    pace?.isTight(now) === true || offered.last.index < log.beyondTrailing(options.retainBytesMax)
  );
}

/**
 * The log's hard size limit, in bytes. It grows with a snapshot, because entries up to the size of
 * the snapshot are cheaper to send than another snapshot.
 */
function retainedBytesMax({ options, role }: RaftState): number {
  const peers = role.kind === "leader" ? role.peers : [];
  return options.retainBytesMax + Math.max(0, ...peers.map((peer) => peer.snapshotBytes));
}

/** Whether a larger log can still save the peer another snapshot. */
function continuesSnapshot({ log, now, options }: RaftState, peer: PeerProgress): boolean {
  if (peer.offered !== undefined) return peer.offered.last.index >= log.compacted.index;
  const hasCaughtUp = peer.match >= log.beyondTrailing(options.trailingBytes);
  return !hasCaughtUp && peer.isLive(now, options.snapshotTimeoutMs);
}

/** See {@link minLiveMatchIndex}. A follower knows it from its leader. */
function floorOf(state: RaftState): LogIndex {
  return state.role.kind === "leader" ? minLiveMatchIndex(state, state.role) : state.floor;
}

/** On a nearly full disk, only the leader retains entries for slow peers, and only if needed. */
function neededFloorOf(state: RaftState): LogIndex {
  const { role } = state;
  if (role.kind !== "leader") return state.log.durable;
  return minLiveMatchIndex(state, {
    peers: role.peers.filter((one) => isNeeded(state, role, one)),
  });
}

/**
 * Whether the log still identifies this member after compaction to `upTo`. A joining member starts
 * with the membership that names it and its store, and then receives older memberships. It must
 * keep its log until it reaches the entry that added it. A voter has reached that entry, or is a
 * founding member.
 */
function identifiesThisMember(state: RaftState, upTo: LogIndex): boolean {
  const { memberships, id } = state;
  const { index, membership } = memberships.indexedAt(upTo);
  const isNamed = index > 0 && membersOf(membership).includes(id);
  return isVoter(membership, id) || (isNamed && knowsOwnStore(state, membership));
}

/**
 * Every live member has the log up to here on disk, so none of them needs these entries. A member
 * is live if it has responded within an election timeout; others use the trailing entries or
 * receive a snapshot (decision 6).
 *
 * The entries after an offered snapshot stay until its download ends. While that peer catches up,
 * the leader waits `snapshotTimeoutMs` for its responses, not an election timeout.
 */
export function minLiveMatchIndex(
  { log, now, options }: RaftState,
  role: Pick<LeaderRole, "peers">,
): LogIndex {
  let least = log.durable;
  for (const peer of role.peers) {
    if (peer.state === "snapshot") {
      const from = peer.offered?.last.index ?? log.compacted.index;
      if (from < least) least = from;
    } else if (peer.match < least) {
      const { snapshotTimeoutMs, electionTimeoutMs } = options;
      const patienceMs = peer.snapshotBytes > 0 ? snapshotTimeoutMs : electionTimeoutMs;
      if (peer.isLive(now, patienceMs)) least = peer.match;
    }
  }
  return least;
}
