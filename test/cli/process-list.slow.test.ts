import { readFile } from "node:fs/promises";
import { expect, test } from "vitest";
import { RunningCommand } from "../support/run-command.ts";
import { workerCluster } from "../support/shared-cluster.ts";

const cluster = workerCluster({ nodes: 1 });

test("the process list shows a command without its password", async (context) => {
  context.skip(process.platform !== "linux", "it reads /proc");
  const endpoints = `--endpoints=${cluster().endpoints}`;
  await using holder = new RunningCommand(["lock", "listed", "--user", "ann:hunter2", endpoints]);
  await holder.prints(/listed\//);

  const listed = await readFile(`/proc/${holder.pid}/cmdline`, "utf8");

  expect(listed).toContain("listed");
  expect(listed).not.toContain("hunter2");
});
