import { expect, test } from "vitest";
import { sharedCluster } from "../support/shared-cluster.ts";

const DISK_DELAY_MS = 400;

const cluster = sharedCluster({ nodes: 1, enableFaults: true, limits: { slowRequestMs: 300 } });

test("the log names the client and says that the disk made its write slow, for etcd clients and the SDK", async () => {
  const leader = await cluster().leader();
  await using client = await cluster().connect({ clientName: "billing" });
  await client.put("before", "");
  await leader.injectFaults({ disk: { delayMs: DISK_DELAY_MS } });

  const key = Buffer.from("of etcd ü/1").toString("base64");
  await fetch(`http://${leader.client}/v3/kv/put`, {
    method: "POST",
    headers: { "Grpc-Metadata-Holdfast-Client-Name": "nightly job" },
    body: JSON.stringify({ key, value: key }),
  });
  await client.put("of the SDK/1", "");
  await leader.endFaults();

  const lineOf = async (prefix: string) =>
    JSON.parse(await leader.untilLogged({ code: "slow-request", prefix }));
  const ofEtcd = await lineOf("of etcd ü/");
  const ofSdk = await lineOf("of the SDK/");
  expect(ofEtcd).toMatchObject({
    level: "warn",
    method: "etcdserverpb.KV/Put",
    client: "nightly_job",
  });
  expect(ofSdk).toMatchObject({
    method: "holdfast.v1.Session/put",
    operations: 1,
    client: "billing",
  });
  for (const { diskMs, consensusMs, totalMs, from, port } of [ofEtcd, ofSdk]) {
    expect({ from, port }).toEqual({ from: "127.0.0.1", port: expect.any(Number) });
    expect(diskMs).toBeGreaterThanOrEqual(DISK_DELAY_MS);
    expect(consensusMs).toBeGreaterThanOrEqual(Number(diskMs));
    expect(totalMs).toBeGreaterThanOrEqual(Number(consensusMs));
  }
  const metrics = await (await fetch(`http://${leader.client}/metrics`)).text();
  expect(metrics).toMatch(/^holdfast_slow_requests_total [2-9]/m);
});
