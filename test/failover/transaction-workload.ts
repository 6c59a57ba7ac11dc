import { below, HoldfastError, RateLimiter, SeededRandom } from "@holdfast/base";
import { SystemClock } from "@holdfast/base/node";
import type { Operation } from "@holdfast/checker";
import type { Holdfast } from "@holdfast/client";
import { type Cluster, eventually } from "holdfast/testing";
import type { Transaction } from "./transaction-model.ts";

/** Few, so that transactions conflict. */
const KEYS = 5;
const KEYS_READ_MAX = 3;
/** One in this many transactions only reads, in one request. */
const READ_ONLY = 4;
/** The nodes share this machine with other tests. */
const PER_SECOND = 250;

export interface CallerOptions {
  readonly timeoutMs: number;
  /** Uses serializable reads, which may be stale. The comparisons of the write must detect that. */
  readonly readsLocally?: boolean;
}

interface Caller extends CallerOptions {
  readonly client: Holdfast;
  readonly name: string;
  readonly random: SeededRandom;
}

/**
 * Clients that read a few keys and then write some of them, in one transaction that compares all
 * that was read. The history does not contain transactions that were certainly not applied.
 */
export class TransactionWorkload implements AsyncDisposable {
  readonly history: Operation<Transaction, boolean>[] = [];
  readonly #rateLimiter = new RateLimiter(new SystemClock(), PER_SECOND);
  readonly #loops: Promise<void>[] = [];
  readonly #closers: (() => Promise<void>)[] = [];
  #isOver = false;
  #values = 0;

  /**
   * The number of transactions whose comparison held, did not hold, or whose outcome is unknown.
   */
  count(hasSucceeded: boolean | undefined): number {
    return this.history.filter(({ output }) => output === hasSucceeded).length;
  }

  /** Adds callers that share one SDK connection. */
  async add(cluster: Cluster, callers: number, options: CallerOptions): Promise<void> {
    const client = await cluster.connect();
    this.#closers.push(() => client.close());
    for (let added = 0; added < callers; added++) {
      const number = this.#loops.length + 1;
      const random = new SeededRandom(number);
      this.#loops.push(this.#run({ client, name: `c${number}`, random, ...options }));
    }
  }

  /** Waits for more successful transactions. */
  async untilMore(count: number): Promise<void> {
    const goal = this.count(true) + count;
    await eventually(() => this.count(true) >= goal, {
      within: 20_000,
      what: `${count} more successful transactions`,
    });
  }

  async stop(): Promise<void> {
    this.#isOver = true;
    await Promise.all(this.#loops);
    for (const close of this.#closers.splice(0)) await close();
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await this.stop();
  }

  /** Reads all keys in one request. */
  async readAll(client: Holdfast): Promise<void> {
    const keys = Array.from({ length: KEYS }, (_, number) => keyOf(number));
    await this.#read(keys, { client, name: "last", timeoutMs: 10_000 });
  }

  async #run(caller: Caller): Promise<void> {
    const { random } = caller;
    while (!this.#isOver) {
      await this.#rateLimiter.pass(1);
      const count = 1 + below(random, KEYS_READ_MAX);
      const keys = new Set(Array.from({ length: count }, () => keyOf(below(random, KEYS))));
      try {
        if (below(random, READ_ONLY) === 0) await this.#read([...keys], caller);
        else await this.#update([...keys], caller);
      } catch (error) {
        // Other errors are bugs of the test.
        if (!(error instanceof HoldfastError)) throw error;
      }
    }
  }

  async #read(keys: readonly string[], caller: Omit<Caller, "random">): Promise<void> {
    const { client, name, timeoutMs } = caller;
    const called = performance.now();
    const then = keys.map((key) => ({ kind: "get", key }) as const);
    const { answers } = await client.txn({ then }, { timeoutMs });
    const found = keys.map((key, at) => {
      const response = answers[at];
      return [key, (response?.kind === "range" && response.entries[0]?.text()) || ""];
    });
    const input = { found: Object.fromEntries(found), puts: {} };
    this.history.push({ client: name, input, output: true, called, returned: performance.now() });
  }

  async #update(keys: readonly string[], caller: Caller): Promise<void> {
    const { client, name, timeoutMs, readsLocally = false, random } = caller;
    const found: Record<string, string> = {};
    const compare: { readonly key: string; readonly modRevision: number }[] = [];
    for (const key of keys) {
      const entry = await client.get(key, { timeoutMs, serializable: readsLocally });
      found[key] = entry?.text() ?? "";
      compare.push({ key, modRevision: entry?.modRevision ?? 0 });
    }
    const written = keys.filter((_, at) => at === 0 || below(random, 2) === 0);
    const then = written.map((key) => ({ kind: "put", key, value: `${++this.#values}` }) as const);
    const puts = Object.fromEntries(then.map(({ key, value }) => [key, value]));
    const operation = { client: name, input: { found, puts }, called: performance.now() };
    try {
      const { succeeded } = await client.txn({ compare, then }, { timeoutMs });
      this.history.push({ ...operation, output: succeeded, returned: performance.now() });
    } catch (error) {
      const isRejected = error instanceof HoldfastError && error.outcome === "not-applied";
      if (!isRejected) this.history.push(operation);
      throw error;
    }
  }
}

function keyOf(number: number): string {
  return `transactions/${number}`;
}
