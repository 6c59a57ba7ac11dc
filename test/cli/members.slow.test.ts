import { writeFile } from "node:fs/promises";
import { join } from "node:path";
import { formatClusterConfig } from "@holdfast/config";
import { eventually, freePorts, type NodeProcess } from "@holdfast/testkit";
import { describe, expect, test } from "vitest";
import { type EtcdctlResult, etcdctl } from "../etcd/etcd-tools.ts";
import { lineWith } from "../support/line-with.ts";
import { masked, NODE_NAMES } from "../support/masked.ts";
import { requireTool } from "../support/require-tool.ts";
import { type CommandResult, holdfast } from "../support/run-command.ts";
import { sharedCluster } from "../support/shared-cluster.ts";

const cluster = sharedCluster();

function run(...args: readonly string[]): Promise<CommandResult> {
  return holdfast(["--endpoints", cluster().endpoints.join(","), ...args]);
}

async function prints(...args: readonly string[]): Promise<string> {
  const { code, stdout, stderr } = await run(...args);
  expect({ code, stderr }).toEqual({ code: 0, stderr: "" });
  return stdout;
}

/** Returns the cells of the table of members. */
function rowsOf(text: string): readonly (readonly string[])[] {
  const lines = text.split("\n").filter((line) => /^[0-9a-f]{6,14} /.test(line));
  return lines.map((line) => line.split(/ {2,}/));
}

async function freePeer(): Promise<string> {
  const [port] = await freePorts(1);
  return `127.0.0.1:${port}`;
}

/** Starts the node of a new member. Resolves when it has all data. */
async function start(node: NodeProcess): Promise<void> {
  await node.start();
  const caughtUp = async (): Promise<boolean> => {
    const [own, leader] = [await node.status(), await (await cluster().leader()).status()];
    if (own.kind === "down" || leader.kind === "down") return false;
    return own.memberId !== 0 && own.raftAppliedIndex >= leader.raftAppliedIndex;
  };
  await eventually(caughtUp, { within: 30_000, what: `${node.id} has caught up` });
}

test.for([
  ["of another cluster", { cluster: "other" }, ["--yes"], /\bother\b/],
  ["that removes nodes without --yes", {}, [], lineWith("n2, n3", "--yes")],
] as const)("member apply rejects a file %s", async ([, changes, flags, reason]) => {
  const { config, directory } = cluster();
  const file = join(directory, "one.yaml");
  const nodes = config.nodes.slice(0, 1);
  await writeFile(file, formatClusterConfig({ ...config, nodes, ...changes }));

  const rejection = await run("member", "apply", file, ...flags);

  expect(rejection).toMatchObject({ code: 1, stderr: expect.stringMatching(reason) });
  expect(rowsOf(await prints("member", "list"))).toHaveLength(3);
});

test("member list shows addresses and roles, and -o json has etcd's field names", async () => {
  const leader = await cluster().leader();

  const rows = rowsOf(await prints("member", "list"));
  const json = JSON.parse(await prints("member", "list", "-o", "json"));

  expect(rows.map((row) => row.slice(1))).toEqual(
    cluster().nodes.map(({ id, peer, client }) => [
      id,
      peer,
      client,
      id === leader.id ? "leader" : "voter",
    ]),
  );
  expect(json.members.map(({ ID }: { ID: string }) => Number(ID).toString(16)).sort()).toEqual(
    rows.map(([id]) => id).sort(),
  );
  expect(json.members).toContainEqual({
    ID: json.leader,
    name: leader.id,
    peerURLs: [`http://${leader.peer}`],
    clientURLs: [`http://${leader.client}`],
    isLearner: false,
    started: true,
    promoting: false,
  });
});

test("move-leader transfers leadership to the given node, and succeeds if it already leads", async () => {
  const before = await cluster().leader();
  const [target] = cluster().others(before);
  if (target === undefined) throw new Error("there is no other node");

  const move = async (...args: string[]) =>
    (await prints("member", "move-leader", ...args))
      .replace(before.id, "OLD")
      .replace(target.id, "NEW");

  const moved = await move(target.id);

  expect((await cluster().leader()).id).toBe(target.id);
  expect(moved + (await move(target.id))).toMatchInlineSnapshot(`
    "leadership moved from OLD to NEW
    NEW is already the leader
    "
  `);
  await move();
  expect((await cluster().leader()).id).not.toBe(target.id);
});

test("a learner is added, receives the data, does not vote, is promoted and removed", async () => {
  const node = await cluster().addNode();

  const added = await prints("member", "add", node.id, "--peer", node.peer, "--learner");
  const early = await run("member", "promote", node.id);
  await start(node);
  const learning = rowsOf(await prints("member", "list"));
  const status = await prints("status");
  const own = await node.status();
  const written = await holdfast(["--endpoints", node.client, "put", "through", "a learner"]);
  const promoted = await prints("member", "promote", node.id);
  const removed = await prints("member", "remove", node.id);

  expect(early).toMatchObject({ code: 3, stderr: expect.stringContaining("LEARNER_NOT_READY") });
  const withoutTables = (added + early.stderr + promoted + removed).replace(
    /^(ID|[0-9a-f]+) .*\n/gm,
    "",
  );
  expect(masked(withoutTables)).toMatchInlineSnapshot(`
    "n4 was added as a learner: it will receive all data but will not vote

    MEMBER  NAME  PEER  CLIENT  ROLE

    next: start the node with a cluster file that lists the existing nodes and this one:
      - { id: n4, client: "HOST:PORT", peer: "ADDRESS", data: .data/n4 }
      holdfast serve --config FILE --node n4
    error LEARNER_NOT_READY: member n4 (ID) has not caught up with the leader yet
      next: check that its node is running, and retry once holdfast status shows little lag
    n4 votes now

    MEMBER  NAME  PEER  CLIENT  ROLE
    n4 is removed

    MEMBER  NAME  PEER  CLIENT  ROLE

    next: stop its node. Once holdfast status reports HEALTHY, you can remove its directory and any cluster file that holdfast member join wrote next to it"
  `);
  expect(learning).toContainEqual([expect.any(String), node.id, node.peer, node.client, "standby"]);
  expect(own).toMatchObject({ kind: "up", isLearner: true });
  expect(written).toMatchObject({ code: 0, stderr: "" });
  expect(await prints("get", "through")).toContain("a learner");
  expect(status).toContain("HEALTHY");
  expect(status).toMatch(new RegExp(`^${node.id} +${node.client} +[0-9a-f]+ +standby `, "m"));
  expect(rowsOf(removed).map(([, name]) => name)).toEqual(["n1", "n2", "n3"]);
  await cluster().dropNode(node);
});

test("an unknown member is rejected with a list of the members, and a used name is rejected", async () => {
  const missing = await run("member", "remove", "n9");
  const taken = await run("member", "add", "n1", "--peer", await freePeer());

  expect(missing).toMatchObject({ code: 3, stderr: expect.stringContaining("MEMBER_NOT_FOUND") });
  expect(taken).toMatchObject({ code: 3, stderr: expect.stringContaining("MEMBER_NAME_TAKEN") });
  expect(masked(missing.stderr + taken.stderr, NODE_NAMES)).toMatchInlineSnapshot(`
    "error MEMBER_NOT_FOUND: member … not found
      members: … (ID), … (ID), … (ID)
    error MEMBER_NAME_TAKEN: member … (ID) already exists
      next: choose another name, or remove that member first"
  `);
});

describe("etcdctl", () => {
  async function etcd(...args: readonly string[]): Promise<EtcdctlResult> {
    return etcdctl(cluster(), args);
  }

  /** The id of the member that `member add` has printed. etcdctl 3.7 calls it a learner. */
  function addedMember({ stdout }: EtcdctlResult): string {
    return /Member +([0-9a-f]+) added (?:as learner )?to cluster/.exec(stdout)?.[1] ?? "none";
  }

  test("member add, list and remove work as with etcd", async (context) => {
    await requireTool("etcdctl", context);
    const peer = await freePeer();

    const added = await etcd("member", "add", "n9", `--peer-urls=http://${peer}`, "--learner");
    const id = addedMember(added);
    const listed = await etcd("member", "list");
    const removed = await etcd("member", "remove", id);

    expect(added.code).toBe(0);
    expect(listed.stdout.split("\n")).toContain(`${id}, unstarted, , http://${peer}, , true`);
    expect(removed.stdout).toMatch(new RegExp(`^Member +${id} removed from cluster`));
    expect((await etcd("member", "list")).stdout.trim().split("\n")).toHaveLength(3);
  });

  test("member add, remove, update and promote are rejected with etcd's texts", async (context) => {
    await requireTool("etcdctl", context);
    const rows = (await etcd("member", "list")).stdout.trim().split("\n");
    const [id = "", , , url = ""] = rows[0]?.split(", ") ?? [];
    const [, , , another = ""] = rows[1]?.split(", ") ?? [];
    const rejected = async (...args: readonly string[]): Promise<string> => {
      const { code, stdout, stderr } = await etcd("member", ...args);
      expect({ code, stdout }).not.toMatchObject({ code: 0 });
      return stderr;
    };

    expect(await rejected("add", "x", `--peer-urls=${url}`)).toContain(
      "etcdserver: Peer URLs already exists",
    );
    expect(await rejected("update", id, `--peer-urls=${another}`)).toContain(
      "etcdserver: Peer URLs already exists",
    );
    expect(await rejected("update", "abcdef", "--peer-urls=http://10.0.0.9:2380")).toContain(
      "etcdserver: member not found",
    );
    expect(await rejected("remove", "abcdef")).toContain("etcdserver: member not found");
    expect(await rejected("promote", "abcdef")).toContain("etcdserver: member not found");
    expect(await rejected("promote", id)).toContain("can only promote a learner member");
  });

  test("member update and promote work as with etcd", async (context) => {
    await requireTool("etcdctl", context);
    const [first, second] = [await freePeer(), await freePeer()];
    const added = await etcd("member", "add", "n9", `--peer-urls=http://${first}`, "--learner");
    const id = addedMember(added);

    const updated = await etcd("member", "update", id, `--peer-urls=http://${second}`);
    const listed = await etcd("member", "list");
    const early = await etcd("member", "promote", id);
    await etcd("member", "remove", id);

    expect(updated.stdout).toMatch(new RegExp(`^Member +${id} updated in cluster`));
    expect(listed.stdout.split("\n")).toContain(`${id}, unstarted, , http://${second}, , true`);
    expect(early.code).not.toBe(0);
    expect(early.stderr).toContain(
      "etcdserver: can only promote a learner member which is in sync with leader",
    );
  });

  test("move-leader needs the leader's address, as with etcd", async (context) => {
    await requireTool("etcdctl", context);
    const leader = await cluster().leader();
    const [target] = cluster().others(leader);
    const status = await target?.status();
    const id = status?.kind === "up" ? status.memberId.toString(16) : "none";

    const moved = await etcdctl(cluster(), ["move-leader", id]);

    expect(moved).toMatchObject({ code: 0, stdout: expect.stringContaining("transferred from") });
    expect((await cluster().leader()).id).toBe(target?.id);
  });
});

test("without a quorum a change is rejected, and --serializable lists the members of one node", async () => {
  const leader = await cluster().leader();
  const [one, two] = cluster().others(leader);
  await Promise.all([one?.kill(), two?.kill()]);

  const change = await run("member", "remove", leader.id, "--timeout", "1500");
  const list = await run("member", "list", "--serializable");

  expect(change.code).toBe(4);
  expect(list.code).toBe(0);
  expect(rowsOf(list.stdout)).toHaveLength(3);
});
