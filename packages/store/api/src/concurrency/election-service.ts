import { equalBytes, type Revision } from "@holdfast/base";
import type { KeyValue } from "@holdfast/protocol/commands";
import { CallAbortedError } from "@holdfast/replica";
import type { CallContext } from "../call-context.ts";
import type { WatchService } from "../watch/watch-service.ts";
import { KeyWatcher } from "./key-watcher.ts";
import {
  type Claim,
  type HeldClaim,
  type LockQueue,
  type NoDeadlineContext,
  RecipeRejectedError,
  rangeOfFirst,
} from "./lock-queue.ts";

/** The leader of an election, with its value, and the revision of the store at which it led. */
export interface ElectedLeader {
  readonly kv: KeyValue;
  readonly revision: Revision;
}

const EXPIRED = "election: session expired";
const NOT_LEADER = "election: not leader";
const NO_LEADER = "election: no leader";

/**
 * etcd's v3electionpb.Election. The first claim in the queue of a name leads, until it resigns or
 * its lease ends.
 */
export class ElectionService {
  readonly #queue: LockQueue;
  readonly #watches: WatchService;

  constructor(queue: LockQueue, watches: WatchService) {
    this.#queue = queue;
    this.#watches = watches;
  }

  /** Resolves when the caller leads. If the lease has a claim already, its value is replaced. */
  campaign(
    request: { readonly name: Uint8Array; readonly lease: bigint; readonly value: Uint8Array },
    context: NoDeadlineContext,
  ): Promise<HeldClaim> {
    return this.#queue.acquire(request, EXPIRED, context);
  }

  /**
   * Changes the value of a claim, as in etcd even if it is not the leader yet.
   *
   * @throws {RecipeRejectedError} if the claim has ended.
   */
  async proclaim(
    leader: Pick<Claim, "key" | "revision" | "lease">,
    value: Uint8Array,
    context: CallContext,
  ): Promise<Revision> {
    const revision = await this.#queue.setValue(leader, value, context);
    if (revision === undefined) throw new RecipeRejectedError(NOT_LEADER);
    return revision;
  }

  resign(leader: Pick<Claim, "key" | "revision">, context: CallContext): Promise<Revision> {
    return this.#queue.release(leader, context);
  }

  /** @throws {RecipeRejectedError} if there is no leader. */
  async leader(name: Uint8Array, context: CallContext): Promise<ElectedLeader> {
    const { kvs, revision } = await this.#queue.first(name, context);
    const [kv] = kvs;
    if (kv === undefined) throw new RecipeRejectedError(NO_LEADER);
    return { kv, revision };
  }

  /**
   * Yields the leader, its new values and later leaders until the caller cancels the call. May miss
   * a leader that leads briefly.
   */
  async *observe(name: Uint8Array, context: NoDeadlineContext): AsyncGenerator<ElectedLeader> {
    const { signal } = context;
    const read = () => this.#queue.first(name, context);
    let reported: KeyValue | undefined;
    // Before its first response, the client loses nothing by trying another node.
    for (let first = await read(); !signal.aborted;) {
      const { kvs, revision } = first;
      const [kv] = kvs;
      if (kv !== undefined && !isSameVersion(kv, reported)) yield { kv, revision };
      reported = kv;
      for await (const leader of this.#follow(name, kv, revision, context)) {
        reported = leader.kv;
        yield leader;
      }
      first = await this.#queue.untilRead(context, read);
    }
  }

  /**
   * Yields the new values of one leader until it no longer leads. Without a leader, returns when
   * there may be one.
   */
  async *#follow(
    name: Uint8Array,
    leader: KeyValue | undefined,
    revision: Revision,
    { requireLeader, identity, signal }: NoDeadlineContext,
  ): AsyncGenerator<ElectedLeader> {
    const watcher = new KeyWatcher(this.#watches, { requireLeader, identity });
    const aborted = new CallAbortedError("the call was cancelled", "not-applied");
    const abort = (): void => watcher.fail(aborted);
    signal.addEventListener("abort", abort);
    try {
      const keys = leader === undefined ? rangeOfFirst(name).query : { key: leader.key };
      watcher.watch({ ...keys, startRevision: revision + 1 });
      while (!signal.aborted) {
        const step = await watcher.next();
        if (leader === undefined || step === "lost") return;
        for (const event of step.events) {
          if (event.kind === "delete") return;
          yield { kv: event, revision: event.modRevision };
        }
      }
    } finally {
      signal.removeEventListener("abort", abort);
      watcher.close();
    }
  }
}

/** One transaction may write several candidates. */
function isSameVersion(kv: KeyValue, other: KeyValue | undefined): boolean {
  return kv.modRevision === other?.modRevision && equalBytes(kv.key, other.key);
}
