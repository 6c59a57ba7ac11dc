// Stores that start without their data, while their continuous backup is intact.
import { rm, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import { startCluster, temporaryDirectory } from "@holdfast/testkit";
import { open } from "holdfast";
import { expect, type TestContext, test } from "vitest";
import { holdfast } from "../support/run-command.ts";
import { untilArchived, WITHIN_MS } from "./backed-up-node.ts";

const HOUR_MS = 3_600_000;

async function places({ onTestFinished }: TestContext) {
  const directory = await temporaryDirectory();
  onTestFinished(() => directory.remove());
  const backupPath = join(directory.path, "backup");
  return { data: join(directory.path, "data"), backupPath, target: pathToFileURL(backupPath).href };
}

async function writeAndLose(data: string, backup: { target: string; abandonCluster?: string }) {
  {
    await using store = await open({ data, config: { backup } });
    await untilArchived(backup.target, (await store.put("order", "paid")).revision);
  }
  await rm(data, { recursive: true });
}

test("an embedded store refuses to start empty, and is then restored in place", async (context) => {
  const { data, target } = await places(context);
  const config = { backup: { target } };
  await writeAndLose(data, config.backup);

  await expect(open({ data, config })).rejects.toMatchObject({
    code: "BACKUP_EXISTS",
    message: expect.stringMatching(/revisions \d to 2.*restoreFrom/),
  });

  await using store = await open({ data, config, restoreFrom: target });
  expect((await store.get("order"))?.text()).toBe("paid");
});

test("a fresh start abandons one cluster, and not the next", async (context) => {
  const { data, target } = await places(context);
  await writeAndLose(data, { target });
  const { message } = await open({ data, config: { backup: { target } } }).catch((error) => error);
  const abandonCluster = /backup\.abandonCluster to "(\w+)"/.exec(message)?.[1] as string;

  await writeAndLose(data, { target, abandonCluster });

  await expect(
    open({ data, config: { backup: { target, abandonCluster } } }),
  ).rejects.toMatchObject({ code: "BACKUP_EXISTS" });
});

test("a cluster with another name may share the target", async (context) => {
  const { data, target } = await places(context);
  await writeAndLose(data, { target });

  await using store = await open({ data, config: { cluster: "other", backup: { target } } });

  expect(await store.get("order")).toBeUndefined();
});

test("a new store waits until it can read its target", async (context) => {
  const { data, target, backupPath } = await places(context);
  await writeFile(backupPath, "");
  const reasons: unknown[] = [];
  const ignore = () => undefined;
  const info = (fields: { reason?: unknown }) => void reasons.push(fields.reason);
  const logger = { error: ignore, warn: ignore, debug: ignore, info };

  const opening = open({ data, config: { backup: { target } }, logger });

  await expect
    .poll(() => reasons, { timeout: WITHIN_MS })
    .toContainEqual(expect.stringMatching(/only after it has checked .* is not a directory/));
  await rm(backupPath);
  await using store = await opening;
  expect(await store.put("first", "")).toMatchObject({ revision: 2 });
});

test("one wiped node rejoins, but three wait for a restore", async (context) => {
  const { target } = await places(context);
  const backup = { target, snapshotEveryMs: HOUR_MS, retentionMs: HOUR_MS, drillEveryMs: HOUR_MS };
  await using cluster = await startCluster({ backup });
  const n1 = cluster.node("n1");
  const all = (step: "kill" | "wipe" | "start") =>
    Promise.all(cluster.nodes.map((node) => node[step]()));
  {
    await using store = await cluster.connect({ callTimeoutMs: WITHIN_MS });
    await untilArchived(target, (await store.put("order", "paid")).revision);
  }
  await n1.kill();
  await n1.wipe();
  await n1.start();
  const isReady = async () => (await fetch(`http://${n1.client}/readyz`)).ok;
  await expect.poll(isReady, { timeout: WITHIN_MS }).toBe(true);

  for (const step of ["kill", "wipe", "start"] as const) await all(step);

  expect((await n1.exited()).code).toBe(1);
  expect(await n1.logs()).toContain("refusing to start test empty");
  await all("kill");
  expect(
    await holdfast(["backup", "restore-cluster", target, "--config", cluster.configPath]),
  ).toMatchObject({ code: 0 });
  await all("start");
  await cluster.leader({ within: WITHIN_MS });
  await using store = await cluster.connect({ callTimeoutMs: WITHIN_MS });
  expect((await store.get("order"))?.text()).toBe("paid");
}, 120_000);
