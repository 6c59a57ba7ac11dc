import type { Holdfast, Mirror, Namespace } from "@holdfast/client/core";
import type { Dice } from "../dice.ts";
import { Bank } from "../invariants/bank.ts";
import { ProcessTime } from "../machine/process-time.ts";
import { ensure, Violation } from "../violation.ts";
import { CallLoops } from "./call-loop.ts";
import { connectClient, type Workload } from "./workload.ts";

const PREFIX = "bank/";
const EXPIRING = "expiring/";
const TTL_SECONDS = 5;
/** The clocks of the machines begin at most this far apart, in ms. */
const OFFSET_MS = 1_001;
const CALL_MS = 10_000;
const LAST_CALL = { timeoutMs: 60_000 };
/** Calls that begin together, so that they conflict. */
const CALLS_AT_ONCE = 4;

/**
 * SDK clients that use a {@link Bank} through a namespace, mirror it, and write keys with a TTL.
 */
export class BankClients {
  readonly #workload: Workload;
  readonly #dice: Dice;
  readonly #loops: CallLoops;
  readonly #bank: Bank;
  readonly #clockDrift: number;
  /** Keys that nobody writes again, and until when they must exist if all clocks agree. */
  #expiring: { readonly key: string; readonly until: number }[] = [];
  readonly #clients: Holdfast[] = [];

  constructor(workload: Workload, dice: Dice, clockDrift: number) {
    this.#clockDrift = clockDrift;
    this.#workload = workload;
    this.#dice = dice;
    this.#loops = new CallLoops(workload, dice);
    this.#bank = new Bank(dice.random);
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

  /** Call this when all leases have ended. It closes the clients. */
  async check(): Promise<void> {
    const store = this.#clients[0]?.namespace(PREFIX);
    if (store === undefined) return;
    await this.#bank.check(store, LAST_CALL);
    const { count } = await store.range({ prefix: EXPIRING }, LAST_CALL);
    ensure(count === 0, "I22", () => `${count} keys have outlived their TTL`);
    await Promise.all(this.#clients.map((client) => client.close()));
  }

  /** A key ends early by no more than the clocks of two nodes differ (I21). */
  async #checkExpiry(
    store: Namespace,
    number: number,
    options: { timeoutMs: number },
  ): Promise<void> {
    const { timeline } = this.#workload;
    const own = {
      key: `${EXPIRING}${number}/${timeline.now}`,
      until: timeline.now + TTL_SECONDS * 1000,
    };
    await store.put(own.key, "", { ttlSeconds: TTL_SECONDS, ...options });
    const written = [...this.#expiring.filter(({ until }) => until > timeline.now), own];
    this.#expiring = written;
    const { entries } = await store.range({ prefix: EXPIRING }, options);
    const latest = timeline.now * (1 + 2 * this.#clockDrift) + OFFSET_MS;
    const early = written.find(
      ({ key, until }) => until > latest && entries.every((one) => one.key !== key),
    );
    ensure(early === undefined, "I21", () => `${early?.key} must live until ${early?.until}`);
  }

  #begin(number: number): void {
    const { timeline, marks, failed } = this.#workload;
    const client = connectClient(this.#workload, this.#dice, new ProcessTime(timeline), CALL_MS);
    this.#clients.push(client);
    const store = client.namespace(PREFIX);
    let mirror: Mirror | undefined;
    this.#loops.begin({
      nameOf: () => `bank ${number}`,
      call: async () => {
        mirror ??= await this.#bank.follow(store, failed);
        const options = { timeoutMs: Math.min(CALL_MS, this.#loops.drawTimeout(0.2)) };
        const expiring = { ttlSeconds: this.#dice.between(1, 3), ...options };
        const results = await Promise.allSettled([
          ...Array.from({ length: CALLS_AT_ONCE }, () => this.#bank.act(store, options)),
          this.#bank.checkMirror(store, mirror, options),
          store.put(`${EXPIRING}${this.#dice.below(3)}`, "", expiring),
          this.#checkExpiry(store, number, options),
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
