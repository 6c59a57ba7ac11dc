import { readdir } from "node:fs/promises";
import { join } from "node:path";
import { codeOf } from "@holdfast/base";
import { CorruptFileError } from "../files/corrupt-file-error.ts";
import { checkLevelLogs } from "./level-logs.ts";
import { LevelManifest } from "./level-manifest.ts";
import { checkLevelTable, type TableThrottle } from "./level-table.ts";

/**
 * Fails if any row of a LevelDB directory is corrupted or missing. Call it before LevelDB opens the
 * directory: LevelDB skips corrupted rows without an error, and treats a directory without
 * `CURRENT` as a new one.
 *
 * @throws {CorruptFileError} or the system's
 * error.
 */
export async function checkLevelFiles(directory: string): Promise<void> {
  const names = new Set(await readdir(directory).catch(emptyIfMissing));
  const manifest = await LevelManifest.read(directory);
  if (manifest === undefined) {
    const rows = [...names].find((name) => /\.(ldb|sst)$|^0*[1-9]\d*\.log$/.test(name));
    if (rows === undefined) return;
    throw new CorruptFileError("missing", `the file is missing, although ${rows} exists`, {
      file: join(directory, "CURRENT"),
    });
  }
  // This detects a truncated manifest: LevelDB removes a log only after the manifest names a later
  // one.
  if (manifest.log > 0 && !names.has(fileName(manifest.log, "log"))) {
    throw CorruptFileError.missing(join(directory, fileName(manifest.log, "log")));
  }
  await checkLevelLogs(directory);
  for (const number of manifest.tables.keys())
    await checkTable(directory, names, number, yieldTurn);
}

/**
 * Verifies the tables while LevelDB uses them, at the caller's pace. Skips tables that LevelDB
 * removes during the check.
 *
 * @throws {Error} as {@link checkLevelFiles}.
 */
export async function checkLevelTablesInUse(directory: string, pace: TableThrottle): Promise<void> {
  // The manifest is read first: the tables in it are complete and never change. LevelDB may still
  // be writing the others, and name them in the manifest a moment later.
  const tables = (await LevelManifest.read(directory))?.tables;
  const names = new Set(await readdir(directory));
  await checkNoTableIsMissing(directory, tables?.keys() ?? [], names);
  for (const name of names) {
    if (!/^\d+\.(ldb|sst)$/.test(name) || tables?.has(Number.parseInt(name, 10)) !== true) continue;
    await checkLevelTable(join(directory, name), pace).catch((failure: unknown) => {
      if (codeOf(failure) !== "ENOENT") throw failure;
    });
  }
}

async function checkNoTableIsMissing(
  directory: string,
  tables: Iterable<number>,
  names: ReadonlySet<string>,
): Promise<void> {
  const absent = [...tables].filter((number) => tableName(names, number) === undefined);
  if (absent.length === 0) return;
  // LevelDB drops a table from the manifest before it deletes the file.
  const latest = await LevelManifest.read(directory);
  const missing = absent.find((number) => latest?.tables.has(number));
  if (missing !== undefined) throw missingTable(directory, missing);
}

function tableName(names: ReadonlySet<string>, number: number): string | undefined {
  return [fileName(number, "ldb"), fileName(number, "sst")].find((name) => names.has(name));
}

function missingTable(directory: string, number: number): Error {
  return CorruptFileError.missing(join(directory, fileName(number, "ldb")));
}

async function checkTable(
  directory: string,
  names: ReadonlySet<string>,
  number: number,
  pace: TableThrottle,
): Promise<void> {
  const name = tableName(names, number);
  if (name === undefined) throw missingTable(directory, number);
  await checkLevelTable(join(directory, name), pace);
}

/** The names of the tables that compactions have replaced, but that are still on disk. */
export async function obsoleteTables(directory: string): Promise<readonly string[]> {
  const live = new Set((await LevelManifest.read(directory))?.tables.keys());
  // Higher numbers are the output of a running compaction.
  const newest = [...live].reduce((max, number) => Math.max(max, number), 0);
  return (await readdir(directory)).filter((name) => {
    const number = Number.parseInt(name, 10);
    return /\.(ldb|sst)$/.test(name) && number < newest && !live.has(number);
  });
}

/** The number of the log that LevelDB writes to. */
export async function currentLog(directory: string): Promise<number> {
  const logs = (await readdir(directory)).filter((name) => /^\d+\.log$/.test(name));
  return Math.max(...logs.map((name) => Number.parseInt(name, 10)));
}

export function fileName(number: number, kind: string): string {
  return `${String(number).padStart(6, "0")}.${kind}`;
}

function yieldTurn(): Promise<void> {
  return new Promise((resolve) => setImmediate(resolve));
}

function emptyIfMissing(failure: unknown): readonly string[] {
  if (codeOf(failure) === "ENOENT") return [];
  throw failure;
}
