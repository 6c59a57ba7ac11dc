import type { Revision } from "@holdfast/protocol/runtime";
import type { Change } from "../watches/change.ts";
import type { Watch } from "../watches/watch.ts";
import type { RecordFormat } from "./record-format.ts";

/** A put or a deletion in a collection. The key has no prefix. */
export type CollectionChange<Value> = {
  readonly key: string;
  readonly revision: Revision;
  /** See {@link ChangeFields.cursor}. */
  readonly cursor: string;
} & (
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
  /** Set while the schema checks a change, and after it has rejected one. */
  #undelivered: { readonly after: string | undefined } | undefined;

  /** @internal */
  constructor(watch: Watch, format: RecordFormat<unknown, Value>) {
    this.startRevision = watch.startRevision;
    this.#watch = watch;
    this.#changes = this.#decode(format);
  }

  /** See {@link Watch.cursor}. */
  get cursor(): string | undefined {
    return this.#undelivered === undefined ? this.#watch.cursor : this.#undelivered.after;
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

  async *#decode(
    format: RecordFormat<unknown, Value>,
  ): AsyncGenerator<CollectionChange<Value>, undefined> {
    await this.startRevision.catch(() => undefined);
    let after = this.#watch.cursor;
    for await (const change of this.#watch) {
      this.#undelivered = { after };
      const decoded = await decodeChange(change, format);
      this.#undelivered = undefined;
      after = change.cursor;
      if (decoded !== undefined) yield decoded;
    }
  }
}

async function decodeChange<Value>(
  { keyBytes, revision, cursor, entry, previous }: Change,
  format: RecordFormat<unknown, Value>,
): Promise<CollectionChange<Value> | undefined> {
  if (entry !== undefined) {
    const record = await format.record(entry);
    return record && { kind: "put", ...record, revision, cursor };
  }
  const key = format.ownKey(keyBytes);
  if (key === undefined || (previous !== undefined && format.isForeign(previous))) return undefined;
  return { kind: "delete", key, value: undefined, revision, cursor };
}
