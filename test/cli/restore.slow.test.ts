import { existsSync } from "node:fs";
import { readFile, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { startCluster, temporaryDirectory } from "@holdfast/testkit";
import { expect, test } from "vitest";
import { holdfast } from "../support/run-command.ts";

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

  expect(await run(`${keys} --dry-run`)).toContain("would be created: 1");
  expect(await run(`${keyspace} --dry-run`)).toContain("1 key as the keyspace copy");
  expect(await run(`${nodes} --dry-run`)).toContain("1 key as the keyspace default");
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
