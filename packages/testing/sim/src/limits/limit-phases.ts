import type { Millis } from "@holdfast/base";
import type { Replica } from "@holdfast/replica";
import { ITEM_BYTES } from "@holdfast/state-machine";
import { connectClient } from "../clients/workload.ts";
import { describeNodes, leaderOf } from "../cluster-status.ts";
import type { Dice } from "../dice.ts";
import { KeyspaceOperator } from "../faults/keyspace-operator.ts";
import type { Machine } from "../machine/machine.ts";
import { ProcessTime } from "../machine/process-time.ts";
import { memoryOf } from "../plan/limits-plan.ts";
import { Retries } from "../retries.ts";
import type { SimulatedCluster } from "../simulated-cluster.ts";
import { ensure, Violation } from "../violation.ts";
import { ClockSetbacks } from "./clock-setbacks.ts";
import { GreedyClient } from "./greedy-client.ts";

const DAY_MS = 86_400_000;
/** Within this time, the members have exchanged their reports, in ms. */
const REPORTS_MS: Millis = 12_000;
/** The deletions take this many times as long as a cluster may need to settle. */
const CLEAN_UP_FACTOR = 4;
const LASTING = { prefix: "lasting/", days: [4, 8, 16], everyMs: 8_000 };

/**
 * Runs with small memory budgets, small disks and a wrong wall clock (decision 81). That no member
 * stops is an invariant of all runs.
 */
export class LimitPhases {
  readonly #cluster: SimulatedCluster;
  readonly #dice: Dice;
  readonly #patienceMs: Millis;
  #clients: readonly GreedyClient[] = [];
  /** The acknowledged keys whose TTL outlasts the run. */
  readonly #lasting: string[] = [];
  #isActive = false;

  /** @param patienceMs The time limit for one group to settle. */
  constructor(cluster: SimulatedCluster, patienceMs: Millis) {
    this.#cluster = cluster;
    this.#dice = cluster.stream("limits");
    this.#patienceMs = patienceMs;
  }

  async createKeyspaces(): Promise<void> {
    const cluster = this.#cluster;
    const { keyspaces } = cluster;
    if (keyspaces !== undefined) {
      const operator = new KeyspaceOperator(cluster, keyspaces);
      const create = async (name: string): Promise<void> => {
        if (keyspaces.present.some(({ keyspace }) => keyspace.name === name)) return;
        await operator.request((on, call) => on.create({ name, replicas: 3 }, call));
      };
      await this.#succeed(
        "liveness",
        operator.names.map((name) => [name, () => create(name)]),
      );
      await cluster.run(REPORTS_MS + this.#patienceMs / 10);
    }
    const named = (keyspaces?.present ?? []).map(({ keyspace }) => keyspace);
    this.#clients = [undefined, ...named].map(
      (keyspace) => new GreedyClient(cluster.clients.workload, this.#dice, keyspace),
    );
  }

  start(): void {
    const { machines, plan, marks } = this.#cluster;
    const dice = this.#dice;
    this.#isActive = true;
    for (const client of this.#clients) client.start();
    this.#every(1_000, () => this.#checkShares());
    if (dice.chance(0.5)) this.#every(8_000, () => this.#takeSpace());
    // A lone node cannot know that its clock is wrong.
    if (plan.nodes === 1) return;
    for (const days of LASTING.days) this.#writeLastingKeys(days);
    const wrong = dice.pick(machines) as Machine;
    const jump = (): void => {
      wrong.wallClockOffsetMs = dice.pick([-30, -30, 0, 30, 30]) * DAY_MS;
      marks.hit("wall clock jumped");
    };
    jump();
    this.#every(5_000, jump);
    this.#every(500, () => {
      if (leaderOf(machines)?.wallClockOffsetMs) marks.hit("leader with a wrong clock");
    });
  }

  /** The other programs free their space. The wall clock stays wrong. */
  stop(): void {
    this.#isActive = false;
    for (const client of this.#clients) client.stop();
    for (const { disk } of this.#cluster.machines) disk.foreignBytes = 0;
  }

  /** The clients must be able to delete their data, and then to write again (I61). */
  async requireWayBack(): Promise<void> {
    const each = (what: string, act: (client: GreedyClient) => Promise<void>) =>
      this.#clients.map((client) => [`${what} in ${client.name}`, () => act(client)] as const);
    await this.#succeed(
      "I61",
      each("the deletion", (client) => client.cleanUp()),
      CLEAN_UP_FACTOR,
    );
    await this.#succeed(
      "I61",
      each("a put", (client) => client.put(0, 0n)),
    );
    await this.#succeed(
      "I61",
      each("a lease", (client) => client.grant(3_600)),
    );
  }

  /** A member that needs a snapshot waits until its disk has room for it beside the old state. */
  enlargeDisks(): void {
    for (const { disk } of this.#cluster.machines) disk.foreignBytes = -disk.volumeBytes;
  }

  /** One wrong clock ends no key early (I63). */
  async requireLastingKeys(): Promise<void> {
    const client = this.#connect();
    const read = async (): Promise<void> => {
      const { entries } = await client.range({ prefix: LASTING.prefix });
      const lost = this.#lasting.filter((key) => entries.every((entry) => entry.key !== key));
      ensure(lost.length === 0, "I63", () => `${lost.join(", ")} had days to live`);
    };
    await this.#succeed("liveness", [["a read of the SDK", read]]);
  }

  /** Neither does a jump of all clocks that a leader has had the time to log. */
  async jumpAllClocks(): Promise<void> {
    const cluster = this.#cluster;
    const leader = leaderOf(cluster.machines);
    const termOf = () => leader?.process?.replica?.status().term;
    const term = termOf();
    for (const machine of cluster.machines) machine.wallClockOffsetMs += 30 * DAY_MS;
    await cluster.run(REPORTS_MS + this.#patienceMs / 10);
    if (leader === undefined || termOf() !== term) return;
    cluster.turnOff(leader, false);
    cluster.start(leader);
    await this.requireLastingKeys();
  }

  setBackAllClocks(): Promise<void> {
    const client = this.#connect();
    return new ClockSetbacks(this.#cluster, (send) =>
      this.#succeed("liveness", [["a request after a change of the clocks", () => send(client)]]),
    ).run();
  }

  /** The leases of all keyspaces fit into the memory of each node (I62). */
  #checkShares(): void {
    const { machines, plan } = this.#cluster;
    for (const { name, slot, process } of machines) {
      const replicas = process?.node?.replicas.all ?? [];
      const leases = replicas.reduce((sum, { replica }) => sum + pooledLeases(replica), 0);
      const pool = (memoryOf(slot, plan).writeBytesMax ?? 0) / ITEM_BYTES;
      // In simultaneous bursts, each further keyspace can take its allowance from the same room.
      const max = pool * (2 - 1 / (1 + plan.keyspaces));
      if (leases > max)
        this.#cluster.fail(new Violation("I62", `${name} holds ${leases} leases, above ${max}`));
    }
  }

  /** Another program fills one disk or all of them, or frees its space. */
  #takeSpace(): void {
    const { machines, plan, marks } = this.#cluster;
    const dice = this.#dice;
    const bytes = dice.pick([0, 0.5, 1]) * plan.diskBytes;
    if (bytes > 0) marks.hit("disk filled by another program");
    for (const { disk } of dice.chance(0.5) ? machines : [dice.pick(machines) as Machine])
      disk.foreignBytes = bytes;
  }

  #writeLastingKeys(days: number): void {
    const client = this.#connect();
    let count = 0;
    this.#every(LASTING.everyMs, () => {
      const key = `${LASTING.prefix}${days}/${count++}`;
      client.put(key, "", { ttlSeconds: (days * DAY_MS) / 1000 }).then(
        () => this.#lasting.push(key),
        () => undefined,
      );
    });
  }

  #connect() {
    const { clients, timeline } = this.#cluster;
    return connectClient(clients.workload, this.#dice, new ProcessTime(timeline), 10_000);
  }

  #every(meanMs: Millis, act: () => void): void {
    this.#cluster.timeline.after(this.#dice.exponential(meanMs), () => {
      if (!this.#isActive) return;
      act();
      this.#every(meanMs, act);
    });
  }

  async #succeed(
    invariant: string,
    requests: readonly (readonly [name: string, request: () => Promise<unknown>])[],
    factor = 2,
  ): Promise<void> {
    const cluster = this.#cluster;
    const retries = new Retries(cluster.timeline, (failure) => cluster.fail(failure));
    for (const [name, request] of requests) retries.add(name, request);
    await cluster.run(factor * this.#patienceMs, () => retries.open.length === 0);
    ensure(retries.open.length === 0, invariant, () => {
      return `not done: ${retries.open.join(", ")}; ${describeNodes(cluster.machines)}`;
    });
  }
}

/** The leases of workers may come from the reserve for claims, which is outside the pool. */
function pooledLeases({ leases }: Replica): number {
  const reserved = leases.all().filter((id) => "isReserved" in (leases.find(id) ?? {}));
  return leases.counts().leases - reserved.length;
}
