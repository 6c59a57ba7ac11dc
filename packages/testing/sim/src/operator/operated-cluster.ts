import { HoldfastError, type Millis } from "@holdfast/base";
import type { ReplicaCall } from "@holdfast/replica";
import { type Node, READINESS_CHECKS } from "@holdfast/replica-host";
import { CrashedError } from "@holdfast/storage/faults";
import { describeNodes } from "../cluster-status.ts";
import type { Dice } from "../dice.ts";
import { Nemesis } from "../faults/nemesis.ts";
import type { Machine } from "../machine/machine.ts";
import { patience } from "../phases.ts";
import type { SimulatedCluster } from "../simulated-cluster.ts";
import { ensure, Violation } from "../violation.ts";
import type { Ledger } from "./ledger.ts";

/** The pause between two attempts, in ms. It is short, so the operator acts at the first signal. */
const POLL_MS = 100;
const CALL_MS = 5_000;
/** Nodes notice a broken link within this time, in ms. A recovery waits for that. */
const PING_MS = 2_000;
/** A step may wait for several elections, snapshots and moves in a row. */
const PATIENCE_FACTOR = 3;

/** A reason to wait, or `undefined` if the step is done. */
type Attempt = Promise<string | undefined>;

/** A cluster as its operator has it: machines to call, and faults that continue meanwhile. */
export class OperatedCluster {
  readonly cluster: SimulatedCluster;
  readonly dice: Dice;
  /** The machines that the operator counts as members. */
  members: readonly Machine[];
  ledgers: readonly Ledger[] = [];
  /**
   * The region whose machines have the role `standby` in the cluster file, if there are regions.
   */
  standbyRegion = "west";
  #nemesis: Nemesis | undefined;
  #cutOff: readonly Machine[] = [];

  constructor(cluster: SimulatedCluster) {
    this.cluster = cluster;
    this.dice = cluster.stream("operator");
    this.members = cluster.listed;
    this.#ping();
  }

  #ping(): void {
    this.cluster.hub.timeOutBrokenLinks();
    this.cluster.timeline.after(PING_MS, () => this.#ping());
  }

  startFaults(): void {
    if (this.#nemesis !== undefined) return;
    this.cluster.faultsFrom ??= this.cluster.timeline.now;
    this.cluster.network.faulty = true;
    this.#nemesis = new Nemesis(this.cluster);
    this.#nemesis.start();
  }

  stopFaults(): void {
    this.#nemesis?.stop();
    this.#nemesis = undefined;
    this.cutOff(this.#cutOff);
  }

  /** Separates these machines from the others, until the next call. Clients reach both sides. */
  cutOff(side: readonly Machine[]): void {
    const { machines, network } = this.cluster;
    const links = (ones: readonly Machine[]) =>
      machines.flatMap((a) =>
        machines
          .filter((b) => ones.includes(a) !== ones.includes(b))
          .map((b) => [a.slot, b.slot] as const),
      );
    for (const [from, to] of links(this.#cutOff)) network.heal(from, to);
    for (const [from, to] of links(side)) network.cut(from, to, Number.MAX_SAFE_INTEGER);
    this.#cutOff = side;
  }

  /** Turns machines off until {@link turnOn}. */
  turnOff(machines: readonly Machine[]): void {
    for (const machine of machines) {
      machine.isDead = true;
      this.cluster.turnOff(machine, this.dice.chance(0.5));
    }
  }

  turnOn(machines: readonly Machine[]): void {
    for (const machine of machines) {
      machine.isDead = false;
      this.cluster.start(machine);
    }
  }

  /**
   * Repeats an attempt until it succeeds. If the faults prevent that for long, they pause, and the
   * attempt must succeed without them.
   */
  async until(what: string, attempt: () => Attempt, invariant = "liveness"): Promise<void> {
    const { timeline, plan, trace, machines } = this.cluster;
    const hadFaults = this.#nemesis !== undefined;
    const calmAt = timeline.now + plan.faultsMs / 2;
    const end = calmAt + PATIENCE_FACTOR * patience(this.cluster);
    trace.note(timeline.now, "the operator waits", 0, 0, 0, what);
    for (;;) {
      const obstacle = await attempt().catch((failure: unknown) => {
        if (failure instanceof Violation || !(failure instanceof HoldfastError)) throw failure;
        return failure.message;
      });
      if (obstacle === undefined) break;
      ensure(timeline.now < end, invariant, () => {
        const decisions = machines.flatMap(({ process }) => process?.keyspaces?.explain() ?? []);
        return `the operator waits in vain until ${what}: ${obstacle}. ${decisions.join("; ")}. ${describeNodes(machines)}`;
      });
      if (timeline.now >= calmAt && this.#nemesis !== undefined) this.stopFaults();
      await timeline.pause(POLL_MS);
    }
    if (hadFaults) this.startFaults();
  }

  /** Runs a request inside the process of a machine. Default: any member. */
  ask(
    request: (node: Node, call: ReplicaCall) => Attempt,
    machine?: Machine,
    timeoutMs: Millis = CALL_MS,
  ): Attempt {
    const { process, name } = machine ?? (this.dice.pick(this.members) as Machine);
    const node = process?.node;
    if (process === undefined || node === undefined) return Promise.resolve(`${name} is down`);
    return new Promise((resolve, reject) => {
      let isLate = false;
      this.cluster.timeline.after(timeoutMs + POLL_MS, () => {
        isLate = true;
        resolve(`${name} does not respond`);
      });
      process.time.run(() => {
        if (isLate) return;
        request(node, { deadline: process.time.now() + timeoutMs }).then(resolve, (failure) =>
          // The simulated disk fails the calls of a killed process. A real one would send no
          // answer.
          failure instanceof CrashedError ? resolve(`${name} has crashed`) : reject(failure),
        );
      });
    });
  }

  /** Waits for `/readyz?exclude=non_learner`, which also suits a standby. */
  untilReady(machine: Machine, invariant?: string): Promise<void> {
    const checks = READINESS_CHECKS.filter(({ name }) => name !== "non_learner");
    const readyz = async (node: Node): Attempt => {
      const health = await node.health("default");
      return (await Promise.all(checks.map(({ find }) => find(health)))).find(Boolean);
    };
    return this.until(`${machine.name} is ready`, () => this.ask(readyz, machine), invariant);
  }

  /** Each keyspace must accept a write, and have the acknowledged ones. */
  async checkData(invariant: string): Promise<void> {
    for (const ledger of this.ledgers) {
      const check = async (): Attempt =>
        void (await ledger.check(this.dice.pick(this.members) as Machine, invariant));
      await this.until(`${ledger.name} serves`, check, invariant);
    }
  }
}
