import type {
  KeyValue,
  Operation,
  OperationResult,
  PointQuery,
  RangeQuery,
  RangeResult,
  TxnBranchOperation,
  TxnResult,
} from "@holdfast/protocol/commands";
import { type ByteString, fromByteString, toByteString } from "@holdfast/protocol/runtime";
import { type KeyRange, prefixRange } from "./key-selector.ts";
import type { WatchTransport } from "./watch/watch-transport.ts";

type Request = Operation | TxnBranchOperation;
type Result = OperationResult | TxnResult["responses"][number];

/** Adds the prefix of a namespace to all keys of requests, and removes it from all keys of results. */
export class KeyPrefix {
  readonly text: ByteString;
  /** The end of a range that has no upper limit within the namespace. */
  readonly #end: Uint8Array;

  constructor(text: ByteString) {
    this.text = text;
    this.#end = prefixRange(Uint8Array.from(fromByteString(text))).rangeEnd;
  }

  key(key: Uint8Array): Uint8Array {
    return fromByteString(this.text + toByteString(key));
  }

  query(query: PointQuery | RangeQuery): PointQuery | RangeQuery {
    return typeof query === "string" ? this.text + query : this.#range(query);
  }

  operation<Kind extends Request>(operation: Kind): Kind;
  operation(operation: Request): Request {
    switch (operation.kind) {
      case "put":
        return { ...operation, key: this.key(operation.key) };
      case "delete-range":
        return this.#range(operation);
      case "range":
        return { kind: "range", query: this.#range(operation.query) };
      case "txn":
        return {
          kind: "txn",
          compares: operation.compares.map((compare) => this.#range(compare)),
          success: operation.success.map((inner) => this.operation(inner)),
          failure: operation.failure.map((inner) => this.operation(inner)),
        };
      default:
        // The compiler reports a new operation with a key here.
        operation satisfies { readonly kind: string; readonly key?: never };
        throw new TypeError(`a namespace has no operation ${operation.kind}`);
    }
  }

  result<Kind extends Result>(result: Kind): Kind;
  result(result: Result): Result {
    switch (result.kind) {
      case "put":
        return { ...result, prevKv: result.prevKv && this.#pair(result.prevKv) };
      case "delete-range":
        return { ...result, prevKvs: result.prevKvs.map((kv) => this.#pair(kv)) };
      case "range":
        return { kind: "range", range: this.rangeResult(result.range) };
      case "txn":
        return { ...result, responses: result.responses.map((inner) => this.result(inner)) };
      default:
        return result;
    }
  }

  rangeResult<Range extends RangeResult>(range: Range): Range {
    return { ...range, kvs: range.kvs.map((kv) => this.#pair(kv)) };
  }

  watches(transport: WatchTransport): WatchTransport {
    return {
      open: (address, request, listener) =>
        transport.open(address, this.#range(request), {
          ...listener,
          changed: (changes, revision) => {
            const inside = changes.map(({ kind, kv, previous }) => ({
              kind,
              kv: this.#pair(kv),
              previous: previous && this.#pair(previous),
            }));
            listener.changed(inside, revision);
          },
        }),
      close: () => transport.close(),
    };
  }

  #range<Range extends KeyRange>(range: Range): Range {
    const { rangeEnd } = range;
    const key = this.key(range.key);
    if (rangeEnd.length === 0) return { ...range, key };
    const isEndless = rangeEnd.length === 1 && rangeEnd[0] === 0;
    return { ...range, key, rangeEnd: isEndless ? this.#end : this.key(rangeEnd) };
  }

  #pair(kv: KeyValue): KeyValue {
    return { ...kv, key: kv.key.subarray(this.text.length) };
  }
}
