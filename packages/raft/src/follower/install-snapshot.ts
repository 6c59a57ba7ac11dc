import { assert } from "@holdfast/base";
import { announceMembership } from "../announce.ts";
import { becomeFollower } from "../election/roles.ts";
import { knownLeader, knowsOwnStore, type RaftState } from "../raft-state.ts";
import { compareEntryIds } from "../types/entry.ts";
import type { AppendAccepted, SnapshotMeta, SnapshotOffer } from "../types/message.ts";
import { followLeader, LastCopyError, respondToHeartbeat } from "./append.ts";

type Session = Pick<AppendAccepted, "to" | "epoch" | "round">;

/**
 * Call this when the leader offers a snapshot, because its log no longer has the entries that this
 * member needs (Raft, section 7).
 */
export function onSnapshotOffer(state: RaftState, offer: SnapshotOffer): void {
  followLeader(state, offer.from);
  const { from: to, epoch, round, meta } = offer;
  const { log } = state;
  // A snapshot contains committed entries only. If this log has them all, there is nothing to
  // fetch.
  const known = log.termAt(meta.last.index);
  if (known === meta.last.term) log.advanceCommit(meta.last.index);
  if (meta.last.index <= log.commit) {
    if (known !== undefined && known !== meta.last.term) {
      throw new LastCopyError("the log agrees with the committed snapshot");
    }
    acknowledge(state, { to, epoch, round });
    return;
  }
  const { id: from, term } = state;
  respondToHeartbeat(state, { kind: "heartbeat-response", from, to, term, epoch, round });
  // This snapshot does not identify this member. The leader has a later one, or will have one.
  if (!knowsOwnStore(state, meta.membership)) return;
  const taken = state.offer;
  const repeated =
    taken?.term === term &&
    taken.epoch === epoch &&
    compareEntryIds(taken.meta.last, meta.last) === 0;
  if (repeated) {
    taken.round = round;
    return;
  }
  state.offer = { from: to, term, epoch, meta, round };
  state.outbox.snapshotFetch = { from: to, term, epoch, meta };
}

/**
 * Call this when a snapshot has been fetched. It replaces applied state and log, unless the log has
 * caught up meanwhile (docs/design/raft.md F20).
 *
 * Only one snapshot is installed at a time. Another one is dropped; the leader offers it again if
 * it is still needed.
 */
export function onSnapshotStaged(state: RaftState, meta: SnapshotMeta): void {
  const { log, outbox, persist, offer } = state;
  const known = meta.last.index <= log.commit || log.termAt(meta.last.index) === meta.last.term;
  if (known || outbox.install !== undefined || persist.installs) {
    outbox.snapshotDropped = meta;
    state.offer = undefined;
    return;
  }
  assert(state.role.kind !== "leader", "a leader's log has all committed entries");
  // The vote requests named a last entry that the snapshot replaces.
  if (state.role.kind !== "follower") becomeFollower(state, undefined, "fetched a snapshot");
  install(state, meta);
  if (offer?.term !== state.term || knownLeader(state) !== offer.from) return;
  acknowledge(state, { to: offer.from, epoch: offer.epoch, round: offer.round });
}

/**
 * Call this when the fetch has failed. The leader repeats its offer with every heartbeat; the next
 * one starts a new fetch.
 */
export function onSnapshotFetchFailed(state: RaftState, meta: SnapshotMeta): void {
  const { offer } = state;
  if (offer !== undefined && compareEntryIds(offer.meta.last, meta.last) === 0) {
    state.offer = undefined;
  }
}

function install(state: RaftState, meta: SnapshotMeta): void {
  const { log, outbox, persist, memberships } = state;
  log.install(meta.last);
  persist.superseded(meta.last.index + 1);
  memberships.reset({ index: meta.last.index, membership: meta.membership });
  announceMembership(state);
  outbox.install = meta;
  outbox.compact = undefined;
  state.offer = undefined;
}

/** The acknowledgement is sent once this member's log is durable up to the commit index. */
function acknowledge(state: RaftState, session: Session): void {
  const { id: from, term, log } = state;
  state.outbox.hold({ kind: "append-accepted", from, term, ...session, match: log.commit });
}
