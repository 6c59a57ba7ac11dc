import { temporaryDirectory } from "@holdfast/testkit";
import { expect, test } from "vitest";
import { untilLogged } from "../support/process-log.ts";
import { RunningCommand } from "../support/run-command.ts";
import { writeClusterFile } from "./cluster-file.ts";

/** A module that throws when the process gets the signal, outside all code of the node. */
const THROWING =
  "data:text/javascript,process.on('SIGUSR2',()=>{throw(new(Error)('from-a-test'))})";

test("an exception that nothing catches ends a node with a line in its log", async () => {
  await using directory = await temporaryDirectory();
  const { path } = await writeClusterFile(directory.path, { nodes: 1 });
  await using node = new RunningCommand(["serve", "--config", path, "--node", "n1"], {
    env: { NODE_OPTIONS: `--import=${THROWING}` },
  });
  // The node logs nothing later by itself. A line that is still being written could come last.
  const ready = await untilLogged(node, { code: "node-ready" });
  // Programs that start etcd wait for these words.
  expect(ready["msg"]).toMatchInlineSnapshot(`"ready to serve client requests"`);
  await untilLogged(node, { code: "keyspace-limits-set" });

  node.signal("SIGUSR2");

  expect(await node.exited).toBe(1);
  expect(node.stderr).toBe("");
  expect(JSON.parse(node.stdout.trimEnd().split("\n").at(-1) ?? "")).toMatchObject({
    level: "error",
    node: "n1",
    code: "INTERNAL",
    msg: "from-a-test",
    next: expect.any(String),
    stack: expect.stringContaining("Error: from-a-test\n"),
  });
});
