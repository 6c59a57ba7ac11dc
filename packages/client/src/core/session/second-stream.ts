import type { Cancel, Clock, Millis } from "@holdfast/protocol/runtime";
import type { Attempt } from "./attempt.ts";
import type { StartedReply } from "./session-transport.ts";

/** After this time, in ms, a returning client switches even if replies are outstanding. */
const IDLE_WAIT_MS = 1000;

export interface SecondStreamOwner {
  connect(address: string): Attempt;
  /** Whether all requests have a reply. */
  isIdle(): boolean;
  /** Replaces the current stream. The requests in flight are sent again on the new one. */
  switchTo(attempt: Attempt, reply: StartedReply): void;
}

/** A stream that may replace a session's current one, which stays in use until then. */
export class SecondStream {
  /** Whether the switch waits for outstanding replies, so that no request is sent twice. */
  waitsForReplies = false;
  attempt: Attempt | undefined;
  readonly #clock: Clock;
  readonly #owner: SecondStreamOwner;
  /** Set once the node has accepted the stream. */
  #reply: StartedReply | undefined;
  #cancelTimer: Cancel | undefined;

  constructor(clock: Clock, owner: SecondStreamOwner) {
    this.#clock = clock;
    this.#owner = owner;
  }

  open(address: string, { waitsForReplies }: { readonly waitsForReplies: boolean }): void {
    this.cancel();
    this.waitsForReplies = waitsForReplies;
    this.attempt = this.#owner.connect(address);
  }

  /** Like {@link open}, but chooses the address after a delay. */
  openAfter(
    delayMs: Millis,
    choose: () => string,
    how: { readonly waitsForReplies: boolean },
  ): void {
    this.cancel();
    this.#cancelTimer = this.#clock.timer(delayMs, () => this.open(choose(), how));
  }

  accepted(reply: StartedReply): void {
    this.#reply = reply;
    this.#cancelTimer?.();
    this.#cancelTimer = this.#clock.timer(IDLE_WAIT_MS, () => this.#switch());
    if (!this.waitsForReplies || this.#owner.isIdle()) this.#switch();
  }

  switchIfIdle(): void {
    if (this.#reply !== undefined && this.#owner.isIdle()) this.#switch();
  }

  cancel(): void {
    this.#cancelTimer?.();
    this.attempt?.close();
    this.attempt = undefined;
    this.#reply = undefined;
  }

  #switch(): void {
    const [attempt, reply] = [this.attempt, this.#reply];
    if (attempt === undefined || reply === undefined) return;
    this.attempt = undefined;
    this.cancel();
    this.#owner.switchTo(attempt, reply);
  }
}
