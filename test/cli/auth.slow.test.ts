import { spawnSync } from "node:child_process";
import { connect } from "@holdfast/client";
import { eventually } from "@holdfast/testkit";
import { beforeAll, expect, test } from "vitest";
import { etcdTool } from "../etcd/etcd-tools.ts";
import { requireTool } from "../support/require-tool.ts";
import { type CommandResult, holdfast } from "../support/run-command.ts";
import { sharedCluster } from "../support/shared-cluster.ts";

const cluster = sharedCluster();

function as(user: string, ...args: readonly string[]): Promise<CommandResult> {
  const endpoints = cluster().endpoints.join(",");
  const login = user === "" ? [] : ["--user", `${user}:${user}-password`];
  return holdfast(["--endpoints", endpoints, ...login, ...args]);
}

beforeAll(async () => {
  const commands = [
    ["user", "add", "root:root-password"],
    ["role", "add", "shop"],
    ["role", "grant-permission", "shop", "readwrite", "shop/", "--prefix"],
    ["user", "add", "alice:alice-password"],
    ["user", "grant-role", "alice", "shop"],
    ["auth", "enable"],
  ];
  for (const command of commands) expect(await as("", ...command)).toMatchObject({ code: 0 });
});

test("the command needs a user with the permission", async () => {
  expect(await as("alice", "put", "shop/a", "1")).toMatchObject({ code: 0 });
  expect(await as("alice", "get", "shop/a")).toMatchObject({ code: 0, stdout: "1\n" });
  const rejected = { code: 1, stderr: expect.stringContaining("PERMISSION_DENIED") };
  expect(await as("alice", "put", "other", "1")).toMatchObject(rejected);
  expect(await as("alice", "user", "list")).toMatchObject(rejected);
  const unknown = { code: 1, stderr: expect.stringContaining("NOT_AUTHENTICATED") };
  expect(await as("", "put", "shop/a", "1")).toMatchObject(unknown);
  expect(await as("", "get", "shop/a")).toMatchObject(unknown);
  expect(await as("bob", "get", "shop/a")).toMatchObject(unknown);
  expect((await as("root", "role", "get", "shop")).stdout).toMatch(
    /^readwrite shop\/ \S+ shop0\n$/,
  );
  expect((await as("root", "user", "list")).stdout).toBe("alice\nroot\n");
});

test("a denied call names its user and keys", async () => {
  const login = { user: "alice", password: "alice-password" };
  await using store = await connect(cluster().endpoints, login);
  const calls = [
    () => store.put("other", "secret"),
    () => store.get("other"),
    () => store.namespace("other/").range({ prefix: "" }),
    () => store.delete({ from: "a", to: "b\u001b" }),
    () => store.put("other", "secret", { ifAbsent: true }),
    () => store.watch({ from: "other" }, { from: 1 })[Symbol.asyncIterator]().next(),
  ];
  const messages: string[] = [];
  for (const call of calls) await call().catch(({ message }: Error) => messages.push(message));

  expect(messages).toHaveLength(calls.length);
  expect(messages.filter((each) => !each.includes("alice"))).toEqual([]);
  expect(messages).toMatchInlineSnapshot(`
    [
      "permission denied for user alice on key "other"; grant the user a role with this access, or connect as another user",
      "permission denied for user alice on key "other"; grant the user a role with this access, or connect as another user",
      "permission denied for user alice on prefix "other/"; grant the user a role with this access, or connect as another user",
      "permission denied for user alice on keys from "a" to "b\\u001b"; grant the user a role with this access, or connect as another user",
      "permission denied for user alice on key "other"; grant the user a role with this access, or connect as another user",
      "permission denied for user alice on keys from "other"; grant the user a role with this access, or connect as another user",
    ]
  `);
  expect((await as("alice", "user", "list")).stderr).toContain("alice");
  expect((await as("alice", "get", "other")).stderr).toMatch(/alice.*other/);
});

test.for([
  ["", "status"],
  ["bob", "cluster tolerance"],
  ["", "doctor"],
] as const)(
  "with the user '%s', %s does not report working nodes as down",
  async ([user, command]) => {
    expect(await as(user, ...command.split(" "))).toMatchObject({
      code: 1,
      stdout: "",
      stderr: expect.stringContaining("NOT_AUTHENTICATED"),
    });
  },
);

test("an SDK client continues on other nodes when the node where it logged in dies", async () => {
  const { endpoints, nodes } = cluster();
  const options = { user: "alice", password: "alice-password" };
  await using store = await connect([...endpoints], options);
  const changes: string[] = [];
  const watch = store.watch({ prefix: "shop/" });
  const watching = (async () => {
    for await (const change of watch) changes.push(change.key);
  })();
  await watch.startRevision;
  await store.put("shop/b", "1");
  await expect(store.put("other", "1")).rejects.toMatchObject({ code: "PERMISSION_DENIED" });
  await expect(store.get("other")).rejects.toMatchObject({ code: "PERMISSION_DENIED" });

  const node = nodes.find(({ client }) => client === store.endpoint);
  await node?.kill();
  await store.put("shop/c", "2", { timeoutMs: 20_000 });

  expect((await store.get("shop/c", { timeoutMs: 20_000 }))?.text()).toBe("2");
  await eventually(async () => changes.includes("shop/c"), { within: 20_000, what: "the change" });
  watch.close();
  await watching;
  await node?.start();
});

test("a token is valid after a restart of all nodes", async () => {
  const { nodes } = cluster();
  /** Waits until the first node serves. */
  const post = async (path: string, body: object, token = "") =>
    eventually(
      async () => {
        const headers = { authorization: token };
        const request = { method: "POST", headers, body: JSON.stringify(body) };
        const response = await fetch(`http://${nodes[0]?.client}/v3/${path}`, request);
        const json = (await response.json()) as {
          readonly token?: string;
          readonly count?: string;
        };
        return response.status === 200 ? json : undefined;
      },
      { within: 20_000, what: "a response" },
    );
  const login = { name: "alice", password: "alice-password" };
  const { token } = await post("auth/authenticate", login);
  for (const node of nodes) await node.kill();
  await Promise.all(nodes.map((node) => node.start()));

  expect(await post("kv/range", { key: btoa("shop/a") }, token)).toMatchObject({ count: "1" });
});

test("etcdctl logs in", async (context) => {
  requireTool("etcdctl", context);
  const endpoints = cluster().endpoints.join(",");
  const run = (...args: readonly string[]) => {
    const all = ["--endpoints", endpoints, "--user", "alice:alice-password", ...args];
    const env = { ...process.env, ETCDCTL_API: "3" };
    const { status, stdout, stderr } = spawnSync(etcdTool("etcdctl"), all, {
      env,
      encoding: "utf8",
    });
    return { status, stdout, stderr };
  };

  expect(run("put", "shop/d", "1")).toMatchObject({ status: 0, stdout: "OK\n" });
  expect(run("get", "other")).toMatchObject({
    status: 1,
    stderr: expect.stringContaining("etcdserver: permission denied"),
  });
  expect(run("lock", "shop/lock", "echo", "locked")).toMatchObject({ stdout: "locked\n" });
});
