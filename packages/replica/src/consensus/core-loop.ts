import {
  type Cancel,
  type LogIndex,
  type MemberId,
  type MemoryUser,
  RenewedMap,
  type Term,
} from "@holdfast/base";
import type { Effects, Input, Outcome, Raft, RaftStatus, Token } from "@holdfast/raft";
import type { MemberContext } from "../member-context.ts";
import { GroupCommit } from "./group-commit.ts";

/**
 * Drives the consensus core: passes it all inputs of an event-loop iteration, then has its effects
 * carried out once (decision 24). One timer wakes it at the core's next deadline.
 */
export class CoreLoop {
  /**
   * The leader that this member knows. Member sets it on each change of role, before it notifies
   * the parts that depend on the leader.
   */
  leader: MemberId | undefined;
  readonly #context: MemberContext;
  readonly #raft: Raft;
  readonly #carryOut: (effects: Effects) => void;
  readonly #requests = new RenewedMap<Token, (outcome: Outcome) => void>();
  readonly #group = new GroupCommit();
  #lastToken: Token = 0;
  #inputs: Input[] = [];
  #isScheduled = false;
  #isStopped = false;
  #cancelTimer: Cancel = () => undefined;
  #timerAt = Number.POSITIVE_INFINITY;

  /** @param carryOut Carries out the effects of one event-loop iteration: `Member.#carryOut`. */
  constructor(context: MemberContext, raft: Raft, carryOut: (effects: Effects) => void) {
    this.#context = context;
    this.#raft = raft;
    this.#carryOut = carryOut;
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
    this.#cancelTimer();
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
      const proposals = this.#group.take(now, this.#raft.hasEntriesUnderWay);
      if (proposals.length > 0) this.#raft.step(now, { kind: "propose", proposals });
      if (now >= this.#raft.nextDeadline()) this.#raft.step(now, { kind: "tick" });
      const effects = this.#raft.takeEffects();
      if (effects !== undefined) this.#carryOut(effects);
      this.#setTimer();
    } catch (failure) {
      this.stop();
      fail(failure);
    }
  }

  /**
   * Leaves an earlier timer as it is: one needless tick costs less than a new timer per message.
   */
  #setTimer(): void {
    const { clock } = this.#context;
    const at = Math.min(this.#raft.nextDeadline(), this.#group.deadline);
    if (this.#timerAt <= at) return;
    this.#cancelTimer();
    this.#timerAt = at;
    this.#cancelTimer = clock.timer(Math.max(0, at - clock.now()), () => {
      this.#timerAt = Number.POSITIVE_INFINITY;
      this.enqueue({ kind: "tick" });
    });
  }
}
