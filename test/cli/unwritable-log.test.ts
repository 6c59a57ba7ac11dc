import { spawn } from "node:child_process";
import { once } from "node:events";
import { existsSync } from "node:fs";
import { open } from "node:fs/promises";
import { eventually, temporaryDirectory } from "@holdfast/testkit";
import { expect, onTestFinished, test } from "vitest";
import { COMMAND_PATH, holdfast } from "../support/run-command.ts";
import { writeClusterFile } from "./cluster-file.ts";

/** Each write to this device of Linux fails like one to a full disk. */
const FULL = "/dev/full";

test.skipIf(!existsSync(FULL))(
  "a node serves and stops although its log cannot be written",
  async () => {
    await using directory = await temporaryDirectory();
    const { path, config } = await writeClusterFile(directory.path, { nodes: 1 });
    const full = await open(FULL, "w");
    const node = spawn(
      process.execPath,
      [COMMAND_PATH, "serve", "--config", path, "--node", "n1"],
      {
        stdio: ["ignore", full.fd, "inherit"],
      },
    );
    const exited = once(node, "exit");
    onTestFinished(() => void node.kill("SIGKILL"));
    await full.close();

    const put = ["put", "a", "1", "--endpoints", config.nodes[0]?.client ?? ""];
    await eventually(async () => (await holdfast(put)).code === 0, {
      within: 30_000,
      what: "a put",
    });
    node.kill("SIGTERM");

    expect(await exited).toEqual([0, null]);
  },
);
