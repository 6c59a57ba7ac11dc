import { eventually, startCluster } from "@holdfast/testkit";
import { expect, test } from "vitest";
import { type CommandResult, holdfast } from "../support/run-command.ts";
import { repair, sharedCluster } from "../support/shared-cluster.ts";

const cluster = sharedCluster({ zones: ["east", "west", "west"] });
/** No process listens on this port. */
const NOWHERE = "127.0.0.1:1";

function run(endpoint: string, ...args: readonly string[]): Promise<CommandResult> {
  return holdfast(["--endpoints", endpoint, ...args]);
}

test("status shows the zone of each node", async () => {
  const { stdout } = await run(cluster().endpoints[0] ?? "", "status");

  const zones = cluster().nodes.map(({ id, client }) =>
    new RegExp(`^${id} +${client} +[0-9a-f]+ +(\\w+) `, "m").exec(stdout)?.at(1),
  );
  expect(zones).toEqual(["east", "west", "west"]);
});

test("tolerance names what can fail, and warns of two voters of three in one zone", async () => {
  const { code, stdout } = await run(cluster().endpoints[0] ?? "", "cluster", "tolerance");

  expect(code).toBe(0);
  expect(stdout).toMatchInlineSnapshot(`
    "can lose now    any 1 node, or zone east
    standby nodes   none
    critical nodes  none
    warning: zone west has 2 of 3 voters, so writes stop if it fails: spread the voters over at least three zones
    "
  `);
});

test("status reports a healthy cluster of which this process can reach only one follower", async () => {
  const leader = await cluster().leader();
  const [reached, other] = cluster().others(leader);
  if (reached === undefined || other === undefined)
    throw new Error("the cluster has fewer than three nodes");
  for (const { id } of [leader, other]) {
    await run(reached.client, "member", "update", id, "--client", NOWHERE);
  }

  const status = await run(reached.client, "status");

  expect(status).toMatchObject({ code: 0, stderr: "" });
  expect(status.stdout).toMatch(/^HEALTHY/);
  expect(status.stdout.match(/^n\d +\S+ +\w+ +\w+ +unreachable /gm)).toHaveLength(2);
});

test("while a node is down, tolerance names the critical nodes, and drain rejects them", async () => {
  const [first, ...others] = cluster().nodes;
  if (first === undefined) throw new Error("there are no nodes");
  await first.kill();

  const command = ["cluster", "tolerance", "-o", "json"];
  await eventually(
    async () => {
      const { stdout } = await run(others.map(({ client }) => client).join(","), ...command);
      expect(JSON.parse(stdout)).toMatchObject({
        acceptsWrites: true,
        nodes: 0,
        zones: [],
        criticalNodes: others.map(({ id }) => id),
      });
      return true;
    },
    { within: 10_000, what: "the critical nodes" },
  );
  const rejected = await run(others[0]?.client ?? "", "member", "drain", others[0]?.id ?? "");
  await repair(cluster());

  expect(rejected.code).toBe(3);
  expect(rejected.stderr).toContain("NODE_CRITICAL");
  expect(rejected.stderr).toContain(first.id);
});

test("status does not judge a cluster if no node responds", async () => {
  const status = await run(NOWHERE, "status");

  expect(status.code).toBe(4);
  expect(status.stdout).toMatch(/^UNREACHABLE/);
});

test("status and the SDK return the problems of a node as codes", async () => {
  await using own = await startCluster();
  await using store = await own.connect();
  const node = own.node("n1");
  await Promise.all(own.others(node).map((other) => other.kill()));
  const problems = [{ code: "no-leader" }, { code: "awaiting-leader" }];

  await expect
    .poll(async () => (await store.status()).find(({ kind }) => kind === "up"), { timeout: 20_000 })
    .toMatchObject({ problems });
  const [status] = JSON.parse((await run(node.client, "status", "-o", "json")).stdout);
  expect(status.holdfast).toMatchObject({ problems });
  expect(status.status.errors).toHaveLength(problems.length);
});
