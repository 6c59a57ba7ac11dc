import { CLIENT_LIMITS, type Holdfast } from "@holdfast/client";
import { OrderLostError } from "./import-errors.ts";
import {
  bytesOf,
  type CopiedChange,
  OPERATION_BYTES,
  transactionsOf,
  writeTransaction,
} from "./write-changes.ts";

/** One operation. `send` returns the target's revision after it, if that is known. */
interface Write {
  readonly bytes: number;
  send(): Promise<number | undefined>;
}

/**
 * Writes changes at the revisions that they have in the source. If the target is past such a
 * revision, the changes get higher ones in the same order. Locks, elections and queues depend on
 * that order.
 *
 * A cluster applies the operations of a batch in order, but batches in any order. So the writer
 * sends only as much at a time as the SDK puts into one batch, and nobody else may write with its
 * client.
 */
export class OrderedWriter {
  readonly #target: Holdfast;

  constructor(target: Holdfast) {
    this.#target = target;
  }

  /** The changes must be sorted by their revisions. */
  async write(changes: Iterable<CopiedChange>): Promise<void> {
    const { batchOperationsMax, batchBytesMax } = CLIENT_LIMITS;
    const batch: Write[] = [];
    let bytes = 0;
    for (const write of this.#writesOf(changes)) {
      if (batch.length === batchOperationsMax || bytes + write.bytes > batchBytesMax) {
        await sendInOrder(batch.splice(0));
        bytes = 0;
      }
      batch.push(write);
      bytes += write.bytes;
    }
    await sendInOrder(batch);
  }

  *#writesOf(changes: Iterable<CopiedChange>): Generator<Write> {
    const target = this.#target;
    /** The writes so far take the target at least to this revision. */
    let reached = 0;
    for (const [revision, ofRevision] of byRevision(changes)) {
      if (reached < revision - 1) {
        yield { bytes: OPERATION_BYTES, send: () => target.raiseRevision(revision - 1) };
      }
      for (const part of transactionsOf(ofRevision)) {
        const bytes = part.reduce((sum, change) => sum + bytesOf(change), OPERATION_BYTES);
        yield { bytes, send: () => writeTransaction(target, part) };
      }
      // A deletion takes no revision if the target lacks the key.
      if (ofRevision.some(({ value }) => value !== undefined)) reached = revision;
    }
  }
}

/** Checks the order, because the SDK divides a batch for a node with a lower limit for requests. */
async function sendInOrder(batch: readonly Write[]): Promise<void> {
  let latest = 0;
  for (const revision of await Promise.all(batch.map((write) => write.send()))) {
    if (revision !== undefined && revision < latest) throw new OrderLostError();
    latest = revision ?? latest;
  }
}

function* byRevision(changes: Iterable<CopiedChange>): Generator<[number, CopiedChange[]]> {
  const group: CopiedChange[] = [];
  let revision = 0;
  for (const change of changes) {
    if (change.revision !== revision && group.length > 0) yield [revision, group.splice(0)];
    revision = change.revision;
    group.push(change);
  }
  if (group.length > 0) yield [revision, group];
}
