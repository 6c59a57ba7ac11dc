import {
  addPrefix,
  formatOf,
  type KeyValue,
  type Operation,
  type OperationResult,
  type PointQuery,
  type Prefix,
  type RangeQuery,
  type RangeResult,
  type TxnBranchOperation,
  type TxnResult,
} from "@holdfast/protocol/commands";
import { type ByteString, fromByteString, toByteString } from "@holdfast/protocol/runtime";
import { type KeyRange, prefixRange } from "./key-selector.ts";

type Request = Operation | TxnBranchOperation;
type Result = OperationResult | TxnResult["responses"][number];

/**
 * Adds a namespace's prefix to all request keys, and strips it from all result keys.
 */
export class KeyPrefix implements Prefix {
  readonly text: ByteString;
  /** The end of a range that has no upper limit within the namespace. */
  readonly #end: Uint8Array;

  constructor(text: ByteString) {
    this.text = text;
    this.#end = prefixRange(Uint8Array.from(fromByteString(text))).rangeEnd;
  }

  static below(outer: KeyPrefix | undefined, prefix: Uint8Array): KeyPrefix {
    return new KeyPrefix((outer?.text ?? "") + toByteString(prefix));
  }

  key(key: Uint8Array): Uint8Array {
    return fromByteString(this.text + toByteString(key));
  }

  query(query: PointQuery | RangeQuery): PointQuery | RangeQuery {
    return typeof query === "string" ? this.text + query : this.range(query);
  }

  operation<Kind extends Request>(operation: Kind): Kind;
  operation(operation: Request): Request {
    return addPrefix(formatOf(operation.kind), operation, this);
  }

  result<Kind extends Result>(result: Kind): Kind;
  result(result: Result): Result {
    if (result.kind === "failed" || result.kind === "answer-gone") return result;
    return formatOf(result.kind).namespace?.removePrefix(result, this) ?? result;
  }

  rangeResult<Range extends RangeResult>(range: Range): Range {
    return { ...range, kvs: range.kvs.map((kv) => this.pair(kv)) };
  }

  range<Range extends KeyRange>(range: Range): Range {
    const { rangeEnd } = range;
    const key = this.key(range.key);
    if (rangeEnd.length === 0) return { ...range, key };
    const isEndless = rangeEnd.length === 1 && rangeEnd[0] === 0;
    return { ...range, key, rangeEnd: isEndless ? this.#end : this.key(rangeEnd) };
  }

  inner(key: Uint8Array): Uint8Array {
    return key.subarray(this.text.length);
  }

  pair(kv: KeyValue): KeyValue {
    return { ...kv, key: this.inner(kv.key) };
  }
}
