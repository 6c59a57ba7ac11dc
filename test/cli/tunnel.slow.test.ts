import { type Cluster, eventually, freePorts, startCluster } from "@holdfast/testkit";
import { afterAll, beforeAll, expect, test } from "vitest";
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
  await eventually(async () => (await through(1, "status")).stdout.startsWith("HEALTHY"));
});
afterAll(() => cluster.stop());

test.each([
  [1, "status", /^HEALTHY: can lose any 1 node.*cannot be reached from here/],
  [1, "status --keyspace shop", /^HEALTHY: can lose any 1 node/],
  [1, "tolerance", /can lose now +any 1 node/],
  [1, "put a b --keyspace shop", /^OK/],
  [1, "doctor", /n2 is running, but this command cannot reach it.*if you use a tunnel/s],
  [1, "hash", /^UNCLEAR: 1 of 3 nodes responded/],
  [3, "hash", /^AGREE/],
  [1, "top --interval 1", /^n1 +(leader|follower)/m],
  [3, "heal explain", /^(?!error)/],
  [1, "rolling-restart", /is running, but unreachable from here/],
])("through %d tunnels, %s gives a true answer", async (tunnels, line, expected) => {
  const { stdout, stderr } = await through(tunnels, line);

  expect(stderr + stdout).toMatch(expected);
});
