import { mkdir } from "node:fs/promises";
import { pathToFileURL } from "node:url";
import { startCluster, temporaryDirectory } from "@holdfast/testkit";
import { expect, test } from "vitest";
import { holdfast } from "../support/run-command.ts";
import { lastRestorable } from "./operator.ts";

const DAY_MS = 86_400_000;
const PATIENT = { timeout: 60_000 };

test("the time of a restore at the first start applies once", { timeout: 240_000 }, async () => {
  await using directory = await temporaryDirectory();
  await mkdir(`${directory.path}/backup`);
  const target = pathToFileURL(`${directory.path}/backup`).href;
  const backup = { target, snapshotEveryMs: DAY_MS, retentionMs: DAY_MS, drillEveryMs: DAY_MS };
  await using cluster = await startCluster({ nodes: 1, backup });
  const putAndArchive = async (value: string): Promise<void> => {
    await using store = await cluster.connect();
    const { revision } = await store.put("a", value);
    const status = () => holdfast(["backup", "status", target, "-o", "json"]);
    await expect.poll(async () => lastRestorable((await status()).stdout), PATIENT).toBe(revision);
  };
  const valueAfterLoss = async (...flags: string[]): Promise<string | undefined> => {
    await cluster.node("n1").stop();
    await cluster.node("n1").wipe();
    const restore = ["backup", "restore-cluster", target, "--config", cluster.configPath];
    const { code, stderr } = await holdfast([...restore, "--first-start", "n1", ...flags]);
    expect(code, stderr).toBe(0);
    await cluster.start();
    await using store = await cluster.connect();
    return (await store.get("a"))?.text();
  };
  await putAndArchive("first");
  const early = new Date().toISOString();
  await putAndArchive("second");
  const late = new Date().toISOString();
  await putAndArchive("mistake");
  const status = await holdfast(["backup", "status", target, "-o", "json"]);
  const source = `--cluster=${JSON.parse(status.stdout).cluster}`;

  expect(await valueAfterLoss(source, `--at=${late}`)).toBe("second");
  await putAndArchive("after the restore");

  expect(await valueAfterLoss(source, `--at=${late}`)).toBe("after the restore");
  expect(await valueAfterLoss(source, `--at=${early}`)).toBe("first");
});

test("a first-start restore needs no backup at the new cluster's target", {
  timeout: 180_000,
}, async () => {
  await using directory = await temporaryDirectory();
  const file = `${directory.path}/saved.db`;
  const target = pathToFileURL(`${directory.path}/not-created-yet`).href;
  const backup = { target, snapshotEveryMs: DAY_MS, retentionMs: DAY_MS, drillEveryMs: DAY_MS };
  await using source = await startCluster({ nodes: 1 });
  await holdfast(["snapshot", "save", file, `--endpoints=${source.endpoints}`, "--timeout=30000"]);
  await using cluster = await startCluster({ nodes: 1, backup, start: [] });

  const restore = ["backup", "restore-cluster", file, "--config", cluster.configPath];
  const { code, stderr } = await holdfast([...restore, "--first-start", "n1"]);

  expect(code, stderr).toBe(0);
});
