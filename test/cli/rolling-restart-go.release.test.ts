import { expect, test } from "vitest";
import { goProgram } from "../performance/load-process.ts";
import type { LoadReport } from "../performance/overload/find-peak.ts";
import { requireTool } from "../support/require-tool.ts";
import { show } from "../support/show.ts";
import { localCluster } from "./local-cluster.ts";

const cluster = localCluster();

test("a rolling restart fails no request of etcd's Go client, and its watches lose or repeat no event", async (context) => {
  requireTool("go", context);
  await using program = await goProgram();
  let isOver = false;
  const restart = cluster()
    .run("cluster", "rolling-restart")
    .finally(() => {
      isOver = true;
    });
  const reports: LoadReport[] = [];
  while (!isOver) {
    using clients = program.connect(cluster());
    reports.push(await clients.run("follow:100/s", 3), await clients.run("mixed:100/s", 3));
  }

  expect(await restart).toMatchObject({ code: 0, stderr: "" });
  const outcomes = reports.map((report) => report.outcomes);
  show("rolling restart with clientv3", { outcomes });
  for (const outcome of outcomes) expect(outcome).toEqual({ OK: expect.any(Number) });
});
