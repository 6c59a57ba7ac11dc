import { existsSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { etcdctl } from "../etcd/etcd-tools.ts";
import { isInstalled } from "../support/require-tool.ts";
import { holdfast } from "../support/run-command.ts";
import { sharedCluster, untilAllCaughtUp } from "../support/shared-cluster.ts";

const cluster = sharedCluster({ enableFaults: true });

test("a snapshot has all acknowledged writes, unless it is serializable", async () => {
  const stale = cluster().node("n1");
  const others = cluster().others(stale);
  const file = join(cluster().directory, "saved.db");
  const run = (nodes: readonly { client: string }[], line: string) =>
    holdfast([...line.split(" "), `--endpoints=${nodes.map(({ client }) => client)}`]);
  const save = `snapshot save ${file} -o json`;
  await untilAllCaughtUp(cluster());
  await cluster().partition(stale, others);
  expect(await run(others, "put late 1 --timeout 30s")).toMatchObject({ code: 0 });

  const rejected = await run([stale], `${save} --timeout 1s`);
  expect(rejected).toMatchObject({ code: 4, stderr: expect.stringContaining("--serializable") });
  expect(existsSync(file)).toBe(false);

  const fresh = await run([stale, ...others], save);
  expect(JSON.parse(fresh.stdout)).toMatchObject({ totalKey: 1 });

  const rescued = await run([stale], `${save} --serializable`);
  expect(JSON.parse(rescued.stdout)).toMatchObject({ totalKey: 0 });
  if (isInstalled("etcdctl")) {
    const endpoints = [stale.client];
    const saved = await etcdctl(cluster(), ["snapshot", "save", file], { endpoints });
    expect(saved).toMatchObject({ code: 0 });
  }
});
