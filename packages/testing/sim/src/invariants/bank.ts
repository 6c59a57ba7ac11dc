import { below, type Random } from "@holdfast/base";
import type { Entry, Mirror, Namespace, Transaction } from "@holdfast/client/core";
import { ensure } from "../violation.ts";

const ACCOUNTS = 4;
const ACCOUNT = "accounts/";
const TOTAL = "total";
const ALL = { prefix: "" } as const;

/**
 * Calls of the SDK with the checks of their results, for simulated and for real clusters. The sum
 * of the accounts must always equal the key `total` (I36). An empty account has no key, so that
 * keys appear and disappear.
 */
export class Bank {
  readonly #random: Random;
  readonly #transfers = new Counter("transfers");
  readonly #visits = new Counter("visits");
  readonly #sums = new Set<number>();
  /** What the listener of each mirror has been told. */
  readonly #reported = new Map<Mirror, Map<string, Entry>>();

  constructor(random: Random) {
    this.#random = random;
  }

  /** Makes one random call. */
  async act(store: Namespace, options: { readonly timeoutMs: number }): Promise<void> {
    const [from, to] = [this.#account(), this.#account()];
    const amount = below(this.#random, 3);
    const transfer = async (tx: Transaction): Promise<void> => {
      setBalance(tx, from, numberOf(await tx.get(from)) - amount);
      setBalance(tx, to, numberOf(await tx.get(to)) + amount);
      tx.add(this.#transfers.key, 1);
    };
    const reset = async (tx: Transaction): Promise<void> => {
      tx.add(TOTAL, amount - numberOf(await tx.get(from)));
      setBalance(tx, from, amount);
    };
    const calls = [
      () => this.#transfers.count(store.transaction(transfer, options)),
      () => store.transaction(reset, options),
      () => store.transaction(recount, options),
      () => store.transaction(audit, options),
      () => this.#visit(store, options),
    ];
    await calls[below(this.#random, calls.length)]?.();
  }

  /** Opens a mirror, and checks each state that it shows. */
  async follow(store: Namespace, failed: (violation: unknown) => void): Promise<Mirror> {
    const mirror = await store.mirror(ALL);
    const reported = new Map(mirror);
    this.#reported.set(mirror, reported);
    mirror.onChange((changes) => {
      for (const { key, entry } of changes) {
        if (entry === undefined) reported.delete(key);
        else reported.set(key, entry);
      }
      try {
        checkTotal(
          [...mirror.values()],
          mirror.get(TOTAL),
          `a mirror at revision ${mirror.revision}`,
        );
      } catch (violation) {
        failed(violation);
      }
    });
    return mirror;
  }

  /**
   * After `sync`, a mirror must have all acknowledged writes, and equal the cluster at its revision
   * (I38).
   */
  async checkMirror(
    store: Namespace,
    mirror: Mirror,
    options: { readonly timeoutMs: number },
  ): Promise<void> {
    const { acknowledged } = this.#visits;
    await mirror.sync(options);
    const { revision } = mirror;
    const visits = numberOf(mirror.get(this.#visits.key));
    ensure(visits >= acknowledged, "I38", () => `a mirror has ${visits} of ${acknowledged} visits`);
    const shown = describe(mirror.values());
    const reported = describe(this.#reported.get(mirror)?.values() ?? []);
    ensure(
      shown === reported,
      "I38",
      () => `a mirror shows ${shown}, but has reported ${reported}`,
    );
    const stored = describe((await store.range(ALL, { revision, ...options })).entries);
    ensure(shown === stored, "I38", () => `a mirror shows ${shown} at ${revision}, not ${stored}`);
  }

  /** Call this when all calls have ended. */
  async check(store: Namespace, options: { readonly timeoutMs: number }): Promise<void> {
    await store.transaction(audit, options);
    for (const counter of [this.#transfers, this.#visits]) {
      counter.check(numberOf(await store.get(counter.key, options)), counter.acknowledged);
    }
    for (const mirror of this.#reported.keys()) await this.checkMirror(store, mirror, options);
  }

  async #visit(store: Namespace, options: { readonly timeoutMs: number }): Promise<void> {
    const { key, acknowledged } = this.#visits;
    const { value } = await this.#visits.count(store.add(key, 1, options));
    this.#visits.check(value, acknowledged + 1);
    ensure(!this.#sums.has(value), "I37", () => `two additions returned ${value}`);
    this.#sums.add(value);
  }

  #account(): string {
    return `${ACCOUNT}${below(this.#random, ACCOUNTS)}`;
  }
}

/** The values that a counter may have, by the outcomes of the calls that add 1 to it (I37). */
class Counter {
  readonly key: string;
  acknowledged = 0;
  #possible = 0;

  constructor(key: string) {
    this.key = key;
  }

  async count<Result>(call: Promise<Result>): Promise<Result> {
    this.#possible++;
    const result = await call.catch((failure: { readonly outcome?: string }) => {
      if (failure.outcome === "not-applied") this.#possible--;
      throw failure;
    });
    this.acknowledged++;
    return result;
  }

  check(value: number, min: number): void {
    const max = this.#possible;
    ensure(
      min <= value && value <= max,
      "I37",
      () => `${this.key} is ${value}, not ${min} to ${max}`,
    );
  }
}

/** Does not read the total, so only the conflicts of the range protect it. */
async function recount(tx: Transaction): Promise<void> {
  tx.put(TOTAL, `${sumOf((await tx.range({ prefix: ACCOUNT })).entries)}`);
}

async function audit(tx: Transaction): Promise<void> {
  const { entries } = await tx.range({ prefix: ACCOUNT });
  checkTotal(entries, await tx.get(TOTAL), "a transaction");
}

function checkTotal(entries: readonly Entry[], total: Entry | undefined, reader: string): void {
  const sum = sumOf(entries);
  ensure(
    sum === numberOf(total),
    "I36",
    () => `${reader} sees ${sum} in the accounts, and a total of ${numberOf(total)}`,
  );
}

function setBalance(tx: Transaction, account: string, balance: number): void {
  if (balance === 0) tx.delete(account);
  else tx.put(account, `${balance}`);
}

function sumOf(entries: readonly Entry[]): number {
  return entries.reduce(
    (sum, entry) => sum + (entry.key.startsWith(ACCOUNT) ? numberOf(entry) : 0),
    0,
  );
}

function numberOf(entry: Entry | undefined): number {
  return entry?.json<number>() ?? 0;
}

function describe(entries: Iterable<Entry>): string {
  const texts = [...entries].map((entry) => `${entry.key}=${entry.text()}@${entry.modRevision}`);
  return `[${texts.sort().join(" ")}]`;
}
