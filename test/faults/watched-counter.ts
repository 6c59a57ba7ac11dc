import { RateLimiter } from "@holdfast/base";
import { SystemClock } from "@holdfast/base/node";
import { RecordedClient, RecordedEndpoint } from "@holdfast/chaos";
import type { HistoryRecorder } from "@holdfast/checker";
import { type Holdfast, RequestError } from "@holdfast/client";
import type { Cluster, NodeProcess } from "@holdfast/testkit";

/** A successful linearizable read of the counter. */
export interface CounterRead {
  readonly node: string;
  readonly startedAt: number;
  /** The last value that was acknowledged before the read began. */
  readonly expectedMin: number;
  readonly read: number;
}

const READERS_PER_NODE = 2;
/** Short, so that readers ask a node again soon if it does not respond. */
const READ_TIMEOUT_MS = 500;
const WRITE_TIMEOUT_MS = 10_000;
/** The rate of the writer, and of each reader. */
const PER_SECOND = 20;

/**
 * A counter that one client increments, and that others read on every node. A read must not return
 * less than the last acknowledged value. The history records all calls.
 */
export class WatchedCounter implements AsyncDisposable {
  readonly reads: CounterRead[] = [];
  readonly #key: string;
  readonly #history: HistoryRecorder;
  readonly #client: Holdfast;
  readonly #loops: Promise<void>[] = [];
  readonly #endpoints: RecordedEndpoint[] = [];
  #acknowledged = 0;
  #isOver = false;

  private constructor(key: string, history: HistoryRecorder, client: Holdfast) {
    this.#key = key;
    this.#history = history;
    this.#client = client;
  }

  static async start(
    key: string,
    history: HistoryRecorder,
    cluster: Cluster,
  ): Promise<WatchedCounter> {
    const counter = new WatchedCounter(key, history, await cluster.connect());
    counter.#loops.push(counter.#increment());
    for (const node of cluster.nodes) counter.#watch(node);
    return counter;
  }

  /** Reads that returned less than the value that was acknowledged before they began. */
  get stale(): readonly CounterRead[] {
    return this.reads.filter(({ read, expectedMin }) => read < expectedMin);
  }

  async stop(): Promise<void> {
    this.#isOver = true;
    await Promise.all(this.#loops);
    for (const endpoint of this.#endpoints.splice(0)) endpoint.close();
    await this.#client.close();
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await this.stop();
  }

  async #increment(): Promise<void> {
    const rateLimiter = new RateLimiter(new SystemClock(), PER_SECOND);
    const client = new RecordedClient(this.#client, this.#history);
    for (let number = 1; !this.#isOver; number++) {
      await rateLimiter.pass(1);
      const call = { client: `raises ${number}`, timeoutMs: WRITE_TIMEOUT_MS };
      const put = client.put(this.#key, String(number), call);
      if ((await put.catch(rejection)) !== undefined) this.#acknowledged = number;
    }
  }

  #watch(node: NodeProcess): void {
    const endpoint = new RecordedEndpoint(node.client, this.#history);
    this.#endpoints.push(endpoint);
    for (let reader = 1; reader <= READERS_PER_NODE; reader++) {
      this.#loops.push(this.#read(node.id, endpoint, `reads ${node.id}/${reader}`));
    }
  }

  async #read(node: string, endpoint: RecordedEndpoint, client: string): Promise<void> {
    const rateLimiter = new RateLimiter(new SystemClock(), PER_SECOND);
    while (!this.#isOver) {
      await rateLimiter.pass(1);
      const expectedMin = this.#acknowledged;
      const startedAt = performance.now();
      const entry = await endpoint
        .get(this.#key, { client, timeoutMs: READ_TIMEOUT_MS })
        .catch(rejection);
      if (entry === undefined) continue;
      this.reads.push({ node, startedAt, expectedMin, read: Number(entry.text()) });
    }
  }
}

/** Returns `undefined` for failed requests. Other errors are bugs of the test. */
function rejection(failure: unknown): undefined {
  if (!(failure instanceof RequestError)) throw failure;
}
