import { readdir, rename, stat } from "node:fs/promises";
import { join } from "node:path";
import { UniqueWrites } from "@holdfast/chaos";
import { eventually, reportFigure } from "@holdfast/testkit";
import { expect, test } from "vitest";
import { masked } from "../support/masked.ts";
import { linesWith } from "../support/process-log.ts";
import { holdfast } from "../support/run-command.ts";
import { repair, sharedCluster } from "../support/shared-cluster.ts";

const STOPS_WITHIN_MS = 3000;
const cluster = sharedCluster();

test("an idle node ends after SIGTERM, with exit status 0", async () => {
  const leader = await cluster().leader();
  const [follower] = cluster().others(leader);
  const since = performance.now();

  const status = await follower?.stop();

  reportFigure("stop of an idle node, ms", performance.now() - since, { below: STOPS_WITHIN_MS });
  expect(status).toEqual({ code: 0, signal: undefined });
  await repair(cluster());
});

test("the leader ends after SIGTERM during writes, with exit status 0, and no write is lost", async () => {
  const leader = await cluster().leader();
  await using writes = new UniqueWrites("stopped/");
  await writes.addSdk(cluster(), 8);
  await writes.untilMore(200);
  const since = performance.now();

  const status = await leader.stop();

  reportFigure("stop of a leader during writes, ms", performance.now() - since, {
    below: STOPS_WITHIN_MS,
  });
  expect(status).toEqual({ code: 0, signal: undefined });
  await writes.untilMore(200);
  await writes.stop();
  await using client = await cluster().connect();
  expect(await writes.lost(client)).toEqual([]);
  expect(writes.failed).toEqual([]);
  await repair(cluster());
});

test("only the user of a node can read and write its files", async () => {
  const leader = await cluster().leader();
  await using client = await cluster().connect();
  await client.put("secret", "value");
  // When LevelDB starts, it writes the rows of its log to tables.
  await leader.stop();
  await repair(cluster());
  // A running node renames and deletes files.
  await leader.stop();

  const paths = await readdir(leader.data, { recursive: true });
  const modes = await Promise.all(
    paths.map(async (path) => [path, (await stat(join(leader.data, path))).mode & 0o077]),
  );
  await repair(cluster());

  expect(paths).toContainEqual(expect.stringMatching(/\.ldb$/));
  expect(modes.filter(([, others]) => others !== 0)).toEqual([]);
});

test("a second process on the same directory is rejected, and the error names the first", async () => {
  const [node] = cluster().nodes;
  if (node === undefined) throw new Error("there is no node");

  const { code, stdout, stderr } = await holdfast([
    "serve",
    "--config",
    cluster().configPath,
    "--node",
    node.id,
  ]);

  expect(code).toBe(1);
  expect(stdout + stderr).toContain(`${node.pid}`);
  expect(stdout + stderr).toContain(node.data);
  await eventually(async () => (await node.status()).kind === "up", { within: 2000 });
});

test("a node rejects the directory of another node, and the error names that node", async () => {
  const [one, other] = cluster().nodes;
  if (one === undefined || other === undefined) throw new Error("there are no two nodes");
  await other.kill();
  const moved = `${other.data}-moved`;
  await rename(other.data, moved);
  const node = ["--config", cluster().configPath, "--node", one.id, "--data", moved];

  const { code, stdout } = await holdfast(["serve", ...node]);

  await rename(moved, other.data);
  expect(code).toBe(1);
  expect(masked(String(linesWith(stdout, { level: "error" })[0]?.["msg"]))).toMatchInlineSnapshot(
    `"DIRECTORY/n2-moved belongs to node n2, not to n1: give n1 a directory of its own"`,
  );
  await repair(cluster());
});
