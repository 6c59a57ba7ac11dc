import { expect, test } from "vitest";
import { masked } from "../support/masked.ts";
import { type CommandResult, holdfast } from "../support/run-command.ts";
import { workerCluster } from "../support/shared-cluster.ts";

const cluster = workerCluster();

function run(...args: readonly string[]): Promise<CommandResult> {
  return holdfast(["--endpoints", cluster().endpoints.join(","), ...args]);
}

async function put(key: string, value: string): Promise<number> {
  const { stdout } = await run("put", key, value, "-o", "json");
  return Number(JSON.parse(stdout).header.revision);
}

test("watch prints the changes since a revision, with previous values", async () => {
  const first = await put("line", "1");
  const second = await put("line", "2\n");
  await run("del", "line");

  const { code, stdout } = await run(
    "watch",
    "line",
    "--rev",
    `${first}`,
    "--prev-kv",
    "--count",
    "3",
  );

  expect(code).toBe(0);
  expect(stdout.match(/^\d+/gm)).toEqual([first, second, second + 1].map(String));
  expect(masked(stdout, /^\d+/gm)).toMatchInlineSnapshot(`
    "…	PUT	line	1
    …	PUT	line	2\\n	was 1
    …	DELETE	line	was 2\\n"
  `);
});

test("watch -o json has etcd's field names", async () => {
  const revision = await put("json/a", "x");
  const { stdout } = await run(
    "watch",
    "json/",
    "--prefix",
    "--rev",
    `${revision}`,
    "--count",
    "1",
    "-o",
    "json",
  );

  expect(JSON.parse(stdout)).toEqual({
    type: "PUT",
    kv: {
      key: "json/a",
      create_revision: `${revision}`,
      mod_revision: `${revision}`,
      version: "1",
      value: "x",
      lease: "0",
    },
  });
});

test("a watch waits for changes", async () => {
  const revision = await put("coming", "now");
  const watching = run("watch", "coming", "--rev", `${revision + 1}`, "--count", "1");
  await put("coming", "later");

  expect(await watching).toMatchObject({
    code: 0,
    stdout: `${revision + 1}\tPUT\tcoming\tlater\n`,
  });
});

test("a watch of a compacted revision exits with 3 and prints the reason", async () => {
  await put("old", "1");
  const revision = await put("old", "2");
  await run("cluster", "compact", `${revision}`);

  const { code, stderr } = await run("watch", "old", "--rev", "1");

  expect(code).toBe(3);
  expect(masked(stderr.replace(`${revision}`, "LOWEST"))).toMatchInlineSnapshot(`
    "error COMPACTED: the next changes were compacted; re-read the keys and watch from the revision after that read; the lowest readable revision is LOWEST
      next: use a later revision, or omit --rev to read the latest"
  `);
});
