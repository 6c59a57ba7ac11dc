import { generateKeyPairSync } from "node:crypto";
import { appendFile, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { startCluster } from "@holdfast/testkit";
import { expect, test } from "vitest";
import { requireTool } from "../../support/require-tool.ts";
import { holdfast } from "../../support/run-command.ts";
import { commandOf, RELEASES, type Release, toolNameOf } from "./releases.ts";

const OLD = RELEASES.find(({ version }) => version === "0.5.0") as Release;

test("an upgrade finds missing settings before a node stops", {
  timeout: 180_000,
}, async (context) => {
  requireTool(toolNameOf(OLD), context);
  await using cluster = await startCluster({ nodes: 1, start: [] });
  // A node advertises a host that it does not know to be local. The resolver expands it to
  // 127.0.0.1.
  const named = (address: string) => address.replace("127.0.0.1", "127.1");
  await cluster.configure((node) => ({
    ...node,
    client: named(node.client),
    peer: named(node.peer),
  }));
  const node = cluster.node("n1");
  node.command = commandOf(OLD);
  await cluster.start();
  const restart = (...flags: string[]) =>
    holdfast([
      "cluster",
      "rolling-restart",
      `--endpoints=${node.client}`,
      "--timeout=30000",
      ...flags,
    ]);

  expect((await restart("--force")).stderr.replace(node.peer, "ADDRESS")).toMatchInlineSnapshot(`
    "error RESTART_UNSAFE: n1 would not work after a restart with its running settings:
        cluster file: tls.peer: expected certificates with a CA (or allowAnonymous: [peers] on a trusted network), found that anyone could act as a member at ADDRESS, and read and change all data
        it would serve no clients: set HOLDFAST_ROOT_PASSWORD or tls.client.clientCertAuth; to admit everyone, set allowAnonymous: [clients]
      when holdfast serve --check passes on every machine, add --checked to this command
      next: fix the files on its machine, then rerun the command
    "
  `);
  expect(node.isRunning).toBe(true);
  expect((await restart("--checked")).stderr).toContain("NODE_CRITICAL");

  const keysFile = join(cluster.directory, "keys.pem");
  const { publicKey } = generateKeyPairSync("ed25519");
  await writeFile(keysFile, publicKey.export({ type: "spki", format: "pem" }));
  await node.stop();
  await appendFile(cluster.configPath, `jwt: ${JSON.stringify({ keysFile })}\n`);
  await node.start();
  await expect
    .poll(async () => (await restart("--force")).stderr, { timeout: 60_000 })
    .toMatch(/RESTART_UNSAFE.*jwt\.audience/s);
});

test("an upgrade does not trust a loopback client address among other machines", {
  timeout: 180_000,
}, async (context) => {
  requireTool(toolNameOf(OLD), context);
  await using cluster = await startCluster({ nodes: 1, start: [] });
  // As in a container with a published port.
  await cluster.configure((node) => ({
    ...node,
    peer: node.peer.replace("127.0.0.1", "127.1"),
    listen: { ...node.listen, client: node.client.replace("127.0.0.1", "0.0.0.0") },
  }));
  cluster.node("n1").command = commandOf(OLD);
  await cluster.start();

  const flags = [`--endpoints=${cluster.endpoints}`, "--timeout=30000"];
  const { stderr } = await holdfast(["cluster", "rolling-restart", ...flags]);

  expect(stderr).toMatch(/RESTART_UNSAFE.*allowAnonymous: \[clients\]/s);
});
