import { randomBytes, randomInt } from "node:crypto";
import { statfs } from "node:fs/promises";
import { setTimeout } from "node:timers/promises";
import { codeOf } from "@holdfast/base";
import { eventually, reportFigure } from "@holdfast/testkit";
import { expect, test } from "vitest";
import { requireTool } from "../support/require-tool.ts";
import { Deployment } from "./deployment.ts";
import { ExtremeClient } from "./extreme-client.ts";
import { goProgram, THIS_CHECKOUT } from "./load-process.ts";
import { MemoryGroup } from "./memory-group.ts";

const LOAD_MS = Number(process.env["LOAD_MINUTES"] ?? 20) * 60_000;
const KEYSPACES = ["a", "b", "c"];
const REQUESTS_AT_ONCE = 2;
/** The mean time between two faults, in ms. */
const FAULT_MS = 20_000;
/** Puts stop below this much free space: the default reserve and its margin. */
const FULL_BELOW_MIB = 64 + 96;

test("small nodes on small volumes outlast valid requests of extreme shapes, and then accept writes again", {
  timeout: LOAD_MS + 600_000,
}, async (context) => {
  for (const tool of ["go", "loop"]) requireTool(tool, context);
  if (!MemoryGroup.isAvailable) context.skip("needs cgroups: run as root on Linux");
  await using program = await goProgram();
  const conditions = { nodes: 3, tls: true, memoryMiB: 256, volumeMiB: 512 };
  await using cluster = await Deployment.start(THIS_CHECKOUT, conditions, program);
  await using store = await cluster.connect({ timeoutMs: 60_000, callTimeoutMs: 20_000 });
  for (const name of KEYSPACES) await store.keyspaces.create(name, { timeoutMs: 60_000 });
  const keyspaces = KEYSPACES.map((name) => store.keyspace(name));
  const clients = keyspaces.map((keyspace) => new ExtremeClient(keyspace));
  const end = performance.now() + LOAD_MS;
  let hasFailed = false;
  const repeat = async (act: () => Promise<void>): Promise<void> => {
    try {
      while (performance.now() < end && !hasFailed) await act();
    } catch (error) {
      hasFailed = true;
      throw error;
    }
  };
  const disturb = async (): Promise<void> => {
    await setTimeout(randomInt(2 * FAULT_MS));
    await cluster.checkRunning("the load");
    const node = cluster.nodes[randomInt(3)];
    if (randomInt(2) === 0) {
      node?.pause();
      await setTimeout(randomInt(8_000));
      return node?.resume();
    }
    await (randomInt(2) === 0 ? node?.kill() : node?.stop());
    await node?.start();
  };
  const leastFreeMiB = cluster.nodes.map(() => Number.POSITIVE_INFINITY);
  const measureVolumes = async (): Promise<void> => {
    for (const [at, { data }] of cluster.nodes.entries()) {
      const { bavail, bsize } = await statfs(data);
      leastFreeMiB[at] = Math.min(leastFreeMiB[at] ?? 0, (bavail * bsize) / 2 ** 20);
    }
  };
  // The other clients also delete, and long keys raise NOSPACE too, so they may never fill a
  // volume.
  let fillers = 0;
  const fill = async (): Promise<void> => {
    await setTimeout(250);
    await measureVolumes();
    if (performance.now() < end - LOAD_MS / 2) return;
    await store
      .put(`filler/${fillers++}`, randomBytes(1_000_000))
      .catch((error: unknown) => codeOf(error) ?? Promise.reject(error));
  };

  const loops = clients.flatMap((client) =>
    Array.from({ length: REQUESTS_AT_ONCE }, () => repeat(() => client.sendAny())),
  );
  await Promise.all([...loops, repeat(disturb), repeat(fill)]);
  await context.annotate(`least free MiB: ${leastFreeMiB.map(Math.round).join(", ")}`);
  expect(Math.max(...leastFreeMiB), "every volume has filled").toBeLessThan(FULL_BELOW_MIB);
  const deleting = { within: 300_000, what: "the deletion of all data" };
  await eventually(() => store.delete({ prefix: "filler/" }), deleting);
  await Promise.all(
    clients.map((client) => eventually(() => client.cleanUp().then(() => true), deleting)),
  );
  const deletedAt = performance.now();
  const writing = { within: 60_000, what: "a put" };
  await Promise.all(
    [store, ...keyspaces].map((one) => eventually(() => one.put("after", "1"), writing)),
  );

  const outcomes = new Map<string, number>();
  for (const [name, count] of clients.flatMap((client) => [...client.outcomes]))
    outcomes.set(name, (outcomes.get(name) ?? 0) + count);
  reportFigure(
    "seconds until all keyspaces accept writes",
    (performance.now() - deletedAt) / 1000,
    { below: 60 },
  );
  reportFigure("MiB of the largest node", cluster.takePeakMiB(), { below: 256 });
  await context.annotate(
    [...outcomes]
      .map((pair) => pair.join(" × "))
      .sort()
      .join("\n"),
  );
  const isHealthy = async () =>
    String((await cluster.holdfast("status")).stdout).includes("HEALTHY");
  await eventually(isHealthy, { within: 120_000, what: "the return of all replicas" });
  await cluster.checkRunning("the deletion");
  for (const node of cluster.nodes)
    expect(await node.logged({ code: "replica-stopped" })).toEqual([]);
  expect([...outcomes.keys()]).toEqual(
    expect.arrayContaining([
      "deletion: TOO_MANY_KEYS",
      "full lease: TOO_MANY_KEYS",
      "large values: NO_SPACE",
    ]),
  );
});
