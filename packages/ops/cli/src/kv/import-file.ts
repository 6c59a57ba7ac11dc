import { createReadStream } from "node:fs";
import { type FileHandle, mkdtemp, open, rm, stat, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { countOf, equalBytes } from "@holdfast/base";
import type { Holdfast } from "@holdfast/client";
import { EXIT } from "../exit-codes.ts";
import type { GlobalOptions } from "../global-options.ts";
import { transactionsOf, writeIfUnchanged, writeTransaction } from "../import/write-changes.ts";
import { type Confirmation, confirmPrefixes } from "../key-arguments.ts";
import { onDisk } from "../snapshot/local-file.ts";
import { keyProgress } from "../snapshot/progress-bar.ts";
import { type Terminal, write } from "../terminal.ts";
import { UsageError } from "../usage-error.ts";
import { withStore } from "../with-client.ts";
import { batchesOf } from "./batches.ts";
import { type NumberedRecord, readRecords } from "./read-records.ts";

export interface ImportFileOptions extends GlobalOptions, Confirmation {
  readonly ifAbsent?: boolean | undefined;
  readonly skipLeased?: boolean | undefined;
  readonly prefix?: string | undefined;
  readonly into?: string | undefined;
}

/** JSON output omits all counts of 0 but the first. */
interface Counts {
  keys: number;
  existing?: number;
  expired?: number;
  leased?: number;
  withFlags?: number;
}

/** The keys that were not written, by the reason. */
interface LeftOut {
  existing: number;
  expired: number;
}

const CHUNK_BYTES = 64 * 1024;

/** Validates a whole key export, and then writes its keys in file order. `-` is standard input. */
export async function importFile(
  terminal: Terminal,
  path: string,
  options: ImportFileOptions,
): Promise<number> {
  if (path === "-" && terminal.input.isTTY === true)
    throw new UsageError("- reads standard input: pipe an export into this command");
  confirmPrefixes(options);
  const counts: Counts = { keys: 0 };
  await withSeekable(terminal, path, async (file) => {
    const records = () => selected(readRecords(chunksOf(file, path)), options);
    let left: LeftOut = { existing: 0, expired: 0 };
    for await (const record of records()) {
      add(counts, record.isLeased ? "leased" : "keys", 1);
      add(counts, "withFlags", record.hadFlags ? 1 : 0);
      if (hasExpired(withTtl(record))) left.expired += 1;
    }
    checkLeased(counts, options);
    if (options.dryRun !== true) {
      left = await withStore(terminal, options, (store) =>
        writeRecords(terminal, store, records(), { ...options, total: counts.keys }),
      );
    }
    add(counts, "existing", left.existing);
    add(counts, "expired", left.expired);
    counts.keys -= left.existing + left.expired;
  });
  const text = options.output === "json" ? JSON.stringify(counts) : describe(counts, options);
  await write(terminal.out, `${text}\n`);
  return EXIT.ok;
}

function checkLeased({ leased }: Counts, { skipLeased }: ImportFileOptions): void {
  if (leased === undefined || skipLeased === true) return;
  throw new UsageError(
    `the file has ${countOf(leased, "leased key")} with an unknown TTL; use holdfast kv export or cluster import, which keep TTLs, or add --skip-leased to import the others`,
  );
}

function add(counts: Counts, name: keyof Counts, amount: number): void {
  if (amount > 0) counts[name] = (counts[name] ?? 0) + amount;
}

function describe(
  { keys, existing, expired, leased, withFlags }: Counts,
  { dryRun, ifAbsent }: ImportFileOptions,
): string {
  return [
    `${dryRun === true ? `would import${ifAbsent === true ? " up to" : ""}` : "imported"} ${countOf(keys, "key")}`,
    existing && `kept ${countOf(existing, "existing key")}`,
    expired && `skipped ${countOf(expired, "expired key")}`,
    leased && `skipped ${countOf(leased, "leased key")} with an unknown TTL`,
    withFlags && `dropped the Consul flags of ${countOf(withFlags, "key")}`,
  ]
    .filter(Boolean)
    .join("; ");
}

/** Yields the records with the prefix, which it replaces. */
async function* selected(
  records: AsyncIterable<NumberedRecord>,
  { prefix = "", into = prefix }: ImportFileOptions,
): AsyncGenerator<NumberedRecord> {
  const [from, to] = [Buffer.from(prefix), Buffer.from(into)];
  for await (const record of records) {
    if (!equalBytes(record.key.subarray(0, from.length), from)) continue;
    const key = Buffer.concat([to, record.key.subarray(from.length)]);
    if (key.length === 0)
      throw new UsageError("the file has a key that equals --prefix, so --into must not be empty");
    yield { ...record, key };
  }
}

/** Converts a deadline into the TTL that remains now. */
function withTtl(record: NumberedRecord): NumberedRecord {
  if (record.expiresAt === undefined) return record;
  return { ...record, ttlSeconds: Math.ceil((record.expiresAt - Date.now()) / 1000) };
}

function hasExpired({ ttlSeconds }: NumberedRecord): boolean {
  return ttlSeconds !== undefined && ttlSeconds <= 0;
}

async function writeRecords(
  terminal: Terminal,
  store: Holdfast,
  records: AsyncIterable<NumberedRecord>,
  { total, ifAbsent }: ImportFileOptions & { readonly total: number },
): Promise<LeftOut> {
  const bar = keyProgress(terminal, "importing");
  let [written, line, existing, expired] = [0, 0, 0, 0];
  try {
    for await (const batch of batchesOf(records, ({ key }) => key)) {
      // Without its lease, a lock or a service registration would never end.
      const timed = batch.filter(({ isLeased }) => !isLeased).map(withTtl);
      expired += timed.filter(hasExpired).length;
      const puts = timed
        .filter((record) => !hasExpired(record))
        .map((record) => ({ ...record, revision: record.line, lease: 0n }));
      // One transaction at a time, so that the last line of a duplicate key wins.
      for (const transaction of transactionsOf(puts)) {
        if (ifAbsent === true)
          existing += (await writeIfUnchanged(store, transaction)).filter((isNew) => !isNew).length;
        else await writeTransaction(store, transaction);
        written += transaction.length;
        line = transaction.at(-1)?.revision ?? line;
        bar.update(written + expired, total);
      }
    }
    return { existing, expired };
  } finally {
    bar.stop();
    if (written > 0 && written + expired < total)
      await write(
        terminal.err,
        `imported ${written} of ${total} keys, up to line ${line}; the import is safe to retry\n`,
      );
  }
}

/** An import reads its input twice, so a pipe is spooled to a temporary file. */
async function withSeekable<Result>(
  terminal: Terminal,
  path: string,
  use: (file: FileHandle) => Promise<Result>,
): Promise<Result> {
  if (path !== "-" && (await onDisk(path, () => stat(path))).isFile()) {
    const file = await onDisk(path, () => open(path));
    return use(file).finally(() => file.close());
  }
  const directory = await onDisk(tmpdir(), () => mkdtemp(join(tmpdir(), "holdfast-import-")));
  const spool = join(directory, "keys.jsonl");
  try {
    await onDisk(path === "-" ? spool : path, () =>
      writeFile(spool, path === "-" ? terminal.input : createReadStream(path)),
    );
    return await withSeekable(terminal, spool, use);
  } finally {
    await rm(directory, { recursive: true, force: true });
  }
}

async function* chunksOf(file: FileHandle, path: string): AsyncGenerator<Uint8Array> {
  for (let position = 0; ;) {
    const buffer = Buffer.allocUnsafe(CHUNK_BYTES);
    const { bytesRead } = await onDisk(path, () => file.read(buffer, 0, CHUNK_BYTES, position));
    if (bytesRead === 0) return;
    position += bytesRead;
    yield buffer.subarray(0, bytesRead);
  }
}
