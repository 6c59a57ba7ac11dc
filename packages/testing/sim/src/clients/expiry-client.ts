import type { Millis } from "@holdfast/base";
import type { Holdfast } from "@holdfast/client/core";
import type { Dice } from "../dice.ts";
import { ExpiryChecker } from "../invariants/expiry-checker.ts";
import { ProcessTime } from "../machine/process-time.ts";
import { Violation } from "../violation.ts";
import { connectClient, type Workload } from "./workload.ts";

const PREFIX = "ttl/";
const TTLS_SECONDS = [1, 2, 3, 5, 8, 13, 30 * 86_400];
const CALL_MS: Millis = 3_000;
const PAUSE_MS: Millis = 400;

/**
 * An SDK client that gives keys a TTL, by a put or by an addition to a key without one, and lists
 * them after each write. {@link ExpiryChecker} checks the lists.
 */
export class ExpiryClient {
  readonly #workload: Workload;
  readonly #dice: Dice;
  readonly #checker: ExpiryChecker;
  #isStopped = false;
  openCalls = 0;

  constructor(workload: Workload, dice: Dice, clockDrift: number) {
    this.#workload = workload;
    this.#dice = dice;
    this.#checker = new ExpiryChecker(clockDrift);
  }

  start(): void {
    if (this.#workload.plan.bankClients > 0) this.#run().catch(this.#workload.failed);
  }

  stop(): void {
    this.#isStopped = true;
  }

  async #run(): Promise<void> {
    const { timeline } = this.#workload;
    const client = connectClient(this.#workload, this.#dice, new ProcessTime(timeline), CALL_MS);
    for (let round = 0; !this.#isStopped; round++) {
      this.openCalls++;
      await this.#writeAndList(client, `${PREFIX}${round}`).catch((failure: Error) => {
        if (failure instanceof Violation) throw failure;
        this.#workload.note("a call for a TTL failed", 0, failure.message);
      });
      this.openCalls--;
      await timeline.pause(PAUSE_MS);
    }
    await client.close();
  }

  async #writeAndList(client: Holdfast, key: string): Promise<void> {
    const { timeline, marks } = this.#workload;
    const ttlSeconds = this.#dice.pick(TTLS_SECONDS) ?? 1;
    const isAddition = this.#dice.chance(0.2);
    if (isAddition) await client.put(key, "1");
    const calledAt = timeline.now;
    await (isAddition ? client.add(key, 1, { ttlSeconds }) : client.put(key, "", { ttlSeconds }));
    const writtenAt = timeline.now;
    this.#checker.written(key, ttlSeconds, { calledAt, respondedAt: writtenAt });
    const { entries } = await client.range({ prefix: PREFIX });
    const keys = new Set(entries.map((entry) => entry.key));
    if (this.#checker.listed(keys, { calledAt: writtenAt, respondedAt: timeline.now }) > 0)
      marks.hit("key expired");
  }
}
