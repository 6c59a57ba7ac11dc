import type { BytesLike } from "../calls/key-selector.ts";
import type { PrefixedKeys } from "../keys/prefixed-keys.ts";
import type { RecordFormat } from "./record-format.ts";

// These two types name the classes by their methods, because the classes import this file.

/** A `Namespace`, or a client. */
export interface NamespaceHandle {
  namespace(prefix: BytesLike): NamespaceHandle;
  txn: unknown;
}

/** A `Collection`. */
export interface CollectionHandle<Input, Output> {
  get(key: string): Promise<Output | undefined>;
  put(key: string, value: Input): Promise<void>;
  watch: unknown;
}

/** What a transaction needs to use an existing handle. A namespace has no format. */
export interface HandleParts {
  readonly keys: PrefixedKeys;
  readonly format?: RecordFormat<unknown, unknown>;
}

export const HANDLES: WeakMap<object, HandleParts> = new WeakMap();
