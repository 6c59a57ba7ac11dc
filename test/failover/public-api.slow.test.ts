import { execFileSync } from "node:child_process";
import { existsSync } from "node:fs";
import { EtcdEndpoint } from "@holdfast/client";
import { startCluster } from "holdfast/testing";
import { expect, test } from "vitest";
import { startProgram } from "../embedded/run-program.ts";

function processesIn(directory: string): readonly string[] {
  const all = execFileSync("ps", ["-Aww", "-o", "args"], { encoding: "utf8" });
  return all.split("\n").filter((line) => line.includes(directory));
}

test("a partition holds through a restart, heal ends it and a pause, and stop leaves nothing", async () => {
  await using cluster = await startCluster({ nodes: 3 });
  await using store = await cluster.connect({ callTimeoutMs: 30_000 });
  const first = await cluster.leader();
  await expect(cluster.partition()).rejects.toThrowErrorMatchingInlineSnapshot(
    `[Error: a partition requires two or more disjoint groups, as in partition("n1")]`,
  );
  await expect(cluster.partition("n1", ["n1", "n2"])).rejects.toThrowErrorMatchingInlineSnapshot(
    `[Error: a partition requires two or more disjoint groups, as in partition("n1")]`,
  );
  await expect(cluster.kill("n4")).rejects.toThrowErrorMatchingInlineSnapshot(
    `[Error: node n4 not found]`,
  );

  await cluster.partition(first);
  const second = await cluster.leader();
  const { revision } = await store.put("a", "1");
  await cluster.restart(first.id);

  expect(second).not.toBe(first);
  using cutOff = new EtcdEndpoint(first.client);
  await expect(cutOff.get("a", { timeoutMs: 1000 })).rejects.toThrow();
  expect(await first.status()).toMatchObject({ leaderId: 0, revision: revision - 1 });

  cluster.pause(first);
  await cluster.heal();
  await expect.poll(() => first.status(), { timeout: 30_000 }).toMatchObject({ revision });

  await store.close();
  await cluster.stop();
  expect(processesIn(cluster.directory)).toEqual([]);
  expect(existsSync(cluster.directory)).toBe(false);
});

test("a node that was paused while the partition changed follows the new partition", async () => {
  await using cluster = await startCluster({ nodes: 3 });
  await cluster.partition("n1");
  cluster.pause("n1");
  await cluster.partition("n2");

  await cluster.resume("n1");

  await using store = await cluster.connect({ callTimeoutMs: 30_000 });
  expect(await store.put("a", "1")).toMatchObject({ revision: 2 });
});

test("kill -9 of the test leaves no file and no process, not even a paused one", async () => {
  await using program = startProgram(`import { startCluster } from "holdfast/testing";
    const cluster = await startCluster({ nodes: 1 });
    await cluster.restart("n1");
    cluster.pause("n1");
    console.log(cluster.directory);`);
  const [directory] = await program.prints(/.+(?=\n)/, { within: 60_000 });
  expect(processesIn(directory)).toHaveLength(2);

  program.signal("SIGKILL");

  await expect.poll(() => processesIn(directory)).toEqual([]);
  expect(existsSync(directory)).toBe(false);
});

test("an application that cannot start fails the test at once, with its output", async () => {
  await expect(startCluster({ nodes: 1, app: "missing.mjs", within: 600_000 })).rejects.toThrow(
    "Cannot find module",
  );
});
