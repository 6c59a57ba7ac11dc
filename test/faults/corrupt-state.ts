import { readdir } from "node:fs/promises";
import { join } from "node:path";
import { FIRST_GROUP } from "@holdfast/base";
import { rowLayout } from "@holdfast/state-machine";
import { openLevelEngine } from "@holdfast/storage";
import type { NodeProcess } from "@holdfast/testkit";

const ROWS_MAX = 1_000;

/**
 * Changes the last byte of the newest block of events, or job, of a stopped node, in a way that no
 * checksum detects. The node must have stopped after SIGTERM. Otherwise its log would write the
 * block again.
 */
export async function corruptState(
  node: NodeProcess,
  rows: "block" | "job" = "block",
): Promise<void> {
  const states = (await readdir(node.data)).filter((name) => /^state\.\d+$/.test(name));
  const [state, ...others] = states;
  if (state === undefined || others.length > 0)
    throw new Error(`there are ${states.length} state directories`);
  const engine = await openLevelEngine(join(node.data, state));
  try {
    const layout = rowLayout(FIRST_GROUP);
    const [from, to] = [layout[`${rows}Prefix`], layout[`${rows}End`]];
    const block = (await engine.scan({ from, to, limit: ROWS_MAX })).at(-1);
    if (block === undefined) throw new Error(`there is no ${rows}`);
    const value = Uint8Array.from(block.value);
    const last = value.length - 1;
    value[last] = (value[last] ?? 0) ^ 1;
    await engine.writeDurably([{ key: block.key, value }]);
  } finally {
    await engine.close();
  }
}
