import { type Cluster, eventually, freePorts, startCluster } from "@holdfast/testkit";
import { afterAll, beforeAll, expect, test } from "vitest";
import { masked, NODE_NAMES } from "../support/masked.ts";
import { holdfast } from "../support/run-command.ts";

// As behind `kubectl port-forward`, the command reaches the nodes only at other addresses than
// those that they advertise.
let cluster: Cluster;

const through = (tunnels: number, line: string) =>
  holdfast([...line.split(" "), "--endpoints", cluster.endpoints.slice(0, tunnels).join()]);

beforeAll(async () => {
  cluster = await startCluster({ nodes: 3 });
  expect(await through(3, "keyspace create shop")).toMatchObject({ code: 0 });
  for (const [at, port] of (await freePorts(3)).entries())
    await through(3, `member update n${at + 1} --client 127.0.0.1:${port}`);
  await eventually(async () => (await through(1, "status")).stdout.includes("HEALTHY"));
});
afterAll(() => cluster.stop());

test.each([
  [1, "status --keyspace shop", 0, /HEALTHY/],
  [1, "cluster tolerance -o json", 0, /"acceptsWrites":true.*?"nodes":1,/],
  [1, "put a b --keyspace shop", 0, /OK/],
  [1, "doctor --json", 0, /"code":"client-address"/],
  [1, "cluster hash", 4, /UNCLEAR/],
  [3, "cluster hash", 0, /AGREE/],
  [1, "cluster top --interval 1", 0, /^n1 +(leader|follower)/m],
  [3, "cluster heal explain -o json", 0, /"decisions":\[./],
])("through %d tunnels, %s gives a true answer", async (tunnels, line, code, expected) => {
  const stdout = expect.stringMatching(expected);

  expect(await through(tunnels, line)).toMatchObject({ code, stdout });
});

test("status and rolling-restart say that the other nodes are out of reach, not down", async () => {
  const status = await through(1, "status");
  const restart = await through(1, "cluster rolling-restart");

  expect([status.code, restart.code]).toEqual([0, 4]);
  const firstLines = [status.stdout, restart.stderr].map((text) => text.split("\n")[0]).join("\n");
  expect(masked(firstLines, NODE_NAMES, /(?<=term )\d+/g)).toMatchInlineSnapshot(`
    "HEALTHY: can lose any 1 node; 3 of 3 nodes take part, leader …, term …; …, … cannot be reached from here
    error NODES_NOT_READY: the voter … is running, but unreachable from here"
  `);
});
