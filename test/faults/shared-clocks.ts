import { join } from "node:path";
import { type NodeProcess, type TemporaryDirectory, temporaryDirectory } from "@holdfast/testkit";
import { afterAll, afterEach, beforeAll, beforeEach } from "vitest";
import { isInstalled, requireTool } from "../support/require-tool.ts";
import { ShiftedClock } from "./shifted-clock.ts";

const NODES = ["n1", "n2", "n3"];

/** A system clock for each node. */
export interface NodeClocks {
  /** The clock of n1 is the first. */
  readonly all: readonly ShiftedClock[];
  of(node: NodeProcess): ShiftedClock;
}

/**
 * Creates clocks for all tests of a file, and resets them after each test. Without the tool
 * `faketime`, the result is `undefined` and the tests are skipped.
 */
export function sharedClocks(): () => NodeClocks | undefined {
  let directory: TemporaryDirectory | undefined;
  let clocks: NodeClocks | undefined;
  beforeAll(async () => {
    if (!isInstalled("faketime")) return;
    directory = await temporaryDirectory();
    const { path } = directory;
    const all = await Promise.all(NODES.map((id) => ShiftedClock.at(join(path, id))));
    clocks = { all, of: (node) => clockOf(all, node) };
  });
  beforeEach((context) => requireTool("faketime", context));
  afterEach(async () => {
    for (const clock of clocks?.all ?? []) await clock.shift(0);
  });
  afterAll(async () => directory?.remove());
  return () => clocks;
}

function clockOf(all: readonly ShiftedClock[], { id }: NodeProcess): ShiftedClock {
  const clock = all[NODES.indexOf(id)];
  if (clock === undefined) throw new Error(`${id} has no clock of its own`);
  return clock;
}
