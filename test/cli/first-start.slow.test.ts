import { readFile } from "node:fs/promises";
import { temporaryDirectory } from "@holdfast/testkit";
import { expect, onTestFinished, test } from "vitest";
import { untilLogged } from "../support/process-log.ts";
import { RunningCommand } from "../support/run-command.ts";
import { writeClusterFile } from "./cluster-file.ts";

const SOON = { within: 50_000 };

/** True warnings about the machine that runs the test: it is busy, or has a low limit. */
const OF_THE_MACHINE =
  /"event":"(stall|disk|degraded)"|"operations":|"openFilesMax"|\d ms\b|no response/;

function warningsIn(log: string): readonly string[] {
  expect(log).toContain('"level":"info"');
  const lines = log.split("\n").filter((line) => /"level":"(warn|error)"|Warning/.test(line));
  return lines.filter((line) => !OF_THE_MACHINE.test(line));
}

async function newCluster(nodes: number): ReturnType<typeof writeClusterFile> {
  const directory = await temporaryDirectory();
  onTestFinished(() => directory.remove());
  return writeClusterFile(directory.path, { nodes });
}

test.each([1, 3])("the command of npm start logs no warning with %i nodes", async (nodes) => {
  const { path, config } = await newCluster(nodes);

  await using up = new RunningCommand(["up", path, "--enable-faults"]);
  await up.prints(/Ctrl-C/, SOON);

  const logs = await Promise.all(config.nodes.map(({ data }) => readFile(`${data}.log`, "utf8")));
  expect(logs.flatMap(warningsIn)).toEqual([]);
  expect(up.stderr).toBe("");
});

test("nodes that start one after the other log no warning, until one of them dies", async () => {
  const { path } = await newCluster(3);
  const serve = (id: string) => new RunningCommand(["serve", "--config", path, "--node", id]);

  await using n1 = serve("n1");
  await untilLogged(n1, { code: "waiting-for-cluster" });
  await using n2 = serve("n2");
  await untilLogged(n2, { code: "waiting-for-cluster" });
  await using n3 = serve("n3");
  for (const node of [n1, n2, n3]) {
    await node.prints(/"peer-connected".*"peer-connected"/s, SOON);
    await node.prints(/"leader":"/, SOON);
  }

  expect([n1, n2, n3].flatMap(({ stdout, stderr }) => warningsIn(stdout + stderr))).toEqual([]);
  n3.signal("SIGKILL");
  await untilLogged(n1, { level: "warn", event: "connection", peer: "n3" });
});
