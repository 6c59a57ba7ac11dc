import { cluster } from "../cluster-poller.ts";
import { RequestFailure } from "../request-failure.ts";
import { call } from "../requests.ts";

/** The load ends by itself after this time, in ms. */
export const LOAD_MS_MAX = 300_000;
/**
 * The keys are deleted after this time even if the browser is closed, in s. Longer than a load and
 * its last check.
 */
const LEASE_SECONDS = 900;
const WORKERS = 4;
/** The pause of a worker between two writes, in ms. */
const PAUSE_MS = 180;
/** A worker tries another node if there is no response after this time, in ms. */
const RESPONSE_MS = 1_000;
const RETRY_MS = 50;
/** The interval at which everything is read back, in ms. */
const CHECK_MS = 2_000;
const CHECK_RESPONSE_MS = 3_000;

/** A write that was acknowledged. Times are those of `performance.now`. */
export interface Acknowledged {
  readonly at: number;
  /** How long the client had to wait, with all attempts. */
  readonly tookMs: number;
}

interface Range {
  readonly kvs?: readonly { readonly key: string }[];
}

/** Writes all the time, like an application, and reads back every acknowledged write. */
export class WriteLoad {
  readonly startedAt: number = performance.now();
  readonly acknowledged: Acknowledged[] = [];
  /** The acknowledged writes that the last check did not find. */
  lost = 0;
  /** How many writes the last check has looked for, and when it ended. */
  checked: { readonly writes: number; readonly at: number } | undefined;
  /** The writes that wait for their acknowledgement, with the time of their first attempt. */
  readonly waiting = new Map<string, number>();
  // Without TLS, `crypto.randomUUID` exists only on loopback addresses.
  readonly #prefix = `chaos-lab/${crypto.getRandomValues(new BigUint64Array(1))}/`;
  readonly #keys: string[] = [];
  #node = "";
  #count = 0;
  #lease = "0";
  #isEnding = false;

  get isRunning(): boolean {
    return !this.#isEnding;
  }

  /** Runs until {@link end} or for {@link LOAD_MS_MAX}, and checks everything a last time. */
  async run(): Promise<void> {
    const timer = setTimeout(() => this.end(), LOAD_MS_MAX);
    const grant = { TTL: `${LEASE_SECONDS}` };
    this.#lease =
      (await this.#persistently<{ readonly ID: string }>("/v3/lease/grant", grant))?.ID ?? "0";
    const checks = this.#checkAgainAndAgain();
    await Promise.all(Array.from({ length: WORKERS }, () => this.#work()));
    await checks;
    clearTimeout(timer);
    await this.#check();
    await this.#persistently("/v3/lease/revoke", { ID: this.#lease }, 1);
  }

  end(): void {
    this.#isEnding = true;
  }

  async #work(): Promise<void> {
    while (!this.#isEnding) {
      const key = btoa(`${this.#prefix}${this.#count++}`);
      const began = performance.now();
      this.waiting.set(key, began);
      // Repeating it is safe, because no other write has the same key.
      const response = await this.#persistently("/v3/kv/put", {
        key,
        value: key,
        lease: this.#lease,
      });
      this.waiting.delete(key);
      if (response === undefined) return;
      const at = performance.now();
      this.#keys.push(key);
      this.acknowledged.push({ at, tookMs: at - began });
      await pause(PAUSE_MS);
    }
  }

  /** Repeats a request until a node responds. Returns `undefined` if the load ends first. */
  async #persistently<Answer>(
    path: string,
    request: object,
    attempts: number = Number.POSITIVE_INFINITY,
  ): Promise<Answer | undefined> {
    for (let attempt = 0; attempt < attempts; attempt++) {
      if (attempt > 0 && this.#isEnding) break;
      try {
        return await call<Answer>(path, request, { node: this.#node, timeoutMs: RESPONSE_MS });
      } catch (error) {
        if (!(error instanceof RequestFailure)) throw error;
        this.#chooseNextNode();
        await pause(RETRY_MS);
      }
    }
    return undefined;
  }

  #chooseNextNode(): void {
    const urls = cluster.value.nodes.map(({ url }) => url);
    this.#node = urls[(urls.indexOf(this.#node) + 1) % urls.length] ?? "";
  }

  async #checkAgainAndAgain(): Promise<void> {
    while (!this.#isEnding) {
      await pause(CHECK_MS);
      await this.#check();
    }
  }

  /**
   * Reads all keys of this load, as the quorum knows them, and compares them with what was
   * acknowledged before.
   */
  async #check(): Promise<void> {
    const expected = [...this.#keys];
    const range = {
      key: btoa(this.#prefix),
      range_end: btoa(`${this.#prefix.slice(0, -1)}0`),
      keys_only: true,
    };
    for (const { url } of cluster.value.nodes) {
      try {
        const found = await call<Range>("/v3/kv/range", range, {
          node: url,
          timeoutMs: CHECK_RESPONSE_MS,
        });
        const present = new Set(found.kvs?.map(({ key }) => key));
        this.lost = expected.filter((key) => !present.has(key)).length;
        this.checked = { writes: expected.length, at: performance.now() };
        return;
      } catch (error) {
        if (!(error instanceof RequestFailure)) throw error;
      }
    }
  }
}

function pause(ms: number): Promise<void> {
  return new Promise((resolve) => {
    setTimeout(resolve, ms);
  });
}
