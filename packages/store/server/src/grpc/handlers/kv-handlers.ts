import { type ServiceDefinition, status } from "@grpc/grpc-js";
import { rangeStreamRejection } from "@holdfast/api";
import { assert } from "@holdfast/base";
import type { StreamedResponse } from "@holdfast/grpc-http2";
import {
  decodeCompaction,
  decodeDeleteRange,
  decodePut,
  decodeRange,
  decodeTxn,
  encodeDeleteRange,
  encodeHeader,
  encodeKeyValue,
  encodePut,
  encodeRange,
  encodeTxn,
  isSerializableTxn,
  type KVHandlers,
  statusOfRejection,
  statusOfResult,
  type WireHeader,
  type WireRangeStreamResponse,
} from "@holdfast/protocol";
import {
  isReadRejection,
  type OperationResult,
  type RangeOutcome,
  type ReadRejection,
} from "@holdfast/protocol/commands";
import { isReadOnlyTxn } from "@holdfast/state-machine";
import type { ClientServices } from "../../client-services.ts";
import type { Counted, Methods } from "../counted-methods.ts";
import { isLarge, LargeKvResponse } from "../large-kv-responses.ts";
import { RejectedCallError, serverStream } from "../server-stream.ts";
import { StreamedRanges } from "../streamed-ranges.ts";
import { unaryCall } from "../unary-call.ts";
import type { WriteResponses } from "../write-responses.ts";

/** etcdserverpb.KV. The serializers of `service` encode large responses. */
export function kvHandlers(
  services: ClientServices,
  service: ServiceDefinition,
): Methods<KVHandlers> {
  const { executor, headers } = services;
  const header = (revision: number): WireHeader => encodeHeader(headers.at(revision));
  const { encodeReadsIfLarge, encodeResultIfLarge } = encodersOfLarge(
    service,
    header,
    services.edge.writeResponses,
  );
  return {
    Range: rangeCall(services, service),
    RangeStream: rangeStreamCall(services),
    Put: unaryCall({
      serve: (request, context) => executor.run(decodePut(request), context),
      rejection: statusOfResult,
      encode: (result) => {
        assert(result.kind === "put", "the result of a put is a put");
        return encodePut(header(result.revision), result);
      },
    }),
    DeleteRange: unaryCall({
      serve: (request, context) => {
        const result = executor.run(decodeDeleteRange(request), context);
        return result instanceof Promise
          ? result.then<OperationResult | Buffer>(encodeResultIfLarge)
          : result;
      },
      rejection: statusOfResult,
      encode: (result) => {
        assert(result.kind === "delete-range", "the result of a deletion is a deletion");
        return encodeDeleteRange(header(result.revision), result);
      },
    }),
    Txn: unaryCall({
      serve: (request, context) => {
        const serializable = isSerializableTxn(request);
        const txn = decodeTxn(request);
        const result = executor.run(txn, { ...context, serializable });
        const encode = isReadOnlyTxn(txn) ? encodeReadsIfLarge : encodeResultIfLarge;
        return result instanceof Promise
          ? result.then<OperationResult | ReadRejection | Buffer>(encode)
          : result;
      },
      rejection: statusOfResult,
      encode: (result) => {
        assert(result.kind === "txn", "the result of a transaction is a transaction");
        return encodeTxn(header(result.revision), result);
      },
    }),
    Compact: unaryCall({
      serve: (request, context) =>
        executor.run({ ...decodeCompaction(request), physical: request.physical }, context),
      rejection: statusOfResult,
      encode: (result) => {
        assert(result.kind === "compact", "the result of a compaction is a compaction");
        return { header: header(result.revision) };
      },
    }),
  };
}

/**
 * Range: a small response is encoded at once, a large one in slices, and one that is too large for
 * memory while it is sent.
 */
function rangeCall(
  services: ClientServices,
  service: ServiceDefinition,
): Counted<KVHandlers["Range"]> {
  const { executor, headers } = services;
  const large = new LargeKvResponse(service);
  const streamed = new StreamedRanges(services, service);
  const encodeIfLarge = (answer: RangeOutcome): RangeOutcome | Promise<Buffer> =>
    isReadRejection(answer) || !isLarge(answer)
      ? answer
      : large.range(encodeHeader(headers.at(answer.revision)), answer);
  return unaryCall({
    serve: (request, context) => {
      const query = decodeRange(request);
      const read = { ...context, serializable: request.serializable };
      const found = executor.run({ kind: "range", query }, read);
      if (!(found instanceof Promise)) return found;
      return found.then<RangeOutcome | Buffer, StreamedResponse | ReadRejection>(
        encodeIfLarge,
        (failure) => streamed.insteadOf(failure, query, read),
      );
    },
    rejection: statusOfResult,
    encode: (range) => {
      assert(!("kind" in range), "the result of a range is a range");
      return encodeRange(encodeHeader(headers.at(range.revision)), range);
    },
  });
}

/** Returns functions that encode a large result in parts, and return a small one unchanged. */
function encodersOfLarge(
  service: ServiceDefinition,
  header: (revision: number) => WireHeader,
  writes: WriteResponses,
) {
  const large = new LargeKvResponse(service);
  return {
    encodeReadsIfLarge: (result: OperationResult | ReadRejection) =>
      result.kind === "txn" && isLarge(result)
        ? large.txn(header(result.revision), result)
        : result,
    encodeResultIfLarge: <Result extends OperationResult | ReadRejection>(
      result: Result,
    ): Result | OperationResult | Promise<Buffer> => {
      if (result.kind === "txn" && isLarge(result)) {
        return writes.encode(result, () => large.txn(header(result.revision), result));
      }
      if (result.kind === "delete-range" && isLarge(result)) {
        return writes.encode(result, () => large.deleteRange(header(result.revision), result));
      }
      return result;
    },
  };
}

/**
 * RangeStream: a range of any size, in chunks. The last chunk has the header, `more` and `count`,
 * so that all chunks together are the response of Range.
 */
function rangeStreamCall({
  executor,
  headers,
}: ClientServices): Counted<KVHandlers["RangeStream"]> {
  return serverStream(async function* (request, context) {
    const query = decodeRange(request);
    const reason = rangeStreamRejection(query);
    if (reason !== undefined) {
      throw new RejectedCallError({ code: status.UNIMPLEMENTED, details: reason });
    }
    const { serializable } = request;
    const chunks = executor.stream(query, { ...context, serializable });
    if ("kind" in chunks) throw new RejectedCallError(statusOfRejection(chunks));
    for await (const chunk of chunks) {
      if ("kind" in chunk) throw new RejectedCallError(statusOfRejection(chunk));
      const { kvs, end } = chunk;
      const range_response =
        end === undefined
          ? { kvs: kvs.map(encodeKeyValue) }
          : encodeRange(encodeHeader(headers.at(end.revision)), { ...end, kvs });
      yield { range_response } satisfies WireRangeStreamResponse;
    }
  });
}
