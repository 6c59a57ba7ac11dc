import { setTimeout as pause } from "node:timers/promises";
import { type AccessOptions, connect, type Holdfast, type RangeResponse } from "@holdfast/client";
import { keyProgress } from "../snapshot/progress-bar.ts";
import { listenForStopSignal, untilAborted } from "../stop-signals.ts";
import { type Terminal, write } from "../terminal.ts";
import { EtcdReader } from "./etcd-reader.ts";
import {
  hasCode,
  KeyMismatchError,
  KeysExistError,
  RootRequiredError,
  SourceError,
} from "./import-errors.ts";
import { KeyCopier } from "./key-copier.ts";
import { digestOf, type KeysAt } from "./key-digest.ts";
import { KeySorter } from "./key-sorter.ts";
import { LeaseCopies } from "./lease-copies.ts";
import { OrderedWriter } from "./ordered-writer.ts";
import { SourceChanges } from "./source-changes.ts";
import { SourceDeadlines } from "./source-deadlines.ts";

/** Timeout of a write, in ms. An import continues after a short outage of the cluster. */
const WRITE_MS = 60_000;
/** How long the last changes may take after a stop signal, in ms. */
const CATCH_UP_MS: number = 30_000;
const COMPARE_AGAIN_MS = 500;
/**
 * The target continues this far above the source, because a client may see some more revisions
 * there before it moves.
 */
const REVISION_MARGIN = 1_000_000;

export interface Import {
  readonly source: { readonly addresses: readonly string[]; readonly access: AccessOptions };
  readonly target: { readonly addresses: readonly string[]; readonly timeoutMs: number };
  readonly prefix: string;
  /** Continues with the changes of the source until a stop signal. */
  readonly follow: boolean;
  /**
   * Called when both clusters have the same keys: after the copy, and again after the last change.
   */
  copied(keys: KeysAt): Promise<void>;
}

/** Copies keys and leases from a cluster with etcd's API to this one. */
export async function importKeys(
  terminal: Terminal,
  { source, target, prefix, follow, copied }: Import,
): Promise<void> {
  const options = { timeoutMs: target.timeoutMs, callTimeoutMs: WRITE_MS };
  await using store = await connect(target.addresses, options);
  await checkTarget(store, prefix, target.timeoutMs);
  using from = new EtcdReader(
    source.addresses,
    source.access,
    (failure) => new SourceError(failure),
  );
  await from.detectKine();
  // This makes the client drop advertised addresses that lead to another cluster, such as the
  // source.
  await store.status({ timeoutMs: target.timeoutMs });
  using to = new EtcdReader(store.endpoints);
  // The writer needs its client for itself.
  await using leaseStore = await connect(target.addresses, options);
  await using leases = new LeaseCopies(from, leaseStore);
  const copier = new KeyCopier(new OrderedWriter(store), leases, new SourceDeadlines(from));

  // A lease without keys belongs to no prefix.
  if (prefix === "") await leases.copyAll();
  let keys = await copySnapshot(terminal, copier, from.pages(prefix));
  const found = await withProgress(terminal, "comparing", (progress) =>
    digestOf(to, prefix, progress),
  );
  if (!keys.digest.equals(found.digest)) throw new KeyMismatchError(keys.digest, found.digest);

  if (follow) {
    await startHistoryAt(store, keys.revision);
    leases.followEnds();
    using changes = new SourceChanges(source, prefix, keys.revision);
    const copying = copier.copyChanges(changes, from);
    await untilStopped(terminal, copying, () => copied(keys));
    if (prefix === "") await leases.copyAll();
    await leases.findEnded();
    keys = await whileCopying(copying, untilEqual(from, to, prefix, copier));
    changes.close();
    await copying;
    await leases.revokeEnded();
  }
  const latest = follow ? keys.revision : await from.revision(prefix);
  await startHistoryAt(store, latest + REVISION_MARGIN);
  await copied(keys);
}

/** Fails before the first write if the import could not finish. */
async function checkTarget(store: Holdfast, prefix: string, timeoutMs: number): Promise<void> {
  const { count } = await store.range({ prefix }, { countOnly: true });
  if (count > 0) throw new KeysExistError(count, prefix);
  await store.raiseRevision(0, { timeoutMs }).catch((failure: unknown) => {
    throw hasCode(failure, "PERMISSION_DENIED") ? new RootRequiredError(failure) : failure;
  });
}

async function copySnapshot(
  terminal: Terminal,
  copier: KeyCopier,
  pages: AsyncIterable<RangeResponse>,
): Promise<KeysAt> {
  using sorter = new KeySorter();
  const keys = await withProgress(terminal, "reading", (progress) =>
    copier.read(pages, sorter, progress),
  );
  await withProgress(terminal, "copying", (progress) => copier.copySorted(sorter, progress));
  return keys;
}

/**
 * Raises the revision and compacts the history, which lacks the source's older values and its
 * deletions.
 */
async function startHistoryAt(store: Holdfast, revision: number): Promise<void> {
  await store.compact(await store.raiseRevision(revision)).catch((failure: unknown) => {
    if (!hasCode(failure, "COMPACTED")) throw failure;
  });
}

async function withProgress<Result>(
  terminal: Terminal,
  title: string,
  work: (progress: (keys: number, ofKeys: number) => void) => Promise<Result>,
): Promise<Result> {
  using bar = keyProgress(terminal, title);
  return await work((...at) => bar.update(...at));
}

/** Calls `listening` as soon as a stop signal no longer ends the process. */
async function untilStopped(
  terminal: Terminal,
  copying: Promise<void>,
  listening: () => Promise<void>,
): Promise<void> {
  using stop = listenForStopSignal();
  const hint = "mirroring further changes; stop the source's clients, then press Ctrl-C\n";
  const told = listening().then(() => write(terminal.err, hint));
  await whileCopying(copying, Promise.all([told, untilAborted(stop.signal)]));
}

/** Waits for `work`, and fails if the copying of changes ends before. */
function whileCopying<Result>(copying: Promise<void>, work: Promise<Result>): Promise<Result> {
  const ended = copying.then((): never => {
    throw new Error("the source watch was terminated");
  });
  return Promise.race([work, ended]);
}

/**
 * Compares the clusters until they have the same keys, because the last changes may still be on
 * their way.
 */
async function untilEqual(
  from: EtcdReader,
  to: EtcdReader,
  prefix: string,
  copier: KeyCopier,
): Promise<KeysAt> {
  const giveUpAt = performance.now() + CATCH_UP_MS;
  for (;;) {
    const [keys, found] = await Promise.all([digestOf(from, prefix), digestOf(to, prefix)]);
    // A put may change only the lease of a key or its place in a queue, which the digests do not
    // show.
    if (keys.digest.equals(found.digest) && copier.revision >= keys.lastPut) return keys;
    if (performance.now() > giveUpAt) throw new KeyMismatchError(keys.digest, found.digest);
    await pause(COMPARE_AGAIN_MS);
  }
}
