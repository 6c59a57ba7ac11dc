import { existsSync } from "node:fs";
import { eventually, temporaryDirectory } from "@holdfast/testkit";
import { expect, test } from "vitest";
import { holdfast, RunningCommand } from "../support/run-command.ts";
import { writeClusterFile } from "./cluster-file.ts";

/** Each write to this device of Linux fails like one to a full disk. */
const FULL = "/dev/full";

test("a node serves and stops although its log cannot be written", async ({ skip }) => {
  skip(!existsSync(FULL), `needs ${FULL}: run on Linux`);
  await using directory = await temporaryDirectory();
  const { path, config } = await writeClusterFile(directory.path, { nodes: 1 });
  await using node = new RunningCommand(["serve", "--config", path, "--node", "n1"], {
    enter: ["sh", "-c", `exec "$@" >${FULL}`, "sh"],
  });

  const put = ["put", "a", "1", "--endpoints", config.nodes[0]?.client ?? ""];
  await eventually(async () => (await holdfast(put)).code === 0, { what: "a put" });
  node.signal("SIGTERM");

  expect(await node.exited).toBe(0);
});
