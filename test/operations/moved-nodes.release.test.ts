import {
  type Cluster,
  eventually,
  freePorts,
  type NodeProcess,
  STARTS_WITHIN_MS,
} from "@holdfast/testkit";
import { expect, test } from "vitest";
import { repair, sharedCluster } from "../support/shared-cluster.ts";
import { members } from "./operator.ts";

const cluster = sharedCluster();

/** Stops nodes and changes their ports in the cluster file. */
async function move(nodes: readonly NodeProcess[]): Promise<void> {
  await Promise.all(nodes.map((node) => node.stop()));
  const ports = await freePorts(2 * nodes.length);
  const moved = new Map(
    nodes.map(({ id }, at) => {
      const [client, peer] = ports.slice(2 * at).map((port) => `127.0.0.1:${port}`);
      return [id, { client: client ?? "", peer: peer ?? "" }];
    }),
  );
  await cluster().configure((node) => {
    const addresses = moved.get(node.id);
    return addresses === undefined ? node : { ...node, ...addresses, listen: addresses };
  });
}

/** Waits until the membership has all addresses of the cluster file. */
async function untilAddressesAreRecorded({ nodes }: Cluster): Promise<void> {
  const expected = nodes.map(({ id, client, peer }) => `${id} ${client} ${peer}`).sort();
  const look = async (): Promise<boolean> => {
    const recorded = (await members(cluster())).map(
      ({ name, clientAddress, peerAddress }) => `${name} ${clientAddress} ${peerAddress}`,
    );
    if (String(recorded.sort()) !== String(expected)) throw new Error(recorded.join("; "));
    return true;
  };
  await eventually(look, { within: STARTS_WITHIN_MS, what: "the new addresses in the membership" });
}

test("a node that restarts at another address rejoins, and clients learn the address", async () => {
  const follower = cluster().others(await cluster().leader())[0];
  if (follower === undefined) throw new Error("there is no follower");

  await move([follower]);
  await repair(cluster());

  await untilAddressesAreRecorded(cluster());
  await using client = await cluster().connect();
  await client.put("moved", "one");
  expect([...client.endpoints].sort()).toEqual([...cluster().endpoints].sort());
});

test("a cluster whose nodes have all moved elects a leader and records the new addresses", async () => {
  await move(cluster().nodes);
  for (const node of cluster().nodes) node.flags = ["--moved"];
  await repair(cluster());

  await untilAddressesAreRecorded(cluster());
  await using client = await cluster().connect();
  expect((await client.get("moved"))?.text()).toBe("one");
});

test("nodes that have exchanged their addresses find each other", async () => {
  const configs = cluster().config.nodes;
  await Promise.all(cluster().nodes.map((node) => node.stop()));
  await cluster().configure((node) => {
    const { client, peer, listen } = configs[(configs.indexOf(node) + 1) % configs.length] ?? node;
    return { ...node, client, peer, listen };
  });
  await repair(cluster());

  await untilAddressesAreRecorded(cluster());
  await using client = await cluster().connect();
  expect((await client.get("moved"))?.text()).toBe("one");
});
