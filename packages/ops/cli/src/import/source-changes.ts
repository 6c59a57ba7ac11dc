import { setImmediate as nextIteration } from "node:timers/promises";
import {
  type AccessOptions,
  type Change,
  RequestError,
  type Watch,
  watchNodes,
} from "@holdfast/client";
import { hasCode, SourceError } from "./import-errors.ts";

/** A group ends with the revision in which it reaches this many changes. */
const GROUP_CHANGES: number = 512;

/**
 * The changes of a prefix after a revision, in groups of whole revisions. The iteration throws
 * {@link SourceError}.
 */
export class SourceChanges implements AsyncIterable<readonly Change[]>, Disposable {
  readonly #open: () => Watch;
  #watch: Watch;
  /** The revision of the last change. */
  #revision: number;
  #isClosed = false;

  constructor(
    {
      addresses,
      access,
    }: { readonly addresses: readonly string[]; readonly access: AccessOptions },
    prefix: string,
    after: number,
  ) {
    this.#revision = after;
    this.#open = () => watchNodes(addresses, { prefix }, { ...access, from: this.#revision + 1 });
    this.#watch = this.#open();
  }

  async *[Symbol.asyncIterator](): AsyncGenerator<readonly Change[]> {
    let next = this.#next();
    for (let change = await next; change !== undefined; change = await next) {
      const group: Change[] = [];
      // The changes of a revision arrive together, so all of them are there before the next
      // event-loop iteration.
      const idle = nextIteration(undefined);
      while (change !== undefined && belongsTo(group, change)) {
        group.push(change);
        next = this.#next();
        change = await Promise.race([next, idle]);
      }
      yield group;
      // The watch has dropped the rest of the next revision.
      if (this.#isClosed) return;
    }
  }

  /** Ends the iteration after the present group. */
  close(): void {
    this.#isClosed = true;
    this.#watch.close();
  }

  [Symbol.dispose](): void {
    this.close();
  }

  async #next(): Promise<Change | undefined> {
    while (!this.#isClosed) {
      try {
        const { value } = await this.#watch.next();
        this.#revision = value?.revision ?? this.#revision;
        return value;
      } catch (error) {
        const [start] = await Promise.allSettled([this.#watch.startRevision]);
        // etcd 3.4 answers so if a watch reconnects with a token that has ended. A new watch logs
        // in again.
        const mayNeedLogin = hasCode(error, "PERMISSION_DENIED") && start.status === "fulfilled";
        if (!mayNeedLogin) throw error instanceof RequestError ? new SourceError(error) : error;
        if (!this.#isClosed) this.#watch = this.#open();
      }
    }
    return undefined;
  }
}

function belongsTo(group: readonly Change[], { revision }: Change): boolean {
  return group.length < GROUP_CHANGES || group.at(-1)?.revision === revision;
}
