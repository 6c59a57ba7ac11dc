import type { Millis } from "@holdfast/base";
import type { Holdfast } from "@holdfast/client/core";
import { leaderOf, votersOf } from "../cluster-status.ts";
import type { SimulatedCluster } from "../simulated-cluster.ts";
import { ensure } from "../violation.ts";

const DAY_MS = 86_400_000;
const TTL_MS: Millis = 20_000;
/** Covers the second that a read may be late, slow messages and the drift of the clocks, in ms. */
const LATE_MS: Millis = 5_000;

/** Repeats a request until it succeeds. */
export type Request = (send: (client: Holdfast) => Promise<unknown>) => Promise<void>;

/** Sets all wall clocks back when no leader can log it, and then corrects them (decision 76). */
export class ClockSetbacks {
  readonly #cluster: SimulatedCluster;
  readonly #request: Request;

  constructor(cluster: SimulatedCluster, request: Request) {
    this.#cluster = cluster;
    this.#request = request;
  }

  async run(): Promise<void> {
    await this.#atFailover(-90 * DAY_MS);
    await this.#atRestart(-180 * DAY_MS);
    await this.#correct(-180 * DAY_MS);
  }

  /** The successor counts the time since it received the last entry. */
  async #atFailover(offsetMs: Millis): Promise<void> {
    const cluster = this.#cluster;
    await this.#put("setback/failover", TTL_MS);
    await cluster.run(TTL_MS - LATE_MS);
    const leader = leaderOf(cluster.machines);
    if (leader === undefined || votersOf(cluster.machines).length < 3) return;
    cluster.turnOff(leader, false);
    for (const machine of cluster.machines) machine.wallClockOffsetMs = offsetMs;
    await cluster.run(2 * LATE_MS);
    await this.#expect("setback/failover", "gone");
    cluster.start(leader);
  }

  /** Time in the log does not go back, so a new key expires on time. */
  async #atRestart(offsetMs: Millis): Promise<void> {
    this.#restart(offsetMs);
    await this.#put("setback/restart", TTL_MS);
    await this.#cluster.run(TTL_MS + LATE_MS);
    await this.#expect("setback/restart", "gone");
  }

  /** The correction must not count as downtime. */
  async #correct(offsetMs: Millis): Promise<void> {
    await this.#put("setback/lasting", 4 * DAY_MS);
    const loggedMs = leaderOf(this.#cluster.machines)?.process?.replica?.leases.ttlOffsetMs();
    if (loggedMs === undefined) return;
    this.#restart(offsetMs + loggedMs + DAY_MS);
    await this.#expect("setback/lasting", "kept");
  }

  #restart(offsetMs: Millis): void {
    const running = this.#cluster.machines.filter(({ process }) => process !== undefined);
    for (const machine of running) this.#cluster.turnOff(machine, false);
    for (const machine of this.#cluster.machines) machine.wallClockOffsetMs = offsetMs;
    for (const machine of running) this.#cluster.start(machine);
  }

  #put(key: string, ttlMs: Millis): Promise<void> {
    return this.#request((client) => client.put(key, "", { ttlSeconds: ttlMs / 1000 }));
  }

  #expect(key: string, state: "gone" | "kept"): Promise<void> {
    return this.#request(async (client) => {
      const exists = (await client.get(key)) !== undefined;
      if (state === "gone") ensure(!exists, "I71", () => `a read has seen the overdue key ${key}`);
      else ensure(exists, "I63", () => `${key} had days to live`);
    });
  }
}
