import { assert, type FeatureLevel, type Revision } from "@holdfast/base";
import { MalformedCommandError, type MessageField, wholeNumber } from "./codec/message-codec.ts";
import { countAt, type Fields } from "./codec/message-fields.ts";
import type { KeyValue, RangeQuery } from "./query.ts";
import type { RequestRejectionReason } from "./rejection.ts";
import type { OperationLimits } from "./validate/operation-limits.ts";

/** All that clients and nodes know about one kind of operation, apart from its effect. */
export interface OperationFormat<Request, Result> {
  /** No node proposes the operation before all members read this level (decision 20). */
  readonly level: FeatureLevel;
  /** The first field of the encoded operation; see docs/reference/formats/commands.md. */
  readonly tag: number;
  encode(tag: number, operation: Request): MessageField[];
  /**
   * The state machine applies whatever this function accepts, even if `validate` rejects it.
   *
   * @throws MalformedCommandError
   */
  decode(fields: Fields): Request;
  /** Why a client may not propose the operation, whatever the state is. */
  validate(operation: Request, limits: OperationLimits): RequestRejectionReason | undefined;
  /** What the operation adds to `OPERATION_OVERHEAD_BYTES`, such as its keys and values. */
  bytes(operation: Request): number;
  readonly result: ResultFormat<Result>;
  /** `undefined` if the namespaces of the SDK reject the operation. */
  readonly namespace:
    | {
        addPrefix(operation: Request, prefix: Prefix): Request;
        removePrefix(result: Result, prefix: Prefix): Result;
      }
    | undefined;
}

/** An encoded result has two to four fields. Its tag is independent of the operation's tag. */
export interface ResultFormat<Result> {
  readonly tag: number;
  /** The tags of other forms that `decode` reads. */
  readonly otherTags?: readonly number[];
  encode(tag: number, result: Result): MessageField[];
  /** @throws MalformedCommandError */
  decode(fields: Fields): Result;
  /** What the result adds to `RESULT_OVERHEAD_BYTES`. It must never change, see `resultBytes`. */
  bytes(result: Result): number;
}

export const RESULT_OVERHEAD_BYTES = 16;

/** The key prefix of a namespace. `key` and `range` add it, and `inner` and `pair` remove it. */
export interface Prefix {
  key(key: Uint8Array): Uint8Array;
  range<Range extends Pick<RangeQuery, "key" | "rangeEnd">>(range: Range): Range;
  inner(key: Uint8Array): Uint8Array;
  pair(kv: KeyValue): KeyValue;
}

/** A table that needs the matching format for each kind of a union. */
export type Formats<Request extends { readonly kind: string }, Result> = {
  readonly [One in Request as One["kind"]]: OperationFormat<
    One,
    Extract<Result, Pick<One, "kind">>
  >;
};

export interface RevisionResult<Kind extends string> {
  readonly kind: Kind;
  readonly revision: Revision;
}

/** The format of a result that has only a revision. */
export function revisionResult<Kind extends string>(
  kind: Kind,
  tag: number,
): ResultFormat<RevisionResult<Kind>> {
  return {
    tag,
    encode: (_, { revision }) => [tag, wholeNumber(revision)],
    decode: (fields) => ({ kind, revision: countAt(fields, 1, "revision") }),
    bytes: () => 0,
  };
}

/** Returns a function that decodes fields with the format that their tag names. */
export function decoderOf<Value>(
  formats: readonly Pick<ResultFormat<Value>, "tag" | "otherTags" | "decode">[],
  unknownTag: string,
): (fields: Fields) => Value {
  const decoders: ((fields: Fields) => Value)[] = [];
  for (const { tag, otherTags = [], decode } of formats) {
    for (const one of [tag, ...otherTags]) {
      assert(!(one in decoders), `two formats have the tag ${one}`);
      decoders[one] = decode;
    }
  }
  return (fields) => {
    const tag = fields[0];
    const decode = typeof tag === "number" ? decoders[tag] : undefined;
    if (decode !== undefined) return decode(fields);
    throw new MalformedCommandError(`kind: ${unknownTag} ${String(tag)}`);
  };
}

/** @throws TypeError if namespaces reject the operation */
export function addPrefix<Request extends { readonly kind: string }>(
  { namespace }: OperationFormat<Request, unknown>,
  operation: Request,
  prefix: Prefix,
): Request {
  if (namespace !== undefined) return namespace.addPrefix(operation, prefix);
  throw new TypeError(`operation ${operation.kind} is not supported in a namespace`);
}
