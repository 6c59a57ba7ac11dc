import { below, fromByteString, type MemberId, type Millis, SeededRandom } from "@holdfast/base";
import { type Message, type RaftOptions, resolveRaftOptions } from "@holdfast/raft";
import { type Action, type Link, NODE_COUNT, type Run } from "./actions.ts";
import { describeActions, describeTransition, type SimulatorEvent } from "./describe.ts";
import { CLIENT, type ClientMessage, type Flight } from "./flight.ts";
import { type NodeReport, SimulatedNode } from "./simulated-node.ts";
import { WritingClient } from "./writing-client.ts";

/**
 * Shorter than the production defaults, so that an election takes seconds and not a minute in slow
 * motion.
 */
export const OPTIONS: RaftOptions = resolveRaftOptions({
  heartbeatMs: 100,
  electionTimeoutMs: 300,
  leaderGoneCampaignMs: 400,
  leaderGoneRetryMs: 100,
});

/** A message takes from this time to twice as long. */
const LATENCY_MS = 20;
/** A lost message stays visible for this time. */
const FADE_MS = 40;
/**
 * Five production cores with simulated time, links and disks. Seed and actions determine
 * everything.
 */
export class Simulation {
  readonly seed: number;
  /** Those to come, too, if the run repeats a link. */
  readonly actions: Action[];
  readonly nodes: readonly SimulatedNode[];
  readonly client = new WritingClient();
  readonly happenings: SimulatorEvent[] = [];
  now: Millis = 0;
  flights: Flight[] = [];
  readonly #cut = new Set<string>();
  readonly #random: SeededRandom;
  #actionsDone = 0;
  #flightCount = 0;

  constructor(run: Run) {
    this.seed = run.seed;
    this.actions = [...run.actions];
    this.#random = new SeededRandom(run.seed);
    const ids = Array.from({ length: NODE_COUNT }, (_, at) => (at + 1) as MemberId);
    this.nodes = ids.map((id) => new SimulatedNode(id, ids, OPTIONS, run.seed));
    for (const node of this.nodes) node.start(0);
  }

  isCut([a, b]: Link): boolean {
    return this.#cut.has(`${a}-${b}`);
  }

  node(id: number): SimulatedNode {
    const node = this.nodes[id - 1];
    if (node === undefined) throw new Error(`node ${id} not found`);
    return node;
  }

  /**
   * The leader of the highest term. A leader that has lost its quorum may still believe in an older
   * term.
   */
  get leader(): SimulatedNode | undefined {
    return this.nodes
      .filter(({ status }) => status?.role === "leader")
      .sort((a, b) => (b.status?.term ?? 0) - (a.status?.term ?? 0))[0];
  }

  /** The time of the next event or action. */
  get nextEventAt(): Millis {
    const action = this.actions[this.#actionsDone]?.at ?? Number.POSITIVE_INFINITY;
    return Math.min(action, this.#nextOwnEventAt());
  }

  /** Whether actions of the link are still to come. */
  get isReplaying(): boolean {
    return this.#actionsDone < this.actions.length;
  }

  /** Does something now, in place of the actions that were still to come. */
  act(...actions: readonly Action[]): void {
    this.actions.splice(this.#actionsDone, Number.POSITIVE_INFINITY, ...actions);
    this.advanceTo(this.now);
  }

  /** Runs everything up to and including `time`. */
  advanceTo(time: Millis): void {
    for (;;) {
      const [first, ...rest] = this.actions.slice(this.#actionsDone);
      if (first === undefined || first.at > time) break;
      const end = rest.findIndex(({ at, kind }) => at !== first.at || kind !== first.kind);
      const together = [first, ...rest.slice(0, end < 0 ? rest.length : end)];
      // An action comes after all events of its moment, as when the user did it.
      this.#runEvents(first.at);
      this.now = first.at;
      this.#actionsDone += together.length;
      for (const action of together) this.#executeEffects(action);
      const text = describeActions(together);
      this.happenings.push({ at: this.now, kind: "action", text });
    }
    this.#runEvents(time);
    this.now = time;
  }

  #nextOwnEventAt(): Millis {
    let next = this.client.nextEventAt;
    for (const node of this.nodes) next = Math.min(next, node.nextEventAt);
    for (const { lostAt, arrivesAt } of this.flights) {
      if (lostAt === undefined) next = Math.min(next, arrivesAt);
    }
    return next;
  }

  #runEvents(until: Millis): void {
    for (let at = this.#nextOwnEventAt(); at <= until; at = this.#nextOwnEventAt()) {
      this.now = at;
      const arrived = this.flights.filter(
        ({ lostAt, arrivesAt }) => lostAt === undefined && arrivesAt <= at,
      );
      this.flights = this.flights.filter(
        ({ lostAt, arrivesAt }) => (lostAt === undefined ? arrivesAt : lostAt + FADE_MS) > at,
      );
      for (const flight of arrived) this.#deliver(flight);
      for (const node of this.nodes) {
        if (node.nextEventAt <= at) this.#report(node, node.runDue(at));
      }
      const request = this.client.runDue(at);
      if (request !== undefined) this.#send(CLIENT, request.to, request.message);
    }
  }

  #executeEffects(action: Action): void {
    if ("link" in action) {
      if (action.kind === "heal") this.#cut.delete(action.link.join("-"));
      else this.#cutLink(action.link);
      return;
    }
    const node = this.node(action.node);
    if (action.kind === "kill") node.kill();
    else if (node.status === undefined) node.start(this.now);
  }

  /** The cut is in the middle of the link: messages beyond it still arrive. */
  #cutLink([a, b]: Link): void {
    this.#cut.add(`${a}-${b}`);
    for (const flight of this.flights) {
      const isOnLink =
        Math.min(flight.from, flight.to) === a && Math.max(flight.from, flight.to) === b;
      const middleAt = (flight.sentAt + flight.arrivesAt) / 2;
      if (isOnLink && middleAt > this.now) flight.lostAt ??= middleAt;
    }
  }

  #send(from: number, to: number, content: Flight["content"]): void {
    const sentAt = this.now;
    const arrivesAt = sentAt + LATENCY_MS + below(this.#random, LATENCY_MS + 1);
    const isCut = this.isCut(from < to ? [from, to] : [to, from]);
    const lostAt = isCut ? (sentAt + arrivesAt) / 2 : undefined;
    this.flights.push({ key: this.#flightCount++, from, to, sentAt, arrivesAt, content, lostAt });
  }

  #deliver(flight: Flight): void {
    const { to, content } = flight;
    if (to === CLIENT) {
      this.#respondToClient(content as ClientMessage);
      return;
    }
    const node = this.node(to);
    const { status } = node;
    if (status === undefined) {
      this.flights.push({ ...flight, lostAt: this.now });
    } else if (content.kind !== "write") {
      this.#report(node, node.step(this.now, { kind: "message", message: content as Message }));
    } else if (status.role === "leader") {
      const { number } = content;
      const proposals = [{ token: number, payload: fromByteString(`${number}`) }];
      this.#report(node, node.step(this.now, { kind: "propose", proposals }));
    } else {
      this.#send(to, CLIENT, { kind: "rejected", number: content.number, leader: status.leader });
    }
  }

  #respondToClient(message: ClientMessage): void {
    const pauseMs = this.client.receive(this.now, message);
    if (pauseMs === undefined) return;
    const text = `Writes are acknowledged again, after ${Math.round(pauseMs)} ms`;
    this.happenings.push({ at: this.now, kind: "writes", text });
  }

  #report(node: SimulatedNode, report: NodeReport | undefined): void {
    if (report === undefined) return;
    for (const transition of report.transitions) {
      const described = describeTransition(node.id, transition);
      if (described !== undefined) this.happenings.push({ at: this.now, ...described });
    }
    for (const message of report.messages) this.#send(message.from, message.to, message);
    for (const { number, index } of report.answered) {
      this.#send(node.id, CLIENT, { kind: "acknowledged", number, index });
    }
  }
}
