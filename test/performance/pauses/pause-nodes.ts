import { setTimeout as delay } from "node:timers/promises";
import { below, type Random, SeededRandom } from "@holdfast/base";
import { EtcdEndpoint } from "@holdfast/client";
import type { Cluster, NodeProcess } from "@holdfast/testkit";
import { STARTS_WITHIN_MS, startCluster } from "@holdfast/testkit";
import type { BenchFlags } from "../options.ts";
import { type Row, show } from "../report.ts";

export interface PauseOptions {
  /** No pause begins after this time, in ms. */
  readonly forMs: number;
  /** The shortest pause, in ms. */
  readonly shortestMs: number;
  readonly longestMs: number;
  /** The maximum time until a node answers after a pause, in ms. */
  readonly answerWithinMs: number;
  readonly random: Random;
  /** Called after each pause, when all nodes have responded or have exceeded the time. */
  readonly onPause?: (pause: Pause) => void;
}

/** A pause of one or more nodes. */
export interface Pause {
  readonly nodes: readonly string[];
  readonly pausedMs: number;
  /** The time until the last node answered, in ms after the pause. */
  readonly answeredMs: number;
  /** A message for each node that did not respond in time. */
  readonly failures: readonly string[];
}

export interface PauseReport {
  readonly pauses: number;
  readonly worstMs: number;
  readonly failures: readonly string[];
  /** The number of acknowledged puts. */
  readonly puts: number;
}

/** The time between two puts through a node, in ms. */
const PUT_EVERY_MS = 50;
const PUT_TIMEOUT_MS = 2_000;
/** The time between two pauses, in ms. */
const REST_MS = 500;

/**
 * Pauses random nodes of a running cluster with SIGSTOP, repeatedly, while clients write a little.
 * After each pause every node must answer `GET /version` and a linearizable read. A node that does
 * not is killed and started again, so that the run can continue.
 */
export async function pauseNodes(cluster: Cluster, options: PauseOptions): Promise<PauseReport> {
  const load = new LightLoad(cluster.nodes);
  const deadline = performance.now() + options.forMs;
  const pauses: Pause[] = [];
  try {
    while (performance.now() < deadline) {
      const pause = await pauseOnce(cluster, options);
      pauses.push(pause);
      options.onPause?.(pause);
      await delay(REST_MS);
    }
  } finally {
    await load.stop();
  }
  return {
    pauses: pauses.length,
    worstMs: Math.max(0, ...pauses.map(({ answeredMs }) => answeredMs)),
    failures: pauses.flatMap(({ failures }) => failures),
    puts: load.acknowledged,
  };
}

async function pauseOnce(cluster: Cluster, options: PauseOptions): Promise<Pause> {
  const { shortestMs, longestMs, answerWithinMs, random } = options;
  const chosen = await choose(cluster, random);
  const pausedMs = shortestMs + below(random, longestMs - shortestMs + 1);
  for (const node of chosen) node.pause();
  await delay(pausedMs);
  for (const node of chosen) node.resume();

  const resumedAt = performance.now();
  const failures: string[] = [];
  await Promise.all(
    cluster.nodes.map(async (node) => {
      try {
        await answer(node, resumedAt + answerWithinMs);
      } catch (error) {
        const state = node.isRunning ? "runs" : "has ended";
        failures.push(
          `${node.id} (process ${state}) did not respond within ${answerWithinMs} ms ` +
            `after ${chosen.map(({ id }) => id).join(", ")} had been paused for ${pausedMs} ms: ${String(error)}`,
        );
        await node.kill();
        await node.start();
      }
    }),
  );
  const answeredMs = Math.round(performance.now() - resumedAt);
  if (failures.length > 0) await cluster.leader();
  return { nodes: chosen.map(({ id }) => id), pausedMs, answeredMs, failures };
}

/**
 * Chooses one node in most cases, half the time the leader; sometimes two nodes, or all, as if a
 * whole machine was paused.
 */
async function choose(cluster: Cluster, random: Random): Promise<readonly NodeProcess[]> {
  const leader = await cluster.leader();
  const others = [...cluster.others(leader)];
  const [other = leader] = others.splice(below(random, others.length), 1);
  const draw = below(random, 10);
  if (draw < 5) return [leader];
  if (draw < 8) return [other];
  return draw === 8 ? [leader, other] : cluster.nodes;
}

/**
 * Makes two requests to the node.
 *
 * @throws Error if one of them is not answered before the deadline
 */
async function answer(node: NodeProcess, deadline: number): Promise<void> {
  const left = (): number => Math.max(1, Math.ceil(deadline - performance.now()));
  const version = await fetch(`http://${node.client}/version`, {
    signal: AbortSignal.timeout(left()),
  });
  await version.text();
  const endpoint = new EtcdEndpoint(node.client);
  try {
    await endpoint.get("pauses/any", { timeoutMs: left() });
  } finally {
    endpoint.close();
  }
}

/** Puts keys through all nodes, one at a time for each node. Ignores failed puts. */
class LightLoad {
  acknowledged = 0;
  #isOver = false;
  readonly #loops: readonly Promise<void>[];

  constructor(nodes: readonly NodeProcess[]) {
    this.#loops = nodes.map((node) => this.#loop(node));
  }

  async stop(): Promise<void> {
    this.#isOver = true;
    await Promise.all(this.#loops);
  }

  async #loop(node: NodeProcess): Promise<void> {
    const endpoint = new EtcdEndpoint(node.client);
    for (let number = 0; !this.#isOver; number++) {
      const put = endpoint.put(`pauses/${node.id}/${number % 100}`, String(number), {
        timeoutMs: PUT_TIMEOUT_MS,
      });
      await put.then(
        () => {
          this.acknowledged += 1;
        },
        () => undefined,
      );
      await delay(PUT_EVERY_MS);
    }
    endpoint.close();
  }
}

/** The case `resume` of the benchmark. */
export async function measureResumes(given: BenchFlags): Promise<readonly Row[]> {
  const { seconds = 300, nodes = 3, node = process.execPath, seed = Date.now() % 2 ** 31 } = given;
  const answerWithinMs = 5000;
  show(`seed ${seed}, nodes run ${node}`);
  const within = STARTS_WITHIN_MS;
  await using cluster = await startCluster({ nodes: Number(nodes), program: node, within });
  const { pauses, worstMs, failures } = await pauseNodes(cluster, {
    forMs: Number(seconds) * 1000,
    shortestMs: 2000,
    longestMs: 35_000,
    answerWithinMs,
    random: new SeededRandom(Number(seed)),
    onPause: (pause) => show(`${pause.nodes.join(" ")} paused for ${pause.pausedMs} ms`),
  });
  if (failures.length > 0) show([...failures, await cluster.lastLogLines()].join("\n"));
  return [
    {
      title: `the slowest answer after ${pauses} pauses: ms`,
      measured: [worstMs],
      failed: { measured: failures.length },
      target: { atMost: answerWithinMs },
    },
  ];
}
