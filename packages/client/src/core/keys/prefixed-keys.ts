import type {
  Operation,
  OperationResult,
  PointQuery,
  RangeQuery,
} from "@holdfast/protocol/commands";
import { toByteString } from "@holdfast/protocol/runtime";
import type { CallOptions, ReadOptions } from "../call-options.ts";
import type { Claim } from "../claims/claim.ts";
import { Fence } from "../claims/fence.ts";
import { same } from "../session/call.ts";
import { type Connection, callNameOf } from "../session/connection.ts";
import type { ReadResponse } from "../session/read-queue.ts";
import type { ChangeSink, Watch, WatchOptions } from "../watch/watch.ts";
import { KeyPrefix } from "./key-prefix.ts";
import type { KeySelector } from "./key-selector.ts";

/**
 * The keys below a prefix, or all keys. Every namespace request with a key passes
 * through here.
 */
export class PrefixedKeys {
  readonly connection: Connection;
  readonly prefix: KeyPrefix | undefined;
  readonly fence: Fence | undefined;

  constructor(connection: Connection, prefix?: KeyPrefix, fence?: Fence) {
    this.fence = fence;
    this.connection = connection;
    this.prefix = prefix;
  }

  below(prefix: Uint8Array): PrefixedKeys {
    const text = (this.prefix?.text ?? "") + toByteString(prefix);
    return new PrefixedKeys(this.connection, new KeyPrefix(text), this.fence);
  }

  fencedBy(claim: Claim): PrefixedKeys {
    return new PrefixedKeys(
      this.connection,
      this.prefix,
      new Fence(claim, this.connection.clusterId, this.prefix, this.fence),
    );
  }

  write<Result>(
    operation: Operation,
    options: CallOptions,
    toResult: (result: OperationResult) => Result,
    name: string = callNameOf(operation),
  ): Promise<Result> {
    const { connection, prefix, fence } = this;
    if (prefix === undefined && fence === undefined)
      return connection.write(operation, options, toResult, name);
    const whole = prefix?.operation(operation) ?? operation;
    const toOwn = (result: OperationResult): Result => toResult(prefix?.result(result) ?? result);
    if (fence === undefined) return connection.write(whole, options, toOwn, name);
    return fence
      .write(whole, (guarded) => connection.write(guarded, options, same, name))
      .then(toOwn);
  }

  read<Result>(
    query: PointQuery | RangeQuery,
    options: ReadOptions,
    toResult: (response: ReadResponse) => Result,
  ): Promise<Result> {
    const { connection, prefix } = this;
    if (prefix === undefined) return connection.read(query, options, toResult);
    return connection.read(prefix.query(query), options, (response) =>
      toResult(prefix.rangeResult(response)),
    );
  }

  watch(keys: KeySelector, options: WatchOptions, sink?: ChangeSink): Watch {
    return this.connection.watch(keys, options, this.prefix, sink);
  }
}
