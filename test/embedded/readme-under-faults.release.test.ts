import { readFile, symlink, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { setTimeout } from "node:timers/promises";
import { fileURLToPath } from "node:url";
import { below, SeededRandom } from "@holdfast/base";
import { temporaryDirectory } from "@holdfast/testkit";
import { type Cluster, eventually, startCluster } from "holdfast/testing";
import { expect, test } from "vitest";
import { show } from "../support/show.ts";

const ROOT = fileURLToPath(new URL("../../", import.meta.url));
const FAULTS_MS = 300_000;
/** About half of the faults outlast the program's TTL. */
const FAULT_MS_MAX = 12_000;

test("the README's program survives random faults, and no former leader writes", {
  timeout: 3 * FAULTS_MS,
}, async () => {
  await using directory = await temporaryDirectory();
  const app = join(directory.path, "app.mjs");
  const readme = await readFile(join(ROOT, "README.md"), "utf8");
  await writeFile(app, /\/\/ app\.mjs\n(.*?)```/s.exec(readme)?.[1] ?? "");
  await symlink(join(ROOT, "node_modules"), join(directory.path, "node_modules"));
  await using cluster = await startCluster({ app });

  await using store = await cluster.connect({ callTimeoutMs: 60_000 });

  const faults = await injectFaults(cluster, async () =>
    (await eventually(() => store.leader("job"))).text(),
  );

  const { revision: end } = await eventually(() => store.range("last-run"));
  const candidates = new Map<string, string>();
  const writers: string[] = [];
  for await (const { key, entry, revision } of store.watch({ prefix: "" }, { from: 1 })) {
    if (entry === undefined) candidates.delete(key);
    else if (key !== "last-run") candidates.set(key, entry.text());
    else {
      const [[claim, leader] = []] = candidates;
      expect(entry.text(), `revision ${revision}`).toBe(leader);
      writers.push(claim as string);
      if (revision > end) break;
    }
  }
  show("the README's program", {
    faults,
    leaderships: new Set(writers).size,
    writes: writers.length,
  });
  expect(new Set(writers).size).toBeGreaterThan(3);
});

async function injectFaults(cluster: Cluster, runner: () => Promise<string>): Promise<number> {
  const random = new SeededRandom(Date.now());
  const end = performance.now() + FAULTS_MS;
  let faults = 0;
  for (; performance.now() < end; faults++) {
    const one = cluster.node(faults % 2 === 0 ? await runner() : `n${1 + below(random, 3)}`);
    const hit = below(random, 3) === 0 ? cluster.others(one) : [one];
    const kind = ["kill", "pause", "partition"][below(random, 3)];
    if (kind === "partition") await cluster.partition(...hit);
    else for (const node of hit) await cluster[kind as "kill" | "pause"](node);
    await setTimeout(below(random, FAULT_MS_MAX));
    await cluster.heal();
    if (kind === "kill") await Promise.all(hit.map((node) => cluster.restart(node)));
    await setTimeout(below(random, FAULT_MS_MAX / 2));
    expect(
      cluster.nodes.every((node) => node.isRunning),
      await cluster.lastLogLines(),
    ).toBe(true);
  }
  return faults;
}
