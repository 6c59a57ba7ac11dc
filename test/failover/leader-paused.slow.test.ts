import { KeyWorkload, RecordedEndpoint, recordHistory } from "@holdfast/chaos";
import type { HistoryRecorder } from "@holdfast/checker";
import { RequestError } from "@holdfast/client";
import { eventually, type NodeProcess } from "holdfast/testing";
import { expect, test } from "vitest";
import { expectLinearizable } from "../support/history-checks.ts";
import { repair, sharedCluster } from "../support/shared-cluster.ts";

/** Limited, because other tests run on this machine. */
const LOAD = { perSecond: 150 };
const PAUSE_MS = 5000;
const READERS = 8;
const cluster = sharedCluster();

test("a leader that is paused for 5 s is replaced, and returns no outdated value from a linearizable read", async () => {
  const old = await cluster().leader();
  const history = recordHistory();
  await using contended = new KeyWorkload("leader-paused/", history, LOAD);
  await contended.addSdk(cluster(), 3);
  for (const node of cluster().nodes) contended.addEtcd(node, 1);
  await contended.untilMore(100);
  const pausedAt = performance.now();
  cluster().pause(old);
  // The node gets these reads while it is paused. It answers them when it continues and still
  // believes that it leads.
  const early = readRepeatedly(old, history, () => 0);
  const [other] = cluster().others(old);
  if (other === undefined) throw new Error("there is no other node");
  const writer = new RecordedEndpoint(other.client, history);
  let acknowledged = 0;
  const write = async (): Promise<void> => {
    await writer.put("clock", String(acknowledged + 1), { client: "writer", timeoutMs: 10_000 });
    acknowledged += 1;
  };
  await write();
  const servedAgainMs = performance.now() - pausedAt;
  const writeUntil = (holds: () => boolean) => async (): Promise<boolean> => {
    await write();
    return holds();
  };
  await eventually(
    writeUntil(() => performance.now() - pausedAt >= PAUSE_MS),
    { within: 2 * PAUSE_MS },
  );
  const late = readRepeatedly(old, history, () => acknowledged);

  await cluster().resume(old);
  await eventually(
    writeUntil(() => late.answers.length + early.answers.length >= 200),
    { within: 10_000, what: "200 linearizable reads through the resumed node" },
  );
  await contended.untilMore(200);

  await Promise.all([early.stop(), late.stop(), contended.stop()]);
  writer.close();
  await repair(cluster());
  await using client = await cluster().connect();
  await contended.stopAndReadKeys(client);
  expectLinearizable(history, { atLeast: 500 });
  expect(servedAgainMs).toBeLessThan(PAUSE_MS);
  expect(late.answers.length).toBeGreaterThan(0);
  expect(
    [...early.answers, ...late.answers].filter(({ read, expectedMin }) => read < expectedMin),
  ).toEqual([]);
  expect((await cluster().leader()).id).not.toBe(old.id);
});

interface Answer {
  /** The last value that was acknowledged before the read began. */
  readonly expectedMin: number;
  readonly read: number;
}

/** Reads the counter on one node, linearizable, in a loop. Ignores failed reads. */
function readRepeatedly(
  node: NodeProcess,
  history: HistoryRecorder,
  acknowledged: () => number,
): { readonly answers: Answer[]; stop(): Promise<void> } {
  const endpoint = new RecordedEndpoint(node.client, history);
  const answers: Answer[] = [];
  let isOver = false;
  const loop = async (_: unknown, number: number): Promise<void> => {
    const call = { client: `reader ${number}`, timeoutMs: 2 * PAUSE_MS };
    while (!isOver) {
      const expectedMin = acknowledged();
      const entry = await endpoint.get("clock", call).catch(ignoreRejection);
      if (entry !== undefined) answers.push({ expectedMin, read: Number(entry.text()) });
    }
  };
  const loops = Array.from({ length: READERS }, loop);
  const stop = async (): Promise<void> => {
    isOver = true;
    await Promise.all(loops);
    endpoint.close();
  };
  return { answers, stop };
}

/** Other errors are bugs of the test. */
function ignoreRejection(failure: unknown): undefined {
  if (!(failure instanceof RequestError)) throw failure;
}
