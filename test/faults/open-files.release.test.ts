import { randomBytes } from "node:crypto";
import { readdir } from "node:fs/promises";
import { connect } from "node:net";
import { join } from "node:path";
import { freePorts, startCluster } from "@holdfast/testkit";
import { expect, onTestFinished, test } from "vitest";
import { requireTool } from "../support/require-tool.ts";

const OPEN_FILES_MAX = 128;
const PUTS = 2_400;
/** The HTTP/2 preface and an empty SETTINGS frame. */
const PREFACE = "PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n\0\0\0\x04\0\0\0\0\0";

test("neither idle connections nor value files exhaust a node's file descriptors", async (context) => {
  requireTool("prlimit", context);
  const hosts = [{ ip: "127.0.0.1", enter: ["prlimit", `--nofile=${OPEN_FILES_MAX}`] }];
  const limits = { quotaBytes: 8 * 1024 ** 3 };
  await using cluster = await startCluster({ nodes: 1, hosts, limits, start: [] });
  const metrics = `127.0.0.1:${await freePorts(1)}`;
  await cluster.configure((node) => ({ ...node, listen: { ...node.listen, metrics } }));
  await cluster.restart("n1");
  const node = await cluster.leader();
  await using client = await cluster.connect({ callTimeoutMs: 60_000 });
  const value = randomBytes(1_000_000);
  await client.put("first", value);
  for (const address of [node.client, node.peer, metrics]) {
    for (let count = 0; count < OPEN_FILES_MAX; count++) {
      const socket = connect(Number(address.split(":")[1]), "127.0.0.1");
      socket.on("error", () => undefined).write(address === metrics ? "GET " : PREFACE);
      onTestFinished(() => void socket.destroy());
    }
  }

  for (let at = 0; at < PUTS; at++) await client.put(`key/${at}`, value);
  await cluster.restart(node);

  const names = await readdir(join(node.data, "state.1"));
  expect(names.filter((name) => name.endsWith(".values")).length).toBeGreaterThan(OPEN_FILES_MAX);
  for (let at = 0; at < PUTS; at += 10)
    expect(value.compare((await client.get(`key/${at}`))?.value ?? Buffer.of())).toBe(0);
  expect(await node.logs()).not.toContain('"level":"error"');
});
