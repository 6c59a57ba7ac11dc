import { type ByteString, fromByteString, type Millis } from "@holdfast/protocol/runtime";
import { onAbort } from "../base/abort-signals.ts";
import {
  closedError,
  detailsOf,
  hasCode,
  RequestError,
  rejected,
  timeoutError,
} from "../base/request-error.ts";
import { textOf } from "../calls/entry.ts";
import type { Deadline } from "../calls/waiting.ts";
import type { Connection } from "../connection/connection.ts";
import { OUTER_READS_HINT } from "../functions/outer-reads.ts";
import type { Attempt } from "./attempt.ts";
import type { Chain } from "./chain.ts";
import type { Member, RoundTurn } from "./round.ts";
import type { Turn } from "./turns.ts";

/**
 * Waiting behind the client's own transactions is no conflict, so it may take this many call
 * timeouts, as long as they keep getting their results.
 */
const QUEUED_TIMEOUTS_MAX = 6;

/** A transaction from its first conflict until it ends. */
export class Contender implements Member {
  last: Attempt;
  lastMs: Millis = 0;
  hasLost = false;
  goesFirst = false;
  isLastRun = false;
  isWaiting = false;
  isSlow = false;
  /** The turn of the next run. */
  turn: RoundTurn | undefined;
  readonly #connection: Connection;
  readonly #chain: Chain;
  readonly #limitMs: Millis;
  readonly #since: Millis;
  /** Whether it has lost a race after its timeout. */
  #keepsLosing = false;
  #attempts = 0;
  #key: ByteString | undefined;
  #slowTurn: Turn | undefined;
  #started = (): void => undefined;

  /** @param hasOwnLimit whether the caller's options replace the default deadline */
  constructor(chain: Chain, first: Attempt, hasOwnLimit: boolean) {
    const { connection } = first.root;
    this.#connection = connection;
    this.#chain = chain;
    this.last = first;
    this.#limitMs = hasOwnLimit ? Number.POSITIVE_INFINITY : connection.timeoutMs;
    this.#since = connection.deps.clock.now();
  }

  /** Call this after each run that has not committed. */
  failed(attempt: Attempt, ranMs: Millis, hasLost: boolean): void {
    this.hasLost = hasLost;
    this.#keepsLosing = hasLost && this.#connection.deps.clock.now() >= this.#since + this.#limitMs;
    this.#attempts++;
    const isInterrupted = attempt.pending?.interruption !== undefined;
    this.goesFirst ||= isInterrupted || attempt.wasRejected;
    if (attempt.snapshot.loss !== undefined) this.#chain.forgetReads();
    // An interrupted run has not read all its keys.
    if (isInterrupted) return;
    this.#key =
      attempt.changedKey(this.last) ?? this.#key ?? this.#chain.users.contendedKey(attempt.uses);
    this.last = attempt;
    this.lastMs = ranMs;
  }

  /**
   * Waits for the next {@link turn}.
   *
   * @throws RequestError `CONFLICT`, `TIMEOUT`, `ABORTED`, `CLOSED`
   */
  async wait(deadline: Deadline): Promise<void> {
    const leftMs = (): Millis => this.#givesUpAt - this.#connection.deps.clock.now();
    const started = new Promise<void>((resolve) => {
      this.#started = resolve;
    });
    this.isWaiting = leftMs() > 0;
    this.#slowTurn = this.isSlow ? this.#chain.slowTurn(this.last.uses) : undefined;
    const join = () => this.isWaiting && this.#chain.join(this);
    if (this.#slowTurn === undefined) join();
    else void this.#slowTurn.begun.then(join);
    const { closed } = this.#connection;
    const stopListening = onAbort(closed, this.#started);
    try {
      while (this.isWaiting && leftMs() > 0 && !closed.aborted)
        await deadline.wait(leftMs(), started);
    } finally {
      stopListening();
    }
    if (closed.aborted) throw closedError("not-applied");
    if (this.turn !== undefined) return;
    const { timeoutMs } = this.#connection;
    if (this.#chain.isStalled) throw timeoutError(timeoutMs, "not-applied", undefined);
    throw this.conflict(`within ${timeoutMs} ms`, "timeoutMs");
  }

  get #givesUpAt(): Millis {
    const movedAt = this.#key === undefined ? undefined : this.#chain.users.movedAt(this.#key);
    const from = this.#keepsLosing ? this.#since : Math.max(this.#since, movedAt ?? this.#since);
    return Math.min(from + this.#limitMs, this.#since + QUEUED_TIMEOUTS_MAX * this.#limitMs);
  }

  start(turn: RoundTurn): void {
    this.isWaiting = false;
    this.#chain.leave(this);
    this.turn = turn;
    this.#started();
  }

  /** Lets the next function run. */
  endTurn(sent?: Attempt): void {
    this.isWaiting = false;
    this.#chain.leave(this);
    this.turn?.end(sent);
    this.turn = undefined;
    this.#slowTurn?.end();
  }

  conflict(when: string, option: string): RequestError {
    const message = this.#message(when, option);
    const cause = this.last.snapshot.loss;
    return new RequestError({ ...rejected("CONFLICT", message), retryable: true, cause });
  }

  /** On a working cluster, the contention is the cause of a timeout. */
  explain(failure: unknown, timeoutMs: Millis): unknown {
    if (!hasCode(failure, "TIMEOUT") || this.#chain.isStalled) return failure;
    const details = detailsOf(failure as RequestError);
    if (details.cause !== undefined) return failure;
    const unknown = details.outcome === "unknown" ? "; its last attempt may have committed" : "";
    const message = this.#message(`within ${timeoutMs} ms`, "timeoutMs") + unknown;
    return new RequestError({ ...details, message });
  }

  #message(when: string, option: string): string {
    const uses = [...this.last.uses];
    const key = this.#key ?? (uses.find(([, use]) => use === "write") ?? uses[0])?.[0];
    const what = key === undefined ? "its keys" : JSON.stringify(textOf(fromByteString(key)));
    const hint = this.last.outerReads.all.length > 0 ? OUTER_READS_HINT : "";
    const runs = this.#attempts === 1 ? "once" : `${this.#attempts} times`;
    if (this.last.snapshot.expiry !== undefined)
      return `the transaction could not commit ${when}: it ran ${runs}, and ${this.last.snapshot.expiry.message}; raise ${option}`;
    return `the transaction could not commit ${when}: it ran ${runs}, and other writes keep changing ${what}; use add with min or max for a counter or a stock, use append for a log, move slow work out of the function, or raise ${option}${hint}`;
  }
}
