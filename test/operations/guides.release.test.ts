// Runs the code blocks of the guides for routine work, while clients write to all keyspaces.
import { appendFile, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { UniqueWrites } from "@holdfast/chaos";
import { requestNode } from "@holdfast/client";
import { formatClusterConfig, type NodeConfig } from "@holdfast/config";
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { RunningCommand } from "../support/run-command.ts";
import { type GuidedCluster, type GuidedOptions, guidedClusters } from "./guided-cluster.ts";
import { untilVoter, voterNames } from "./operator.ts";

const POLL = { timeout: 60_000, interval: 250 };
const start = await guidedClusters();
let guided: GuidedCluster;

function shareCluster(options?: GuidedOptions): void {
  beforeAll(async () => {
    guided = await start(options);
  });
  afterAll(() => guided?.[Symbol.asyncDispose]());
}

/** Expects that no write fails or is lost during `work`. */
async function underLoad(work: () => Promise<unknown>): Promise<void> {
  const loads = ["default", ...guided.keyspaces].map((keyspace) => ({
    keyspace,
    writes: new UniqueWrites(`${performance.now()}/`, { perSecond: 10 }),
  }));
  try {
    for (const { keyspace, writes } of loads) {
      const user = keyspace === "shop" ? guided.alice : guided.root;
      await writes.addSdk(guided.cluster, 1, { keyspace, ...user, callTimeoutMs: POLL.timeout });
    }
    await work();
    await Promise.all(loads.map(({ writes }) => writes.untilMore(2)));
  } finally {
    await Promise.all(loads.map(({ writes }) => writes.stop()));
  }
  for (const { keyspace, writes } of loads) {
    await using client = await guided.connect(keyspace);
    expect([writes.failed, await writes.lost(client)]).toEqual([[], []]);
  }
}

function writeNodes(nodes: readonly NodeConfig[]): Promise<void> {
  const { config, configPath } = guided.cluster;
  return writeFile(configPath, formatClusterConfig({ ...config, nodes }));
}

describe("three nodes", { timeout: 180_000 }, () => {
  shareCluster();

  test("maintain.md: one node stops, and reads new settings", async () => {
    await underLoad(() => guided.follow("maintain.md", "Stop one node"));
    await appendFile(guided.cluster.configPath, "logLevel: info\n");
    await guided.follow("maintain.md", "Change settings");
    await guided.cluster.node("n1").untilLogged({ code: "configuration-reloaded" });
  });

  test.each([
    ["maintain.md", "Restart all nodes"],
    ["maintain.md", "From the previous version"],
  ])("%s: all nodes restart", async (guide, heading) => {
    const before = guided.cluster.nodes.map(({ pid }) => pid);
    const instead = { "npm install": async () => undefined };

    await underLoad(() => guided.supervised(() => guided.follow(guide, heading, { instead })));

    expect(guided.cluster.nodes.filter(({ pid }) => before.includes(pid))).toEqual([]);
  });

  test("maintain.md: a replaced node votes in all keyspaces when the guide ends", async () => {
    await guided.cluster.kill("n2");
    await guided.cluster.node("n2").wipe();

    expect(await guided.follow("maintain.md", "Replace a node")).toContain("AGREE");

    await guided.cluster.kill("n3");
    await guided.expectData();
    await guided.cluster.restart("n3");
    await guided.untilReady("n3");
  });

  test("maintain.md: the cluster grows to five nodes, and shrinks to three others", async () => {
    const { cluster } = guided;
    await underLoad(async () => {
      for (const node of [await cluster.addNode(), await cluster.addNode()]) await node.start();
      const grown = await guided.follow("maintain.md", "Change the members");
      // The dry run has changed nothing, so both commands print the same plan.
      expect(grown.match(/^ +1\. .*\bn4\b/gm)).toHaveLength(2);
      expect(await voterNames(cluster)).toEqual(["n1", "n2", "n3", "n4", "n5"]);
      await guided.follow("keyspaces.md", "Stop or remove a node");

      await guided.operate("member", "move-leader", "n3");
      await writeNodes(cluster.config.nodes.filter(({ id }) => id !== "n2" && id !== "n3"));
      const replace = { apply: "apply --endpoints 10.0.0.3:2379" };
      expect(await guided.follow("maintain.md", "Change the members", { replace })).toContain(
        "n2, n3",
      );
      for (const id of ["n2", "n3"]) await cluster.dropNode(cluster.node(id));
    });

    expect(await voterNames(cluster)).toEqual(["n1", "n4", "n5"]);
    const again = await guided.operate("member", "apply", cluster.configPath, "-o", "json");
    expect(JSON.parse(again)).toMatchObject({ steps: [] });
    await guided.expectData();
  });

  test("member apply rejects a file with too few nodes for a keyspace", async () => {
    const { config, directory } = guided.cluster;
    await writeFile(
      join(directory, "one.yaml"),
      formatClusterConfig({ ...config, nodes: config.nodes.slice(0, 1) }),
    );

    const rejection = await guided.run("member", "apply", "one.yaml");

    expect(rejection).toMatchObject({
      code: 3,
      stderr: expect.stringContaining("TOO_FEW_NODES"),
    });
    expect(await voterNames(guided.cluster)).toHaveLength(3);
  });

  test("keyspaces.md: a keyspace gets its own users", async () => {
    await guided.follow("keyspaces.md", "Add users");

    expect(await guided.operate("get", "seed/0", "--user", "bob:PASSWORD")).toBe("blog\n");
    expect(await guided.follow("keyspaces.md", "Check health")).toMatch(/blog +healthy/);
  });

  test("maintain.md: a machine joins", async () => {
    const { cluster } = guided;
    const node = await cluster.addNode();
    const joinUntilVoter = async (command: string) => {
      await using _ = new RunningCommand(command.split(" ").slice(1), { cwd: cluster.directory });
      await untilVoter(cluster, node);
    };

    await guided.follow("maintain.md", "Add a machine", {
      replace: { n4: node.id, "10.0.0.4:2379": node.client, "10.0.0.4:2380": node.peer },
      instead: { "holdfast member join": joinUntilVoter },
    });

    expect(await voterNames(cluster)).toContain(node.id);
  });
});

describe("maintain.md: two regions", { timeout: 180_000 }, () => {
  const [east, west] = [
    ["n1", "n2", "n3"],
    ["n4", "n5", "n6"],
  ];
  // Six nodes share this machine.
  shareCluster({ regions: east.map(() => "east"), electionTimeoutMs: 3000, heartbeatMs: 300 });
  const follow = (heading: string) =>
    guided.follow("maintain.md", heading, {
      replace: { "holdfast ": "holdfast --timeout 30000 " },
    });
  const lag = async () =>
    (await guided.cluster.node("n4").metrics()).get("holdfast_standby_lag_seconds");
  const writeVoters = (voters: readonly string[]) =>
    writeNodes(
      guided.cluster.config.nodes.map((node) => ({
        ...node,
        role: voters.includes(node.id) ? "voter" : "standby",
      })),
    );

  async function expectRoles(voters: readonly string[], standbys: readonly string[]) {
    await using client = await guided.connect();
    const listed = async () =>
      (await client.keyspaces.list()).map(({ health, members }) => [
        health,
        members.filter(({ role }) => role === "standby").map(({ node }) => node),
      ]);
    await expect.poll(listed, POLL).toEqual(guided.keyspaces.map(() => ["healthy", standbys]));
    expect(await voterNames(guided.cluster)).toEqual(voters);
  }

  test("the second region has a copy of every keyspace, and shows its lag", async () => {
    const { cluster } = guided;
    for (const _ of west) await cluster.addNode();
    await cluster.configure((node) =>
      west.includes(node.id) ? { ...node, region: "west", role: "standby" } : node,
    );
    await Promise.all(west.map((id) => cluster.node(id).start()));
    await guided.operate("member", "apply", cluster.configPath, "--timeout", "30000");
    await expectRoles(east, west);
    for (const id of west) {
      const ask = () =>
        requestNode(cluster.node(id).client, "/readyz?exclude=non_learner", {
          timeoutMs: POLL.timeout,
        });
      await expect.poll(ask, POLL).toMatchObject({ status: 200 });
    }

    const status = await follow("Use two regions");

    expect(status).toContain("HEALTHY");
    expect(status.match(/west +standby .* \(\d+\.\d s\)/g)).toHaveLength(3);
    expect(await guided.operate("cluster", "hash", "--timeout", "30000")).toContain("AGREE");
  });

  test("a switch and the way back lose nothing", async () => {
    await underLoad(async () => {
      await writeVoters(west);
      await follow("Switch regions");
      await expectRoles(west, east);
      expect(await lag()).toBe(0);
      await writeVoters(east);
      await follow("Switch regions");
      await expectRoles(east, west);
    });
  });

  test("the second region takes over, and the first returns as its standby", async () => {
    await Promise.all(east.map((id) => guided.cluster.kill(id)));
    await expect.poll(lag, POLL).toBeGreaterThan(2);

    await follow("If the voting region is lost");
    await guided.expectData();
    await writeVoters(west);
    await Promise.all(east.map((id) => guided.cluster.node(id).wipe()));
    await follow("Bring the region back");

    await expectRoles(west, east);
  });
});
