import { KeyWorkload, longestGapMs, recordHistory, UniqueWrites } from "@holdfast/chaos";
import { eventually, type NodeProcess, reportFigure } from "@holdfast/testkit";
import { expect, test } from "vitest";
import { expectLinearizable } from "../support/history-checks.ts";
import { sharedCluster, untilAllCaughtUp } from "../support/shared-cluster.ts";
import { join, members, operate, untilRemoved, untilVoter, voterNames } from "./operator.ts";

/**
 * If the second node were a voter before it has started, the cluster would accept no writes at all.
 * Smaller gaps come from other load on this machine.
 */
const GAP_MS_MAX = 500;
const KNOWN_WITHIN_MS = 5_000;
const REMOVED_WITHIN_MS = 10_000;
/** Limited, because other tests run on this machine. */
const LOAD = { perSecond: 100 };
const cluster = sharedCluster({ nodes: 1 });

test("writes continue while a second voter is added whose node has not started yet", async () => {
  const history = recordHistory();
  await using writes = new UniqueWrites("second/", { history, ...LOAD });
  await using contended = new KeyWorkload("contended/", history, LOAD);
  await writes.addSdk(cluster(), 2);
  await contended.addSdk(cluster(), 2);
  await writes.untilMore(100);
  const second = await cluster().addNode();

  const since = performance.now();
  const output = await operate(cluster(), "member", "add", second.id, "--peer", second.peer);
  await writes.untilMore(200);
  const gapMs = longestGapMs(writes, since, performance.now());

  expect(output.split("\n")[0]).toMatchInlineSnapshot(
    `"n2 was added: it will become a voter once its node has joined and caught up"`,
  );
  const added = (await members(cluster())).find(({ name }) => name === second.id);
  expect(added).toMatchObject({ isStarted: false, becomesVoter: true });
  reportFigure("pause of writes for a second voter, ms", gapMs, { below: GAP_MS_MAX });

  await second.start();
  await untilVoter(cluster(), second);
  await writes.untilMore(100);
  await Promise.all([writes.stop(), contended.stop()]);
  expect(await voterNames(cluster())).toEqual(["n1", "n2"]);
  await untilAllCaughtUp(cluster());
  await using client = await cluster().connect();
  await contended.stopAndReadKeys(client);
  expect(await writes.lost(client)).toEqual([]);
  expect(writes.failed).toEqual([]);
  expectLinearizable(history, { atLeast: 400 });
});

test("an idle client still finds the cluster after all its nodes were replaced", async () => {
  await using idle = await cluster().connect();
  await idle.put("kept", "from before");
  const first = [...cluster().nodes];

  const { client: address } = await join(cluster());
  await eventually(async () => idle.endpoints.includes(address), {
    within: KNOWN_WITHIN_MS,
    what: "the client knows the new node",
  });
  const watches = first.map((node) => watchOf(node));
  for (const node of first) {
    await operate(cluster(), "member", "remove", node.id);
    await untilRemoved(node, REMOVED_WITHIN_MS);
  }

  // A removed node ends its watches with an error, so that clients switch to another node.
  expect((await Promise.all(watches)).every((text) => text.includes('"error"'))).toBe(true);
  expect((await idle.get("kept"))?.text()).toBe("from before");
  await idle.put("kept", "from after");
  for (const node of first) await cluster().dropNode(node);
  expect((await idle.get("kept"))?.text()).toBe("from after");
});

/** Returns all messages of a watch until the node ends it. */
async function watchOf(node: NodeProcess): Promise<string> {
  const body = JSON.stringify({ create_request: { key: "YQ==" } });
  const response = await fetch(`http://${node.client}/v3/watch`, { method: "POST", body });
  return response.text();
}
