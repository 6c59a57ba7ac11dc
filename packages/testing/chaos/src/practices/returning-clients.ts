import { setTimeout as pause } from "node:timers/promises";
import { connect, type Holdfast, RequestError } from "@holdfast/client";
import { type Cluster, startCluster } from "@holdfast/testkit";
import { withFaults } from "../faults/fault.ts";
import { nodeFault } from "../faults/node-faults.ts";
import { count, type Shown } from "../practice.ts";

interface Crowd {
  readonly clients: number;
  /** The mean pause of a client between two writes. */
  readonly pauseMs: number;
  readonly outageMs: number;
}

const CROWD: Crowd = { clients: 500, pauseMs: 1000, outageMs: 10_000 };
/** Within this time all clients have moved to the leader. */
const SETTLED_MS = 12_000;
const NORMAL_MS = 5000;
/** The count lasts until all clients have written again, within these bounds in ms. */
const RETURN_MS = { min: 10_000, max: 90_000 } as const;
const WINDOW_MS = 1000;
const SAMPLE_MS = 100;
const LOAD_FACTOR_MAX = 1.5;
const READ_MS = 30_000;

/**
 * Kills all nodes, and counts the messages that they receive when many clients return at the same
 * time.
 */
export async function showReturningClients(
  print: (line: string) => void,
  { clients, pauseMs, outageMs }: Crowd = CROWD,
): Promise<Shown> {
  await using cluster = await startCluster();
  await using writers = new Writers(pauseMs);
  print(`${count(clients)} clients write`);
  await writers.add(clients, cluster.endpoints);
  await pause(SETTLED_MS);
  // Each write is one message. Counting at the nodes would let leftover probes raise the limit.
  const normal = await writers.perSecond(NORMAL_MS);

  print(`kill all nodes for ${count(outageMs / 1000)} s`);
  await withFaults([nodeFault("kill", ...cluster.nodes)], () => pause(outageMs));
  const restartedAt = performance.now();
  const returned = (): number => writers.activeSince(restartedAt);
  const rates = await perSecond(cluster, () => {
    const { min, max } = RETURN_MS;
    return performance.now() - restartedAt >= (returned() === clients ? min : max);
  });
  const peak = Math.max(0, ...rates);

  await writers.stop();
  await using client = await cluster.connect({ callTimeoutMs: READ_MS });
  const lost = await writers.lost(client);
  return {
    did: `kill all nodes for ${count(outageMs / 1000)} s while ${count(clients)} clients write`,
    found: `the nodes received up to ${(peak / normal).toFixed(2)} times as many messages when ${count(returned())} clients returned; ${count(lost)} of ${count(writers.written.size)} writes lost`,
    isCorrect: lost === 0 && returned() === clients && peak > 0,
    budgets: [
      {
        what: "messages to the nodes",
        perSecond: peak,
        limitPerSecond: LOAD_FACTOR_MAX * normal,
      },
    ],
    outcomes: [],
  };
}

/** SDK clients that write new keys. */
class Writers implements AsyncDisposable {
  /** The keys of all acknowledged writes. */
  readonly written = new Set<string>();
  readonly #pauseMs: number;
  readonly #clients: Holdfast[] = [];
  readonly #loops: Promise<void>[] = [];
  /** The time of each client's latest acknowledged write. */
  readonly #writtenAt = new Map<Holdfast, number>();
  #isOver = false;

  constructor(pauseMs: number) {
    this.#pauseMs = pauseMs;
  }

  async add(clients: number, endpoints: readonly string[]): Promise<void> {
    for (let added = 0; added < clients; added++) {
      const client = await connect(endpoints);
      this.#clients.push(client);
      this.#loops.push(this.#write(client, `written/${added}/`));
    }
  }

  /** Measures the acknowledged writes per second. */
  async perSecond(forMs: number): Promise<number> {
    const [since, before] = [performance.now(), this.written.size];
    await pause(forMs);
    return (1000 * (this.written.size - before)) / (performance.now() - since);
  }

  /** The number of clients with a write acknowledged after a time of `performance.now()`. */
  activeSince(from: number): number {
    return [...this.#writtenAt.values()].filter((at) => at > from).length;
  }

  async stop(): Promise<void> {
    this.#isOver = true;
    await Promise.all(this.#loops);
  }

  /** The number of acknowledged writes whose key does not exist. */
  async lost(client: Holdfast): Promise<number> {
    const { entries } = await client.range({ prefix: "written/" });
    const found = new Set(entries.map(({ key }) => key));
    return [...this.written].filter((key) => !found.has(key)).length;
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await this.stop();
    await Promise.all(this.#clients.map((client) => client.close()));
  }

  async #write(client: Holdfast, prefix: string): Promise<void> {
    for (let next = 1; !this.#isOver; next++) {
      await pause(this.#pauseMs * (0.5 + Math.random()));
      const key = `${prefix}${next}`;
      try {
        await client.put(key, "x");
        this.written.add(key);
        this.#writtenAt.set(client, performance.now());
      } catch (error) {
        if (!(error instanceof RequestError)) throw error;
      }
    }
  }
}

/**
 * Returns how many messages the nodes received from clients per second, for each second that began
 * before the count was over.
 */
async function perSecond(cluster: Cluster, isOver: () => boolean): Promise<readonly number[]> {
  const start = performance.now();
  // Each node has its own times, because a node that has just started responds late.
  const series = await Promise.all(
    cluster.nodes.map(async (node) => {
      const samples: Sample[] = [{ at: start, received: 0 }];
      while (!isOver()) {
        const metrics = await node.metrics().catch(() => undefined);
        samples.push({
          at: performance.now(),
          received: metrics ? receivedMessages(metrics) : (samples.at(-1)?.received ?? 0),
        });
        await pause(SAMPLE_MS);
      }
      return samples;
    }),
  );
  const receivedBy = (at: number): number => sum(series.map((samples) => countAt(samples, at)));
  const rates: number[] = [];
  for (let at = start; at + WINDOW_MS <= performance.now(); at += SAMPLE_MS)
    rates.push(((receivedBy(at + WINDOW_MS) - receivedBy(at)) * 1000) / WINDOW_MS);
  return rates;
}

interface Sample {
  readonly at: number;
  readonly received: number;
}

/** Interpolates between the samples. */
function countAt(samples: readonly Sample[], at: number): number {
  const index = samples.findLastIndex((sample) => sample.at <= at);
  const [before, after] = [samples[index] as Sample, samples[index + 1]];
  if (after === undefined) return before.received;
  const share = (at - before.at) / (after.at - before.at);
  return before.received + share * (after.received - before.received);
}

function receivedMessages(metrics: ReadonlyMap<string, number>): number {
  return sum(
    [...metrics]
      .filter(([name]) => name.startsWith("grpc_server_msg_received_total{"))
      .map(([, value]) => value),
  );
}

function sum(values: readonly number[]): number {
  return values.reduce((total, value) => total + value, 0);
}
