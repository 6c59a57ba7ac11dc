import { AdminEndpoint, connectAdmin, type Holdfast, requestNode } from "@holdfast/client";
import { type Cluster, startCluster } from "@holdfast/testkit";
import { afterAll, beforeAll, expect, test } from "vitest";
import { lineWith } from "../support/line-with.ts";
import { masked } from "../support/masked.ts";
import { holdfast } from "../support/run-command.ts";

const LONG = { timeout: 120_000 };
const CALL = { timeoutMs: 30_000 };

let cluster: Cluster;
let store: Holdfast;

const run = (line: string, env = {}) =>
  holdfast([...line.split(" "), "--endpoints", cluster.endpoints.join(","), "--timeout", "30000"], {
    env,
  });
const failure = (code: number, text: RegExp) => ({ code, stderr: expect.stringMatching(text) });
const names = async () => (await store.keyspaces.list()).map(({ name }) => name);
const untilShopIs = (health: string) =>
  expect.poll(() => store.keyspaces.describe("shop"), LONG).toMatchObject({ health });

beforeAll(async () => {
  cluster = await startCluster({ nodes: 5, healing: { deadAfterMs: 600_000 } });
  store = await cluster.connect({ ...CALL, callTimeoutMs: CALL.timeoutMs });
  for (const node of ["n4", "n5"]) await store.keyspaces.drain(node);
}, LONG.timeout);

afterAll(async () => {
  await store.close();
  await cluster.stop();
});

test("the options of create and update set the settings", async () => {
  await run("keyspace create shop --quota 1.5GiB --rate-limit 500 --users ann,bob");
  const { stdout } = await run("keyspace update shop --rate-limit 700 -o json");

  expect(JSON.parse(stdout)).toMatchObject({
    quotaBytes: 1.5 * 2 ** 30,
    requestsPerSecond: 700,
    users: ["ann", "bob"],
  });
  expect((await run("keyspace describe shop")).stdout).toMatch(/^quota +1\.5 GiB$/m);
});

test.for([
  ["put stray 1 --keyspace shpo", 2, /KEYSPACE_NOT_FOUND/],
  ["status --keyspace shpo", 2, /KEYSPACE_NOT_FOUND/],
  ["keyspace drop shpo --yes", 2, /KEYSPACE_NOT_FOUND/],
  ["keyspace create ../blog", 1, /INVALID_KEYSPACE/],
  ["keyspace drop default --yes", 1, /INVALID_KEYSPACE/],
  ["keyspace create shop", 3, /KEYSPACE_EXISTS/],
  ["keyspace create blog --replicas 5", 3, /TOO_FEW_NODES/],
  ["keyspace create blog --quota much", 1, /--quota/],
  ["keyspace drop shop", 1, /--yes/],
  ["member drain n1", 3, /TOO_FEW_NODES/],
  ["member remove n1 --keyspace shop", 1, /--keyspace/],
  ["put stray 1 --keyspace=", 1, /--keyspace/],
] as const)("%s is rejected, and changes nothing", async ([line, code, text]) => {
  const rejection = await run(line);

  expect(rejection).toMatchObject(failure(code, text));
  expect(masked(rejection.stderr, /\d+ B\b/g)).toMatchSnapshot();
  expect(await names()).toEqual(["shop"]);
  expect(await store.get("stray")).toBeUndefined();
});

test("the variable chooses a keyspace, and is never ignored", async () => {
  const env = { HOLDFAST_KEYSPACE: "shop" };
  await run("put greeting hello", env);

  expect((await store.keyspace("shop").get("greeting"))?.text()).toBe("hello");
  expect(await store.get("greeting")).toBeUndefined();
  expect(await run("cluster heal pause", env)).toMatchObject(failure(1, /HOLDFAST_KEYSPACE/));
});

test("the status of a keyspace shows its own nodes, and nothing of other keyspaces", async () => {
  const { stdout } = await run("status --keyspace shop");

  const shown = cluster.nodes.filter(({ client }) => stdout.includes(client));
  expect(shown.map(({ id }) => id)).toEqual(["n1", "n2", "n3"]);
  expect(stdout).not.toMatch(/keyspace/i);
});

test("a node that only a keyspace needs is neither stopped nor removed", LONG, async () => {
  await untilShopIs("healthy");
  await cluster.kill("n1");
  await cluster.leader();
  await untilShopIs("degraded");
  using node = new AdminEndpoint(cluster.node("n2").client);
  const ID = (await node.members(CALL)).find(({ name }) => name === "n2")?.id;
  const removal = { method: "POST", body: JSON.stringify({ ID }), ...CALL } as const;
  const doctor = run("doctor --json");

  expect((await run("status")).stdout).toMatch(/^shop +degraded .*n1 \(unreachable\), n2, n3/m);
  expect(JSON.parse((await run("cluster tolerance -o json")).stdout).keyspaces).toMatchObject([
    { name: "shop", nodes: 0, criticalNodes: ["n2", "n3"] },
  ]);
  expect((await run("cluster heal explain")).stdout).toMatch(lineWith("shop", "n1"));
  expect(await run("member drain n2 --keep-replicas")).toMatchObject(
    failure(3, lineWith("NODE_CRITICAL", "shop")),
  );
  expect(await run("member remove n2")).toMatchObject(
    failure(3, lineWith("QUORUM_NOT_CONNECTED", "shop")),
  );
  expect((await requestNode(node.address, "/v3/cluster/member/remove", removal)).text).toContain(
    "unhealthy cluster",
  );
  await expect(node.stopNode(CALL)).rejects.toMatchObject({
    code: "NODE_CRITICAL",
    message: expect.stringContaining("shop"),
  });
  expect((await doctor).stdout).toContain('"code":"keyspace-degraded"');
});

test("drain empties a node", LONG, async () => {
  await cluster.restart("n1");
  expect((await run("member drain n4 --undo")).stdout).toMatchInlineSnapshot(`
    "n4 is accepting replicas again
    "
  `);

  const { stdout } = await run("member drain n2 -o json");

  expect(JSON.parse(stdout)).toEqual({ node: "n2", safeToStop: true });
  await untilShopIs("healthy");
  const { members } = await store.keyspaces.describe("shop");
  expect(members.map(({ node }) => node)).toEqual(["n1", "n3", "n4"]);
});

test("the 33rd replica of a node is rejected", { ...LONG, tags: "release" }, async () => {
  const added = Array.from({ length: 30 }, (_, at) => `tenant-${at}`);
  await Promise.all(added.map((name) => store.keyspaces.create(name, { timeoutMs: LONG.timeout })));

  expect(await run("keyspace create blog")).toMatchObject(
    failure(3, lineWith("TOO_MANY_REPLICAS", 32)),
  );
  expect(await names()).toEqual(["shop", ...added].sort());
});

test("of two concurrent removals, the one that would end a quorum is rejected", LONG, async () => {
  const isHealthy = async () =>
    (await store.keyspaces.list()).every(({ health }) => health === "healthy");
  await expect.poll(isHealthy, LONG).toBe(true);
  using admin = connectAdmin(cluster.node("n5").client);
  const { id: leader } = await cluster.leader();
  const leaving = (await admin.members(CALL)).filter(
    ({ name }) => ["n1", "n3", "n4"].includes(name) && name !== leader,
  );

  const results = await Promise.allSettled(
    leaving.slice(0, 2).map(({ id }) => admin.change({ kind: "remove", id }, CALL)),
  );

  expect(results.map(({ status }) => status).sort()).toEqual(["fulfilled", "rejected"]);
  expect((await store.keyspace("shop").get("greeting"))?.text()).toBe("hello");
});
