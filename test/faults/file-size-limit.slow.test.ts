import { spawnSync } from "node:child_process";
import type { Holdfast, RequestError } from "@holdfast/client";
import { eventually, type NodeProcess, startCluster } from "@holdfast/testkit";
import { expect, test } from "vitest";
import { requireTool } from "../support/require-tool.ts";
import { untilAllCaughtUp } from "../support/shared-cluster.ts";
import { diskSpaceOf } from "./node-disk-space.ts";

const MIB = 1024 * 1024;
/** Less than the size of a log segment. */
const FILE_BYTES_MAX = 24 * MIB;
const WITHIN = { within: 15_000 };

test("nodes with a limit on file sizes reject writes in time, and continue after the limit is raised", async (context) => {
  requireTool("prlimit", context);
  await using cluster = await startCluster();
  // Set the limit on running nodes: a new store could not create its log.
  for (const node of cluster.nodes) limitFiles(node, String(FILE_BYTES_MAX));
  const leader = await cluster.leader();
  // The client writes values of 1 MiB, and later reads dozens of them at once. Other tests slow
  // this machine down.
  await using client = await cluster.connect({ callTimeoutMs: 20_000 });

  const { acknowledged, rejected } = await writeUntilRejected(client);

  expect(rejected).toMatchObject({ code: "NO_SPACE", outcome: "not-applied" });
  const { isShort, reason } = await diskSpaceOf(leader);
  expect(isShort).toBe(true);
  expect(reason?.replace(/\/\S+/g, "PATH")).toMatchInlineSnapshot(
    `"PATH is nearly full: PATH would exceed the file size limit: raise it (ulimit -f, or prlimit while the node runs). Reads and deletions still work: add or free disk space"`,
  );
  expect(await found(client, acknowledged)).toEqual(acknowledged);

  const [raised] = cluster.others(leader);
  if (raised === undefined) throw new Error("there are three nodes");
  limitFiles(raised, "unlimited");

  await eventually(async () => (await cluster.leader()) === raised, WITHIN);
  // A quorum needs a second node with space.
  await expect(client.put("after", "1")).rejects.toMatchObject({ code: "NO_SPACE" });
  for (const node of cluster.others(raised)) limitFiles(node, "unlimited");
  await eventually(() => client.put("after", "1"), WITHIN);
  await untilAllCaughtUp(cluster);
  expect(await found(client, acknowledged)).toEqual(acknowledged);
});

/** Writes large values until a write fails. Returns the written keys and the error. */
async function writeUntilRejected(client: Holdfast): Promise<{
  readonly acknowledged: readonly string[];
  readonly rejected: RequestError;
}> {
  const acknowledged: string[] = [];
  for (;;) {
    const key = `large/${String(acknowledged.length).padStart(3, "0")}`;
    try {
      await client.put(key, "x".repeat(MIB));
      acknowledged.push(key);
    } catch (error) {
      return { acknowledged, rejected: error as RequestError };
    }
  }
}

async function found(client: Holdfast, keys: readonly string[]): Promise<readonly string[]> {
  const entries = await Promise.all(keys.map((key) => client.get(key)));
  return keys.filter((_, at) => entries[at] !== undefined);
}

/** Sets the soft limit, which the owner of the process may raise again. */
function limitFiles({ pid }: NodeProcess, bytes: string): void {
  const { status, stderr } = spawnSync("prlimit", ["--pid", String(pid), `--fsize=${bytes}:`]);
  if (status !== 0) throw new Error(`prlimit: ${stderr}`);
}
