import { readFile, writeFile } from "node:fs/promises";
import { eventually, type LogLine } from "@holdfast/testkit";
import { expect, test } from "vitest";
import { lineWith } from "../support/line-with.ts";
import { linesWith } from "../support/process-log.ts";
import { sharedCluster } from "../support/shared-cluster.ts";

const cluster = sharedCluster({ nodes: 1, expectsErrors: true });

/** Changes the cluster file, sends SIGHUP, and returns the line that the node then logs. */
async function reload(change: (text: string) => string, fields: LogLine): Promise<LogLine> {
  const [node] = cluster().nodes;
  if (node === undefined) throw new Error("there is no node");
  const { configPath } = cluster();
  const { length } = await node.logs();
  await writeFile(configPath, change(await readFile(configPath, "utf8")));
  node.signal("SIGHUP");
  return eventually(async () => linesWith((await node.logs()).slice(length), fields)[0]);
}

async function quota(): Promise<number | undefined> {
  return (await cluster().nodes[0]?.metrics())?.get("etcd_server_quota_backend_bytes");
}

test("SIGHUP applies changed settings, and names those that need a restart", async () => {
  const change = (text: string) =>
    text
      .replace(/quotaBytes: .*/, "quotaBytes: 123456789")
      .replace(/heartbeatMs: .*/, "heartbeatMs: 77")
      .replace("cluster: test", "cluster: test\nlogLevel: warn");

  const changed = await reload(change, { code: "configuration-reloaded" });

  expect(changed).toMatchObject({
    level: "info",
    changed: { "limits.quotaBytes": 123456789, logLevel: "warn" },
  });
  expect(await quota()).toBe(123456789);

  const needRestart = await reload((text) => text, { settings: expect.anything() });
  expect(needRestart).toMatchObject({ level: "warn", settings: ["raft.heartbeatMs"] });
});

test("SIGHUP applies the list of allowed origins", async () => {
  const headers = { origin: "https://app.example" };
  const send = () => fetch(`http://${cluster().nodes[0]?.client}/events`, { headers });
  expect((await send()).status).toBe(403);

  const http = `http: { allowedOrigins: [${headers.origin}] }`;
  const change = (text: string) => `${http}\n${text.replace("logLevel: warn", "")}`;
  await reload(change, { code: "configuration-reloaded" });

  expect((await send()).status).toBe(200);
});

test("an invalid file is rejected, and the node continues with the old settings", async () => {
  const before = await quota();

  const rejected = await reload((text) => text.replace(/quotaBytes: .*/, "quotaBytes: many"), {
    level: "error",
  });

  expect(rejected["why"]).toMatch(lineWith("limits.quotaBytes", '"many"'));
  expect(await quota()).toBe(before);
});
