import { connect } from "@holdfast/client";
import { eventually, type NodeProcess } from "@holdfast/testkit";
import { expect, test } from "vitest";
import { etcdctl } from "../etcd/etcd-tools.ts";
import { CLIENTS, cut } from "../support/private-network.ts";
import { requireTool } from "../support/require-tool.ts";
import { show } from "../support/show.ts";
import { networkedCluster, roles } from "./networked-cluster.ts";

/**
 * A member sends a ping each second and waits 1.5 s for the response. The rest is for
 * busy machines.
 */
const PEER_GIVES_UP_MS = 1000 + 1500 + 1500;
/** A client changes its node after 2 s without a response. The rest is for busy machines. */
const CLIENT_MOVES_MS = 2000 + 2000;
/** The timeout of a command in etcdctl. */
const ETCDCTL_MS = 5000;
const setup = networkedCluster();

/** How often the node has logged that it lost the connection to the peer. */
async function disconnections(node: NodeProcess, peer: NodeProcess): Promise<number> {
  return (await node.logged({ code: "peer-disconnected", peer: peer.id })).length;
}

test("members close a connection whose packets are lost silently", async () => {
  const { cluster, network } = setup();
  const { leader, follower } = await roles(cluster);
  const [ofLeader, ofFollower] = [
    await disconnections(leader, follower),
    await disconnections(follower, leader),
  ];

  await network.setFaults(cut(leader.id, follower.id));

  const since = performance.now();
  const noticedBy = async (node: NodeProcess, peer: NodeProcess, before: number) => {
    await eventually(async () => (await disconnections(node, peer)) > before, { within: 20_000 });
    return performance.now() - since;
  };
  const noticedMs = await Promise.all([
    noticedBy(leader, follower, ofLeader),
    noticedBy(follower, leader, ofFollower),
  ]);
  show("half-open peers", { noticedMs });
  for (const ms of noticedMs) expect(ms).toBeLessThan(PEER_GIVES_UP_MS);
});

test("an SDK client that cannot reach its node any more continues on another one", async () => {
  const { cluster, network } = setup();
  const { leader } = await roles(cluster);
  await using client = await connect(leader.client);
  await client.put("half-open/sdk", "before");
  await network.setFaults(cut(CLIENTS, leader.id));

  const since = performance.now();
  const written = client.put("half-open/sdk", "behind");
  const read = client.get("half-open/other");
  await Promise.all([written, read]);
  const movedMs = performance.now() - since;

  show("half-open client", { movedMs });
  expect(movedMs).toBeLessThan(CLIENT_MOVES_MS);
  expect((await client.get("half-open/sdk"))?.text()).toBe("behind");
});

test("etcdctl works although packets to one of its three endpoints are lost", async (context) => {
  requireTool("etcdctl", context);
  const { cluster, network } = setup();
  const { leader } = await roles(cluster);
  await network.setFaults(cut(CLIENTS, leader.id));
  const endpoints = [leader, ...cluster.others(leader)].map((node) => node.client);

  const since = performance.now();
  const put = await etcdctl(cluster, ["put", "half-open/etcdctl", "goes on"], { endpoints });
  const get = await etcdctl(cluster, ["get", "half-open/etcdctl"], { endpoints });
  const tookMs = performance.now() - since;

  show("half-open etcdctl", { tookMs });
  expect(put).toMatchObject({ code: 0, stdout: "OK\n" });
  expect(get).toMatchObject({ code: 0, stdout: "half-open/etcdctl\ngoes on\n" });
  expect(tookMs).toBeLessThan(2 * ETCDCTL_MS);
});
