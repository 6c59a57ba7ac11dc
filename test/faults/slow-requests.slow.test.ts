import { eventually } from "@holdfast/testkit";
import { expect, test } from "vitest";
import { sharedCluster } from "../support/shared-cluster.ts";

const DISK_DELAY_MS = 400;

const cluster = sharedCluster({ nodes: 1, enableFaults: true, limits: { slowRequestMs: 300 } });

type Line = Readonly<Record<string, unknown>>;

async function lineOf(key: string): Promise<Line> {
  const [node] = cluster().nodes;
  return eventually(
    async () => {
      const lines = (await node?.logs())?.split("\n") ?? [];
      const line = lines.find((one) => one.includes('"slow request"') && one.includes(key));
      return line === undefined ? undefined : JSON.parse(line);
    },
    { within: 10_000, what: `a log line about ${key}` },
  );
}

test("the log says that the disk made a write slow, for etcd clients and the SDK", async () => {
  const leader = await cluster().leader();
  await using client = await cluster().connect();
  await client.put("before", "");
  await leader.injectFaults({ disk: { delayMs: DISK_DELAY_MS } });

  const key = Buffer.from("of etcd ü").toString("base64");
  await fetch(`http://${leader.client}/v3/kv/put`, {
    method: "POST",
    body: JSON.stringify({ key, value: key }),
  });
  await client.put("of the SDK", "");
  await leader.endFaults();

  const ofEtcd = await lineOf("of etcd");
  const ofSdk = await lineOf("of the SDK");
  expect(ofEtcd).toMatchObject({ level: "warn", method: "etcdserverpb.KV/Put", key: "of etcd ü" });
  expect(ofSdk).toMatchObject({ method: "holdfast.v1.Session/put", operations: 1 });
  for (const { diskMs, consensusMs, totalMs } of [ofEtcd, ofSdk]) {
    expect(diskMs).toBeGreaterThanOrEqual(DISK_DELAY_MS);
    expect(consensusMs).toBeGreaterThanOrEqual(Number(diskMs));
    expect(totalMs).toBeGreaterThanOrEqual(Number(consensusMs));
  }
  const metrics = await (await fetch(`http://${leader.client}/metrics`)).text();
  expect(metrics).toMatch(/^holdfast_slow_requests_total [2-9]/m);
});
