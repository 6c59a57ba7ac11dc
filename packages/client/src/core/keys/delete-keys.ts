import { type KeyValue, pointQuery } from "@holdfast/protocol/commands";
import { type Revision, toByteString } from "@holdfast/protocol/runtime";
import { detailsOf, hasCode, invalidArgument, RequestError } from "../base/request-error.ts";
import { same } from "../calls/call.ts";
import type { DeleteOptions } from "../calls/call-options.ts";
import { type DeleteSelector, type KeySpan, rangeOf, spanOf } from "../calls/key-selector.ts";
import { type DeleteResponse, deleteResponse } from "../calls/operation-response.ts";
import { toDelete } from "../calls/operations.ts";
import { checkDeletions } from "../functions/fence.ts";
import type { PrefixedKeys } from "./prefixed-keys.ts";
import { FIRST_PAGE_KEYS, keysAfterPage } from "./snapshot.ts";

/** Batch growth after a success. A rejection halves the batch. */
const STEP_GROWTH = 1.25;

export async function deleteAtomically(
  keys: PrefixedKeys,
  selector: DeleteSelector,
  options: DeleteOptions,
): Promise<DeleteResponse> {
  const deletion = toDelete(selector, options.previous ?? false, keys.prefixText);
  return await keys.write(deletion, options, deleteResponse);
}

/**
 * Deletes at least the keys that exist at the start. It only reads and deletes, so it works in a
 * full store. Its reads name no revision, so a compaction does not stop it.
 */
export async function deleteInBatches(
  keys: PrefixedKeys,
  selector: DeleteSelector,
  options: DeleteOptions,
): Promise<DeleteResponse> {
  if (options.previous === true)
    throw invalidArgument("a batched deletion cannot return the entries; list them first");
  const whole = toDelete(selector, false, keys.prefixText);
  checkDeletions(keys.fences, keys.prefix?.operation(whole) ?? whole);
  let rest = spanOf(whole);
  let [deleted, revision, startRevision, limit] = [0, 0, 0, FIRST_PAGE_KEYS];
  while (rest.from < rest.to) {
    try {
      const page = await keys.read(oldKeys(rest, startRevision, limit), options, same);
      startRevision ||= page.revision;
      revision ||= page.revision;
      if (page.kvs.length === 0) break;
      const step = spanOfPage(page.kvs);
      // A batch of one key spares a claim too.
      const response = await keys.write({ ...whole, ...rangeOf(step) }, options, deleteResponse);
      deleted += response.deleted;
      revision = response.revision;
      if (!page.more) break;
      rest = { from: step.to, to: rest.to };
      limit = Math.min(keysAfterPage(page.kvs), Math.ceil(limit * STEP_GROWTH));
    } catch (error) {
      if (limit === 1 || !hasCode(error, "TOO_MANY_KEYS", "ANSWER_TOO_LARGE", "REQUEST_TOO_LARGE"))
        throw interrupted(error, deleted);
      limit = Math.ceil(limit / 2);
    }
  }
  return { kind: "delete", revision, deleted, previous: [] };
}

/** Each batch passes a key from before the start, so no writer can prolong the deletion. */
function oldKeys(span: KeySpan, maxCreateRevision: Revision, limit: number) {
  const { key, rangeEnd } = rangeOf(span);
  return {
    ...pointQuery(key),
    rangeEnd,
    maxCreateRevision,
    limit,
    keysOnly: true,
    skipsCount: true,
  };
}

function spanOfPage(kvs: readonly KeyValue[]): KeySpan {
  const [first, last] = [kvs[0], kvs.at(-1)] as [KeyValue, KeyValue];
  return { from: toByteString(first.key), to: `${toByteString(last.key)}\0` };
}

function interrupted(failure: unknown, deleted: number): unknown {
  if (deleted === 0 || !(failure instanceof RequestError)) return failure;
  const message = `the deletion stopped after ${deleted} keys; retry it to delete the rest: ${failure.message}`;
  return new RequestError({ ...detailsOf(failure), message, outcome: "unknown", cause: failure });
}
