import { randomInt } from "node:crypto";
import { setTimeout } from "node:timers/promises";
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
    } catch (failure) {
      hasFailed = true;
      throw failure;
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

  const loops = clients.flatMap((client) =>
    Array.from({ length: REQUESTS_AT_ONCE }, () => repeat(() => client.sendAny())),
  );
  await Promise.all([...loops, repeat(disturb)]);
  const deleting = { within: 300_000, what: "the deletion of all data" };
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
  for (const node of cluster.nodes) expect(await node.logs()).not.toContain("replica stopped");
  expect([...outcomes.keys()]).toEqual(
    expect.arrayContaining([
      "deletion: TOO_MANY_KEYS",
      "full lease: TOO_MANY_KEYS",
      "large values: NO_SPACE",
    ]),
  );
});
