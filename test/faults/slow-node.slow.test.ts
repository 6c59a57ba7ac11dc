import { connect } from "@holdfast/client";
import { eventually, type NodeProcess, startCluster } from "@holdfast/testkit";
import { expect, onTestFinished, test } from "vitest";
import { GatewayClient, valuesOf } from "./gateway-client.ts";
import { roles } from "./networked-cluster.ts";

const SOON = { within: 30_000 };

/** A verdict outlasts its fault, so each test needs a cluster of its own. */
async function start() {
  const cluster = await startCluster({ enableFaults: true });
  onTestFinished(() => cluster.stop());
  const { leader, follower } = await roles(cluster);
  const [sick, healthy] = [new GatewayClient(follower), new GatewayClient(leader)];
  return { cluster, leader, follower, sick, healthy };
}

/** On a busy machine, a node may also forward for a moment while the cluster starts. */
async function modeChanges(node: NodeProcess): Promise<unknown[]> {
  return (await node.logged()).flatMap(({ mode }) => mode ?? []);
}

/** The detector needs writes to compare the disks. */
async function writeUntilForwarding(client: GatewayClient, node: NodeProcess): Promise<number> {
  let revision = 0;
  await eventually(async () => {
    revision = await client.put("other");
    return (await modeChanges(node)).at(-1) === "forwarding";
  }, SOON);
  return revision;
}

test("a slow disk ends no call, and its replica still serves serializable reads", async () => {
  const { follower, sick, healthy } = await start();
  const { member } = await sick.staleHeader();
  const quiet = await sick.watch("quiet");
  const name = btoa("election");
  const campaign = async (client: GatewayClient, value: string) => {
    const { ID: lease } = await client.call("lease/grant", { TTL: 600 });
    return client.call("election/campaign", { name, lease, value: btoa(value) }, 90_000);
  };
  const untilQueued = (count: string) =>
    eventually(async () => {
      const queue = { key: btoa("election/"), range_end: btoa("election0") };
      return (await healthy.call("kv/range", queue)).count === count;
    }, SOON);
  const { leader } = await campaign(healthy, "first");
  const observed = await sick.stream("election/observe", { name });
  const second = campaign(sick, "second");
  await untilQueued("2");
  void campaign(healthy, "third").catch(() => undefined);
  await untilQueued("3");
  await healthy.call("kv/compaction", { revision: await healthy.put("other") });

  await follower.injectFaults({ disk: { delayMs: 60 } });
  await writeUntilForwarding(healthy, follower);
  const modes = await modeChanges(follower);
  const revision = await sick.put("quiet", "changed");
  const header = await sick.staleHeader();
  await healthy.call("election/resign", { leader });

  expect(header.revision).toBeGreaterThanOrEqual(revision);
  await expect.poll(() => valuesOf(quiet)).toEqual(["changed"]);
  await expect.poll(() => valuesOf(observed)).toEqual(["first", "second"]);
  await second;
  await expect.poll(async () => (await sick.staleHeader()).member).toBe(member);
  expect(await modeChanges(follower)).toEqual(modes);
});

test("Observe reports each of two candidates that one transaction has written", async () => {
  const { healthy } = await start();
  const put = (name: string) => ({ request_put: { key: btoa(`e/${name}`), value: btoa(name) } });
  await healthy.call("kv/txn", { success: [put("a"), put("b")] });
  const observed = await healthy.stream("election/observe", { name: btoa("e") });
  await expect.poll(() => valuesOf(observed)).toEqual(["a"]);

  await healthy.call("kv/deleterange", { key: btoa("e/a") });

  await expect.poll(() => valuesOf(observed)).toEqual(["a", "b"]);
});

test("a hung disk fails the member's health checks, and hides no write", async () => {
  const { cluster, leader, follower, sick, healthy } = await start();
  // `etcdctl endpoint health` reads a key, which is forwarded, and lists the alarms.
  const listAlarms = () => sick.call("maintenance/alarm", {}, 1_500);
  await listAlarms();
  await follower.injectFaults({ disk: { stalled: true } });

  await expect(listAlarms(), "in an idle cluster").rejects.toThrow();
  await writeUntilForwarding(healthy, follower);
  await expect(listAlarms(), "while forwarding").rejects.toThrow();
  expect((await fetch(`http://${follower.client}/health`)).status).toBe(503);

  await sick.put("key");
  await using sdk = await connect(follower.client, { limits: { addressesMax: 1 } });
  const { revision } = await sdk.put("key", "");
  const { length } = await modeChanges(follower);
  cluster.pause(leader);
  await eventually(async () => (await modeChanges(follower)).includes("local", length), SOON);
  expect((await sick.staleHeader()).revision).toBeGreaterThanOrEqual(revision);

  await cluster.resume(leader);
  await follower.endFaults();
  await eventually(listAlarms, SOON);
});

test("an isolated node lets the calls of other libraries than clientv3 wait", async () => {
  const { cluster, follower, sick, healthy } = await start();
  const before = await sick.watch("key");
  await cluster.partition(follower);
  await follower.untilLogged({ mode: "isolated" });

  // More than a new node runs at a time.
  const puts = Promise.all(Array.from({ length: 100 }, () => sick.put("other")));
  const during = await sick.watch("key");
  await sick.staleHeader();
  await healthy.call("kv/compaction", { revision: await healthy.put("key", "changed") });
  await cluster.heal();

  await puts;
  await expect.poll(() => [before, during].map(valuesOf)).toEqual([["changed"], ["changed"]]);
});
