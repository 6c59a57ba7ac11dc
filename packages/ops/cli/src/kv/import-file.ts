import { createReadStream } from "node:fs";
import { type FileHandle, mkdtemp, open, rm, stat, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { countOf } from "@holdfast/base";
import type { Holdfast } from "@holdfast/client";
import { EXIT } from "../exit-codes.ts";
import type { GlobalOptions } from "../global-options.ts";
import { transactionsOf, writeTransaction } from "../import/write-changes.ts";
import { onDisk } from "../snapshot/local-file.ts";
import { keyProgress } from "../snapshot/progress-bar.ts";
import { type Terminal, write } from "../terminal.ts";
import { UsageError } from "../usage-error.ts";
import { withStore } from "../with-client.ts";
import { batchesOf } from "./batches.ts";
import { type NumberedRecord, readRecords } from "./read-records.ts";

export interface ImportFileOptions extends GlobalOptions {
  readonly dryRun?: boolean | undefined;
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
  const keys = await withSeekable(terminal, path, async (file) => {
    const records = () => readRecords(chunksOf(file, path));
    let total = 0;
    for await (const _record of records()) total++;
    if (options.dryRun !== true)
      await withStore(terminal, options, (store) =>
        writeRecords(terminal, store, records(), total),
      );
    return total;
  });
  const text = `${options.dryRun === true ? "would import" : "imported"} ${countOf(keys, "key")}`;
  await write(terminal.out, `${options.output === "json" ? JSON.stringify({ keys }) : text}\n`);
  return EXIT.ok;
}

async function writeRecords(
  terminal: Terminal,
  store: Holdfast,
  records: AsyncIterable<NumberedRecord>,
  total: number,
): Promise<void> {
  const bar = keyProgress(terminal, "importing");
  let [written, line] = [0, 0];
  try {
    for await (const batch of batchesOf(records, ({ key }) => key)) {
      const puts = batch.map((record) => ({ ...record, revision: record.line, lease: 0n }));
      // One transaction at a time, so that the last line of a duplicate key wins.
      for (const transaction of transactionsOf(puts)) {
        await writeTransaction(store, transaction);
        written += transaction.length;
        line = transaction.at(-1)?.revision ?? line;
        bar.update(written, total);
      }
    }
  } finally {
    bar.stop();
    if (written > 0 && written < total)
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
  for (let position = 0; ; ) {
    const buffer = Buffer.allocUnsafe(CHUNK_BYTES);
    const { bytesRead } = await onDisk(path, () => file.read(buffer, 0, CHUNK_BYTES, position));
    if (bytesRead === 0) return;
    position += bytesRead;
    yield buffer.subarray(0, bytesRead);
  }
}
