import {
  type LogIndex,
  type MemberId,
  type MemoryUser,
  type Millis,
  RenewedMap,
  RepeatedTask,
  type Term,
  TICK_MS,
} from "@holdfast/base";
import type { Effects, Input, Outcome, Raft, RaftStatus, Token } from "@holdfast/raft";
import type { MemberContext } from "../member-context.ts";
import { GroupCommit } from "./group-commit.ts";

/** An idle leader sends at least this many heartbeats in an election timeout. */
const IDLE_HEARTBEATS_MIN = 4;

/**
 * Drives the consensus core: passes it all inputs of an event-loop iteration, then has its effects
 * executed once (decision 24). One timer wakes it at the core's next deadline.
 */
export class CoreLoop {
  /**
   * The leader that this member knows. Member sets it on each change of role, before it notifies
   * the parts that depend on the leader.
   */
  leader: MemberId | undefined;
  readonly #context: MemberContext;
  readonly #raft: Raft;
  readonly #executeEffects: (effects: Effects) => void;
  readonly #requests = new RenewedMap<Token, (outcome: Outcome) => void>();
  readonly #group = new GroupCommit();
  #lastToken: Token = 0;
  #inputs: Input[] = [];
  #isScheduled = false;
  #isStopped = false;
  readonly #timer: RepeatedTask;
  #writtenAt: Millis = Number.NEGATIVE_INFINITY;

  /**
   * @param executeEffects Executes the effects of one event-loop iteration:
   * `Member.#executeEffects`.
   */
  constructor(context: MemberContext, raft: Raft, executeEffects: (effects: Effects) => void) {
    this.#context = context;
    this.#raft = raft;
    this.#timer = new RepeatedTask(context.clock, () => void this.enqueue({ kind: "tick" }));
    this.#executeEffects = executeEffects;
  }

  start(): void {
    this.enqueue({ kind: "tick" });
  }

  get isLeader(): boolean {
    return this.leader === this.#context.self;
  }

  get term(): Term {
    return this.#raft.term;
  }

  get logCache(): MemoryUser {
    return this.#raft.logCache;
  }

  get uncommitted(): MemoryUser {
    return this.#raft.uncommitted;
  }

  status(): RaftStatus {
    return this.#raft.status();
  }

  /** See {@link Raft.confirmedReadIndex}. */
  confirmedReadIndex(sender: MemberId, senderTerm: Term): LogIndex | undefined {
    return this.#isStopped ? undefined : this.#raft.confirmedReadIndex(sender, senderTerm);
  }

  /** See {@link Raft.applied}. */
  applied(index: LogIndex): void {
    this.#raft.applied(index);
  }

  enqueue(input: Input): void {
    if (this.#isStopped) return;
    if (input.kind !== "propose") this.#inputs.push(input);
    else for (const proposal of input.proposals) this.#group.add(proposal);
    if (this.#isScheduled) return;
    this.#isScheduled = true;
    this.#context.eventLoop.defer(() => this.#run());
  }

  /** Enqueues an input that has an outcome. `settle` is not called if the core stops first. */
  request(input: (token: Token) => Input, settle: (outcome: Outcome) => void): void {
    if (this.#isStopped) return;
    this.#lastToken++;
    this.#requests.set(this.#lastToken, settle);
    this.enqueue(input(this.#lastToken));
  }

  /** Passes an outcome to the caller of {@link request}. */
  settle(outcome: Outcome): void {
    const settle = this.#requests.get(outcome.token);
    this.#requests.delete(outcome.token);
    settle?.(outcome);
  }

  stop(): void {
    this.#isStopped = true;
    void this.#timer.stop();
    this.#inputs = [];
    this.#requests.clear();
  }

  #run(): void {
    this.#isScheduled = false;
    if (this.#isStopped) return;
    const { clock, fail } = this.#context;
    const inputs = this.#inputs;
    this.#inputs = [];
    try {
      const now = clock.now();
      for (const input of inputs) this.#raft.step(now, input);
      const proposals = this.#group.take(now, this.#raft.hasInFlightEntries);
      if (proposals.length > 0) this.#raft.step(now, { kind: "propose", proposals });
      if (now >= this.#raft.nextDeadline()) this.#raft.step(now, { kind: "tick" });
      const effects = this.#raft.takeEffects();
      if (effects !== undefined) this.#executeEffects(effects);
      if (effects?.persist !== undefined) this.#writtenAt = now;
      // An earlier timer stays: one needless tick costs less than a new timer per message.
      this.#timer.wakeAt(Math.min(this.#nextTick(now), this.#group.deadline));
    } catch (error) {
      this.stop();
      fail(error);
    }
  }

  /** An idle leader sends its heartbeat when the process wakes for other work (decision 85). */
  #nextTick(now: Millis): Millis {
    const { heartbeatMs, electionTimeoutMs } = this.#context.options.raft;
    const at = this.#raft.nextDeadline();
    const isIdle = now - this.#writtenAt > electionTimeoutMs && !this.#raft.hasInFlightEntries;
    if (!this.isLeader || !isIdle) return at;
    const shared = Math.ceil(at / TICK_MS) * TICK_MS;
    const gapMs = Math.floor(heartbeatMs + shared - at);
    return gapMs <= Math.min(TICK_MS, electionTimeoutMs / IDLE_HEARTBEATS_MIN) ? shared : at;
  }
}
