import type { Holdfast, Mirror } from "@holdfast/client/core";
import type { Dice } from "../dice.ts";
import { Bank } from "../invariants/bank.ts";
import { Shop } from "../invariants/shop.ts";
import { ProcessTime } from "../machine/process-time.ts";
import { ensure, Violation } from "../violation.ts";
import { CallLoops } from "./call-loop.ts";
import { connectClient, type Workload } from "./workload.ts";

const PREFIX = "bank/";
const SHOP = "shop/";
const EXPIRING = "expiring/";
/** The keys with a TTL are gone after this time, in ms, even with clocks that drift. */
const EXPIRED_MS = 20_000;
const CALL_MS = 10_000;
const LAST_CALL = { timeoutMs: 60_000 };
/** Calls that begin together, so that they conflict. */
const CALLS_AT_ONCE = 4;

/**
 * SDK clients that use a {@link Bank} through a namespace, mirror it, and write keys with a TTL.
 * They also sell in a {@link Shop}.
 */
export class BankClients {
  readonly #workload: Workload;
  readonly #dice: Dice;
  readonly #loops: CallLoops;
  readonly #bank: Bank;
  readonly #shop: Shop;
  readonly #clients: Holdfast[] = [];

  constructor(workload: Workload, dice: Dice) {
    this.#workload = workload;
    this.#dice = dice;
    this.#loops = new CallLoops(workload, dice);
    this.#bank = new Bank(dice.random);
    this.#shop = new Shop(dice.random);
  }

  get openCalls(): number {
    return this.#loops.openCalls;
  }

  start(): void {
    for (let number = 0; number < this.#workload.plan.bankClients; number++) this.#begin(number);
  }

  stop(): void {
    this.#loops.stop();
  }

  /** Call this after the faults. It closes the clients. */
  async check(): Promise<void> {
    const [client] = this.#clients;
    if (client === undefined) return;
    const store = client.namespace(PREFIX);
    await this.#shop.check(client.namespace(SHOP), LAST_CALL);
    await this.#bank.check(store, LAST_CALL);
    await this.#workload.timeline.pause(EXPIRED_MS);
    const { count } = await store.range({ prefix: EXPIRING }, LAST_CALL);
    ensure(count === 0, "I22", () => `${count} keys have outlived their TTL`);
    await Promise.all(this.#clients.map((one) => one.close()));
  }

  #begin(number: number): void {
    const { timeline, marks, failed } = this.#workload;
    const client = connectClient(this.#workload, this.#dice, new ProcessTime(timeline), CALL_MS);
    this.#clients.push(client);
    const store = client.namespace(PREFIX);
    const shop = client.namespace(SHOP);
    let mirror: Mirror | undefined;
    this.#loops.begin({
      nameOf: () => `bank ${number}`,
      call: async () => {
        mirror ??= await this.#bank.follow(store, failed);
        const options = { timeoutMs: Math.min(CALL_MS, this.#loops.drawTimeout(0.2)) };
        const expiring = { ttlSeconds: this.#dice.between(1, 3), ...options };
        const results = await Promise.allSettled([
          ...Array.from({ length: CALLS_AT_ONCE }, () => this.#bank.act(store, options)),
          ...Array.from({ length: CALLS_AT_ONCE }, () => this.#shop.act(shop, options)),
          this.#bank.checkMirror(store, mirror, options),
          store.put(`${EXPIRING}${this.#dice.below(3)}`, "", expiring),
        ]);
        if (mirror.isStale) marks.hit("mirror stale");
        const failures = results.flatMap((one) => (one.status === "rejected" ? [one.reason] : []));
        if (failures.length > 0)
          throw failures.find((one) => one instanceof Violation) ?? failures[0];
        marks.hit("bank used");
      },
      failed: (name, failure) => {
        if (failure instanceof Violation) failed(failure);
        else this.#workload.note(`a call of ${name} failed`, number, failure.message);
      },
    });
  }
}
