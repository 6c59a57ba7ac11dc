import type { Millis } from "@holdfast/base";
import type { Dice } from "../dice.ts";
import type { NetworkPlan } from "../plan/plan.ts";
import type { Timeline } from "../timeline.ts";

/** Why a message does not arrive: it was lost, its link is cut, or its connection broke. */
export type DeliveryFailure = "lost" | "cut" | "connection";

export interface Delivery {
  arrive(): void;
  readonly fails?: ((why: DeliveryFailure) => void) | undefined;
}

/** Three machines have three different distances, like round trips of 2, 30 and 150 ms. */
const DISTANCES = [1, 0.013, 0.2];

/** One direction between two machines. */
interface Link {
  readonly from: number;
  readonly to: number;
  cutUntil: Millis;
  /** The number of the current connection. Messages of earlier ones do not arrive. */
  connection: number;
  lastArrival: Millis;
  slowdown?: { readonly until: Millis; delayMs(dice: Dice): Millis };
}

/**
 * The links between all machines. They can be cut, and they delay or lose messages, but never
 * reorder them.
 */
export class Network {
  readonly #timeline: Timeline;
  readonly #dice: Dice;
  readonly #linkChanges: (at: Millis) => void;
  readonly #plan: NetworkPlan;
  readonly #machines: number;
  readonly #links: readonly Link[];
  /** Whether messages are lost or slow at random. Cut links stay cut. */
  faulty = true;
  /** The messages that members have sent to each other, by their kind. */
  readonly peerMessages: Map<string, number> = new Map();

  /** @param linkChanges Called with each time at which a link is cut or works again. */
  constructor(
    timeline: Timeline,
    dice: Dice,
    linkChanges: (at: Millis) => void,
    plan: NetworkPlan,
    machines: number,
  ) {
    this.#timeline = timeline;
    this.#dice = dice;
    this.#linkChanges = linkChanges;
    this.#plan = plan;
    this.#machines = machines;
    this.#links = Array.from({ length: machines * machines }, (_, at) => ({
      from: Math.floor(at / machines),
      to: at % machines,
      cutUntil: 0,
      connection: 0,
      lastArrival: 0,
    }));
  }

  isCut(from: number, to: number): boolean {
    return this.#link(from, to).cutUntil > this.#timeline.now;
  }

  /** How long a message would wait for the slow one before it. */
  delay(from: number, to: number): Millis {
    return Math.max(0, this.#link(from, to).lastArrival - this.#timeline.now);
  }

  cut(from: number, to: number, until: Millis): void {
    const link = this.#link(from, to);
    link.cutUntil = Math.max(link.cutUntil, until);
    this.#linkChanges(this.#timeline.now);
    this.#linkChanges(until);
  }

  /** Adds a delay to each message from or to a machine. */
  slowDown(machine: number, delayMs: (dice: Dice) => Millis, forMs: Millis): void {
    const slowdown = { until: this.#timeline.now + forMs, delayMs };
    for (const link of this.#links)
      if (link.from === machine || link.to === machine) link.slowdown = slowdown;
  }

  heal(from: number, to: number): void {
    const link = this.#link(from, to);
    link.cutUntil = 0;
    // A new connection does not wait for messages of the old one.
    link.lastArrival = 0;
    link.connection++;
    this.#linkChanges(this.#timeline.now);
  }

  disconnect(machine: number): void {
    for (const link of this.#links) {
      if (link.from === machine || link.to === machine) link.connection++;
    }
  }

  /** Sends a message: it arrives later, or fails. */
  carry(from: number, to: number, delivery: Delivery): void {
    const link = this.#link(from, to);
    if (link.cutUntil > this.#timeline.now) return delivery.fails?.("cut");
    if (this.faulty && this.#dice.chance(this.#plan.lossProbability))
      return delivery.fails?.("lost");
    const distanceMs =
      (this.#plan.distanceMs ?? 0) * (DISTANCES[(from + to) % DISTANCES.length] ?? 0);
    const at = Math.max(this.#timeline.now + distanceMs + this.#latency(link), link.lastArrival);
    link.lastArrival = at;
    const { connection } = link;
    this.#timeline.at(at, () => {
      if (connection === link.connection) delivery.arrive();
      else delivery.fails?.("connection");
    });
    // An unused draw: the recorded seeds depend on the number of draws.
    if (this.faulty) this.#dice.fraction();
  }

  #latency({ slowdown }: Link): Millis {
    const usual = this.#plan.latencyMs * (0.5 + this.#dice.exponential(0.5));
    if (slowdown && this.#timeline.now < slowdown.until)
      return usual + slowdown.delayMs(this.#dice);
    const isSlow = this.faulty && this.#dice.chance(this.#plan.slowProbability);
    return isSlow ? usual * this.#dice.logarithmic(100, 1000) : usual;
  }

  #link(from: number, to: number): Link {
    return this.#links[from * this.#machines + to] as Link;
  }
}
