import { randomFillSync } from "node:crypto";
import { cp, rename, rm, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { UniqueWrites } from "@holdfast/chaos";
import { formatClusterConfig } from "@holdfast/config";
import {
  eventually,
  type NodeProcess,
  STARTS_WITHIN_MS,
  temporaryDirectory,
} from "@holdfast/testkit";
import { beforeAll, expect, test } from "vitest";
import { holdfast } from "../support/run-command.ts";
import { sharedCluster, untilAllCaughtUp } from "../support/shared-cluster.ts";
import { grpcRejection, message } from "./grpc-rejection.ts";
import { beginningOfCall, dial, HTTP2_BEGIN, receivedUntilClosed } from "./raw-connection.ts";
import { baselineOf, expectUnharmed } from "./unharmed-node.ts";

const PEER = "/holdfast.v1.Peer";
const cluster = sharedCluster();

let leader: NodeProcess;
beforeAll(async () => {
  leader = await cluster().leader();
});

test("invalid connections to a busy leader's peer port cause no election and no lost write, and are closed", async () => {
  const baseline = baselineOf(leader);
  const undisturbed = await leadership();
  await using writes = new UniqueWrites("connections/");
  await writes.addSdk(cluster(), 4);

  const connections = [
    ...["GET / HTTP/1.1\r\n\r\n", randomFillSync(Buffer.alloc(5_000))].map(async (bytes) => {
      const socket = await dial(leader.peer);
      socket.write(bytes);
      // A client that does not speak HTTP/2 gets no response.
      expect(await receivedUntilClosed(socket)).toBe("");
    }),
    ...Array.from({ length: 60 }, async (_, at) => {
      const socket = await dial(leader.peer);
      socket.resume();
      const method = ["Hello", "Exchange", "FetchSnapshot"][at % 3];
      socket.write(at % 4 === 0 ? HTTP2_BEGIN : beginningOfCall(`${PEER}/${method}`));
      return socket;
    }),
  ];
  const held = await Promise.all(connections);
  await writes.untilMore(300);
  for (const socket of held) socket?.destroy();
  await writes.stop();

  // The check for leaked connections below allows for only one client.
  {
    await using client = await cluster().connect();
    expect(await writes.lost(client)).toEqual([]);
  }
  expect(writes.failed).toEqual([]);
  expect(await leadership()).toEqual(undisturbed);
  await expectUnharmed(cluster(), leader, baseline);
});

const INTERNAL = 13;
const FAILED_PRECONDITION = 9;

test.each([
  ["Hello with an invalid message", "Hello", Buffer.from("0aff", "hex"), INTERNAL],
  ["Exchange that begins with an empty frame", "Exchange", message(), FAILED_PRECONDITION],
  [
    "Exchange that begins with messages",
    "Exchange",
    message([2, Buffer.of(1, 0x92, 1, 0x90)]),
    FAILED_PRECONDITION,
  ],
  [
    "Exchange with another protocol version",
    "Exchange",
    message([1, message([19, 2], [2, "n9"])]),
    FAILED_PRECONDITION,
  ],
  ["Exchange above the size limit", "Exchange", Buffer.alloc(13_000_000), 8],
  ["FetchSnapshot with an empty request", "FetchSnapshot", message(), 3],
])("%s is rejected with a message", async (_, method, bytes, code) => {
  const rejection = await grpcRejection(leader.peer, { path: `${PEER}/${method}`, bytes });

  expect(rejection.code).toBe(code);
  expect(rejection.details).toMatchSnapshot();
});

test("a member of another cluster is rejected with the ids of both clusters", async () => {
  const { clusterId } = await leadership();
  const names = [
    [2, "stranger"],
    [3, "e".repeat(32)],
    [4, "f".repeat(32)],
  ] as const;
  const identity = message([19, 1], ...names, [5, 99], [6, 77]);
  const exchange = { path: `${PEER}/Exchange`, bytes: message([1, identity]) };

  const { code, details } = await grpcRejection(leader.peer, exchange);

  expect(code).toBe(FAILED_PRECONDITION);
  expect(details.replace(clusterId.toString(16), "OWN")).toMatchInlineSnapshot(
    `"node stranger belongs to cluster 63, this one to OWN"`,
  );
});

test("a node with the directory of another cluster answers no reads and says why, and the cluster continues", async () => {
  const [follower] = cluster().others(leader);
  if (follower === undefined) throw new Error("three nodes were started");
  await using client = await cluster().connect();
  await client.put("whose", "the other cluster's");
  await using temporary = await temporaryDirectory();
  const foreign = await otherCluster(temporary.path);
  await client.put("whose", "this cluster's");
  const undisturbed = await leadership();
  await follower.stop();
  const own = `${follower.data}-own`;
  await rename(follower.data, own);
  await cp(join(foreign, follower.id), follower.data, { recursive: true });

  await follower.start();

  await eventually(async () => (await follower.status()).kind === "up", {
    within: STARTS_WITHIN_MS,
    what: "an open client port",
  });
  const read = await fetch(`http://${follower.client}/v3/kv/range`, {
    method: "POST",
    body: JSON.stringify({ key: Buffer.from("whose").toString("base64"), serializable: true }),
  });
  const { message: reason } = (await read.json()) as { readonly message: string };
  expect(
    reason.replace(/\b[0-9a-f]{8,}\b/g, "ID").replace(/\bn\d\b/g, "NODE"),
  ).toMatchInlineSnapshot(
    `"etcdserver: this node belongs to cluster ID and has reached only members of other clusters (NODE: ID, NODE: ID): a node has the data directory of another cluster. Stop that node, move the directory aside, and give the node its own or a new one"`,
  );
  const logged = JSON.parse(await follower.untilLogged({ code: "this-node-not-serving" }));
  const { stdout } = await holdfast(["--endpoints", cluster().endpoints.join(","), "status"]);
  expect(stdout.split("\n").find((row) => row.includes(follower.client))).toContain(logged.reason);
  expect((await client.get("whose"))?.text()).toBe("this cluster's");
  await client.put("beside", "a stranger");
  expect(await leadership()).toEqual(undisturbed);

  // Restore the directory, as an operator would.
  await follower.stop();
  await rm(follower.data, { recursive: true });
  await rename(own, follower.data);
  await follower.start();
  await untilAllCaughtUp(cluster());
});

/**
 * Restores a backup as a new cluster with the same cluster file, except that its data is in
 * `directory`.
 */
async function otherCluster(directory: string): Promise<string> {
  const backup = join(directory, "backup");
  const config = join(directory, "cluster.yaml");
  const nodes = cluster().config.nodes.map((node) => ({ ...node, data: join(directory, node.id) }));
  await writeFile(config, formatClusterConfig({ ...cluster().config, nodes }));
  const endpoint = ["--endpoints", leader.client];
  expect(await holdfast([...endpoint, "snapshot", "save", backup])).toMatchObject({ code: 0 });
  expect(await holdfast(["backup", "restore-cluster", backup, "--config", config])).toMatchObject({
    code: 0,
  });
  return directory;
}

/** Returns the leader, its term and the id of its cluster. */
async function leadership() {
  const status = await leader.status();
  if (status.kind === "down") throw new Error(`${leader.id} is down: ${status.reason}`);
  const { isLeader, raftTerm: term, clusterId } = status;
  return { leader: isLeader ? leader.id : "another", term, clusterId };
}
