import { equalBytes } from "@holdfast/base";
import { bytesTarget, type FuzzTarget } from "@holdfast/base/fuzz";
import {
  type CommandBatch,
  decodeBatch,
  decodeBatchHeader,
  decodeQueries,
  decodeQueueResult,
  decodeRangeResults,
  decodeResults,
  encodeBatch,
  encodePointResultsSteps,
  encodeQueries,
  encodeQueueQuery,
  encodeQueueResult,
  encodeRangeResults,
  encodeResults,
  MalformedCommandError,
  type OperationResult,
} from "@holdfast/protocol/commands";
import {
  BATCHES,
  bytes,
  del,
  put,
  QUERIES,
  QUEUE_QUERIES,
  QUEUE_RESULTS,
  RANGE_RESULTS,
  RESULTS,
  range,
  sessionId,
  txn,
} from "@holdfast/protocol/samples";

const rejections = [MalformedCommandError];
const inputCount = 1_500;

/**
 * Results of a deletion and an addition inside a transaction, which the golden samples do not have.
 */
const DELETED: OperationResult = { kind: "delete-range", revision: 9, deleted: 0, prevKvs: [] };
const WITHIN: OperationResult = {
  kind: "txn",
  revision: 9,
  succeeded: true,
  responses: [DELETED, { kind: "put", revision: 9, prevKv: undefined, sum: -5 }],
};

const PAGE = range({ from: "k", limit: 2, skipsCount: true });

/** Every operation in both branches of a transaction, which the golden samples do not have. */
const BRANCH = [
  put("k"),
  put("n", "", { ttlSeconds: 60, amount: -2 }),
  del("k"),
  PAGE,
  txn([], []),
];
const BRANCHES: CommandBatch = {
  session: sessionId(1),
  firstSequence: 1,
  ackedBelow: 1,
  operations: [txn([], BRANCH, [...BRANCH, txn([], BRANCH, BRANCH)])],
};

const PAIR = { key: "k", value: bytes("v"), createRevision: 2, modRevision: 3, version: 1 };
const PAIRS = [{ ...PAIR, lease: 0n }, undefined, { ...PAIR, lease: 7n }];
const POINT_RESULTS = encodePointResultsSteps(9, PAIRS).next().value as Uint8Array;

/** `decodeBatchHeader` and `decodeBatch` must return the same header. */
function readBatch(bytes: Uint8Array): CommandBatch {
  const batch = decodeBatch(bytes);
  const header = decodeBatchHeader(bytes);
  const isSame =
    header !== undefined &&
    header.firstSequence === batch.firstSequence &&
    equalBytes(header.session, batch.session);
  if (!isSame) throw new Error("decodeBatchHeader and decodeBatch return different headers");
  return batch;
}

export const CODEC_TARGETS: readonly FuzzTarget[] = [
  bytesTarget({
    name: "command-batch",
    inputCount,
    rejections,
    examples: [...Object.values(BATCHES), BRANCHES].map(encodeBatch),
    read: readBatch,
    write: encodeBatch,
  }),
  bytesTarget({
    name: "queries",
    inputCount,
    rejections,
    examples: [
      ...[...Object.values(QUERIES), [PAGE.query], ["k", "key", "\0"]].map(encodeQueries),
      ...Object.values(QUEUE_QUERIES).map(encodeQueueQuery),
    ],
    read: decodeQueries,
    write: (queries) =>
      "of" in queries
        ? encodeQueueQuery(queries)
        : encodeQueries("kind" in queries ? queries.keys : queries),
  }),
  bytesTarget({
    name: "results",
    inputCount,
    rejections,
    examples: [...Object.values(RESULTS), [WITHIN]].map(encodeResults),
    read: decodeResults,
    write: encodeResults,
  }),
  bytesTarget({
    name: "range-results",
    inputCount,
    rejections,
    examples: [...Object.values(RANGE_RESULTS).map(encodeRangeResults), POINT_RESULTS],
    read: decodeRangeResults,
    write: encodeRangeResults,
  }),
  bytesTarget({
    name: "queue-result",
    inputCount,
    rejections,
    examples: Object.values(QUEUE_RESULTS).map(encodeQueueResult),
    read: decodeQueueResult,
    write: encodeQueueResult,
  }),
];
