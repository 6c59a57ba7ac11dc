import { RateLimiter } from "@holdfast/base";
import { SystemClock } from "@holdfast/base/node";
import type { HistoryRecorder } from "@holdfast/checker";
import {
  type ConnectOptions,
  connect,
  EtcdEndpoint,
  type Holdfast,
  RequestError,
} from "@holdfast/client";
import { eventually, type NodeProcess } from "@holdfast/testkit";
import type { Target } from "../target.ts";
import { observed, recordHistory } from "./recorded-clients.ts";

/** An acknowledged write. Times are from the monotonic clock of this process, in ms. */
export interface Acknowledged {
  readonly key: string;
  readonly value: string;
  /** The node that received the write; `undefined` for an SDK client, which chooses its node. */
  readonly node: string | undefined;
  readonly startedAt: number;
  readonly acknowledgedAt: number;
}

/** A failed write. It was rejected, or its outcome is unknown. */
export interface FailedWrite {
  readonly node: string | undefined;
  readonly failure: RequestError;
  readonly startedAt: number;
  readonly failedAt: number;
}

export interface WritesOptions {
  /** Records the calls. Default: a new recorder. */
  readonly history?: HistoryRecorder;
  /** The maximum rate of all clients together. */
  readonly perSecond?: number;
}

type Put = (key: string, value: string) => Promise<{ readonly revision: number }>;

const ETCD_TIMEOUT_MS = 10_000;

/**
 * Clients that write new keys in a loop, and a record of the results. No key is written twice.
 *
 * The history contains all writes, and the reads of {@link lost}.
 */
export class UniqueWrites implements AsyncDisposable {
  readonly acknowledged: Acknowledged[] = [];
  readonly failed: FailedWrite[] = [];
  readonly history: HistoryRecorder;
  readonly #prefix: string;
  readonly #writers: Promise<void>[] = [];
  readonly #closers: (() => Promise<void> | void)[] = [];
  readonly #rateLimiter: RateLimiter;
  #isOver = false;
  #written = 0;

  constructor(prefix: string, { history = recordHistory(), perSecond }: WritesOptions = {}) {
    this.#rateLimiter = new RateLimiter(new SystemClock(), perSecond ?? Number.POSITIVE_INFINITY);
    this.#prefix = prefix;
    this.history = history;
  }

  /** Adds `loops` writers that share an SDK client. */
  async addSdk(
    cluster: Pick<Target, "endpoints">,
    loops: number,
    options?: ConnectOptions,
    call?: { readonly timeoutMs: number },
  ): Promise<void> {
    const client = await connect(cluster.endpoints, options);
    this.#closers.push(() => client.close());
    this.#add(loops, { node: undefined, put: (key, value) => client.put(key, value, call) });
  }

  /**
   * Adds `loops` writers that share an etcd client of one node. They end when the node's process
   * ends.
   */
  addEtcd(node: NodeProcess, loops: number): void {
    const endpoint = new EtcdEndpoint(node.client);
    this.#closers.push(() => endpoint.close());
    const put: Put = (key, value) => endpoint.put(key, value, { timeoutMs: ETCD_TIMEOUT_MS });
    this.#add(loops, { node, put });
  }

  /** Waits until `count` more writes are acknowledged. */
  async untilMore(count: number): Promise<void> {
    const goal = this.acknowledged.length + count;
    await eventually(() => this.acknowledged.length >= goal, {
      within: 20_000,
      what: `${count} more acknowledged writes`,
    });
  }

  /** Stops the writers and waits for their last responses. */
  async stop(): Promise<void> {
    this.#isOver = true;
    await Promise.all(this.#writers);
    for (const close of this.#closers.splice(0)) await close();
  }

  /** Returns the acknowledged keys whose value is missing or different in a linearizable read. */
  async lost(client: Holdfast): Promise<readonly string[]> {
    const reads = Array.from({ length: this.#written }, (_, at) => {
      const key = this.#key(at + 1);
      return { key, end: this.history.begin({ client: "last", input: { kind: "get", key } }) };
    });
    const response = await client.range({ prefix: this.#prefix }, { timeoutMs: 20_000 });
    const found = new Map(response.entries.map((entry) => [entry.key, entry]));
    for (const { key, end } of reads) {
      end.answered({ revision: response.revision, before: observed(found.get(key)) });
    }
    return this.acknowledged
      .filter(({ key, value }) => found.get(key)?.text() !== value)
      .map(({ key }) => key);
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await this.stop();
  }

  #add(loops: number, writer: { readonly node: NodeProcess | undefined; readonly put: Put }): void {
    for (let loop = 0; loop < loops; loop++) this.#writers.push(this.#write(writer));
  }

  async #write(writer: { readonly node: NodeProcess | undefined; readonly put: Put }) {
    const { node, put } = writer;
    while (!this.#isOver && node?.isRunning !== false) {
      await this.#rateLimiter.pass(1);
      this.#written += 1;
      const key = this.#key(this.#written);
      const value = `value of ${key}`;
      const startedAt = performance.now();
      try {
        const asked = { client: node?.id ?? "sdk", input: { kind: "put", key, value } } as const;
        const call = () => put(key, value);
        await this.history.record(asked, call, ({ revision }) => ({ revision }));
        const acknowledgedAt = performance.now();
        this.acknowledged.push({ key, value, node: node?.id, startedAt, acknowledgedAt });
      } catch (failure) {
        if (!(failure instanceof RequestError)) throw failure;
        this.failed.push({ node: node?.id, failure, startedAt, failedAt: performance.now() });
      }
    }
  }

  #key(number: number): string {
    return `${this.#prefix}${number}`;
  }
}

/** Returns the longest time without an acknowledged write between `from` and `to`, in ms. */
export function longestGapMs({ acknowledged }: UniqueWrites, from: number, to: number): number {
  const moments = acknowledged
    .map(({ acknowledgedAt }) => acknowledgedAt)
    .filter((at) => at >= from && at <= to);
  const edges = [from, ...moments.sort((a, b) => a - b), to];
  return Math.max(...edges.slice(1).map((at, index) => at - (edges[index] ?? at)));
}
