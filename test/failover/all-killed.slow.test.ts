import { KeyWorkload, recordHistory, UniqueWrites } from "@holdfast/chaos";
import { expect, test } from "vitest";
import { expectLinearizable } from "../support/history-checks.ts";
import { repair, sharedCluster } from "../support/shared-cluster.ts";

const cluster = sharedCluster();

test("kill -9 of all three nodes loses no acknowledged write, and the history is linearizable", async () => {
  const history = recordHistory();
  await using writes = new UniqueWrites("all-killed/", { history });
  await using contended = new KeyWorkload("all-killed-contended/", history);
  await contended.addSdk(cluster(), 4);
  for (const node of cluster().nodes) {
    writes.addEtcd(node, 8);
    contended.addEtcd(node, 1);
  }
  await writes.untilMore(500);

  await Promise.all(cluster().nodes.map((node) => cluster().kill(node)));
  await writes.stop();
  await Promise.all(cluster().nodes.map((node) => node.start()));
  await contended.untilMore(300);

  await contended.stop();
  await repair(cluster());
  await using client = await cluster().connect();
  await contended.stopAndReadKeys(client);
  expect(await writes.lost(client)).toEqual([]);
  expectLinearizable(history, { atLeast: 1000 });
});
