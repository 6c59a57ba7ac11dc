import { open, readdir } from "node:fs/promises";
import { join } from "node:path";
import { connect } from "@holdfast/client";
import { eventually, startCluster } from "@holdfast/testkit";
import { expect, test } from "vitest";
import { untilAllCaughtUp } from "../support/shared-cluster.ts";
import { fillForSnapshot } from "../support/slow-snapshot.ts";
import { roles } from "./networked-cluster.ts";

test("a wiped node gets its data from the other voter if the leader's files are corrupted", async () => {
  await using cluster = await startCluster();
  await using store = await cluster.connect({ callTimeoutMs: 60_000 });
  await fillForSnapshot(store, 3);
  const before = await store.range({ prefix: "large/" });
  const { leader, follower } = await roles(cluster);
  await follower.kill();
  await follower.wipe();
  await leader.untilLogged("lost the connection to a member");
  const state = join(leader.data, "state.1");
  const name = await eventually(async () =>
    (await readdir(state)).find((one) => /values$/.test(one)),
  );
  const file = await open(join(state, name), "r+");
  await file.write("corrupted", 1_000).finally(() => file.close());

  await follower.start();

  await leader.untilLogged("voting until the quorum can spare it");
  await store.put("meanwhile", "");
  await leader.untilLogged("replica stopped");
  await untilAllCaughtUp(cluster);
  for (const node of [follower, leader]) {
    await using own = await connect(node.client, { limits: { addressesMax: 1 } });
    for (const entry of before.entries) {
      const found = await own.get(entry.key, { serializable: true });
      expect(Buffer.from(entry.value).equals(found?.value ?? Buffer.alloc(0))).toBe(true);
    }
  }
});
