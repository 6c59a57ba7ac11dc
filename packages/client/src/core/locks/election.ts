import { hasCode, RequestError, rejected } from "../base/request-error.ts";
import { TIMEOUT_MS_MAX } from "../calls/call.ts";
import type { CallOptions } from "../calls/call-options.ts";
import type { Entry } from "../calls/entry.ts";
import type { BytesLike } from "../calls/key-selector.ts";
import type { Backoff } from "../connection/backoff.ts";
import type { Claim, ClaimClient } from "./claim.ts";
import type { ClaimQueue } from "./claim-queue.ts";
import { HeldClaim } from "./lock.ts";

/**
 * Leadership in an election, held until resigned or lost. The value of {@link key} is
 * what the leader has published.
 */
export class Leadership extends HeldClaim {
  readonly #client: ClaimClient;

  constructor(claim: Claim, client: ClaimClient) {
    super(claim);
    this.#client = client;
  }

  /**
   * Publishes a new value.
   *
   * @throws RequestError `NOT_LEADER`
   */
  async proclaim(value: BytesLike): Promise<void> {
    const { key, lease } = this.claim;
    const { succeeded } = await this.#client.txn({
      compare: [this.guard],
      then: [{ kind: "put", key, value, lease: lease.id }],
    });
    if (succeeded) return;
    const message = "this client is no longer the election leader";
    throw new RequestError(rejected("NOT_LEADER", message));
  }

  /** Resigns, so that the next candidate becomes the leader. */
  resign(): Promise<void> {
    return this[Symbol.asyncDispose]();
  }
}

/** Returns the leader's entry: the first claim in the queue. */
export async function leaderOf(
  client: ClaimClient,
  queue: ClaimQueue,
  options: CallOptions = {},
): Promise<{ readonly entry: Entry | undefined; readonly revision: number }> {
  const oldest = { limit: 1, sortBy: "create", ...options } as const;
  while (true) {
    const { entries, revision } = await client.range(queue.keys, oldest);
    const [entry] = entries;
    if (entry === undefined || queue.has(entry)) return { entry, revision };
    const [first] = await queue.list(client, { maxCreateRevision: revision, ...options });
    // The queue may have changed during the search, so a second read confirms the result.
    if (first === undefined) {
      const newer = await queue.list(client, { minCreateRevision: revision + 1, ...options });
      if (newer.length === 0) return { entry: undefined, revision };
    } else {
      const [current] = (await client.range(first.keyBytes, options)).entries;
      if (current?.createRevision === first.createRevision) return { entry: current, revision };
    }
  }
}

/**
 * Yields the leader's entry, and again when the leader or its value changes; `undefined` if nobody
 * leads.
 */
export async function* observeLeaders(
  client: ClaimClient,
  queue: ClaimQueue,
  backoff: Backoff,
  signal: AbortSignal | undefined,
): AsyncGenerator<Entry | undefined> {
  const callOptions = signal === undefined ? {} : { signal };
  // Like a watch, this continues while there is no quorum.
  const options = { ...callOptions, timeoutMs: TIMEOUT_MS_MAX };
  let lastEntry: Entry | "none yet" | undefined = "none yet";
  while (true) {
    const { entry, revision } = await backoff.outlast(
      () => leaderOf(client, queue, options),
      signal,
    );
    // The watch starts before the `yield`, so that it fails if the cluster is replaced while the
    // caller is busy.
    await using watch = client.watch(queue.keys, { ...callOptions, from: revision + 1 });
    if (lastEntry === "none yet" || entry?.modRevision !== lastEntry?.modRevision) yield entry;
    lastEntry = entry;
    try {
      for await (const { keyBytes } of watch) if (!queue.isNested(keyBytes)) break;
    } catch (error) {
      if (!hasCode(error, "COMPACTED")) throw error;
    }
  }
}
