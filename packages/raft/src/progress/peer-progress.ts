import { assert, type LogIndex, type MemberId, type Millis } from "@holdfast/base";
import type { RaftOptions } from "../raft-options.ts";
import type { EntryId } from "../types/entry.ts";
import type { Epoch, Round, SnapshotMeta } from "../types/message.ts";
import type { CatchUpThrottle } from "./catch-up-throttle.ts";
import { InFlightWindow } from "./in-flight-window.ts";

/** The start of a leader's session with a peer. */
export interface PeerStart {
  readonly id: MemberId;
  readonly epoch: Epoch;
  /** The first guess for the next entry to send. */
  readonly next: LogIndex;
  /**
   * This round counts as acknowledged: a new peer counts as just contacted
   * (docs/design/raft.md F02).
   */
  readonly round: Round;
  readonly now: Millis;
}

/**
 * A removed peer receives the log up to its removal, until it was told that this is committed, or
 * until a deadline.
 */
export interface Leaving {
  /** Log index of the membership without the peer. */
  readonly index: LogIndex;
  /** The deadline, set when the removal is committed. */
  until: Millis | undefined;
}

/**
 * A leader's view of one peer.
 *
 * probe: it is unknown where the logs agree; one append at a time.
 * replicate: appends are sent without waiting, within the window.
 * snapshot: the peer needs compacted entries; it is offered a snapshot and receives no appends.
 *
 * Invariants: match < next; match never decreases; in replicate, the entry next − 1 was sent.
 */
export class PeerProgress {
  readonly id: MemberId;
  readonly epoch: Epoch;
  readonly window: InFlightWindow;
  readonly catchUp: CatchUp;
  state: "probe" | "replicate" | "snapshot" = "probe";
  match: LogIndex = 0;
  /**
   * The latest round when `match` increased. The peer acknowledges requests of later rounds with at
   * least `match`.
   */
  matchRound: Round = 0;
  /** It lacks entries up to `match` that it had acknowledged. */
  hasRegressed = false;
  next: LogIndex;
  /** The latest round that this peer has acknowledged. */
  ackedRound: Round;
  /** When it last responded. A new session counts as a response. */
  heardAt: Millis;
  /** It has responded since the last disconnection. */
  answering = false;
  /** It needs no message to commit up to here. */
  sentCommit: LogIndex = 0;
  /**
   * In probe: an append is in flight. The next one waits for a response to it or to a heartbeat.
   */
  probing = false;
  /** In probe: when entries from `next` on were first sent. */
  probedAt: Millis | undefined;
  /** An append may be lost: send one even if there is nothing new. */
  resend = false;
  /** The caller is reading entries for this peer from disk. */
  fetchId: number | undefined;
  /** In snapshot: the offered snapshot; `undefined` while the caller opens one. */
  offered: SnapshotMeta | undefined;
  /**
   * The number of bytes of its latest snapshot that the peer has fetched; 0 once it has caught up.
   * The log may exceed `retainBytesMax` by this size (decision 6).
   */
  snapshotBytes = 0;
  /** Set from the offer of a snapshot until the peer keeps up. */
  pace: CatchUpThrottle | undefined;
  leaving: Leaving | undefined;

  constructor({ id, epoch, next, round, now }: PeerStart, options: RaftOptions) {
    this.id = id;
    this.epoch = epoch;
    this.next = next;
    this.ackedRound = round;
    this.heardAt = now;
    this.window = new InFlightWindow(options.inFlightMessagesMax, options.inFlightBytesMax);
    this.catchUp = new CatchUp(next - 1, now);
  }

  /** Whether another append with entries may be sent. */
  get open(): boolean {
    if (this.fetchId !== undefined || this.state === "snapshot") return false;
    return this.state === "probe" ? !this.probing : !this.window.full;
  }

  /**
   * Whether a probe carries entries. A peer that acknowledges only heartbeats has probably received
   * them, but is slow: sending them with every heartbeat would be useless.
   */
  takesEntries(now: Millis, patienceMs: Millis): boolean {
    return this.probedAt === undefined || now - this.probedAt < patienceMs;
  }

  isLive(now: Millis, withinMs: Millis): boolean {
    return now - this.heardAt < withinMs;
  }

  heard(now: Millis): void {
    this.heardAt = now;
    this.answering = true;
  }

  sent(last: LogIndex, bytes: number, at: Millis): void {
    if (this.state === "probe") {
      this.probing = true;
      this.probedAt ??= at;
      return;
    }
    this.next = last + 1;
    this.window.add(last, bytes, at);
  }

  /** The leader's log begins after `compacted`. Returns whether the response changed anything. */
  accepted(match: LogIndex, compacted: LogIndex): boolean {
    const news = match > this.match || this.state === "probe";
    if (match > this.match) this.match = match;
    if (this.next <= this.match) this.next = this.match + 1;
    this.window.acknowledge(this.match);
    // However the peer got these entries, the leader's log has all that follow (etcd#10308,
    // raft#110).
    const served = this.state === "snapshot" && this.match >= compacted;
    if (this.state === "probe" || served) this.#become("replicate", this.match + 1);
    // The peer has the offered snapshot, but the log has been compacted further: it needs another
    // one.
    else if (this.#hasOffered) this.snapshotEnded();
    return news;
  }

  get #hasOffered(): boolean {
    return this.offered !== undefined && this.match >= this.offered.last.index;
  }

  /** `agree` is the leader's guess where the logs agree. A stale rejection changes nothing. */
  rejected(rejected: LogIndex, agree: EntryId): boolean {
    if (rejected <= this.match || this.state === "snapshot") return false;
    if (this.state === "probe" && rejected !== this.next - 1) return false;
    if (this.state === "replicate" && rejected >= this.next) return false;
    this.#become("probe", Math.max(this.match + 1, Math.min(rejected, agree.index + 1)));
    return true;
  }

  /**
   * Call this when all unacknowledged messages may be lost. A probe keeps its `next`, because
   * match + 1 may be compacted. A snapshot offer stays valid; it is repeated.
   */
  disconnected(): void {
    this.answering = false;
    if (this.state !== "snapshot") this.#startAgain();
  }

  /** Call this when the entries could not be read. Retries after the next heartbeat response. */
  fetchFailed(): void {
    this.#startAgain();
    this.probing = true;
  }

  /** Call this when the peer needs compacted entries. */
  wantSnapshot(): void {
    this.#become("snapshot", this.next);
    this.snapshotBytes = 0;
  }

  /** Call this when the peer can fetch this snapshot. */
  offer(meta: SnapshotMeta): void {
    assert(this.state === "snapshot", "only a peer in snapshot state is offered a snapshot");
    this.offered = meta;
  }

  /**
   * Call this when the snapshot has been fetched or is no longer available: a probe shows what the
   * peer has.
   */
  snapshotEnded(): void {
    const { offered } = this;
    this.#become(
      "probe",
      Math.max(this.match + 1, offered === undefined ? this.next : offered.last.index + 1),
    );
    // Nothing was offered, or the peer did not respond: retry after the next heartbeat response.
    if (offered === undefined || !this.answering) this.probing = true;
  }

  /**
   * The connection works, so an append that is still unacknowledged after `patienceMs` was probably
   * lost.
   */
  heartbeatAcked(now: Millis, lastIndex: LogIndex, patienceMs: Millis): void {
    // Needed even if the peer has the whole log: a failed disk read sets `probing` without sending
    // a probe (as in etcd).
    if (this.state === "probe") this.probing = false;
    if (this.match >= lastIndex) return;
    const oldest = this.window.oldestAt;
    if (oldest !== undefined && now - oldest > patienceMs) this.resend = true;
  }

  #startAgain(): void {
    this.#become("probe", this.state === "probe" ? this.next : this.match + 1);
  }

  #become(state: PeerProgress["state"], next: LogIndex): void {
    this.state = state;
    this.next = next;
    this.probing = false;
    this.probedAt = undefined;
    this.resend = false;
    this.fetchId = undefined;
    this.offered = undefined;
    this.window.reset();
    assert(this.next > this.match, "next > match");
  }
}

/**
 * Decides whether a learner keeps up (Raft dissertation, section 4.2.1). A round ends when the
 * learner has every entry that the leader's log had at the start of the round. If a round is
 * shorter than an election timeout, the learner as a voter would delay commits no longer than an
 * election.
 */
export class CatchUp {
  #target: LogIndex;
  #startedAt: Millis;

  constructor(lastIndex: LogIndex, now: Millis) {
    this.#target = lastIndex;
    this.#startedAt = now;
  }

  /** The learner has responded. Returns whether this ended a round that was short enough. */
  answered(
    match: LogIndex,
    { lastIndex, now, withinMs }: { lastIndex: LogIndex; now: Millis; withinMs: Millis },
  ): boolean {
    if (match < this.#target) return false;
    const isShort = now - this.#startedAt < withinMs;
    this.#target = lastIndex;
    this.#startedAt = now;
    return isShort;
  }
}
