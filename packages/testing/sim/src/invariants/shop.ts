import { below, type Random } from "@holdfast/base";
import type { Namespace, Transaction } from "@holdfast/client/core";
import { ensure } from "../violation.ts";

const TICKET = "ticket";
const STOCK = "stock";
const LEDGER = "ledger/";
/** The lease clients count their IDs up from 1, so none of them grants this one. */
const MISSING_LEASE = 2n ** 62n;

interface CallLimit {
  readonly timeoutMs: number;
}

/**
 * Sells from a hot key, and checks chained transactions, bounds (I72) and appends (I73). Each sale
 * takes the next ticket number and an item of the stock, and appends its number to a ledger.
 */
export class Shop {
  readonly #random: Random;
  /** The highest ticket that a caller has received. */
  #reported = 0;
  #possibleSales = 0;
  /** The ledger as one reader has followed it. */
  #read = { lines: 0, lastKey: "" };

  constructor(random: Random) {
    this.#random = random;
  }

  /** Makes one random call. */
  async act(store: Namespace, options: CallLimit): Promise<void> {
    const sell = () => this.#sell(store, options);
    const restock = () => store.add(STOCK, 1 + below(this.#random, 4), { max: 6, ...options });
    const calls = [sell, sell, sell, restock, () => this.#follow(store, options)];
    await calls[below(this.#random, calls.length)]?.().catch((failure: { code?: string }) => {
      if (failure.code !== "OUT_OF_BOUNDS") throw failure;
    });
  }

  /** Call this when all calls have ended. */
  async check(store: Namespace, options: CallLimit): Promise<void> {
    await this.#follow(store, options);
    const [{ lines }, tickets] = [this.#read, await numberIn(store, TICKET, options)];
    ensure(lines === tickets, "I73", () => `a reader has found ${lines} of ${tickets} lines`);
    const max = this.#possibleSales;
    ensure(tickets <= max, "I37", () => `${max} possible sales have taken ${tickets} tickets`);
  }

  async #sell(store: Namespace, options: CallLimit): Promise<void> {
    // Some callers only write in their first run, and some commits fail on a missing lease.
    const runsMax = below(this.#random, 3) === 0 ? 1 : Number.POSITIVE_INFINITY;
    const lease = below(this.#random, 4) === 0 ? MISSING_LEASE : 0n;
    const min = this.#reported;
    let runs = 0;
    const run = async (tx: Transaction): Promise<number> => {
      const ticket = (await tx.get(TICKET))?.json<number>() ?? 0;
      if (++runs <= runsMax) {
        tx.put(TICKET, `${ticket + 1}`, { lease });
        tx.add(STOCK, -1, { min: 0 });
        tx.append(LEDGER, `${ticket + 1}`);
        return ticket + 1;
      }
      return ticket;
    };
    this.#possibleSales++;
    const ticket = await store.transaction(run, options).catch((failure: { code?: string }) => {
      if (failure.code !== "LEASE_NOT_FOUND") throw failure;
    });
    if (ticket === undefined) return;
    ensure(ticket >= min, "I72", () => `a caller has got ticket ${ticket} after ${min}`);
    this.#reported = Math.max(this.#reported, ticket);
    const [stored, stock] = await Promise.all(
      [TICKET, STOCK].map((key) => numberIn(store, key, options)),
    );
    ensure(ticket <= (stored ?? 0), "I72", () => `ticket ${ticket} was reported at ${stored}`);
    ensure((stock ?? 0) >= 0 && (stock ?? 0) <= 6, "I72", () => `the stock is ${stock}`);
  }

  async #follow(store: Namespace, options: CallLimit): Promise<void> {
    let { lines, lastKey } = this.#read;
    for await (const line of store.namespace(LEDGER).list({ from: `${lastKey}\0` }, options)) {
      lines++;
      ensure(line.json() === lines, "I73", () => `line ${lines} has ticket ${line.text()}`);
      lastKey = line.key;
    }
    if (lines > this.#read.lines) this.#read = { lines, lastKey };
  }
}

async function numberIn(store: Namespace, key: string, options: CallLimit): Promise<number> {
  return (await store.get(key, options))?.json<number>() ?? 0;
}
