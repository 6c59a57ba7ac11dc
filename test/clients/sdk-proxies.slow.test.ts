import { once } from "node:events";
import { readFile, writeFile } from "node:fs/promises";
import { type AddressInfo, connect as connectTcp, createServer, type Socket } from "node:net";
import { join } from "node:path";
import { type ConnectOptions, connect } from "@holdfast/client";
import { type Cluster, eventually, freePorts, Subprocess, startCluster } from "@holdfast/testkit";
import { afterAll, beforeAll, describe, expect, onTestFinished, test } from "vitest";
import { requireTool } from "../support/require-tool.ts";

const GUIDE = await readFile(new URL("../../docs/guides/deploy.md", import.meta.url), "utf8");
const [TCP = "", HAPROXY = "", NGINX = ""] = [
  ...GUIDE.matchAll(/^```(?:haproxy|nginx)\n(.*?)^```/gms),
].map(([, text]) => text);
/** CI runs other files on the same cores, and `behind-a-proxy.test.ts` checks this in fake time. */
const STALL_MS_MAX = process.env["TESTS"] === "release" ? 1000 : Number.POSITIVE_INFINITY;

let cluster: Cluster;
let nodes: readonly string[];
const silentSockets = new Set<Socket>();
/** The nodes advertise these ports, which never respond. */
const silent = [1, 2, 3].map(() =>
  createServer((socket) => silentSockets.add(socket.on("error", () => undefined))),
);

beforeAll(async () => {
  await Promise.all(silent.map((server) => once(server.listen(0, "127.0.0.1"), "listening")));
  cluster = await startCluster({ start: [] });
  nodes = cluster.endpoints;
  const ports = silent.map((server) => (server.address() as AddressInfo).port);
  await cluster.configure((node) => ({
    ...node,
    client: `127.0.0.1:${ports[nodes.indexOf(node.client)]}`,
    listen: { client: node.client, peer: node.peer },
  }));
  await Promise.all(cluster.nodes.map((node) => node.start()));
  for (const node of nodes) await eventually(async () => (await fetch(`http://${node}/readyz`)).ok);
});

afterAll(async () => {
  await cluster.stop();
  for (const socket of silentSockets) socket.destroy();
  for (const server of silent) server.close();
});

async function promptly<Result>(work: Promise<Result>): Promise<Result> {
  const since = performance.now();
  const result = await work;
  expect(performance.now() - since).toBeLessThan(STALL_MS_MAX);
  return result;
}

/** Runs a configuration of the guide in one process, on a free port. */
async function startProxy(program: string, config: string) {
  const [port = 0] = await freePorts(1);
  const path = join(cluster.directory, `${program}-${port}.conf`);
  const local = config
    .replace(/10\.0\.0\.(\d):2379/g, (_, number) => nodes[number - 1] ?? "")
    .replace(/(bind|listen) :?2379/, `$1 127.0.0.1:${port}`);
  await writeFile(path, local);
  const foreground = `daemon off; master_process off; pid ${path}.pid;`;
  const command =
    program === "nginx"
      ? [program, "-e", "stderr", "-g", foreground, "-c", path]
      : [program, "-db", "-f", path];
  const start = async (): Promise<Subprocess> => {
    const started = new Subprocess({ command });
    await eventually(async () => (await once(connectTcp(port, "127.0.0.1").end(), "connect")) && 1);
    return started;
  };
  let running = await start();
  onTestFinished(() => running.kill());
  return {
    port,
    async connect(options?: ConnectOptions) {
      const store = await connect(`127.0.0.1:${port}`, options);
      onTestFinished(() => store.close());
      return store;
    },
    /** Drops all connections, and refuses connections for a moment. */
    async restart(): Promise<void> {
      await running.kill();
      running = await start();
    },
  };
}

describe.for([
  ["a TCP balancer", "haproxy", TCP],
  ["HAProxy", "haproxy", HAPROXY],
  ["nginx", "nginx", NGINX],
] as const)("behind %s", ([name, program, config]) => {
  test("each put of a burst is applied once", async (context) => {
    requireTool(program, context);
    const store = (await (await startProxy(program, config)).connect()).namespace(`${name}/burst/`);
    const value = "x".repeat(10_000);

    await promptly(Promise.all(Array.from({ length: 300 }, (_, at) => store.put(`${at}`, value))));

    const { entries } = await store.range({ prefix: "" }, { keysOnly: true });
    expect(entries.map(({ version }) => version)).toEqual(Array(300).fill(1));
  });

  test("a quiet watch outlives dropped connections and a compaction", async (context) => {
    requireTool(program, context);
    const proxy = await startProxy(program, config);
    const store = await proxy.connect();
    await using watch = store.watch(`${name}/quiet`);
    await watch.startRevision;
    const before = watch.cursor;
    await store.put("other", "1");
    const { revision } = await store.put("other", "2");
    await proxy.restart();
    await eventually(() => watch.cursor !== before);
    await store.compact(revision);

    await proxy.restart();
    const [change] = await promptly(
      Promise.all([watch.next(), store.put(`${name}/quiet`, "news")]),
    );

    expect(change.value?.entry?.text()).toBe("news");
  });

  test("a leader keeps leading while its connections are dropped", async (context) => {
    requireTool(program, context);
    const proxy = await startProxy(program, config);
    const client = await proxy.connect();
    let runs = 0;

    const sums = await client.lead(
      `${name}/election`,
      async ({ store }) => {
        runs++;
        await using watch = store.watch(`${name}/sum`);
        const seen = [];
        for (let round = 0; round < 5; round++) {
          const add = () => Promise.all([watch.next(), store.add(`${name}/sum`, 1)]);
          const [[during]] = await promptly(Promise.all([add(), proxy.restart()]));
          const [afterwards] = await promptly(add());
          seen.push(during.value, afterwards.value);
        }
        return seen.map((change) => change?.entry?.json());
      },
      { ttlSeconds: 5 },
    );

    expect({ runs, sums }).toEqual({ runs: 1, sums: [1, 2, 3, 4, 5, 6, 7, 8, 9, 10] });
  });
});

test("without discovery, the client knows only the given address", async (context) => {
  requireTool("haproxy", context);
  const proxy = await startProxy("haproxy", TCP);

  const store = await proxy.connect({ discover: false });

  expect(store.endpoints).toEqual([`127.0.0.1:${proxy.port}`]);
  expect((await proxy.connect()).endpoints).toHaveLength(4);
});

test("the JSON gateway names the Host that nginx has sent", async (context) => {
  requireTool("nginx", context);
  const config = NGINX.replace(" http2", "").replace("grpc_pass grpc", "proxy_pass http");
  const { port } = await startProxy("nginx", config);

  const response = await fetch(`http://127.0.0.1:${port}/v3/kv/range`, {
    method: "POST",
    body: JSON.stringify({ key: btoa("a") }),
  });

  expect(response.status).toBe(403);
  expect(await response.text()).toContain("(holdfast)");
});
