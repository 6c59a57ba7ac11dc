import { randomBytes } from "node:crypto";
import { below, type Random, RateLimiter } from "@holdfast/base";
import { SystemClock } from "@holdfast/base/node";
import type { Holdfast } from "@holdfast/client";
import type { NodeProcess } from "@holdfast/testkit";

const KEYS = 2_000;
const VALUE_BYTES = 500;
const PREFIX = "known/";
const KEYS_PER_READ = 100;
const READS_PER_SECOND = 60;
const READ_TIMEOUT_MS = 5_000;

interface RangeResponse {
  readonly kvs?: readonly { readonly key: string; readonly value: string }[];
}

interface Answer {
  readonly from: number;
  readonly found: ReadonlyMap<string, string>;
  readonly mayMiss: boolean;
}

/** Writes keys once. Then reads them on each node and compares the values. */
export class KnownKeys {
  /** Descriptions of wrong responses. */
  readonly wrong: string[] = [];
  /**
   * Random, because LevelDB caches only compressed blocks. So each read of a table reads the file.
   */
  readonly #values = Array.from({ length: KEYS }, () =>
    randomBytes(VALUE_BYTES).toString("base64"),
  );
  readonly #random: Random;
  readonly #rateLimiter = new RateLimiter(new SystemClock(), READS_PER_SECOND);
  readonly #right = new Map<NodeProcess, number>();
  readonly #lastFailures = new Map<NodeProcess, unknown>();
  readonly #mayMiss = new Set<NodeProcess>();

  constructor(random: Random) {
    this.#random = random;
  }

  async write(client: Holdfast): Promise<void> {
    await Promise.all(
      this.#values.map((value, at) => client.put(keyAt(at), Buffer.from(value, "base64"))),
    );
  }

  /** Reads on each node until the result is disposed. Ignores failed reads. */
  keepReading(nodes: readonly NodeProcess[]): AsyncDisposable {
    const end = new AbortController();
    const readers = nodes.map((node) => this.#read(node, end.signal));
    return {
      [Symbol.asyncDispose]: async () => {
        end.abort();
        await Promise.all(readers);
      },
    };
  }

  /** The number of correct responses from a node. */
  right(node: NodeProcess): number {
    return this.#right.get(node) ?? 0;
  }

  /** The reason of a node's last failed read. */
  lastFailure(node: NodeProcess): unknown {
    return this.#lastFailures.get(node);
  }

  /** Accepts missing keys from a node, but no wrong values, until the result is disposed. */
  allowMissingKeys(node: NodeProcess): Disposable {
    this.#mayMiss.add(node);
    return { [Symbol.dispose]: () => void this.#mayMiss.delete(node) };
  }

  async #read(node: NodeProcess, end: AbortSignal): Promise<void> {
    while (!end.aborted) {
      await this.#rateLimiter.pass(1);
      const from = below(this.#random, KEYS - KEYS_PER_READ);
      const couldMiss = this.#mayMiss.has(node);
      const found = await rangeOf(node, from).catch((failure: unknown) => {
        this.#lastFailures.set(node, failure);
        return undefined;
      });
      const mayMiss = couldMiss || this.#mayMiss.has(node);
      if (found !== undefined) this.#check(node, { from, found, mayMiss });
    }
  }

  #check(node: NodeProcess, { from, found, mayMiss }: Answer): void {
    for (let at = from; at < from + KEYS_PER_READ; at++) {
      const value = found.get(keyAt(at));
      if (value === this.#values[at] || (value === undefined && mayMiss)) continue;
      const what = value === undefined ? "is missing" : "has another value";
      this.wrong.push(`${node.id}: ${keyAt(at)} ${what}`);
      return;
    }
    this.#right.set(node, this.right(node) + 1);
  }
}

/** Reads from one node. A client of the SDK could switch to another node. */
async function rangeOf(node: NodeProcess, from: number): Promise<ReadonlyMap<string, string>> {
  const response = await fetch(`http://${node.client}/v3/kv/range`, {
    method: "POST",
    body: JSON.stringify({ key: btoa(keyAt(from)), range_end: btoa(keyAt(from + KEYS_PER_READ)) }),
    signal: AbortSignal.timeout(READ_TIMEOUT_MS),
  });
  if (!response.ok) throw new Error(await response.text());
  const { kvs = [] } = (await response.json()) as RangeResponse;
  return new Map(kvs.map(({ key, value }) => [atob(key), value]));
}

function keyAt(at: number): string {
  return `${PREFIX}${String(at).padStart(5, "0")}`;
}
