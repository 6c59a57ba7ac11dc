import { backoffMs, type MemberId, type Millis, RepeatedTask } from "@holdfast/base";
import type { Member } from "../member.ts";
import { isCritical } from "../membership/critical-node.ts";

/** How long a member with a corrupted state keeps voting, in ms. Its log grows meanwhile. */
const DEFERRED_REBUILD_MS_MAX = 3_600_000;
const CHECK_MS = 500;
/** The longest pause between two leadership transfers, in ms. */
const TRANSFER_PAUSE_MS_MAX = 30_000;

/**
 * Keeps a member whose applied state is corrupted in the quorum, until the others have one without
 * it (decision 21). Its log is intact, so it may vote and acknowledge entries. Otherwise one
 * corrupted file would stop a cluster that is replacing another member.
 */
export class DeferredRebuild {
  readonly #member: Member;
  readonly #isConnected: (member: MemberId) => boolean;
  readonly #rebuild: () => void;
  readonly #task: RepeatedTask;
  readonly #until: Millis;
  #transfers = 0;
  #nextTransferAt: Millis = 0;

  /** @param rebuild Stops the member. */
  constructor(member: Member, isConnected: (member: MemberId) => boolean, rebuild: () => void) {
    const { clock } = member.context;
    this.#member = member;
    this.#isConnected = isConnected;
    this.#rebuild = rebuild;
    this.#until = clock.now() + DEFERRED_REBUILD_MS_MAX;
    this.#task = new RepeatedTask(clock, () => this.#check());
  }

  /** Whether another voter could lead, now or when it returns, but only with this member's vote. */
  get isNeeded(): boolean {
    const { id, membership, membershipIndex, commit } = this.#member.core.status();
    const hasPeer = membership.voters.some((voter) => voter !== id);
    return hasPeer && (membershipIndex > commit || isCritical(id, membership, this.#isConnected));
  }

  start(): void {
    this.#task.wake(0);
  }

  stop(): void {
    void this.#task.stop();
  }

  async #check(): Promise<Millis | undefined> {
    const { core, context } = this.#member;
    if (context.clock.now() >= this.#until || !this.isNeeded) return void this.#rebuild();
    if (core.isLeader && context.clock.now() >= this.#nextTransferAt) await this.#transfer();
    return CHECK_MS;
  }

  /**
   * The successor may be corrupted too and return the leadership, so later transfers take turns.
   */
  async #transfer(): Promise<void> {
    const { admin, core, context } = this.#member;
    const { id, membership } = core.status();
    const peers = membership.voters.filter((voter) => voter !== id && this.#isConnected(voter));
    const round = this.#transfers++;
    const to = round === 0 ? undefined : peers[round % peers.length];
    await admin.transferBeforeStop(2 * context.electionTimeoutMs, to);
    this.#nextTransferAt = context.clock.now() + backoffMs(round, CHECK_MS, TRANSFER_PAUSE_MS_MAX);
  }
}
