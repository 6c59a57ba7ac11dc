import { randomBytes } from "node:crypto";
import { existsSync } from "node:fs";
import { readdir, readFile, stat, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { connect } from "@holdfast/client";
import { startCluster, temporaryDirectory } from "@holdfast/testkit";
import { expect, test } from "vitest";
import { masked } from "../support/masked.ts";
import { holdfast, RunningCommand } from "../support/run-command.ts";
import { writeClusterFile } from "./cluster-file.ts";

test("each restore changes nothing with --dry-run, and restores without it", async () => {
  await using cluster = await startCluster({ nodes: 3 });
  await using directory = await temporaryDirectory();
  const [file = "", config = "", data = ""] = ["all.db", "new.yaml", "n1"].map((name) =>
    join(directory.path, name),
  );
  const run = async (line: string, code = 0): Promise<string> => {
    const result = await holdfast([...line.split(" "), "--endpoints", cluster.endpoints.join()]);
    expect(result).toMatchObject({ code });
    return result.stdout + result.stderr;
  };
  await writeFile(
    config,
    `cluster: new\nnodes: [{ id: n1, client: "a:1", peer: "a:2", data: ${data} }]`,
  );
  for (const line of ["put a 1", `snapshot save ${file}`, "del a", "put brief 1 --ttl 1"])
    await run(line);
  const keys = `backup restore-keys ${file} --prefix a`;
  const keyspace = `backup restore-keyspace ${file} --into copy`;
  const nodes = `backup restore-cluster ${file} --config ${config}`;

  expect(JSON.parse(await run(`${keys} --dry-run -o json`))).toMatchObject({ created: 1 });
  expect(masked(await run(`${keyspace} --dry-run`))).toMatchInlineSnapshot(`
    "would restore revision 2 with 1 key as the keyspace copy
    nothing was changed
    the backup has no keyspace settings, so the defaults apply"
  `);
  expect(JSON.parse(await run(`${nodes} --dry-run -o json`))).toMatchObject({
    keyspaces: [{ keyspace: "default", restored: { keys: 1 } }],
    applied: false,
  });
  await run("get a", 2);
  await run("keyspace describe copy", 2);
  expect(existsSync(data)).toBe(false);

  for (const line of [keys, keyspace, nodes]) await run(line);
  expect([await run("get a"), await run("get a --keyspace copy")]).toEqual(["1\n", "1\n"]);
  expect(await run(`${keyspace} --dry-run`, 3)).toContain("KEYSPACE_EXISTS");
  expect(await run(`${nodes} --dry-run`, 3)).toContain("DIRECTORY_NOT_EMPTY");

  for (const line of ["put ab old", `snapshot save ${file}2`, "del a", "put ab new"])
    await run(line);
  await run(`backup restore-keys ${file}2 --keyspace default --only a`);
  expect([await run("get a"), await run("get ab")]).toEqual(["1\n", "new\n"]);

  await writeFile(file, (await readFile(file)).subarray(0, -1));
  expect(await run(`${keyspace}2 --dry-run`, 3)).toContain("SNAPSHOT_DAMAGED");
  await expect.poll(() => run("get brief", 2)).toBeDefined();
});

test("restored clusters and keyspaces have their large values in value files", async () => {
  await using cluster = await startCluster({ nodes: 3 });
  await using directory = await temporaryDirectory();
  const values = Array.from({ length: 50 }, () => randomBytes(50_000).toString("hex"));
  const randomBytesOfAll = 50 * 50_000;
  await using source = await connect(cluster.endpoints);
  for (const [at, value] of values.entries()) await source.put(`k${at}`, value);
  const file = join(directory.path, "saved.db");
  const { path, config } = await writeClusterFile(directory.path, { nodes: 3 });
  for (const line of [
    `snapshot save ${file}`,
    `backup restore-keyspace ${file} --into copy`,
    `snapshot save ${file}`,
    `backup restore-cluster ${file} --config ${path}`,
  ]) {
    const result = await holdfast([...line.split(" "), "--endpoints", cluster.endpoints.join()]);
    expect(result).toMatchObject({ code: 0 });
  }

  for (const { data } of [...config.nodes, ...cluster.config.nodes]) {
    const bytes = { default: 0, copy: 0 };
    for (const name of await readdir(data, { recursive: true })) {
      if (!name.endsWith(".values")) continue;
      const { size } = await stat(join(data, name));
      bytes[name.startsWith("keyspaces") ? "copy" : "default"] += size;
    }
    expect(Math.min(bytes.default, bytes.copy), data).toBeGreaterThan(randomBytesOfAll);
  }
  await using _nodes = new RunningCommand(["up", path]);
  const endpoints = config.nodes.map(({ client }) => client).join();
  for (const keyspace of ["default", "copy"]) {
    const get = () => holdfast(["get", "k49", "--keyspace", keyspace, "--endpoints", endpoints]);
    await expect.poll(get, { timeout: 30_000 }).toMatchObject({ stdout: `${values[49]}\n` });
  }
});
