import { type MemberId, RateLimiter, silentLogger } from "@holdfast/base";
import { NO_MEMBERSHIP } from "@holdfast/raft";
import { DiskFullError, MemoryEngine, ReopeningEngine } from "@holdfast/storage";
import { expect, test } from "vitest";
import { ManualTime } from "../../test/manual-time.ts";
import { SnapshotServer } from "./snapshot-server.ts";

const PEER = 2 as MemberId;
const full = Object.assign(new Error("ENOSPC"), { code: "ENOSPC" });

/** An engine that was closed because the disk was full, and is not open again yet. */
async function reopeningEngine(time: ManualTime): Promise<ReopeningEngine> {
  const first = new MemoryEngine();
  first.writeDurably = () => Promise.reject(new DiskFullError("state.1", { cause: full }));
  let times = 0;
  const engine = await ReopeningEngine.open({
    open: () => (times++ === 0 ? Promise.resolve(first) : new Promise(() => undefined)),
    path: "state.1",
    reservedSpace: { release: async () => true },
    freeBytes: async () => undefined,
    clock: time,
    logger: silentLogger,
  });
  engine.writeDurably([]).catch(() => undefined);
  for (let iterations = 0; iterations < 20 && !engine.isReopening; iterations++)
    await time.advance(100);
  return engine;
}

test("no snapshot is opened while the engine is being reopened", async () => {
  const time = new ManualTime();
  const engine = await reopeningEngine(time);
  const opened: unknown[] = [];
  const server = new SnapshotServer({
    self: 1 as MemberId,
    clock: time,
    eventLoop: time,
    logger: silentLogger,
    chunksMax: 4,
    options: { snapshotBytesPerSecond: 0 },
    pace: new RateLimiter(time, 1),
    observe: { snapshotsInFlight: () => undefined, snapshotEnded: () => undefined },
    engine: () => engine,
    flush: () => undefined,
    nameOf: String,
    core: {
      status: () => ({ membership: NO_MEMBERSHIP, membershipIndex: 0, commit: 0, peers: [] }),
      enqueue: (input) => opened.push(input),
    },
    fail: (failure) => expect.fail(String(failure)),
  });

  server.wanted({ peer: PEER, epoch: 7 });

  expect(engine.isReopening).toBe(true);
  expect(opened).toEqual([{ kind: "snapshot-opened", peer: PEER, epoch: 7, index: undefined }]);
});
