import { connect } from "@holdfast/client";
import { startCluster } from "@holdfast/testkit";
import { expect, test } from "vitest";
import { requireTool } from "../../support/require-tool.ts";
import { COMMAND_PATH, holdfast } from "../../support/run-command.ts";
import { commandOf, RELEASES, type Release, toolNameOf } from "./releases.ts";

const BEFORE_QUEUES = RELEASES.find(({ level }) => level === 6) as Release;
const TOO_OLD = { outcome: "not-applied", message: expect.stringContaining("cluster version 7") };

test("queue calls wait for the end of an upgrade without harming others, and a worker then starts", async (context) => {
  requireTool(toolNameOf(BEFORE_QUEUES), context);
  await using cluster = await startCluster({ start: [] });
  const old = cluster.node("n1");
  old.command = commandOf(BEFORE_QUEUES);
  await cluster.start();
  await using onOld = await connect(old.client, { callTimeoutMs: 60_000 });
  await using onNew = await connect(cluster.node("n2").client, { callTimeoutMs: 60_000 });
  const stores = [onOld, onNew];
  const handled: unknown[] = [];
  const brief = { timeoutMs: 1_000 };

  const added = stores.map((store, at) => {
    store
      .queue(`q${at}`)
      .work(({ payload }) => handled.push(payload), { onError: () => undefined });
    return store.queue(`q${at}`).add(at);
  });

  for (const store of stores) {
    const queue = store.queue("q");
    await Promise.all([
      expect(queue.add(1, brief)).rejects.toMatchObject(TOO_OLD),
      store.put("key", "value"),
      expect(queue.pause(brief)).rejects.toMatchObject(TOO_OLD),
      expect(store.transaction((tx) => void tx.queue(queue).add(1), brief)).rejects.toMatchObject(
        TOO_OLD,
      ),
      store.get("key"),
    ]);
  }
  await expect(onOld.queue("q").counts()).rejects.toMatchObject(TOO_OLD);
  expect(await holdfast(["kv", "export", "-", "--endpoints", old.client])).toMatchObject({
    code: 0,
  });

  await old.stop();
  old.command = COMMAND_PATH;
  await old.start();

  await Promise.all(added);
  await expect.poll(() => handled.toSorted(), { timeout: 60_000 }).toEqual([0, 1]);
}, 120_000);
