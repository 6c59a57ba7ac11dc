import { execFile } from "node:child_process";
import { once } from "node:events";
import { readFile } from "node:fs/promises";
import { createServer, type Server } from "node:net";
import { promisify } from "node:util";
import { connect, EtcdEndpoint } from "@holdfast/client";
import type { ClusterConfig } from "@holdfast/config";
import {
  eventually,
  reportFigure,
  STARTS_WITHIN_MS,
  type TemporaryDirectory,
  temporaryDirectory,
} from "@holdfast/testkit";
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { etcdTool } from "../etcd/etcd-tools.ts";
import { masked, NODE_NAMES, NUMBERS } from "../support/masked.ts";
import { requireTool } from "../support/require-tool.ts";
import { holdfast, RunningCommand } from "../support/run-command.ts";
import { writeClusterFile } from "./cluster-file.ts";

const ENDS_WITHIN_MS = 3000;

describe("up", () => {
  let directory: TemporaryDirectory;
  let config: ClusterConfig;
  let up: RunningCommand;
  beforeAll(async () => {
    directory = await temporaryDirectory();
    const file = await writeClusterFile(directory.path, { nodes: 3 });
    config = file.config;
    up = new RunningCommand(["up", file.path]);
    await up.prints(/Ctrl-C/);
  });
  afterAll(async () => {
    await up[Symbol.asyncDispose]();
    await directory.remove();
  });

  test("prints a table of the nodes with their addresses, processes and roles", () => {
    const rows = tableRows(up.stdout);

    expect(rows.map(({ id }) => id)).toEqual(["n1", "n2", "n3"]);
    expect(rows.map(({ client }) => client)).toEqual(config.nodes.map(({ client }) => client));
    expect(rows.map(({ role }) => role).sort()).toEqual(["follower", "follower", "leader"]);
    for (const { pid } of rows) expect(isAlive(pid)).toBe(true);
  });

  test("prints commands that work when copied", async () => {
    const words = /holdfast (put greeting hello.*)/.exec(up.stdout)?.[1]?.split(" ") ?? [];

    expect(await holdfast(words)).toMatchObject({ code: 0 });
  });

  test("prints an etcdctl command that works when copied, without an environment variable", async (context) => {
    requireTool("etcdctl", context);
    const words = /^etcdctl +etcdctl (.*)$/m.exec(up.stdout)?.[1]?.split(" ") ?? [];

    expect(await promisify(execFile)(etcdTool("etcdctl"), words)).toEqual({
      stdout: "greeting\nhello\n",
      stderr: "",
    });
  });

  /** Waits for a new line of the output that has all these words. Returns it, masked. */
  async function printed(from: number, ...words: readonly unknown[]): Promise<string> {
    const hasAll = (line: string) => words.every((word) => line.split(/[ ,;]/).includes(`${word}`));
    const line = await eventually(() => up.stdout.slice(from).split("\n").find(hasAll));
    // The time since the last leader's exit follows only if that was noticed first.
    return masked(line.replace(/^\S+ +|, \d+ ms.*/g, ""), NODE_NAMES, NUMBERS);
  }

  test("restarts a killed node and prints that", async () => {
    const [victim] = tableRows(up.stdout).filter(({ role }) => role === "follower");
    if (victim === undefined) throw new Error("there is no follower");

    const from = up.stdout.length;

    process.kill(victim.pid, "SIGKILL");

    expect(await printed(from, victim.id, "SIGKILL")).toMatchInlineSnapshot(
      `"… was killed by SIGKILL; restarting it"`,
    );
    const pidNow = () => pidIn(config.nodes.find(({ id }) => id === victim.id)?.data ?? "");
    await expect.poll(pidNow).toSatisfy((pid: number) => pid > 0 && pid !== victim.pid);
    expect(await printed(from, victim.id, await pidNow())).toMatchInlineSnapshot(
      `"… has restarted as process … in … ms"`,
    );
    await using back = await connect(victim.client);
    expect((await back.get("greeting"))?.text()).toBe("hello");
  });

  test("prints the new leader after the old one was killed", async () => {
    const leader = tableRows(up.stdout).find(({ role }) => role === "leader");
    if (leader === undefined) throw new Error("there is no leader");

    const from = up.stdout.length;
    await using store = await connect(config.nodes.map(({ client }) => client));

    process.kill(leader.pid, "SIGKILL");

    const next = await eventually(async () =>
      (await store.status())
        .filter((node) => node.kind === "up")
        .find(({ isLeader, endpoint }) => isLeader && endpoint !== leader.client),
    );
    const name = config.nodes.find(({ client }) => client === next.endpoint)?.id;
    expect(await printed(from, name, next.raftTerm)).toMatchInlineSnapshot(
      `"… is the new leader, term …"`,
    );
  });

  test("SIGINT stops all nodes with exit status 0, and no process is left", async () => {
    const pids = await eventually(
      async () => {
        const responding = await pidsOf(config);
        return responding.length === 3 && responding;
      },
      { within: STARTS_WITHIN_MS, what: "a response of each node" },
    );
    const since = performance.now();

    up.signal("SIGINT");
    const code = await up.exited;

    reportFigure("stop of holdfast up, ms", performance.now() - since, { below: ENDS_WITHIN_MS });
    expect({ code, stderr: up.stderr }).toEqual({ code: 0, stderr: "" });
    expect(pids.filter(isAlive)).toEqual([]);
    expect(await Promise.all(addressesOf(config).map(canListen))).toEqual(
      addressesOf(config).map(() => true),
    );
  });
});

test("nodes stop when the process that started them is killed", async () => {
  await using directory = await temporaryDirectory();
  const { path, config } = await writeClusterFile(directory.path, { nodes: 1 });
  await using up = new RunningCommand(["up", path]);
  await up.prints(/Ctrl-C/);
  const [row] = tableRows(up.stdout);
  if (row === undefined) throw new Error("the table has no row");

  up.signal("SIGKILL");

  await eventually(() => !isAlive(row.pid), { within: ENDS_WITHIN_MS, what: "the node has ended" });
  expect(await Promise.all(addressesOf(config).map(canListen))).toEqual([true, true]);
});

test("if a port is in use, `up` fails and names the process that uses it", async () => {
  await using directory = await temporaryDirectory();
  const { path, config } = await writeClusterFile(directory.path, { nodes: 3 });
  const taken = config.nodes[1]?.client ?? "";
  const holder = await listenOn(taken);

  const { code, stderr } = await holdfast(["up", path]);

  holder.close();
  expect(code).toBe(1);
  expect(stderr).toContain("PORT_TAKEN");
  expect(stderr).toContain(taken);
  expect(stderr).toContain(`${process.pid}`);
});

interface Row {
  readonly id: string;
  readonly client: string;
  readonly pid: number;
  readonly role: string;
}

function tableRows(screen: string): readonly Row[] {
  const rows = [...screen.matchAll(/^(n\d) +(\S+) +\S+ +(\d+) +(\w+) +\S+$/gm)];
  return rows.map(([, id = "", client = "", pid, role = ""]) => ({
    id,
    client,
    pid: Number(pid),
    role,
  }));
}

/** Returns the process ids of the responding nodes. */
async function pidsOf({ nodes }: ClusterConfig): Promise<readonly number[]> {
  const statuses = await Promise.all(
    nodes.map(async ({ client, data }) => {
      const endpoint = new EtcdEndpoint(client);
      const { kind } = await endpoint.status({ timeoutMs: 2000 });
      endpoint.close();
      return kind === "up" ? [await pidIn(data)] : [];
    }),
  );
  return statuses.flat();
}

async function pidIn(data: string): Promise<number> {
  return Number(await readFile(`${data}/holdfast.pid`, "utf8"));
}

function isAlive(pid: number): boolean {
  try {
    process.kill(pid, 0);
    return true;
  } catch {
    return false;
  }
}

function addressesOf({ nodes }: ClusterConfig): readonly string[] {
  return nodes.flatMap(({ client, peer }) => [client, peer]);
}

async function listenOn(address: string): Promise<Server> {
  const [host, port] = address.split(":");
  const server = createServer().listen({ host, port: Number(port) });
  await once(server, "listening");
  return server;
}

async function canListen(address: string): Promise<boolean> {
  const server = await listenOn(address).catch(() => undefined);
  server?.close();
  return server !== undefined;
}
