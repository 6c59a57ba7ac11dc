import {
  FORCED_COMPACTION_CODES,
  HoldfastError,
  type Problem,
  problemText,
  withCode,
} from "@holdfast/base";

/** The command has already failed, so it waits only briefly for the cause, in ms. */
const DESCRIBE_MS = 2_000;

/** The revision was compacted to free up space, not because of its age. */
class ForcedCompactionError extends HoldfastError {
  readonly code = "COMPACTED";
  readonly outcome = "not-applied";

  constructor(compaction: Problem) {
    super(`the requested revision was compacted: ${problemText(compaction)}`);
  }
}

/**
 * Asks the nodes whether a lack of space forced the last compaction. Returns an error with that
 * cause, or else `failure`.
 */
export async function explainCompaction(
  failure: unknown,
  endpoints: readonly string[],
): Promise<unknown> {
  const { AdminEndpoint } = await import("@holdfast/client");
  const forced = endpoints.map(async (endpoint) => {
    using admin = new AdminEndpoint(endpoint);
    const node = await admin.describe({ timeoutMs: DESCRIBE_MS }).catch(() => undefined);
    return withCode(node?.forcedCompactions, ...FORCED_COMPACTION_CODES).filter(
      ({ keyspace }) => keyspace === (node?.keyspace ?? "default"),
    );
  });
  const [latest] = (await Promise.all(forced)).flat().sort((a, b) => b.revision - a.revision);
  return latest === undefined ? failure : new ForcedCompactionError(latest);
}
