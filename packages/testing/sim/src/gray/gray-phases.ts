import { fromByteString, type Millis, messageOf, type Revision } from "@holdfast/base";
import type { Keyspace } from "@holdfast/keyspaces";
import { pointQuery } from "@holdfast/protocol/commands";
import type { DegradedNode } from "@holdfast/replica-host";
import { leaderOf, statusOf } from "../cluster-status.ts";
import type { Dice } from "../dice.ts";
import type { Machine } from "../machine/machine.ts";
import type { SimulatedCluster } from "../simulated-cluster.ts";
import { ensure, Violation } from "../violation.ts";
import { GRAY_FAULTS, type GrayFault, type GrayFaultName } from "./gray-faults.ts";
import { WaitingCalls } from "./waiting-calls.ts";

const WARM_UP_MS: Millis = 6_000;
/** The time in which the cluster must have routed around a severe fault. */
const REACTION_MS: Millis = 10_000;
const MEASURED_MS: Millis = 5_000;
/** How long a healthy node stays dead while the victim is degraded. */
const OUTAGE_MS: Millis = 6_000;
const RECOVERY_MS: Millis = 60_000;
const PUT = { everyMs: 25, timeoutMs: 3_000, promptMs: 50 };
/** The time in which unanswered pings close a connection. */
const PING_MS: Millis = 2_500;
const KEY = fromByteString("gray");
const RAMP_STEPS = 8;

/** Injects a plan's gray failure to a random degree, and checks I65 to I68. */
export class GrayPhases {
  readonly #cluster: SimulatedCluster;
  readonly #dice: Dice;
  readonly #fault: GrayFault;
  /** The nodes whose clients must get prompt responses now. */
  #promptOn: readonly Machine[] = [];
  #isActive = true;

  constructor(cluster: SimulatedCluster) {
    this.#cluster = cluster;
    this.#dice = cluster.stream("gray");
    this.#fault = GRAY_FAULTS[cluster.plan.grayFault as GrayFaultName];
  }

  async run(): Promise<void> {
    const cluster = this.#cluster;
    const { machines, marks } = cluster;
    const [dice, fault] = [this.#dice, this.#fault];
    const degree = dice.chance(0.75) ? dice.logarithmic(1, 3) : dice.logarithmic(0.05, 1);
    this.#repeat(PUT.everyMs, () => this.#checkPut());
    this.#repeat(PING_MS, () => cluster.hub.timeOutBrokenLinks());
    await cluster.run(WARM_UP_MS);
    this.#requireNoVerdict("before the fault");
    cluster.faultsFrom = cluster.timeline.now;
    const leader = leaderOf(machines);
    const hitsLeader = fault.cause !== "link" && dice.chance(0.6);
    const victim = dice.pick(machines.filter((one) => (one === leader) === hitsLeader)) as Machine;
    const healthy = machines.filter((one) => one !== victim);
    const waiting = new WaitingCalls(cluster, victim);
    await waiting.start();
    for (const peer of healthy) waiting.watchOn(peer);
    if (fault.cause !== "link" && dice.chance(0.3)) await this.#rampUp(victim, degree);
    cluster.trace.note(cluster.timeline.now, `has a gray failure of degree ${degree}`, victim.slot);
    fault.inject(cluster, victim, degree, REACTION_MS + MEASURED_MS + OUTAGE_MS);
    await cluster.run(REACTION_MS);
    if (degree >= 1) this.#promptOn = fault.isMasked ? machines : healthy;
    await cluster.run(MEASURED_MS);
    this.#promptOn = [];
    if (degree >= 1) this.#requireVerdict(victim, healthy);
    const peer = dice.pick(healthy) as Machine;
    await waiting.handOver(peer);
    if (degree >= 1 && fault.isMasked) await waiting.requireCurrent(peer, "promptly");
    const dead = dice.chance(0.5) ? dice.pick(healthy) : undefined;
    if (dead !== undefined) {
      cluster.turnOff(dead, dice.chance(0.5));
      marks.hit("healthy node died beside a degraded one");
    }
    await cluster.run(OUTAGE_MS);
    if (dead !== undefined) cluster.start(dead);
    await cluster.run(WARM_UP_MS);
    await waiting.requireCurrent(peer, "eventually");
    await waiting.handOver(peer);
    await waiting.requireCurrent(peer, "eventually");
    await waiting.stop();
    this.#isActive = false;
    await cluster.run(RECOVERY_MS, () => machines.flatMap(verdictsOf).length === 0);
    this.#requireNoVerdict("after the fault");
  }

  async #rampUp(victim: Machine, degree: number): Promise<void> {
    this.#cluster.marks.hit("gray failure began gradually");
    for (let step = 1; step <= RAMP_STEPS; step++) {
      this.#fault.inject(this.#cluster, victim, (degree * step) / RAMP_STEPS, 1_000);
      await this.#cluster.run(1_000);
    }
  }

  #requireVerdict(victim: Machine, healthy: readonly Machine[]): void {
    const { cause } = this.#fault;
    const expected = cause === undefined ? "" : `${victim.name} ${cause}`;
    for (const observer of healthy) {
      const found = verdictsOf(observer)
        .map((one) => `${one.name} ${one.cause}`)
        .join();
      ensure(
        found === expected,
        "I66",
        () => `${observer.name} reports "${found}", not "${expected}"`,
      );
    }
    const isIsolated = victim.process?.node?.router.isIsolated("default");
    ensure(
      isIsolated === (cause === undefined),
      "I66",
      () => `${victim.name} sheds: ${isIsolated}`,
    );
    const id = statusOf(victim)?.clusterId;
    const accepted = id && victim.process?.node?.router.accept({ name: "default", id }, "quorum");
    ensure(!(isIsolated && accepted), "I66", () => `${victim.name} accepts forwarded calls`);
    this.#cluster.marks.hit("routed around a gray failure");
  }

  #requireNoVerdict(when: string): void {
    const [verdict] = this.#cluster.machines.flatMap(verdictsOf);
    ensure(verdict === undefined, "I66", () => `${JSON.stringify(verdict)} ${when}`);
  }

  #repeat(everyMs: Millis, step: () => void): void {
    if (!this.#isActive) return;
    step();
    this.#cluster.timeline.after(everyMs, () => this.#repeat(everyMs, step));
  }

  /** An open-loop client of all nodes and keyspaces. */
  #checkPut(): void {
    const cluster = this.#cluster;
    const named = (cluster.keyspaces?.present ?? []).map(({ keyspace }) => keyspace);
    const machine = this.#dice.pick(cluster.machines) as Machine;
    const keyspace = this.#dice.pick([undefined, ...named]);
    let outcome = "is still pending";
    this.#put(machine, keyspace).then(
      ({ revision }) => {
        outcome = "succeeded";
        if (keyspace === undefined && revision !== undefined) this.#checkRead(machine, revision);
      },
      (error: unknown) => (outcome = `failed: ${messageOf(error)}`),
    );
    if (!this.#promptOn.includes(machine)) return;
    cluster.timeline.after(PUT.promptMs, () => {
      if (outcome === "succeeded" || this.#promptOn.length === 0) return;
      const put = `a put to ${keyspace?.name ?? "default"} on ${machine.name}`;
      cluster.fail(new Violation("I65", `after ${PUT.promptMs} ms, ${put} ${outcome}`));
    });
  }

  #checkRead(machine: Machine, acknowledged: Revision): void {
    const { timeoutMs } = PUT;
    const { process } = machine;
    const context = { timeoutMs, requireLeader: false, serializable: true };
    this.#cluster.unary
      .call(
        machine,
        timeoutMs,
        async (executor) => executor.run({ kind: "range", query: pointQuery(KEY) }, context),
        {
          kind: "read",
          scope: "serializable",
        },
      )
      .then(
        (found) => {
          if (machine.process !== process || "kind" in found || found.revision >= acknowledged)
            return;
          const shown = `${machine.name} acknowledged revision ${acknowledged}`;
          this.#cluster.fail(new Violation("I68", `${shown}, then served ${found.revision}`));
        },
        () => undefined,
      );
  }

  #put(
    machine: Machine,
    keyspace: Keyspace | undefined,
  ): Promise<{ kind: string; revision?: Revision }> {
    const { timeoutMs } = PUT;
    const flags = { lease: 0n, prevKv: false, ignoreValue: false, ignoreLease: false };
    return this.#cluster.unary.call(
      machine,
      timeoutMs,
      async (executor, _, caller) =>
        executor.run(
          { kind: "put", key: KEY, value: KEY, ...flags },
          { timeoutMs, requireLeader: false, caller },
        ),
      { keyspace, kind: "write" },
    );
  }
}

function verdictsOf({ process }: Machine): readonly DegradedNode[] {
  return process?.node?.outliers.degraded ?? [];
}
