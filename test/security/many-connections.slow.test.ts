import { execFileSync } from "node:child_process";
import type { Socket } from "node:net";
import { descriptorShares } from "@holdfast/base/node";
import { UniqueWrites } from "@holdfast/chaos";
import { eventually, type NodeProcess } from "@holdfast/testkit";
import { beforeAll, expect, test } from "vitest";
import {
  COLLECTOR_FLAGS,
  type CollectedMemory,
  memoryAfterCollection,
} from "../support/collected-memory.ts";
import { sharedCluster } from "../support/shared-cluster.ts";
import { dial, HTTP2_BEGIN, untilClosed } from "./raw-connection.ts";
import { baselineOf, connections, expectUnharmed } from "./unharmed-node.ts";

const MEBIBYTE = 1024 * 1024;
const AT_ONCE = 200;
const IDLE_MAX = 10_000;
const openFilesMax = Number(execFileSync("sh", ["-c", "ulimit -n"], { encoding: "utf8" }));
/**
 * The number of connections that a node accepts. Each uses two open files, one of them in this
 * process.
 */
const ALL = Math.min(IDLE_MAX, descriptorShares(openFilesMax).client) - 50;
/** The number in CI. `npm run test:release` opens all. */
const SOME = Math.min(400, ALL);
const count = process.env["TESTS"] === "release" ? ALL : SOME;
/** Maximum memory of an idle HTTP/2 connection in the node. Measured: 22 KB. */
const CONNECTION_BYTES_MAX = 64 * 1024;
const SECOND_ROUND_BYTES_MAX = { resident: 100 * MEBIBYTE, live: 10 * MEBIBYTE };
const WRITES_BESIDE = 100;

const cluster = sharedCluster({ nodes: 1, nodeFlags: COLLECTOR_FLAGS });
let node: NodeProcess;
beforeAll(() => {
  node = cluster().node("n1");
});

test(`with ${count} idle connections, twice, the node accepts writes, and then frees their memory`, async () => {
  const baseline = baselineOf(node);

  const afterRounds: CollectedMemory[] = [];
  for (let round = 0; round < 2; round++) {
    const idle = await idleConnections(count);
    await using writes = new UniqueWrites(`beside/${round}/`);
    await writes.addSdk(cluster(), 4);
    await writes.untilMore(WRITES_BESIDE);
    await writes.stop();
    await using client = await cluster().connect();
    expect(await writes.lost(client)).toEqual([]);
    expect(writes.failed).toEqual([]);
    expect(await connections(node)).toBeGreaterThanOrEqual(count);
    await closeAll(idle);
    await eventually(async () => (await connections(node)) < count, {
      within: 30_000,
      what: "the end of the idle connections",
    });
    // Uncollected garbage would vary by more than the limit.
    afterRounds.push(...(await memoryAfterCollection(cluster())));
  }

  // The second round reuses the memory of the first.
  const [first, second] = afterRounds as [CollectedMemory, CollectedMemory];
  expect(second.residentBytes - first.residentBytes).toBeLessThan(SECOND_ROUND_BYTES_MAX.resident);
  expect(second.liveBytes - first.liveBytes).toBeLessThan(SECOND_ROUND_BYTES_MAX.live);
  await expectUnharmed(cluster(), node, baseline, 200 * MEBIBYTE + count * CONNECTION_BYTES_MAX);
}, 300_000);

/** Opens connections that send only the beginning of HTTP/2. */
async function idleConnections(wanted: number): Promise<readonly Socket[]> {
  const idle: Socket[] = [];
  while (idle.length < wanted) {
    const more = Array.from({ length: Math.min(AT_ONCE, wanted - idle.length) }, () =>
      dial(node.client),
    );
    for (const socket of await Promise.all(more)) {
      socket.resume();
      socket.write(HTTP2_BEGIN);
      idle.push(socket);
    }
  }
  await eventually(async () => (await connections(node)) >= wanted, {
    within: 120_000,
    what: `${wanted} connections`,
  });
  return idle;
}

async function closeAll(idle: readonly Socket[]): Promise<void> {
  for (const socket of idle) socket.destroy();
  await Promise.all(idle.map(untilClosed));
}
