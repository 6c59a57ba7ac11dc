import { silentLogger } from "@holdfast/base";
import { SystemClock, SystemEventLoop } from "@holdfast/base/node";
import { encodeBatch, type Operation } from "@holdfast/protocol/commands";
import { del, put } from "@holdfast/protocol/samples";
import { ITEM_BYTES } from "@holdfast/state-machine";
import { MemoryEngine } from "@holdfast/storage";
import { expect, onTestFinished, test } from "vitest";
import { ReplayedState } from "./replayed-state.ts";

const ITEMS_MAX = 20;
const grants = Array.from(
  { length: ITEMS_MAX + 1 },
  (_, at): Operation => ({ kind: "lease-grant", id: BigInt(at + 1), ttlSeconds: 600 }),
);
const puts = grants.map((_, at) => put(`k${at}`, ""));

async function open(engine: MemoryEngine, items: number): Promise<ReplayedState> {
  const state = await ReplayedState.open(engine, {
    clock: new SystemClock(),
    eventLoop: new SystemEventLoop(),
    logger: silentLogger,
    heldBytesMax: items * ITEM_BYTES,
  });
  onTestFinished(() => state.close());
  return state;
}

function replay(state: ReplayedState, operations: readonly Operation[]): Promise<void> {
  const payload = encodeBatch({
    session: new Uint8Array(16).fill(7),
    firstSequence: 0,
    ackedBelow: 0,
    operations: [{ kind: "session-open" }, ...operations],
  });
  return state.apply([{ index: 1, term: 1, kind: "commands", payload }]);
}

test.for([
  ["deletions", [...puts, del("k", "l")]],
  ["leases", grants],
] as const)("a replay rejects more %s than its memory allows", async ([, operations]) => {
  const state = await open(new MemoryEngine(), ITEMS_MAX);

  await expect(replay(state, operations)).rejects.toThrowErrorMatchingSnapshot();
});

test("a replay rejects a snapshot with too many leases", async () => {
  const engine = new MemoryEngine();
  const ample = await open(engine, 2 * ITEMS_MAX);
  await replay(ample, grants);
  // A snapshot makes the state durable.
  await ample.openClientSnapshot();

  await expect(open(engine, ITEMS_MAX)).rejects.toThrowErrorMatchingInlineSnapshot(
    `[TooLittleMemoryError: the restore has enough memory for 20 leases and sessions, but a keyspace has more: retry with more memory]`,
  );
});
