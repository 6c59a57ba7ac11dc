import { mkdtemp, readdir, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { FIRST_GROUP, silentLogger } from "@holdfast/base";
import { rowLayout } from "@holdfast/state-machine";
import { expect, onTestFinished, test } from "vitest";
import { ReplicaRestorer } from "../src/restore/replica-restorer.ts";

test("a restore writes large blocks to value files", async () => {
  const path = await mkdtemp(join(tmpdir(), "holdfast-restore-"));
  onTestFinished(() => rm(path, { recursive: true }));
  const key = `${rowLayout(FIRST_GROUP).blockPrefix}block`;
  const replica = await ReplicaRestorer.open(path, silentLogger);

  // It fills a batch.
  await replica.write([{ key, value: new Uint8Array(5_000_000) }]);
  await replica.close();

  const names = await readdir(join(path, "state.1"));
  expect(names.filter((name) => name.endsWith(".values"))).toEqual(["000001.values"]);
});
