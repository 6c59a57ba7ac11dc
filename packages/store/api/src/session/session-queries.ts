import type { Steps } from "@holdfast/base";
import {
  declaredQueries,
  decodeQueries,
  encodeRangeResultsSteps,
  type RangeOutcome,
  type RangeQuery,
  validateQuery,
} from "@holdfast/protocol/commands";
import type { ReadPoint } from "@holdfast/replica";
import {
  pointReadsSteps,
  type Read,
  type ResponseBudget,
  type RowLayout,
  rangeSteps,
} from "@holdfast/state-machine";
import { type SessionLimits, SessionRejectedError } from "./session-messages.ts";

/**
 * Decodes and checks the queries of a request. Returns what they read, and the computation that
 * answers all of them from one view of the state.
 *
 * @throws {SessionRejectedError}
 * @throws {import("@holdfast/protocol/commands").MalformedCommandError}
 */
export function prepareQueries(
  bytes: Uint8Array,
  layout: RowLayout,
  { queriesMax }: SessionLimits,
): {
  readonly read: Read;
  readonly answer: (point: ReadPoint, budget: ResponseBudget) => Steps<Uint8Array>;
} {
  const declared = declaredQueries(bytes);
  if (declared > queriesMax) {
    throw new SessionRejectedError(
      "TOO_MANY_QUERIES",
      `a request contains ${declared} queries; the limit is ${queriesMax}`,
    );
  }
  const queries = decodeQueries(bytes, { queriesMax });
  if ("kind" in queries) {
    return {
      read: queries,
      answer: (point, budget) => pointReadsSteps(queries.keys, point, layout, budget),
    };
  }
  for (const [at, query] of queries.entries()) {
    const rejection = validateQuery(query);
    if (rejection !== undefined) {
      throw new SessionRejectedError("INVALID_REQUEST", `query ${at}: ${rejection.message}`);
    }
  }
  return {
    read: queries,
    answer: (point, budget) => serveQueries(queries, point, layout, budget),
  };
}

/** @throws {import("@holdfast/state-machine").ResponseTooLargeError} */
function* serveQueries(
  queries: readonly RangeQuery[],
  point: ReadPoint,
  layout: RowLayout,
  budget: ResponseBudget,
): Steps<Uint8Array> {
  const responses: RangeOutcome[] = [];
  for (const query of queries) {
    responses.push(yield* rangeSteps(query, point, layout, budget));
  }
  return yield* encodeRangeResultsSteps(responses);
}
