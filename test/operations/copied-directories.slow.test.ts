// Staging nodes that start on copies of production's directories.
import { cp, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { connect } from "@holdfast/client";
import { formatClusterConfig, type NodeConfig } from "@holdfast/config";
import { eventually, freePorts } from "@holdfast/testkit";
import { beforeAll, expect, test } from "vitest";
import { RunningCommand } from "../support/run-command.ts";
import { sharedCluster } from "../support/shared-cluster.ts";
import { members } from "./operator.ts";

const cluster = sharedCluster();
const PATIENT = { timeoutMs: 60_000, callTimeoutMs: 60_000 };
const within = { within: 60_000 };
/** Production's nodes with other addresses, and with copies of their directories. */
let copies: NodeConfig[];

beforeAll(async () => {
  const { nodes, config, directory } = cluster();
  await using store = await cluster().connect(PATIENT);
  await store.put("price", "production");
  const ports = await freePorts(2 * nodes.length);
  copies = config.nodes.map((node, at) => {
    const [client = "", peer = ""] = ports.slice(2 * at).map((port) => `127.0.0.1:${port}`);
    return { ...node, client, peer, listen: { client, peer }, data: join(directory, `copy${at}`) };
  });
  await Promise.all(nodes.map((node) => node.stop()));
  for (const [at, { data }] of nodes.entries())
    await cp(data, copies[at]?.data as string, { recursive: true });
  await Promise.all(nodes.map((node) => node.start()));
  await cluster().leader(within);
}, 120_000);

async function serve(nodes: readonly NodeConfig[], id: string, ...flags: string[]) {
  const path = join(cluster().directory, `staging-${id}.yaml`);
  await writeFile(path, formatClusterConfig({ ...cluster().config, nodes }));
  return new RunningCommand(["serve", "--config", path, "--node", id, ...flags]);
}

async function expectProductionUnchanged() {
  await using store = await cluster().connect(PATIENT);
  expect((await store.get("price"))?.text()).toBe("production");
  const recorded = (await members(cluster())).map(({ peerAddress }) => peerAddress);
  expect(recorded.sort()).toEqual(
    cluster()
      .nodes.map(({ peer }) => peer)
      .sort(),
  );
}

test.for([1, 3])("a copy with a file of %i other nodes does not start", async (count) => {
  await using copy = await serve(copies.slice(0, count), "n1");

  await copy.prints(/COPIED_DIRECTORY/, within);
  await copy.prints(/the cluster file has none of these addresses.*--moved/, within);
  await expectProductionUnchanged();
});

test("a copy with production's file does not start while the original is running", async () => {
  await using copy = await serve(cluster().config.nodes.with(0, copies[0] as NodeConfig), "n1");

  await copy.prints(/is a copy of the directory of n1, which has run at/, within);
  await expectProductionUnchanged();
});

test("a copy that was rejected does not take over while the original is stopped", async () => {
  const original = cluster().node("n1");
  await original.stop();

  await using copy = await serve(cluster().config.nodes.with(0, copies[0] as NodeConfig), "n1");

  await copy.prints(/is a copy of the directory of n1/, within);
  await original.start();
  await cluster().leader(within);
  await expectProductionUnchanged();
});

test("a copy cannot be forced while production has a quorum", async () => {
  await using copy = await serve(copies.slice(0, 1), "n1", "--force-new-cluster");

  await copy.prints(/the cluster of n1 has a quorum/, within);
});

test("holdfast up does not start copies at other addresses", async () => {
  const path = join(cluster().directory, "staging.yaml");
  await writeFile(path, formatClusterConfig({ ...cluster().config, nodes: copies }));

  await using up = new RunningCommand(["up", path]);

  await up.prints(/the cluster file has none of these addresses/, within);
});

test("a copy that advertises the original's address does not disconnect it", async () => {
  const { nodes } = cluster().config;
  const disguised = { ...copies[0], peer: nodes[0]?.peer } as NodeConfig;
  const n2 = cluster().node("n2");
  const disconnections = async () => (await n2.logged({ code: "peer-disconnected" })).length;
  const before = await disconnections();

  await using _ = await serve(nodes.with(0, disguised), "n1");

  await n2.untilLogged(/another process of n1 is still connected/);
  expect(await disconnections()).toBe(before);
  await expectProductionUnchanged();
});

test("nodes that have all moved never dial a former address, even after a restart", async () => {
  const n3 = cluster().node("n3");
  const rejections = async () => (await n3.logged({ msg: "peer rejected" })).length;
  const before = await rejections();

  // The copy of n3 never starts, so the membership keeps production's address for it.
  for (const flags of [["--moved"], []]) {
    await using first = await serve(copies, "n1", ...flags);
    await using second = await serve(copies, "n2", ...flags);
    for (const node of [first, second])
      await node.prints(flags.length > 0 ? /new addresses recorded/ : /"peer-connected"/, within);
    await using staging = await connect(copies[0]?.client as string, PATIENT);
    await eventually(() => staging.put("price", "staging"), within);
  }

  expect(await rejections()).toBe(before);
  await expectProductionUnchanged();
}, 120_000);
