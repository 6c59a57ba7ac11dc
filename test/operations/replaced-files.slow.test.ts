import { cp, rm } from "node:fs/promises";
import { request } from "node:http";
import { join } from "node:path";
import { temporaryDirectory } from "@holdfast/testkit";
import { expect, test } from "vitest";
import { writeClusterFile } from "../cli/cluster-file.ts";
import { untilLogged } from "../support/process-log.ts";
import { COMMAND_PATH, RunningCommand } from "../support/run-command.ts";

test("a running node serves requests of every kind after an upgrade has deleted its files", async () => {
  await using directory = await temporaryDirectory();
  const installed = join(directory.path, "installed");
  const { path, config } = await writeClusterFile(directory.path, { nodes: 1 });
  for (const part of ["bin", "bundle"])
    await cp(join(COMMAND_PATH, "../..", part), join(installed, part), { recursive: true });
  const program = join(installed, "bin/holdfast.mjs");
  await using node = new RunningCommand(["serve", "--config", path, "--node", "n1"], { program });
  await untilLogged(node, { event: "leader" });
  await untilLogged(node, { event: "start" });

  await rm(installed, { recursive: true });

  const url = `http://${config.nodes[0]?.client}`;
  expect((await fetch(`${url}/console`)).status).toBe(200);
  const put = { method: "POST", body: JSON.stringify({ key: "YQ==", value: "YQ==" }) };
  expect((await fetch(`${url}/v3/kv/put`, put)).status).toBe(200);
  expect(await statusOfUpgrade(`${url}/v3/watch`)).toBe(101);
});

/** Asks for a WebSocket, and returns the status of the response. */
async function statusOfUpgrade(url: string): Promise<number | undefined> {
  const headers = {
    connection: "Upgrade",
    upgrade: "websocket",
    "sec-websocket-version": "13",
    "sec-websocket-key": Buffer.alloc(16).toString("base64"),
  };
  return new Promise((resolve, reject) => {
    request(url, { headers })
      .on("upgrade", ({ statusCode }, socket) => {
        socket.destroy();
        resolve(statusCode);
      })
      .on("response", ({ statusCode }) => resolve(statusCode))
      .on("error", reject)
      .end();
  });
}
