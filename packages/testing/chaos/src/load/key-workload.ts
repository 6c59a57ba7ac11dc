import { below, HoldfastError, RateLimiter, SeededRandom } from "@holdfast/base";
import { SystemClock } from "@holdfast/base/node";
import type { HistoryRecorder } from "@holdfast/checker";
import type { Holdfast } from "@holdfast/client";
import { eventually, type NodeProcess } from "@holdfast/testkit";
import type { Target } from "../target.ts";
import { RecordedClient, RecordedEndpoint, type RecordedKeys } from "./recorded-clients.ts";

/** Few, so that all clients use the same keys. */
const KEYS = 4;
const SDK_TIMEOUT_MS = 5000;
const ETCD_TIMEOUT_MS = 10_000;
/** A test that stops a node for a longer time must stop the workload first. */
const DOWN_MS_MAX = 60_000;
/**
 * Of 10 calls, an SDK client makes on average this many puts, swaps and deletes. The rest are
 * reads.
 */
const DRAWS = 10;
const PUTS = 3;
const SWAPS = 3;
const DELETES = 1;

interface Worker {
  readonly keys: RecordedKeys;
  readonly sdk: RecordedClient | undefined;
  readonly node: NodeProcess | undefined;
  readonly random: SeededRandom;
  readonly name: string;
  readonly timeoutMs: number;
}

/**
 * Clients that put, read, swap and delete a few shared keys, and record all calls for the
 * linearizability check.
 */
export class KeyWorkload implements AsyncDisposable {
  readonly #prefix: string;
  readonly #history: HistoryRecorder;
  readonly #loops: Promise<void>[] = [];
  readonly #closers: (() => Promise<void> | void)[] = [];
  readonly #rateLimiter: RateLimiter;
  #isOver = false;
  #values = 0;

  /** No key may have the prefix yet. `perSecond` limits the calls of all clients together. */
  constructor(
    prefix: string,
    history: HistoryRecorder,
    { perSecond = Number.POSITIVE_INFINITY }: { readonly perSecond?: number } = {},
  ) {
    this.#rateLimiter = new RateLimiter(new SystemClock(), perSecond);
    this.#prefix = prefix;
    this.#history = history;
  }

  /** Adds clients that share one SDK connection. */
  async addSdk(cluster: Target, clients: number): Promise<void> {
    const client = await cluster.connect();
    this.#closers.push(() => client.close());
    const sdk = new RecordedClient(client, this.#history);
    for (let number = 1; number <= clients; number++) {
      this.#add({ keys: sdk, sdk, node: undefined, name: "sdk", timeoutMs: SDK_TIMEOUT_MS });
    }
  }

  /** Adds etcd clients of one node. They pause while the node is down. */
  addEtcd(node: NodeProcess, clients: number): void {
    const keys = new RecordedEndpoint(node.client, this.#history);
    this.#closers.push(() => keys.close());
    for (let number = 1; number <= clients; number++) {
      this.#add({ keys, sdk: undefined, node, name: node.id, timeoutMs: ETCD_TIMEOUT_MS });
    }
  }

  /** Waits for more completed operations. */
  async untilMore(count: number): Promise<void> {
    const goal = this.#history.answered + count;
    await eventually(() => this.#history.answered >= goal, {
      within: 20_000,
      what: `${count} more completed operations`,
    });
  }

  /** Stops the clients, waits for their calls, and reads each key once more. */
  async stopAndReadKeys(client: Holdfast): Promise<void> {
    await this.stop();
    const last = new RecordedClient(client, this.#history);
    for (let number = 0; number < KEYS; number++) {
      await last.get(this.#key(number), { client: "last", timeoutMs: ETCD_TIMEOUT_MS });
    }
  }

  async stop(): Promise<void> {
    this.#isOver = true;
    await Promise.all(this.#loops);
    for (const close of this.#closers.splice(0)) await close();
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await this.stop();
  }

  #add(worker: Omit<Worker, "random">): void {
    const number = this.#loops.length + 1;
    const random = new SeededRandom(number);
    this.#loops.push(this.#run({ ...worker, random, name: `${worker.name}/${number}` }));
  }

  async #run(worker: Worker): Promise<void> {
    let lives = 1;
    const read = new Map<string, number>();
    while (!this.#isOver) {
      await this.#rateLimiter.pass(1);
      const name = lives === 1 ? worker.name : `${worker.name}#${lives}`;
      const key = this.#key(below(worker.random, KEYS));
      try {
        await this.#act({ ...worker, name }, key, read);
      } catch (error) {
        // The history contains the failed call. Other errors are bugs of the test.
        if (!(error instanceof HoldfastError)) throw error;
        lives += 1;
        if (worker.node !== undefined) await this.#untilServing(worker.node);
      }
    }
  }

  /** Calls to a stopped node would have unknown outcomes, which make the check slow. */
  async #untilServing(node: NodeProcess): Promise<void> {
    await eventually(
      async () => this.#isOver || (node.isRunning && (await node.status()).kind === "up"),
      { within: DOWN_MS_MAX, what: `${node.id} serves again` },
    );
  }

  async #act(worker: Worker, key: string, read: Map<string, number>): Promise<void> {
    const { keys, sdk, random, name: client, timeoutMs } = worker;
    const call = { client, timeoutMs };
    const draw = below(random, DRAWS);
    this.#values += 1;
    const value = `${client} ${this.#values}`;
    if (draw < PUTS) await keys.put(key, value, call);
    else if (sdk !== undefined && draw < PUTS + SWAPS) {
      await sdk.swap(key, { modRevision: read.get(key) ?? 0, value }, call);
    } else if (sdk !== undefined && draw < PUTS + SWAPS + DELETES) await sdk.delete(key, call);
    else read.set(key, (await keys.get(key, call))?.modRevision ?? 0);
  }

  #key(number: number): string {
    return `${this.#prefix}${number}`;
  }
}
