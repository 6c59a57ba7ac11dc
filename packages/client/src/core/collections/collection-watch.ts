import type { Revision } from "@holdfast/protocol/runtime";
import type { Watch } from "../watch/watch.ts";
import type { RecordFormat } from "./record-format.ts";

/** A put or a deletion in a collection. The key has no prefix. */
export type CollectionChange<Value> = { readonly key: string; readonly revision: Revision } & (
  | { readonly kind: "put"; readonly value: Value }
  | { readonly kind: "delete"; readonly value: undefined }
);

type Next<Value> = Promise<IteratorResult<CollectionChange<Value>, undefined>>;

/** A {@link Watch} that yields the values of a collection. */
export class CollectionWatch<Value>
  implements AsyncIterableIterator<CollectionChange<Value>>, AsyncDisposable
{
  /** See {@link Watch.startRevision}. */
  readonly startRevision: Promise<Revision>;
  readonly #watch: Watch;
  readonly #changes: AsyncGenerator<CollectionChange<Value>, undefined>;

  /** @internal */
  constructor(watch: Watch, format: RecordFormat<unknown, Value>) {
    this.startRevision = watch.startRevision;
    this.#watch = watch;
    this.#changes = changesOf(watch, format);
  }

  next(): Next<Value> {
    return this.#changes.next();
  }

  return(): Next<Value> {
    this.close();
    return this.#changes.return(undefined);
  }

  /** Closes the watch. Callers waiting for a change get `done`. */
  close(): void {
    this.#watch.close();
  }

  [Symbol.asyncIterator](): this {
    return this;
  }

  async [Symbol.asyncDispose](): Promise<void> {
    this.close();
  }
}

async function* changesOf<Value>(
  watch: Watch,
  format: RecordFormat<unknown, Value>,
): AsyncGenerator<CollectionChange<Value>, undefined> {
  for await (const { key, revision, entry, previous } of watch) {
    if (entry !== undefined) {
      const record = await format.record(entry);
      if (record !== undefined) yield { kind: "put", ...record, revision };
    } else if (previous === undefined || !(await format.isForeign(previous))) {
      yield { kind: "delete", key: key.slice(format.prefix.length), value: undefined, revision };
    }
  }
}
