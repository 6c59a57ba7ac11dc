import { LOOPBACK_HOST, startCluster } from "@holdfast/testkit";
import { expect, test } from "vitest";
import { requireTool } from "../support/require-tool.ts";

/** Enough for Node.js, but less than V8 would like to reserve for WebAssembly. */
const ADDRESS_SPACE_BYTES = 8 * 1024 ** 3;
const hosts = [{ ...LOOPBACK_HOST, enter: ["prlimit", `--as=${ADDRESS_SPACE_BYTES}`] }];

test("a node without WebAssembly rejects its first start, and says what to do", async () => {
  await using cluster = await startCluster({ nodes: 1, nodeFlags: ["--jitless"], start: [] });
  const node = cluster.node("n1");

  await node.start();

  expect(await node.untilLogged({ code: "NO_WEBASSEMBLY" })).toContain("--jitless");
  expect(await node.exited()).toMatchObject({ code: 1 });
});

test("a node with little address space reads its compressed tables", async (context) => {
  requireTool("prlimit", context);
  await using cluster = await startCluster({ nodes: 1, hosts });
  await using client = await cluster.connect();
  await client.put("key", "x".repeat(3_000));

  // LevelDB moves its rows to a table when it opens.
  await cluster.node("n1").stop();
  await cluster.node("n1").start();
  await cluster.leader();

  expect(await client.get("key")).toBeDefined();
});
