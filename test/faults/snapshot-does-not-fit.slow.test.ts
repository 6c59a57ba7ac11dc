import { randomBytes } from "node:crypto";
import { readdir, rm } from "node:fs/promises";
import { join } from "node:path";
import { eventually, startCluster, temporaryDirectory } from "@holdfast/testkit";
import { beforeEach, expect, test } from "vitest";
import { requireTool } from "../support/require-tool.ts";
import { holdfast } from "../support/run-command.ts";
import { untilAllCaughtUp } from "../support/shared-cluster.ts";
import { SmallDisk } from "./small-disk.ts";

const MIB = 1024 * 1024;
const VALUES = 132;
const WITHIN = { within: 60_000 };

beforeEach((context) => requireTool("tmpfs", context));

test("doctor reports a wiped member without room for its snapshot, which joins after a deletion", {
  timeout: 180_000,
}, async () => {
  await using directory = await temporaryDirectory();
  await using disk = await SmallDisk.mount(join(directory.path, "n3"), 144 * MIB);
  await using cluster = await startCluster({ directory: directory.path });
  await using store = await cluster.connect({ callTimeoutMs: 60_000 });
  const wiped = cluster.node("n3");
  await untilAllCaughtUp(cluster);
  await wiped.kill();
  for (const name of await readdir(disk.path)) await rm(join(disk.path, name), { recursive: true });
  for (let at = 0; at < VALUES; at++) await store.put(`large/${at % 3}/${at}`, randomBytes(MIB));
  // The snapshot alone fits, but a member could not work in the rest.
  await disk.fill({ leaving: (VALUES + 5) * MIB });

  await wiped.start();

  const doctor = await eventually(async () => {
    const result = await holdfast(["doctor", "--json", `--endpoints=${cluster.endpoints}`]);
    return result.stdout.includes('"snapshot-does-not-fit"') && result;
  }, WITHIN);
  expect(doctor.code).toBe(5);
  expect(await wiped.logged({ code: "state-installed" })).toEqual([]);

  for (const third of [0, 1]) await store.delete({ prefix: `large/${third}/` });
  await store.compact((await store.put("last", "")).revision);

  await eventually(
    async () => (await wiped.logged({ code: "state-installed" })).length > 0,
    WITHIN,
  );
  await store.put("afterwards", "");
  await untilAllCaughtUp(cluster);
  expect(await disk.freeBytes()).toBeGreaterThan(64 * MIB);
});
