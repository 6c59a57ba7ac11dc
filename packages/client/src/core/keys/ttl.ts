import type { PointQuery, RangeQuery } from "@holdfast/protocol/commands";
import { isTemporary } from "../base/request-error.ts";
import type { CallOptions } from "../calls/call-options.ts";
import { entryOf } from "../calls/operation-response.ts";
import { Deadline } from "../calls/waiting.ts";
import type { PrefixedKeys } from "./prefixed-keys.ts";

const RETRY_MS = 50;

/** Reads a key, and then asks for its lease's remaining TTL. */
export async function readTtl(
  keys: PrefixedKeys,
  key: PointQuery | RangeQuery,
  options: CallOptions,
): Promise<number | undefined> {
  const { connection } = keys;
  const { timeoutMs = connection.timeoutMs } = options;
  const deadline = new Deadline(connection.deps.clock, { ...options, timeoutMs });
  for (;;) {
    const entry = await keys.read(key, deadline.remaining(), entryOf);
    if (entry === undefined || entry.lease === 0n) return undefined;
    const asked = connection
      .leaseSeconds(entry.lease)
      .catch((failure: unknown) => (isTemporary(failure) ? undefined : Promise.reject(failure)));
    await deadline.wait(Number.POSITIVE_INFINITY, Promise.allSettled([asked]));
    const seconds = await asked;
    if (seconds !== undefined) return seconds;
    // The next read finds a working node, or the key's new lease.
    await deadline.wait(RETRY_MS);
  }
}
