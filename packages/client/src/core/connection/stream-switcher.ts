import type { Cancel, Clock, Millis } from "@holdfast/protocol/runtime";
import { HEDGE_MS } from "./address-policy.ts";
import type { AddressRecords } from "./address-records.ts";

/**
 * Why a candidate is opened. Only a handover waits after its node has accepted it.
 *
 * - `hedge`: the current stream is silent, and its address may be unreachable.
 * - `escape`: the current node may never complete the requests in flight.
 * - `handover`: the current stream works, but another node is better.
 */
type Purpose = "hedge" | "escape" | "handover";

type State<Stream> =
  | { readonly name: "idle" }
  | { readonly name: "scheduled" }
  | { readonly name: "opening"; readonly candidate: Stream; readonly purpose: Purpose }
  | { readonly name: "handing-over"; readonly candidate: Stream; readonly purpose: "handover" };

interface SwitcherOwner<Stream> {
  connect(address: string): Stream;
  /** Replaces the current stream. */
  switchTo(candidate: Stream): void;
}

/**
 * Opens a candidate that may replace the stream of a session or a watch. The current stream stays
 * in use until then.
 *
 * The states follow in the order idle, scheduled, opening, handing-over. The switch and
 * {@link cancel} both return to idle. A new move cancels the previous one.
 */
export class StreamSwitcher<Stream extends { close(): void }> {
  readonly #clock: Clock;
  readonly #records: AddressRecords | undefined;
  readonly #owner: SwitcherOwner<Stream>;
  #state: State<Stream> = { name: "idle" };
  #cancelTimer: Cancel | undefined;
  /** The address that the latest hedge races against. */
  #hedged = "";

  /** Without `records`, all addresses count as proven. */
  constructor(clock: Clock, records: AddressRecords | undefined, owner: SwitcherOwner<Stream>) {
    this.#clock = clock;
    this.#records = records;
    this.#owner = owner;
  }

  get state(): State<Stream>["name"] {
    return this.#state.name;
  }

  get candidate(): Stream | undefined {
    return "candidate" in this.#state ? this.#state.candidate : undefined;
  }

  get purpose(): Purpose | undefined {
    return "purpose" in this.#state ? this.#state.purpose : undefined;
  }

  open(address: string, purpose: Purpose): void {
    this.cancel();
    this.#state = { name: "opening", candidate: this.#owner.connect(address), purpose };
  }

  /** Tries a proven address too, if the current one is still unproven after the delay. */
  hedge(current: string, delayMs: () => Millis = () => HEDGE_MS): void {
    this.cancel();
    const records = this.#records;
    if (records === undefined || records.reachability(current) === "proven") return;
    this.#hedged = current;
    this.#schedule(delayMs(), () => {
      if (records.reachability(current) !== "proven") this.open(records.anyProven(), "hedge");
    });
  }

  /** Chooses the address only after the delay, when more is known. */
  handOverAfter(delayMs: Millis, choose: () => string): void {
    this.#schedule(delayMs, () => this.open(choose(), "handover"));
  }

  /**
   * Call this when the node has accepted the candidate. A handover then waits for {@link complete},
   * or for `waitMsMax`.
   */
  accepted(waitMsMax?: Millis): void {
    const { candidate, purpose } = this;
    if (candidate === undefined || purpose !== "handover") return this.complete();
    this.#enter({ name: "handing-over", candidate, purpose });
    if (waitMsMax !== undefined)
      this.#cancelTimer = this.#clock.timer(waitMsMax, () => this.complete());
  }

  /** Switches to the candidate, if there is one. */
  complete(): void {
    const { candidate, purpose } = this;
    if (candidate === undefined) return;
    if (purpose === "hedge") this.#records?.wasOutrun(this.#hedged);
    this.#enter({ name: "idle" });
    this.#owner.switchTo(candidate);
  }

  cancel(): void {
    this.candidate?.close();
    this.#enter({ name: "idle" });
  }

  #schedule(delayMs: Millis, start: () => void): void {
    this.cancel();
    this.#state = { name: "scheduled" };
    this.#cancelTimer = this.#clock.timer(delayMs, () => {
      this.#enter({ name: "idle" });
      start();
    });
  }

  /** A timer belongs to the state that has set it. */
  #enter(state: State<Stream>): void {
    this.#cancelTimer?.();
    this.#cancelTimer = undefined;
    this.#state = state;
  }
}
