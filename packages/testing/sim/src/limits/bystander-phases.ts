import { codeOf, type Millis, randomBytes } from "@holdfast/base";
import { leaderOf, statusOf, votersOf } from "../cluster-status.ts";
import type { Dice } from "../dice.ts";
import type { Machine } from "../machine/machine.ts";
import { BULK_LOAD, type Pressure } from "../plan/bystander-plan.ts";
import type { SimulatedCluster } from "../simulated-cluster.ts";
import { ensure, Violation } from "../violation.ts";
import { Bystander } from "./bystander.ts";

/** Long enough to write every bulk key, in ms. */
const WARM_UP_MS: Millis = 8_000;
const REQUEST_MS: Millis = 10_000;
const FILL_STEP_MS: Millis = 250;
/** Small disks leave this much room beyond the steady state: less than a snapshot can pin. */
const SMALL_DISK_ROOM_BYTES = 2.5 * 1024 * 1024;
/** Puts stop when this share of a volume is free (decision 16). */
const MARGIN_SHARE = 1 / 4;

/** Applies a plan's resource pressure while bulk writers and a {@link Bystander} share one node. */
export class BystanderPhases {
  readonly #cluster: SimulatedCluster;
  readonly #dice: Dice;
  /** The only voter that may become unhealthy; `undefined` on a single node. */
  readonly #victim: Machine | undefined;
  readonly #healthy: readonly Machine[];
  readonly #client: Bystander;
  readonly #loops: Promise<void>[] = [];
  #isActive = true;

  constructor(cluster: SimulatedCluster) {
    this.#cluster = cluster;
    const dice = cluster.stream("bystander");
    this.#dice = dice;
    const leader = leaderOf(cluster.machines) as Machine;
    const voters = votersOf(cluster.machines);
    const followers = voters.filter((one) => one !== leader);
    if (followers.length > 0)
      this.#victim = this.#has("filling-disk") && dice.chance(0.7) ? leader : dice.pick(followers);
    this.#healthy = voters.filter((one) => one !== this.#victim);
    this.#client = new Bystander(cluster, dice.pick(this.#healthy) as Machine);
  }

  async run(): Promise<void> {
    const cluster = this.#cluster;
    const client = this.#client;
    await cluster.runUntilResolved(client.grantLeases(), REQUEST_MS);
    this.#repeat(1_500, () => client.keepAlive());
    this.#repeat(1_500, () => client.keepAliveThroughLog());
    this.#repeat(BULK_LOAD.everyMs, () => client.lockAndUnlock());
    this.#repeat(500, () => client.compact());
    this.#startBulkWriters();
    await cluster.run(WARM_UP_MS);
    cluster.faultsFrom = cluster.timeline.now;
    if (this.#has("small-disks")) this.#shrinkDisks();
    if (this.#has("slow-learner")) await cluster.runUntilResolved(this.#addLearner(), REQUEST_MS);
    if (this.#has("slow-reader")) this.#repeat(1_000, () => this.#readSnapshot());
    if (this.#victim && this.#has("slow-rebuild")) cluster.wipe(this.#victim);
    if (this.#victim && this.#has("filling-disk")) this.#fillDisk(this.#victim);
    await cluster.run(cluster.plan.faultsMs);
    this.#isActive = false;
    await cluster.runUntilResolved(Promise.all(this.#loops), REQUEST_MS);
    for (const { disk } of cluster.machines) disk.foreignBytes = 0;
  }

  /** Only the rebuild of a voter may throttle them. */
  #startBulkWriters(): void {
    const { keys, valueBytes, writers, everyMs } = BULK_LOAD;
    const value = randomBytes(this.#dice.random, valueBytes);
    let count = 0;
    const write = () =>
      this.#client.put(`bulk/${count++ % keys}`, value).catch((error: unknown) => {
        if (!this.#has("slow-rebuild")) throw error;
        this.#cluster.marks.hit("bulk write throttled");
      });
    for (let writer = 0; writer < writers; writer++) this.#repeat(everyMs, write);
  }

  async #addLearner(): Promise<void> {
    const { machines, marks } = this.#cluster;
    const { name, peerAddress } = machines.at(-1) as Machine;
    const { replica, call } = replicaOf(leaderOf(machines));
    const request = { kind: "add", name, peerAddress, clientAddress: "", learner: true } as const;
    await replica.changeMembership(request, call);
    marks.hit("slow learner added");
  }

  /** A reader pins at most the state that it sees, so only other pressure may abort it. */
  async #readSnapshot(): Promise<void> {
    const { machines, marks } = this.#cluster;
    const leader = this.#healthy.find((one) => one === leaderOf(machines));
    const source = leader ?? (this.#dice.pick(this.#healthy) as Machine);
    const { replica, call } = replicaOf(source);
    const snapshot = await replica.openClientSnapshot(call);
    marks.hit("slow snapshot reader");
    try {
      while (this.#isActive && (await snapshot.next()).end === undefined) await this.#wait(3_000);
    } catch (error) {
      if (codeOf(error) !== "SNAPSHOT_ABORTED") throw error;
      ensure(
        this.#cluster.plan.pressures !== "slow-reader",
        "I64",
        () => "a snapshot was aborted despite free space",
      );
      marks.hit("snapshot aborted for disk space");
    } finally {
      await snapshot.close();
    }
  }

  #shrinkDisks(): void {
    for (const machine of votersOf(this.#cluster.machines))
      machine.disk.foreignBytes = roomOf(machine) - SMALL_DISK_ROOM_BYTES;
  }

  /** Another program takes a share of the remaining room in each step, and finally all of it. */
  #fillDisk(victim: Machine): void {
    const share = this.#dice.logarithmic(0.07, 0.2);
    this.#repeat(FILL_STEP_MS, async () => {
      victim.disk.foreignBytes += Math.max(0, share * roomOf(victim));
      if (statusOf(victim)?.diskFullReason) this.#cluster.marks.hit("one disk filled gradually");
    });
  }

  #has(pressure: Pressure): boolean {
    return this.#cluster.plan.pressures.includes(pressure);
  }

  #repeat(everyMs: Millis, act: () => Promise<void>): void {
    const loop = async (): Promise<void> => {
      while (this.#isActive) await Promise.all([act(), this.#wait(everyMs)]);
    };
    this.#loops.push(loop().catch((error: unknown) => this.#cluster.fail(error)));
  }

  #wait(ms: Millis): Promise<void> {
    return new Promise((resume) => this.#cluster.timeline.after(ms, resume));
  }
}

function roomOf({ disk }: Machine): number {
  return disk.freeBytes - MARGIN_SHARE * disk.volumeBytes;
}

function replicaOf(machine: Machine | undefined) {
  const { replica, time } = machine?.process ?? {};
  if (replica === undefined || time === undefined)
    throw new Violation("liveness", "a node stopped without a fault");
  return { replica, call: { deadline: time.now() + REQUEST_MS } };
}
