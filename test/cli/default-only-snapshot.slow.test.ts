import { existsSync } from "node:fs";
import { writeFile } from "node:fs/promises";
import { join } from "node:path";
import { Readable } from "node:stream";
import { EtcdEndpoint } from "@holdfast/client";
import { temporaryDirectory } from "@holdfast/testkit";
import { beforeAll, expect, test } from "vitest";
import { holdfast } from "../support/run-command.ts";
import { sharedCluster } from "../support/shared-cluster.ts";
import { writeClusterFile } from "./cluster-file.ts";

const cluster = sharedCluster();

beforeAll(async () => {
  const create = ["keyspace", "create", "shop", `--endpoints=${cluster().endpoints}`];
  expect(await holdfast(create)).toMatchObject({ code: 0 });
});

test("a variable does not limit a snapshot to the default keyspace", async () => {
  const file = join(cluster().directory, "all.db");
  const env = { HOLDFAST_KEYSPACE: "default", HOLDFAST_ENDPOINTS: cluster().endpoints.join() };

  expect(await holdfast(["snapshot", "save", file], { env })).toMatchObject({ code: 1 });
  expect(existsSync(file)).toBe(false);
});

test("a snapshot that knows nothing of the other keyspaces is restored only on request", async () => {
  const endpoint = cluster().node("n1").client;
  await using directory = await temporaryDirectory();
  const file = join(directory.path, "default.db");
  using node = new EtcdEndpoint(endpoint);
  await writeFile(
    file,
    Readable.from(node.snapshot()).map(({ bytes }) => bytes),
  );
  const { path, config } = await writeClusterFile(directory.path, { nodes: 1 });
  const restore = ["backup", "restore-cluster", file, "--config", path];

  expect(await holdfast(restore)).toMatchObject({
    code: 1,
    stderr: expect.stringContaining("--keyspace default"),
  });
  expect(config.nodes.filter(({ data }) => existsSync(data))).toEqual([]);

  expect(await holdfast([...restore, "--keyspace", "default"])).toMatchObject({ code: 0 });
});
