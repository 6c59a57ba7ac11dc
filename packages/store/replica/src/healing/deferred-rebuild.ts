import { backoffMs, type LogIndex, type Millis, RepeatedTask } from "@holdfast/base";
import type { Member } from "../member.ts";
import { acknowledgingPeers } from "../membership/critical-node.ts";
import type { PeerRequests } from "../peers/peer-requests.ts";
import { MAY_LEAVE } from "./leave-requests.ts";

/** How long a member with a corrupted state keeps voting, in ms. Its log grows meanwhile. */
const DEFERRED_REBUILD_MS_MAX = 3_600_000;
const CHECK_MS = 500;
/** The longest pause between two leadership transfers, in ms. */
const TRANSFER_PAUSE_MS_MAX = 30_000;

export interface DeferredRebuildEvents {
  /** Called once if the member cannot leave at its first attempt. */
  stays(): void;
  /** Stops the member. */
  rebuild(): void;
}

/**
 * Keeps a member whose applied state is corrupted in the quorum, until a leader confirms that the
 * others have one without it (decision 21). Its log is intact, so it may vote and acknowledge
 * entries. Otherwise one corrupted file would stop a cluster that is replacing another member.
 */
export class DeferredRebuild {
  readonly #member: Member;
  readonly #requests: Pick<PeerRequests, "request">;
  readonly #events: DeferredRebuildEvents;
  readonly #task: RepeatedTask;
  readonly #until: Millis;
  /**
   * The commit index at the previous check. Under load, a healthy peer may lack the current one.
   */
  #previousCommit: LogIndex | undefined;
  #transfers = 0;
  #nextTransferAt: Millis = 0;
  #isStopped = false;

  constructor(
    member: Member,
    requests: Pick<PeerRequests, "request">,
    events: DeferredRebuildEvents,
  ) {
    const { clock } = member.context;
    this.#member = member;
    this.#requests = requests;
    this.#events = events;
    this.#until = clock.now() + DEFERRED_REBUILD_MS_MAX;
    this.#task = new RepeatedTask(clock, () => this.#check());
  }

  /** Whether there is another voter, which may need this member's vote now or when it returns. */
  get mayBeNeeded(): boolean {
    const { id, membership } = this.#member.core.status();
    return membership.voters.some((voter) => voter !== id);
  }

  start(): void {
    this.#task.wake(0);
  }

  stop(): void {
    this.#isStopped = true;
    void this.#task.stop();
  }

  async #check(): Promise<Millis | undefined> {
    const { core, context } = this.#member;
    const { commit } = core.status();
    const isOver = context.clock.now() >= this.#until || !this.mayBeNeeded;
    const leaves = isOver || (await this.#mayLeave(this.#previousCommit ?? commit));
    if (this.#isStopped) return undefined;
    if (leaves) return void this.#events.rebuild();
    if (this.#previousCommit === undefined) this.#events.stays();
    this.#previousCommit = commit;
    if (core.isLeader && context.clock.now() >= this.#nextTransferAt) await this.#transfer();
    return CHECK_MS;
  }

  /** Without a leader's answer, the others may need this member to elect one. */
  async #mayLeave(index: LogIndex): Promise<boolean> {
    const { core, context } = this.#member;
    if (core.leader === undefined) return false;
    return this.#requests
      .request(core.leader, MAY_LEAVE, { index }, context.electionTimeoutMs)
      .catch(() => false);
  }

  /**
   * The successor may be corrupted too and return the leadership, so later transfers take turns.
   */
  async #transfer(): Promise<void> {
    const { admin, core, context } = this.#member;
    const { membership, peers } = core.status();
    const able = acknowledgingPeers(peers, 0).filter((id) => membership.voters.includes(id));
    const round = this.#transfers++;
    const to = round === 0 ? undefined : able[round % able.length];
    await admin.transferBeforeStop(2 * context.electionTimeoutMs, to);
    this.#nextTransferAt = context.clock.now() + backoffMs(round, CHECK_MS, TRANSFER_PAUSE_MS_MAX);
  }
}
