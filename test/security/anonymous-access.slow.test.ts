import { readFile, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { AuthEndpoint, NodeAccess } from "@holdfast/client";
import { type Cluster, type ClusterOptions, freePorts, startCluster } from "@holdfast/testkit";
import { connect, open } from "holdfast";
import { afterEach, expect, test, vi } from "vitest";
import { masked } from "../support/masked.ts";
import { holdfast } from "../support/run-command.ts";

const LONG = { timeout: 180_000 };
const BRIEF = { timeout: 30_000 };
const PATIENT = { timeoutMs: 60_000, callTimeoutMs: 60_000 };
const ROOT = { user: "root", password: "secret" };
const REJECTED = { code: "NOT_AUTHENTICATED" };

afterEach(() => void vi.unstubAllEnvs());

/** Makes one port of the given nodes listen on all interfaces. */
function expose(cluster: Cluster, port: "client" | "peer", ids?: readonly string[]) {
  return cluster.configure((node) => {
    const listen = { ...node.listen, [port]: node[port].replace("127.0.0.1", "0.0.0.0") };
    return ids?.includes(node.id) === false ? node : { ...node, listen };
  });
}

function serve(cluster: Cluster, ...flags: string[]) {
  return holdfast(["serve", "--config", cluster.configPath, "--node", "n1", ...flags]);
}

function shown(output: string): string {
  return masked(output.replaceAll("0.0.0.0", "127.0.0.1"));
}

function stopped(options: ClusterOptions = {}): Promise<Cluster> {
  return startCluster({ nodes: 1, ...options, start: [] });
}

test("a client port beyond loopback serves nobody without authentication", LONG, async () => {
  await using cluster = await startCluster({ nodes: 1 });
  const { client } = cluster.node("n1");
  const exposed = `--listen-client=${client.replace("127.0.0.1", "0.0.0.0")}`;
  const check = await serve(cluster, "--check", exposed);
  expect(check.code).toBe(1);
  expect(shown(check.stderr)).toMatchInlineSnapshot(`
    "error CONFIG_INVALID: node n1: expected authentication, because other machines can reach ADDRESS, found none, so the node would serve no clients: set HOLDFAST_ROOT_PASSWORD or tls.client.clientCertAuth; to admit everyone, set allowAnonymous: [clients]
      next: correct the configuration; docs/reference/configuration.md describes every field"
  `);
  expect(await serve(cluster, "--check", exposed, "--allow-anonymous=clients")).toMatchObject({
    code: 0,
  });

  await cluster.node("n1").stop();
  await expose(cluster, "client");
  await cluster.node("n1").start();
  await cluster.node("n1").untilLogged({ code: "client-port-closed" });

  for (const login of [{}, ROOT])
    await expect(connect(client, { ...PATIENT, ...login })).rejects.toMatchObject(REJECTED);
  const put = await holdfast(["put", "a", "1", "--endpoints", client, "--timeout=30000"]);
  expect(shown(put.stderr)).toMatchInlineSnapshot(`
    "error NOT_AUTHENTICATED: ADDRESS: this node serves no clients, because other machines can reach it and authentication is off: set HOLDFAST_ROOT_PASSWORD or tls.client.clientCertAuth; to admit everyone, set allowAnonymous: [clients]
      next: log in with --user NAME, or with HOLDFAST_USER and HOLDFAST_PASSWORD; see docs/guides/security.md#log-in"
  `);
  for (const path of ["kv/range", "auth/user/add", "maintenance/snapshot"]) {
    const response = await fetch(`http://${client}/v3/${path}`, { method: "POST", body: "{}" });
    expect(await response.text(), path).toContain("allowAnonymous");
  }
  const statusOf = async (path: string) => (await fetch(`http://${client}/${path}`)).status;
  const paths = ["events", "console/node", "readyz", "health", "livez"];
  expect(await Promise.all(paths.map(statusOf))).toEqual([401, 401, 503, 503, 200]);
  for (const command of ["status", "doctor"]) {
    const result = await holdfast([command, "--endpoints", client, "--timeout=30000"]);
    expect(result.stdout + result.stderr, command).toContain("allowAnonymous");
    expect(result.code, command).not.toBe(0);
  }
});

test("a closed node forwards no call to an open one", LONG, async () => {
  await using cluster = await stopped({ nodes: 4 });
  await expose(cluster, "client", ["n4"]);
  await cluster.start({ start: cluster.nodes.map(({ id }) => id) });
  await cluster.node("n4").untilLogged({ code: "client-port-closed" });
  await using store = await connect(cluster.node("n1").client, { ...PATIENT, discover: false });
  await store.keyspaces.drain("n4");
  await store.keyspaces.create("shop");

  const connecting = connect(cluster.node("n4").client, { ...PATIENT, keyspace: "shop" });

  await expect(connecting).rejects.toMatchObject(REJECTED);
});

test("a node that closes ends its streams", LONG, async () => {
  await using cluster = await stopped({ nodes: 2 });
  await expose(cluster, "client", ["n2"]);
  await cluster.start({ start: ["n1", "n2"] });
  const [call, { client }] = [{ timeoutMs: PATIENT.timeoutMs }, cluster.node("n2")];
  await cluster.node("n2").untilLogged({ code: "client-port-closed" });
  using auth = new AuthEndpoint(cluster.node("n1").client, new NodeAccess(ROOT));
  using anonymous = new AuthEndpoint(auth.address);
  await anonymous.enableWithRoot(ROOT.password, call);
  await using store = await connect(client, { ...PATIENT, ...ROOT, discover: false });
  const watch = store.watch("a");
  await watch.startRevision;

  // A node on loopback accepts this.
  await auth.disable(call);

  await expect.poll(() => store.get("a").catch((error) => error), BRIEF).toMatchObject(REJECTED);
  await expect(watch.next()).rejects.toMatchObject(REJECTED);
});

test("nodes with a root password admit no anonymous request, from the first", LONG, async () => {
  vi.stubEnv("HOLDFAST_ROOT_PASSWORD", ROOT.password);
  await using cluster = await stopped({ nodes: 3 });
  await expose(cluster, "client");
  const statuses = new Set<number>();
  const putThrough = async (address: string): Promise<number> => {
    const request = { method: "POST", body: '{"key":"YQ=="}' };
    const response = await fetch(`http://${address}/v3/kv/put`, request).catch(() => undefined);
    if (response !== undefined) statuses.add(response.status);
    return response?.status ?? 0;
  };
  const putAll = () => Promise.all(cluster.endpoints.map(putThrough));

  await Promise.all([
    cluster.start({ start: ["n1", "n2", "n3"] }),
    expect.poll(putAll, LONG).toEqual([400, 400, 400]),
  ]);

  expect(statuses).not.toContain(200);
  await using store = await cluster.connect({ ...PATIENT, ...ROOT });
  expect(await store.get("a")).toBeUndefined();
  const disable = ["auth", "disable", "--user=root:secret", `--endpoints=${cluster.endpoints}`];
  expect((await holdfast([...disable, "--timeout=30000"])).stderr).toContain("allowAnonymous");
  vi.unstubAllEnvs();
  expect((await serve(cluster, "--check")).stdout).toMatch(/^the configuration is valid/);
});

test("a peer port beyond loopback needs certificates that no client has", LONG, async () => {
  await using cluster = await stopped();
  await expose(cluster, "peer");
  const plain = await serve(cluster, "--check");
  expect(shown(plain.stderr)).toMatchInlineSnapshot(`
    "error CONFIG_INVALID: node n1: tls.peer: expected certificates with a CA (or allowAnonymous: [peers] on a trusted network), found that anyone could act as a member at ADDRESS, and read and change all data
      next: correct the configuration; docs/reference/configuration.md describes every field"
  `);
  expect((await serve(cluster)).stdout).toContain("CONFIG_INVALID");
  expect(await serve(cluster, "--check", "--allow-anonymous=peers")).toMatchObject({ code: 0 });

  const text = await readFile(cluster.configPath, "utf8");
  const files = (name: string, ca: string) => ({
    certFile: join(cluster.directory, `${name}.crt`),
    keyFile: join(cluster.directory, `${name}.key`),
    trustedCaFile: join(cluster.directory, `${ca}.crt`),
  });
  const checkWith = async (peer: object) => {
    const tls = { client: { ...files("node", "ca"), clientCertAuth: true }, peer };
    await writeFile(cluster.configPath, text.replace("tls: {}", `tls: ${JSON.stringify(tls)}`));
    expect(await holdfast(["cluster", "cert", cluster.configPath])).toMatchObject({ code: 0 });
    return serve(cluster, "--check");
  };
  expect(shown((await checkWith(files("node", "ca"))).stderr)).toMatchInlineSnapshot(`
    "error CONFIG_INVALID: node n1: tls.peer: expected a CA other than that of the clients, or allowedNames (or allowAnonymous: [peers] on a trusted network), found that every client could act as a member at ADDRESS, and read and change all data
      next: correct the configuration; docs/reference/configuration.md describes every field"
  `);
  // This admits every certificate that names the machine from which it connects.
  expect(await checkWith({ ...files("node", "ca"), checkHost: true })).toMatchObject({ code: 1 });
  for (const peer of [{ ...files("node", "ca"), allowedNames: ["node"] }, files("peer", "peer-ca")])
    expect(await checkWith(peer)).toMatchObject({ code: 0 });
});

test("open listens beyond loopback only with a password or a setting", LONG, async () => {
  const [port] = await freePorts(1);
  const [listen, address] = [`0.0.0.0:${port}`, `127.0.0.1:${port}`];
  await expect(open({ listen })).rejects.toThrow("allowAnonymous");
  {
    await using _ = await open({ listen, config: { allowAnonymous: ["clients"] } });
    await using client = await connect(address, PATIENT);
    await client.put("a", "1");
  }

  vi.stubEnv("HOLDFAST_ROOT_PASSWORD", ROOT.password);
  await using store = await open({ listen });
  await store.put("a", "2");

  await expect(connect(address, PATIENT)).rejects.toMatchObject(REJECTED);
  await using root = await connect(address, { ...PATIENT, ...ROOT });
  expect((await root.get("a"))?.text()).toBe("2");
  await store.put("a", "3");
});
