import {
  type ByteString,
  emptyBytes,
  isFullScan,
  type Row,
  type RowScan,
  scannedBytes,
} from "@holdfast/base";
import type { KeyCursor } from "../sorted-keys.ts";
import { findInMemory, type Layers, rowKeyOf } from "./generation.ts";

/**
 * Deletions in memory can hide rows of the engine. After a step with too few visible rows, the scan
 * reads more rows than it needs: first the minimum, then twice as many in each step.
 */
const STEP_ROWS_MIN = 32;
const STEP_ROWS_MAX = 1_024;
/**
 * The maximum number of keys merged between two reads of the engine, so that each slice stays short
 * (decision 4).
 */
const VISITS_MAX = 4_096;

interface Step {
  readonly from: ByteString;
  readonly to: ByteString;
  readonly limit: number;
  /** The size of the rows that the scan may still return. */
  readonly bytesMax: number;
  readonly reverse: boolean;
  readonly keysOnly: boolean;
  readonly engineRows: readonly Row[];
  /** Whether the engine has no further rows in the range. */
  readonly engineDone: boolean;
}

/**
 * Reads a range in order from the generations and the engine. The newest version of a key counts,
 * and a deletion hides older versions.
 *
 * `check` is called after each wait and throws if the read must stop.
 */
export async function layeredScan(
  layers: Layers,
  scan: RowScan,
  check: () => void,
): Promise<readonly Row[]> {
  const { limit, reverse = false, keysOnly = false } = scan;
  let { from, to } = scan;
  let ahead = 0;
  const rows: Row[] = [];
  while (!isFullScan(scan, rows) && from < to) {
    if (layers.generations.some((generation) => !generation.rows.prepareScan())) {
      // The event loop runs during this read.
      await layers.engine.scan({ from, to, limit: 1, keysOnly: true });
      check();
      continue;
    }
    const stepRows = Math.min(STEP_ROWS_MAX, Math.max(limit - rows.length, ahead));
    const bytesMax = (scan.bytesMax ?? Infinity) - scannedBytes(rows);
    const ofEngine = { from, to, limit: stepRows, bytesMax, reverse, keysOnly };
    const engineRows = await layers.engine.scan(ofEngine);
    check();
    const engineDone = !isFullScan(ofEngine, engineRows);
    const step = { from, to, limit, bytesMax, reverse, keysOnly, engineRows, engineDone };
    const resume = mergeStep(layers, step, rows);
    if (resume === undefined) break;
    if (reverse) to = resume;
    else from = resume;
    ahead = Math.min(STEP_ROWS_MAX, Math.max(STEP_ROWS_MIN, ahead * 2));
  }
  return rows;
}

/**
 * Merges the engine's rows with those in memory. Returns the key to continue from, or `undefined`
 * if the scan is complete.
 */
function mergeStep(layers: Layers, step: Step, rows: Row[]): ByteString | undefined {
  const { reverse, engineRows, limit } = step;
  const cursors = cursorsOf(layers, step);
  let engineAt = 0;
  let bytes = 0;
  for (let visits = 0; rows.length < limit && bytes < step.bytesMax; visits++) {
    const ahead = engineRows[engineAt];
    const key = nextKey(cursors, ahead?.key, reverse);
    if (key === undefined) return endOf(step);
    if (visits === VISITS_MAX) return reverse ? successor(key) : key;
    advance(cursors, key);
    const engineRow = ahead?.key === key ? ahead : undefined;
    if (engineRow !== undefined) engineAt++;
    const row = visibleRow(layers, key, { engineRow, keysOnly: step.keysOnly });
    if (row === undefined) continue;
    rows.push(row);
    bytes += key.length + row.value.length;
  }
  return undefined;
}

/** The newest version of a row that the reader sees; `undefined` if that is a deletion. */
function visibleRow(
  layers: Layers,
  key: ByteString,
  below: { readonly engineRow: Row | undefined; readonly keysOnly: boolean },
): Row | undefined {
  const value = findInMemory(layers.generations, rowKeyOf(key), layers.sequence);
  if (value === undefined) return below.engineRow;
  return value === null ? undefined : { key, value: below.keysOnly ? emptyBytes() : value };
}

function advance(cursors: readonly KeyCursor[], key: ByteString): void {
  for (const cursor of cursors) if (cursor.key === key) cursor.next();
}

/** Limits the cursors to the engine's last row: the engine's rows after it are not known yet. */
function cursorsOf(layers: Layers, step: Step): readonly KeyCursor[] {
  const { reverse, engineRows, engineDone } = step;
  const last = engineDone ? undefined : engineRows.at(-1)?.key;
  const from = reverse ? (last ?? step.from) : step.from;
  const to = reverse || last === undefined ? step.to : successor(last);
  return layers.generations.map(({ rows }) => rows.cursor({ from, to, reverse }));
}

function endOf(step: Step): ByteString | undefined {
  const last = step.engineRows.at(-1)?.key;
  if (step.engineDone || last === undefined) return undefined;
  return step.reverse ? last : successor(last);
}

function nextKey(
  cursors: readonly KeyCursor[],
  engineKey: ByteString | undefined,
  reverse: boolean,
): ByteString | undefined {
  let next = engineKey;
  for (const { key } of cursors) {
    if (key === undefined) continue;
    if (next === undefined || (reverse ? key > next : key < next)) next = key;
  }
  return next;
}

/** The lowest key above `key`. */
function successor(key: ByteString): ByteString {
  return `${key}\0`;
}
