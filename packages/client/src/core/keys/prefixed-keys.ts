import type {
  Operation,
  OperationResult,
  PointQuery,
  RangeQuery,
} from "@holdfast/protocol/commands";
import type { ByteString } from "@holdfast/protocol/runtime";
import type { RequestError } from "../base/request-error.ts";
import { same } from "../calls/call.ts";
import type { CallOptions, ReadOptions } from "../calls/call-options.ts";
import { KeyPrefix } from "../calls/key-prefix.ts";
import type { ReadResponse } from "../calls/operation-response.ts";
import { type Connection, callNameOf } from "../connection/connection.ts";
import {
  allFences,
  type Fence,
  type FencedClaim,
  LockFence,
  lossOf,
  writeFenced,
} from "../functions/fence.ts";
import {
  firstRejection,
  NO_OWNERS,
  type Owners,
  withEnclosing,
  writeIfAllowed,
} from "../functions/owners.ts";
import type { RunningFunction } from "../functions/running-function.ts";
import { trackQuery, trackTxn } from "../functions/track-reads.ts";

/**
 * The keys below a prefix, or all keys. Every namespace request with a key passes
 * through here.
 */
export class PrefixedKeys {
  readonly connection: Connection;
  readonly prefix: KeyPrefix | undefined;
  readonly #owners: Owners;

  constructor(connection: Connection, prefix?: KeyPrefix, owners: Owners = NO_OWNERS) {
    this.connection = connection;
    this.prefix = prefix;
    this.#owners = owners;
  }

  /** Empty outside a namespace. */
  get prefixText(): ByteString {
    return this.prefix?.text ?? "";
  }

  /** The claims that fence each write through this handle, with the newest last. */
  get fences(): readonly Fence[] {
    return this.#owners.fences;
  }

  /** All keys, with the same fences. */
  get root(): PrefixedKeys {
    if (this.prefix === undefined) return this;
    return new PrefixedKeys(this.connection, undefined, this.#owners);
  }

  below(prefix: Uint8Array): PrefixedKeys {
    return new PrefixedKeys(this.connection, KeyPrefix.below(this.prefix, prefix), this.#owners);
  }

  fencedBy(claim: FencedClaim): PrefixedKeys {
    const { connection, prefix, fences } = this;
    return this.withFences([new LockFence(claim, connection, prefix, fences.at(-1))]);
  }

  withFences(added: readonly Fence[]): PrefixedKeys {
    if (added.length === 0) return this;
    const fences = allFences(this.fences, added);
    return new PrefixedKeys(this.connection, this.prefix, { ...this.#owners, fences });
  }

  /** The same keys, outside all functions. */
  get unfenced(): PrefixedKeys {
    return new PrefixedKeys(this.connection, this.prefix);
  }

  /** Whether this handle belongs to a transaction function. */
  get isInTransaction(): boolean {
    return this.#owners.transactions.length > 0;
  }

  /**
   * Returns a handle whose calls belong to the functions that enclose the caller. A call that
   * continues after an `await` takes this first, because the functions may have ended by then.
   */
  pinned(): PrefixedKeys {
    const { connection } = this;
    const enclosing = connection.enclosing();
    if (enclosing.length === 0) return this;
    const owners = withEnclosing(this.#owners, connection, enclosing);
    return owners === this.#owners ? this : new PrefixedKeys(connection, this.prefix, owners);
  }

  /** Why all of the caller's writes would fail, if a lock or a function has ended. */
  finalRejection(): RequestError | undefined {
    const { fences, others } = this.pinned().#owners;
    return lossOf(fences) ?? firstRejection(others);
  }

  /** @throws RequestError `INVALID_ARGUMENT` inside a transaction function */
  write<Result>(
    operation: Operation,
    options: CallOptions,
    toResult: (result: OperationResult) => Result,
    name: string = callNameOf(operation),
  ): Promise<Result> {
    const { connection, prefix } = this;
    const owners = this.pinned().#owners;
    if (prefix === undefined && owners === NO_OWNERS)
      return connection.write(operation, options, toResult, name);
    const { fences, transactions, others } = owners;
    const whole = prefix?.operation(operation) ?? operation;
    const wasRead = trackTxn(transactions, connection, whole);
    const toOwn = (result: OperationResult): Result => {
      wasRead?.(result);
      return toResult(prefix?.result(result) ?? result);
    };
    const send = (terms: CallOptions): Promise<Result> => {
      if (fences.length === 0) return connection.write(whole, terms, toOwn, name);
      const sendGuarded = (guarded: Operation) => connection.write(guarded, terms, same, name);
      return writeFenced(fences, whole, sendGuarded).then(toOwn);
    };
    if (others.length === 0) return send(options);
    return writeIfAllowed(others, connection.deps.clock, options, send);
  }

  read<Result>(
    query: PointQuery | RangeQuery,
    options: ReadOptions,
    toResult: (response: ReadResponse) => Result,
  ): Promise<Result> {
    return this.#read(this.connection.enclosing(), query, options, toResult);
  }

  /** Like {@link read}, but for the functions of {@link pinned}, wherever the caller runs. */
  readPinned<Result>(
    query: PointQuery | RangeQuery,
    options: ReadOptions,
    toResult: (response: ReadResponse) => Result,
  ): Promise<Result> {
    return this.#read(this.#owners.transactions, query, options, toResult);
  }

  #read<Result>(
    functions: readonly RunningFunction[],
    query: PointQuery | RangeQuery,
    options: ReadOptions,
    toResult: (response: ReadResponse) => Result,
  ): Promise<Result> {
    const { connection, prefix } = this;
    if (prefix === undefined && functions.length === 0)
      return connection.read(query, options, toResult);
    const whole = prefix?.query(query) ?? query;
    const wasRead = trackQuery(functions, connection, whole);
    return connection.read(whole, options, (response) => {
      wasRead?.(response);
      return toResult(prefix?.rangeResult(response) ?? response);
    });
  }
}
