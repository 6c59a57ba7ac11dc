import type { LogIndex, Millis } from "@holdfast/base";
import { NODE_COUNT } from "./actions.ts";
import type { ClientMessage } from "./flight.ts";
import type { SimulatedNode } from "./simulated-node.ts";

const PAUSE_MS = 10;
const TIMEOUT_MS = 300;
/** A longer time without acknowledgements is reported. */
const GAP_MS = 300;

interface Acknowledged {
  readonly number: number;
  readonly index: LogIndex;
}

/** Writes one value after another, and remembers what was acknowledged. */
export class WritingClient {
  readonly acknowledged: Acknowledged[] = [];
  /** Writes without a response: they may have happened or not. */
  unanswered = 0;
  /** The node to which the client writes. */
  home = 1;
  nextEventAt: Millis = PAUSE_MS;
  #number = 1;
  #isWaiting = false;
  /** The node that last gave no response. */
  #silent: number | undefined;
  #acknowledgedAt: Millis = 0;

  /** Returns the next request, if it is time for one. */
  runDue(now: Millis): { readonly to: number; readonly message: ClientMessage } | undefined {
    if (now < this.nextEventAt) return undefined;
    if (this.#isWaiting) {
      // The write may have happened, so the next one is another.
      this.unanswered++;
      this.#number++;
      this.#silent = this.home;
      this.home = this.#another();
    }
    this.#isWaiting = true;
    this.nextEventAt = now + TIMEOUT_MS;
    return { to: this.home, message: { kind: "write", number: this.#number } };
  }

  #another(): number {
    const next = (this.home % NODE_COUNT) + 1;
    return next === this.#silent ? (next % NODE_COUNT) + 1 : next;
  }

  /** Returns the time since the acknowledgement before, if writes were interrupted. */
  receive(now: Millis, message: ClientMessage): Millis | undefined {
    if (message.kind === "write" || message.number !== this.#number) return undefined;
    this.#isWaiting = false;
    this.nextEventAt = now + PAUSE_MS;
    if (message.kind === "rejected") {
      // The write is in no log, so the client may repeat it.
      this.home = message.leader ?? this.#another();
      return undefined;
    }
    this.#silent = undefined;
    const gap = now - this.#acknowledgedAt;
    this.#acknowledgedAt = now;
    this.acknowledged.push({ number: message.number, index: message.index });
    this.#number++;
    return gap > GAP_MS && this.acknowledged.length > 1 ? gap : undefined;
  }
}

/**
 * Counts the acknowledged writes that fewer than a majority of the disks hold. The next leader
 * might not know them.
 */
export function countLost(
  acknowledged: readonly Acknowledged[],
  nodes: readonly SimulatedNode[],
): number {
  const majority = Math.floor(nodes.length / 2) + 1;
  return acknowledged.filter(({ number, index }) => {
    const holders = nodes.filter((node) => node.writeAt(index) === number);
    return holders.length < majority;
  }).length;
}
