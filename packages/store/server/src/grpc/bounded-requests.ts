import type { MethodDefinition, ServiceDefinition } from "@grpc/grpc-js";
import { CLIENT_DEFINITION, checkParts, MessageForms, txnRequestSteps } from "@holdfast/protocol";
import { REQUEST_PARTS_MAX } from "@holdfast/protocol/commands";
import { isTooDeep } from "../decoder-texts.ts";
import { LargeTransaction } from "./large-transactions.ts";

/** A generated definition. It has the name of the request type, which the type of grpc-js lacks. */
type Method = MethodDefinition<object, object> & {
  readonly requestType: { readonly type: { readonly name: string } };
};

/** Each part of a transaction is two messages, one inside the other. */
export const MESSAGES_MAX: number = 2 * REQUEST_PARTS_MAX;
/** Allows 8 fields per message on average, as many as a range request with revision bounds has. */
const FIELDS_MAX: number = 8 * MESSAGES_MAX;
const LIMITS = { messagesMax: MESSAGES_MAX, fieldsMax: FIELDS_MAX };
/**
 * Shorter requests cannot reach the limits, because a message takes at least 2 bytes and a field at
 * least 1.
 */
const UNCHECKED_BYTES_MAX = 16_384;
/** The node decodes a transaction within these limits in one step, in about a millisecond. */
const ONE_STEP = { messagesMax: 256, fieldsMax: 2_048 };
const TOO_MANY_PARTS = `the request exceeds ${MESSAGES_MAX} messages or ${FIELDS_MAX} fields`;
const EMPTY_COMPARISON = Buffer.of(0x0a, 0);

export const TXN_PATH = "/etcdserverpb.KV/Txn";

/**
 * Prevents the decoding of requests with far too many messages or fields: see {@link checkParts}.
 */
export class BoundedRequests {
  readonly #forms = new MessageForms(CLIENT_DEFINITION);

  /** @param name the full name, such as `etcdserverpb.KV` */
  boundService(name: string, methods: ServiceDefinition): ServiceDefinition {
    const scope = name.slice(0, name.lastIndexOf("."));
    const bounded = Object.entries(methods).map(([method, definition]) => [
      method,
      this.#bounded(definition as Method, scope),
    ]);
    return Object.fromEntries(bounded) as ServiceDefinition;
  }

  /**
   * Lets `Txn` of a bounded KV service return a {@link LargeTransaction} if it cannot decode the
   * request in one step.
   */
  deferLargeTransactions(kv: ServiceDefinition): ServiceDefinition {
    const method = kv["Txn"] as Method;
    const fields = this.#forms.fieldsOf("TxnRequest", "etcdserverpb");
    const decode = method.requestDeserialize as Parameters<typeof txnRequestSteps>[1];
    function* steps(bytes: Buffer): Generator<void, object> {
      yield;
      const verdict = checkParts(bytes, fields, LIMITS);
      if (verdict === "too-many") return withTooManyParts(method);
      return verdict === "few" ? yield* txnRequestSteps(bytes, decode) : decode(bytes);
    }
    const requestDeserialize = (bytes: Buffer): object =>
      bytes.length > 2 * ONE_STEP.messagesMax && checkParts(bytes, fields, ONE_STEP) === "too-many"
        ? new LargeTransaction(steps(bytes), bytes.length)
        : decode(bytes);
    return { ...kv, Txn: { ...method, requestDeserialize } } as ServiceDefinition;
  }

  #bounded(method: Method, scope: string): Method {
    const { name } = method.requestType.type;
    const fields = this.#forms.fieldsOf(name, scope);
    const decode = name === "TxnRequest" ? decodeTxn : method.requestDeserialize;
    const requestDeserialize = (bytes: Buffer): object => {
      if (bytes.length <= UNCHECKED_BYTES_MAX) return decode(bytes);
      const verdict = checkParts(bytes, fields, LIMITS);
      // For an error of this function, the gRPC server sends its status for undecodable requests.
      if (verdict === "unreadable") throw new Error("the request cannot be read");
      return verdict === "few" ? decode(bytes) : withTooManyParts(method);
    };
    return { ...method, requestDeserialize };

    function decodeTxn(bytes: Buffer): object {
      try {
        return method.requestDeserialize(bytes);
      } catch (error) {
        if (!isTooDeep(error)) throw error;
        return tooManyComparisons(method);
      }
    }
  }
}

/**
 * Returns the request that replaces a transaction with too many parts.
 *
 * @throws Error for the requests of other methods
 */
function withTooManyParts(method: MethodDefinition<object, object>): object {
  if (method.path === TXN_PATH) return tooManyComparisons(method);
  throw new Error(TOO_MANY_PARTS);
}

/**
 * Encodes a request that is rejected like one with too many parts, also by a node to which it is
 * forwarded.
 */
export function encodeTooManyParts(method: MethodDefinition<object, object>): Buffer {
  if (method.path !== TXN_PATH) throw new Error(TOO_MANY_PARTS);
  return Buffer.alloc(2 * (MESSAGES_MAX + 1), EMPTY_COMPARISON);
}

/**
 * Replaces a transaction that has far too many parts or is nested too deeply. The replacement has
 * only empty comparisons (field 1 of `TxnRequest`), more than any limit, so the client gets etcd's
 * status for a transaction that is too long.
 */
function tooManyComparisons(method: MethodDefinition<object, object>): object {
  const txn = method.requestDeserialize(EMPTY_COMPARISON) as { readonly compare: object[] };
  return { ...txn, compare: new Array(REQUEST_PARTS_MAX + 1).fill(txn.compare[0]) };
}
