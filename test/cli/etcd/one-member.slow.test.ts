import { spawn, spawnSync } from "node:child_process";
import { once } from "node:events";
import { mkdir, readdir, readFile, rm, stat, writeFile } from "node:fs/promises";
import { connect } from "node:http2";
import { get, type RequestOptions } from "node:https";
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import { createRevocationList, type IssuedCertificate } from "@holdfast/certificates/create";
import { eventually, freePorts } from "@holdfast/testkit";
import { beforeEach, expect, onTestFinished, test, vi } from "vitest";
import { etcdTool } from "../../etcd/etcd-tools.ts";
import { lineWith } from "../../support/line-with.ts";
import { untilLogged } from "../../support/process-log.ts";
import { requireTool } from "../../support/require-tool.ts";
import { holdfast } from "../../support/run-command.ts";
import { EtcdMembers, failureOf, ready, urlFlags } from "./etcd-members.ts";

vi.setConfig({ testTimeout: 180_000 });
beforeEach((context) => requireTool("etcdctl", context));

const ANY_PORT = urlFlags("http://127.0.0.1:0");

test("a mistake ends the process with one line, and leaves etcd's directory untouched", async () => {
  const members = await EtcdMembers.open();
  const [taken] = await ready(members.start(`--name first ${ANY_PORT}`));
  const old = join(members.path, "old");
  await mkdir(join(old, "member/wal"), { recursive: true });
  const { mode, ctimeMs } = await stat(old);

  expect([
    await failureOf(members.start("--data-dri x"), 2),
    await failureOf(members.start("--name a", { ETCD_NAME: "a" })),
    await failureOf(members.start(urlFlags(`http://${taken}`))),
    await failureOf(members.start(urlFlags("unix://c", `http://${taken}`))),
    await failureOf(members.start(`--name first ${ANY_PORT}`)),
    await failureOf(members.start(`--data-dir old --auto-tls ${urlFlags("https://127.0.0.1:0")}`)),
  ]).toMatchInlineSnapshot(`
    [
      "holdfast-etcd: unknown flag --data-dri; did you mean --data-dir?",
      "holdfast-etcd: --name and ETCD_NAME are both set: remove one of them",
      "holdfast-etcd: port … of 127.0.0.1 is in use by process … (…); stop that process or configure another port",
      "holdfast-etcd: peer port ADDRESS is in use by another process; stop that process or change this node's peer address",
      "holdfast-etcd: first.etcd is in use by process …: only one node can use a directory at a time",
      "holdfast-etcd: old contains etcd data, and was left untouched. To migrate the data, run etcdctl snapshot save against etcd, then holdfast backup restore-cluster or holdfast-etcdutl snapshot restore into an empty directory",
    ]
  `);

  expect(await stat(old)).toMatchObject({ mode, ctimeMs });
  expect(await readdir(old)).toEqual(["member"]);
});

test("a killed member takes its socket again, with new client URLs and its old peer URL", async () => {
  const members = await EtcdMembers.open();
  const socket = "unix://client:1";
  const killed = members.start(urlFlags(socket, "unix://peer:1"));
  await ready(killed);
  await members.etcdctl(`--endpoints ${socket} put key value`);
  expect(await failureOf(members.start(`--name second ${urlFlags(socket)}`))).toMatchInlineSnapshot(
    `"holdfast-etcd: cannot listen on unix://client:1: listen EADDRINUSE: address already in use client:1; choose an unused path in a directory writable by this user"`,
  );
  killed.signal("SIGKILL");
  await killed.exited;
  const file = `listen-client-urls: ${socket}\nlisten-peer-urls: unix://peer:1\nlog-outputs: [stderr, etcd.log]`;
  await writeFile(join(members.path, "etcd.yml"), file);

  await ready(members.start("--config-file etcd.yml --name other"));

  expect(await members.etcdctl(`--endpoints ${socket} get key`)).toBe("key\nvalue\n");
  await expect
    .poll(() => members.etcdctl(`--endpoints ${socket} member list`), { timeout: 60_000 })
    .toContain("default, unix://peer:1, http://localhost:2379");
  expect(await readFile(join(members.path, "etcd.log"), "utf8")).toMatch(
    lineWith("etcd.yml", "--name"),
  );
});

test("the TLS flags restrict clients, also on a port with and without TLS", async () => {
  const members = await EtcdMembers.open();
  const [port, metrics] = await freePorts(2);
  const authority = await members.authority();
  const [root, revoked] = [await members.issue("root"), await members.issue("revoked")];
  const elsewhere = await members.issue("elsewhere", ["other.example"]);
  // As in etcd, a list counts after its date too.
  await writeFile(
    join(members.path, "ca.crl"),
    await createRevocationList(authority, [revoked], new Date(0)),
  );
  await ready(
    members.start(`${urlFlags(`http://127.0.0.1:${port},https://127.0.0.1:${port}`)}
      --listen-metrics-urls https://127.0.0.1:${metrics} --cert-file root.crt --key-file root.key --trusted-ca-file ca.crt
      --client-crl-file ca.crl --client-cert-allowed-hostname 127.0.0.1 --enable-grpc-gateway=false
      --tls-max-version TLS1.2 --cipher-suites TLS_ECDHE_ECDSA_WITH_AES_256_GCM_SHA384`),
  );
  const answers = (client: IssuedCertificate | undefined, options: RequestOptions = {}) => {
    const tls = { ca: authority.certificate, cert: client?.certificate, key: client?.key };
    const request = get({
      host: "127.0.0.1",
      port,
      path: "/livez",
      agent: false,
      ...tls,
      ...options,
    });
    return once(request, "response").then(
      ([response]) => response.resume().statusCode === 200,
      () => false,
    );
  };

  for (const where of [{ port }, { port: metrics }]) {
    expect(await answers(root, where)).toBe(true);
    for (const client of [undefined, revoked, elsewhere])
      expect(await answers(client, where)).toBe(false);
  }
  expect(await answers(root, { minVersion: "TLSv1.3" })).toBe(false);
  expect(await answers(root, { ciphers: "ECDHE-ECDSA-AES128-GCM-SHA256" })).toBe(false);
  expect(
    (await fetch(`http://127.0.0.1:${port}/v3/maintenance/status`, { method: "POST" })).status,
  ).toBe(404);

  // Without --client-cert-auth, a certificate names no user.
  for (const command of ["user add root:secret", "auth enable"])
    await members.etcdctl(`--endpoints 127.0.0.1:${port} ${command}`);
  const put = `--endpoints https://127.0.0.1:${port} --cacert ca.crt --cert root.crt --key root.key put key value`;
  await expect(members.etcdctl(put)).rejects.toThrow("user name is empty");
  expect(await members.etcdctl(`${put} --user root:secret`)).toBe("OK\n");
});

test("the flags for pings, streams, progress and tokens reach the clients", async () => {
  const members = await EtcdMembers.open();
  const [address] = await ready(
    members.start(
      `${ANY_PORT} --max-concurrent-streams 7 --grpc-keepalive-interval 100ms --auth-token-ttl 1`,
      {
        ETCD_EXPERIMENTAL_WATCH_PROGRESS_NOTIFY_INTERVAL: "100ms",
      },
    ),
  );
  const post = (path: string, body: object, headers = {}) =>
    fetch(`http://${address}/v3/${path}`, { method: "POST", body: JSON.stringify(body), headers });

  const session = connect(`http://${address}`);
  await once(session, "ping", { signal: AbortSignal.timeout(20_000) });
  expect(session.remoteSettings.maxConcurrentStreams).toBe(7);
  session.destroy();

  let responses = "";
  for await (const bytes of (
    await post("watch", { create_request: { key: "YQ==", progress_notify: true } })
  ).body ?? []) {
    responses += Buffer.from(bytes).toString();
    if (responses.split("\n").length > 2) break;
  }
  expect(responses.split("\n")[1]).toMatch(/^\{"result":\{"header":\{[^}]*\}\}\}$/);

  for (const command of ["user add root:secret", "auth enable"])
    await members.etcdctl(`--endpoints ${address} ${command}`);
  const { token } = (await (
    await post("auth/authenticate", { name: "root", password: "secret" })
  ).json()) as { token: string };
  expect(token).toBeDefined();
  const read = async () =>
    (await post("kv/range", { key: "YQ==" }, { authorization: token })).text();
  await expect.poll(read, { timeout: 20_000 }).toContain("invalid auth token");
});

test("a ready member notifies systemd", { tags: "release" }, async (context) => {
  requireTool("systemd-notify", context);
  requireTool("python3", context);
  const members = await EtcdMembers.open();
  const path = join(members.path, "notify");
  const program = `from socket import *; s = socket(AF_UNIX, SOCK_DGRAM); s.bind("${path}"); print(s.recv(999))`;
  const systemd = spawn("python3", ["-c", program]);
  onTestFinished(() => void systemd.kill());
  await eventually(() => stat(path), { within: 60_000, what: "the socket" });

  members.start(ANY_PORT, { NOTIFY_SOCKET: path });

  expect(String(await once(systemd.stdout, "data"))).toContain("READY=1");
});

test("etcd declines the directory of a member, and a directory of both stores is explained", async (context) => {
  requireTool("etcd", context);
  const members = await EtcdMembers.open();
  const marker = join(members.path, "default.etcd/member");
  for (let start = 0; start < 2; start++) {
    // Version 0.1.0 did not create the file.
    await rm(marker, { force: true });
    await using member = members.start(ANY_PORT);
    await ready(member);
  }

  const flags = `${ANY_PORT} --initial-cluster default=http://127.0.0.1:0`.split(/\s+/);
  const etcd = spawnSync(etcdTool("etcd"), flags, { cwd: members.path, timeout: 20_000 });

  expect(String(etcd.stderr)).toMatch(/member.*not a directory/);
  expect(etcd.status).toBeGreaterThan(0);
  await rm(marker);
  await mkdir(join(marker, "wal"), { recursive: true });
  expect(await failureOf(members.start(ANY_PORT))).toMatchInlineSnapshot(
    `"holdfast-etcd: default.etcd contains both Holdfast and etcd data, and was left untouched. etcd has run here without Holdfast's keys. To continue with Holdfast's data, stop etcd and move default.etcd/member aside: it contains only what clients wrote to etcd"`,
  );
});

test("with one CA for both ports, the certificate of a client is not that of a peer", {
  tags: "release",
}, async () => {
  const [members, [client, peer]] = [await EtcdMembers.open(), await freePorts(2)];
  await members.issue("own", ["127.0.0.1", "192.0.2.1"]);
  const flags = `${urlFlags(`https://127.0.0.1:${client}`, `https://127.0.0.1:${peer}`)}
    --initial-advertise-peer-urls https://192.0.2.1:1 --cert-file own.crt --key-file own.key --trusted-ca-file ca.crt
    --peer-cert-file own.crt --peer-key-file own.key --peer-trusted-ca-file ca.crt`;
  const isServed = async (...hosts: string[]): Promise<boolean> => {
    const { certificate: cert, key } = await members.issue("caller", hosts);
    const ca = (await members.authority()).certificate;
    const session = connect(`https://127.0.0.1:${peer}`, { ca, cert, key });
    return new Promise<boolean>((resolve) => {
      session.on("remoteSettings", () => resolve(true));
      for (const end of ["error", "close"]) session.on(end, () => resolve(false));
    }).finally(() => session.destroy());
  };
  const doctor = `doctor --json --endpoints 127.0.0.1:${client} --cacert ca.crt --cert own.crt --key own.key`;
  const findings = async () => (await holdfast(doctor.split(" "), { cwd: members.path })).stdout;
  const member = members.start(flags);
  await ready(member);

  expect([await isServed("192.0.2.9"), await isServed()]).toEqual([false, false]);
  for (const host of ["192.0.2.1", "127.0.0.1", "localhost"])
    expect(await isServed(host), host).toBe(true);
  expect(
    (await untilLogged(member, { code: "connections-rejected" }))["reason"],
  ).toMatchInlineSnapshot(
    `"a certificate that matches neither a member's host nor its source address"`,
  );
  expect(await findings()).not.toContain('"code":"shared-ca"');

  await member[Symbol.asyncDispose]();
  await ready(members.start(`${flags} --peer-skip-client-san-verification`));
  expect(await isServed("192.0.2.9")).toBe(true);
  expect(await findings()).toContain('"code":"shared-ca"');
});

test("the first responses of a member are right, in a new directory and after a crash", {
  tags: "release",
}, async () => {
  const [members, [port]] = [await EtcdMembers.open(), await freePorts(1)];
  const url = `http://127.0.0.1:${port}`;
  const headers = { "grpc-metadata-hasleader": "true" };
  const first = async (method: string, fields: object = {}) => {
    const request = { method: "POST", headers, body: JSON.stringify({ key: "YQ==", ...fields }) };
    const answer = () => fetch(`${url}/v3/kv/${method}`, request);
    return (await vi.waitFor(answer, { timeout: 60_000, interval: 1 })).json();
  };
  // A second member makes the time without a leader long enough for a request.
  const start = (name: string, client: string) =>
    members.start(
      `--name ${name} ${urlFlags(client, `unix://${name}`)} --initial-cluster a=unix://a,b=unix://b`,
    );
  await untilLogged(start("b", "http://127.0.0.1:0"), { code: "starting-node" });
  const killed = start("a", url);

  for (let revision = 2; revision <= 50; revision++)
    expect(await first("put")).toMatchObject({ header: { revision: `${revision}` } });
  killed.signal("SIGKILL");
  await killed.exited;
  start("a", url);

  expect(await first("range", { serializable: true })).toMatchObject({
    kvs: [{ mod_revision: "50" }],
  });
});

test("a member starts with a file in YAML 1.1, and logs to a file URL", async () => {
  const members = await EtcdMembers.open();
  const log = join(members.path, "member 1.log");
  await writeFile(
    join(members.path, "etcd.yml"),
    `listen-client-urls: http://127.0.0.1:0
listen-peer-urls: http://127.0.0.1:0
enable-pprof: no
log-level: INFO
log-outputs: ["${pathToFileURL(log)}", stderr]
---
`,
  );

  await ready(members.start("--config-file etcd.yml"));

  expect(await readFile(log, "utf8")).toContain('"code":"node-ready"');
});
