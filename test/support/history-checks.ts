import { randomUUID } from "node:crypto";
import { writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import {
  checkKeyValueHistory,
  type HistoryRecorder,
  type KeyValueVerdict,
} from "@holdfast/checker";

/**
 * Checks a recorded history of keys that did not exist before.
 *
 * @param options.atLeast the minimum number of completed operations, because an empty history is
 * always linearizable.
 * @throws Error with the counterexample and the path of the written history, or if the search
 * reached its limit.
 */
export function expectLinearizable(
  recorder: HistoryRecorder,
  { atLeast }: { readonly atLeast: number },
): void {
  const { history, answered, rejected } = recorder;
  if (answered < atLeast) {
    const open = history.length - answered;
    throw new Error(
      `the history is too short: ${answered} operations completed, ${rejected} were rejected, ${open} have an unknown outcome; at least ${atLeast} must complete`,
    );
  }
  requireLegal(checkKeyValueHistory(history), history);
}

/**
 * @throws Error with the explanation and the path of the written history if the verdict is not
 * `legal`.
 */
export function requireLegal({ kind, text }: KeyValueVerdict, history: readonly object[]): void {
  if (kind !== "legal") throw new Error(`${text}\n${writeHistory(history)}`);
}

/**
 * Writes one operation per line to a file that outlives the test, and returns a line with its path.
 */
function writeHistory(history: readonly object[]): string {
  const path = join(tmpdir(), `holdfast-history-${randomUUID()}.jsonl`);
  writeFileSync(path, history.map((operation) => `${JSON.stringify(operation)}\n`).join(""));
  return `the history is in ${path}`;
}
