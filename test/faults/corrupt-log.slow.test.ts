import { cp, rm } from "node:fs/promises";
import { join } from "node:path";
import { eventually, type NodeProcess, STARTS_WITHIN_MS } from "@holdfast/testkit";
import { beforeAll, beforeEach, expect, test } from "vitest";
import { sharedCluster } from "../support/shared-cluster.ts";
import { type FramePosition, type LogFile, newestLogFile, SECTOR_BYTES } from "./log-file.ts";

/** Longer than a sector, so that a crash can leave half of it. */
const LONG_VALUE = "long ".repeat(1000);
const WRITES = 20;
const cluster = sharedCluster({ nodes: 1, expectsErrors: true });

let node: NodeProcess;
let log: LogFile;

// After some short writes and a long one, the node is killed. Each test corrupts a copy of its
// directory.
beforeAll(async () => {
  node = cluster().node("n1");
  await using client = await cluster().connect();
  for (let at = 0; at < WRITES; at++) await client.put(keyOf(at), `value ${at}`);
  await node.kill();
  const [state, earlierState] = [join(node.data, "state.1"), `${node.data}-state`];
  await cp(state, earlierState, { recursive: true });
  await node.start();
  await eventually(() => client.put("last", LONG_VALUE), { within: STARTS_WITHIN_MS });
  await node.kill();
  // The killed node may have saved the result of the last write, which cannot happen while that
  // write is incomplete in the log. So restore the state from before it.
  await rm(state, { recursive: true });
  await cp(earlierState, state, { recursive: true });
  await cp(node.data, originalDirectory(), { recursive: true });
});

beforeEach(async () => {
  await node.kill();
  await node.wipe();
  await cp(originalDirectory(), node.data, { recursive: true });
  log = await newestLogFile(node);
});

function originalDirectory(): string {
  return `${node.data}-original`;
}

test("an incomplete last write is removed, and all writes before it remain", async () => {
  const torn = lastLongFrame(log);
  // The last sector was never written, as after a power cut.
  log.bytes.fill(0, torn.offset + torn.length - SECTOR_BYTES);
  await log.save();

  await node.start();
  await cluster().leader();

  await node.untilLogged({ code: "torn-write-truncated" });
  await using client = await cluster().connect();
  const { entries } = await client.range({ prefix: "key/" });
  expect(entries.map((entry) => entry.text())).toEqual(
    Array.from({ length: WRITES }, (_, at) => `value ${at}`),
  );
});

test("the node continues a log whose incomplete end was removed, and can read it at the next start", async () => {
  const torn = lastLongFrame(log);
  log.bytes.fill(0, torn.offset + torn.length - SECTOR_BYTES);
  await log.save();
  await node.start();
  await using client = await cluster().connect();
  await eventually(() => client.put("after", "the cut"), { within: STARTS_WITHIN_MS });

  await node.kill();
  await node.start();

  expect((await client.get("after"))?.text()).toBe("the cut");
});

test("a write whose first sector never reached the disk is removed as incomplete", async () => {
  const { offset, length } = lastLongFrame(log);
  const last = log.frames.at(-1) ?? { offset, length };
  const end = last.offset + last.length;
  log.bytes.copy(log.bytes, end + SECTOR_BYTES, offset + SECTOR_BYTES, offset + 2 * SECTOR_BYTES);
  await log.save();

  await node.start();
  await cluster().leader();

  await node.untilLogged({ code: "torn-write-truncated" });
  await using client = await cluster().connect();
  expect((await client.get("last"))?.text()).toBe(LONG_VALUE);
});

test.each([
  {
    where: "in the middle of the log",
    frameIn: ({ frames }: LogFile) => frames[Math.floor(frames.length / 2)],
  },
  { where: "in the last long write", frameIn: lastLongFrame },
])(
  "a flipped byte $where stops the node with an error that names the file, the offset and what to do",
  async ({ frameIn }) => {
    const frame = frameIn(log);
    if (frame === undefined) throw new Error("the log has no such frame");
    const at = frame.offset + 100;
    log.bytes.writeUInt8(log.bytes.readUInt8(at) ^ 0xff, at);
    await log.save();

    await node.start();
    const { code } = await node.exited();

    const last = (await node.logged()).at(-1);
    expect.soft(last).toMatchObject({ code: "LOG_DAMAGED", next: expect.any(String) });
    expect.soft(last?.["msg"]).toContain(log.path);
    expect.soft(last?.["msg"]).toMatch(new RegExp(`\\b${frame.offset}\\b`));
    expect.soft(code).toBe(1);
  },
);

function keyOf(at: number): string {
  return `key/${String(at).padStart(3, "0")}`;
}

function lastLongFrame({ frames }: LogFile): FramePosition {
  const found = frames.findLast(({ length }) => length > LONG_VALUE.length);
  if (found === undefined) throw new Error("the log has no long frame");
  return found;
}
