import { readdir, rm } from "node:fs/promises";
import { join } from "node:path";
import { UniqueWrites } from "@holdfast/chaos";
import { EtcdEndpoint } from "@holdfast/client";
import type { NodeProcess } from "@holdfast/testkit";
import { beforeAll, expect, test } from "vitest";
import { untilVoter } from "../operations/operator.ts";
import { sharedCluster } from "../support/shared-cluster.ts";

/** Three election timeouts, so that a candidate asks for votes more than once. */
const REJECTED_WITHIN_MS = 3000;
const cluster = sharedCluster({ expectsErrors: true });
const late = new UniqueWrites("without-n3/");

// n3 is down while n1 and n2 acknowledge writes. Then n2 loses its log and state but not its
// identity, and n1 is down.
beforeAll(async () => {
  const [n1, n2, n3] = [cluster().node("n1"), cluster().node("n2"), cluster().node("n3")];
  await n3.kill();
  await cluster().leader();
  late.addEtcd(n1, 4);
  await late.untilMore(100);
  await late.stop();
  await n1.kill();
  await n2.kill();
  await loseAllButIdentity(n2);
  await n3.start();
});

test("a node that has lost its log does not take part, and keeps its store while no majority could rebuild it", async () => {
  const n2 = cluster().node("n2");
  await n2.start();

  // The reason contains the number of voters that have responded.
  await n2.untilLogged(/"rebuild-postponed","reason":"[^"]*\b1\b/);
  await n2.untilLogged({ code: "store-corrupt", error: "LOG_LOST" });
  expect(await readdir(n2.data)).not.toContain("damaged");
});

test("a node that has lost its log forms no majority with a node that lacks acknowledged writes", async () => {
  const endpoint = new EtcdEndpoint(cluster().node("n3").client);

  const put = endpoint.put("rejected", "never", { timeoutMs: REJECTED_WITHIN_MS });

  await expect(put).rejects.toMatchObject({ code: expect.stringMatching(/UNAVAILABLE|TIMEOUT/) });
  endpoint.close();
});

test("when the other nodes are a majority, they rebuild the node, and no acknowledged write is lost", async () => {
  await cluster().node("n1").start();

  await untilVoter(cluster(), cluster().node("n2"));

  await using client = await cluster().connect({ timeoutMs: 15_000 });
  expect(await late.lost(client)).toEqual([]);
  const n2 = cluster().node("n2");
  await n2.untilLogged({ code: "rebuild-finished", level: "info" });
  expect(await readdir(n2.data)).not.toContain("damaged");
});

async function loseAllButIdentity({ data }: NodeProcess): Promise<void> {
  const lost = (await readdir(data)).filter((name) => /^(wal|state\.)/.test(name));
  for (const name of lost) await rm(join(data, name), { recursive: true });
}
