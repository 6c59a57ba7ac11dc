import { expect, test } from "vitest";
import type { Environment } from "../environment.ts";
import { FlagError, ParsedFlags } from "./parsed-flags.ts";
import { translateFlags } from "./translate-flags.ts";

const MACHINE = { isMember: false, host: "10.0.0.7", hasIpv6: false };
const HTTPS = "--listen-client-urls https://0.0.0.0:1 --advertise-client-urls https://a:1";
const TLS = `${HTTPS} --cert-file c --key-file k`;
const PEER_TLS = "--listen-peer-urls https://0.0.0.0:2 --peer-cert-file c --peer-key-file k";

async function translated(line: string, env: Environment = {}, machine = MACHINE) {
  return translateFlags(
    await ParsedFlags.ofArguments(line.match(/\S+/g) ?? []).resolve(env),
    machine,
  );
}

test("without flags, a member has etcd's defaults", async () => {
  expect(await translated("")).toMatchObject({
    node: {
      id: "default",
      data: "default.etcd",
      client: "http://localhost:2379",
      peer: "localhost:2380",
      listen: { client: "http://127.0.0.1:2379", peer: "127.0.0.1:2380" },
    },
    config: {
      healing: { promoteStandbys: false },
      compaction: { mode: "off" },
      limits: { quotaBytes: 2 ** 31 },
    },
    warnings: [],
  });
});

test.each([
  ["-name a --name=b", { nodes: [{ id: "b", data: "b.etcd" }] }],
  ["--quota-backend-bytes -1", { limits: { quotaBytes: -1 } }],
  ["--auto-compaction-retention 1", { compaction: { retentionMs: 3_600_000 } }],
  ["--auto-compaction-mode revision", { compaction: { mode: "off" } }],
  ["--experimental-corrupt-check-time 1h0m0s", { limits: { hashCheckMs: 3_600_000 } }],
  ["--log-level fatal --debug=false --proxy off --discovery=", { logLevel: "error" }],
  ["--listen-peer-urls http://0.0.0.0:7", { nodes: [{ peer: "10.0.0.7:7" }] }],
  [
    "--initial-cluster b=http://b:2,default=http://127.0.0.1:2380,b=http://a:2",
    { nodes: [{}, { id: "b", peer: "a:2,b:2" }] },
  ],
  ["--auth-token jwt,pub-key=p,ttl=2s", { jwt: { keysFile: "p" }, clients: { tokenMs: 2000 } }],
  [
    `${TLS} --trusted-ca-file a --client-cert-auth`,
    { tls: { client: { certificateUsers: true } } },
  ],
  [
    "--listen-client-http-urls http://127.0.0.1:9 --enable-grpc-gateway=false",
    { nodes: [{ listen: { client: "http://127.0.0.1:2379", metrics: "http://127.0.0.1:9" } }] },
  ],
  [`${PEER_TLS} --peer-trusted-ca-file a`, { tls: { peer: { checkHost: true } } }],
  [
    `${PEER_TLS} --peer-trusted-ca-file a --peer-skip-client-san-verification`,
    { tls: { peer: { checkHost: false } } },
  ],
  [PEER_TLS, { tls: { peer: { verify: "server" } } }],
])("%s is mapped", async (line, config) => {
  expect((await translated(line)).config).toMatchObject(config);
});

test.each([
  "--unsafe-no-fsync --unsafe-no-fsync",
  "--auto-compaction-mode revision --auto-compaction-retention 30m",
  "--client-cert-auth",
  "--peer-trusted-ca-file a",
  "--max-request-bytes 33554432",
  "--max-request-bytes 1",
])("%s gives one warning", async (line) => {
  const { warnings } = await translated(line);

  expect(warnings).toHaveLength(1);
  expect(warnings[0]).toMatchSnapshot();
});

test.each([
  ["--nonsense", 2],
  ["--name", 2],
  ["--snapshot-count many", 2],
  ["--listen-peer-urls 127.0.0.1:1", 2],
  ["--listen-peer-urls http://127.0.0.1:1/", 2],
  ["--feature-gates Other=true", 2],
  ["--force-new-cluster false", 1],
  ["--force-new-cluster --listen-peer-urls http://10.0.0.7:1", 1],
  ["--name a/b", 1],
  ["--config-file missing.yml", undefined],
  ["--discovery-token t", 1],
  ["--discovery-token t --discovery-endpoints a:1 --initial-cluster a=http://a:2", 1],
  ["--discovery-srv example.com", 1],
  ["--election-timeout 400", 1],
  ["--auto-compaction-retention 1d", 1],
  ["--listen-peer-urls http://example.com:1", 1],
  ["--listen-client-urls http://127.0.0.1:1", 1],
  ["--listen-metrics-urls http://0.0.0.0:2379", 1],
  ["--initial-cluster a=http://a:1", 1],
  ["--initial-cluster default=http://a:2380", 1],
  ["--initial-cluster a=http://a:1,b=http://a:1", 1],
  ["--initial-cluster default=https://localhost:2380", 1],
  ["--initial-cluster-state existing", 1],
  [HTTPS, 1],
  [`${HTTPS} --cert-file c`, 1],
  [`${TLS} --client-cert-auth`, 1],
  [`${TLS} --client-crl-file l`, 1],
  [`${TLS} --cipher-suites TLS_NONE`, 1],
  [`${TLS} --tls-min-version TLS1.1`, 1],
  [`${PEER_TLS} --peer-cert-allowed-cn a`, 1],
  [`${PEER_TLS} --peer-client-cert-file c`, 1],
])("%s is rejected", async (line, exitStatus) => {
  const failure = await translated(line).catch((thrown) => thrown);

  expect(failure.exitStatus).toBe(exitStatus);
  expect(failure).toMatchSnapshot();
});

test("a member starts again with initial flags that are out of date", async () => {
  const line = "--initial-cluster a=https://a:1 --initial-cluster-state existing";

  await expect(translated(line, {}, { ...MACHINE, isMember: true })).resolves.toBeDefined();
});

test("variables set flags that the command line lacks, and may not repeat the others", async () => {
  const env = { ETCD_NAME: "a", ETCD_DATA_DIR: "", ETCD_ROOT_PASSWORD: "secret" };

  expect(await translated("", env)).toMatchObject({
    node: { data: "a.etcd" },
    warnings: [expect.stringContaining("ETCD_ROOT_PASSWORD")],
  });
  await expect(translated("--data-dir d", env)).rejects.toThrowErrorMatchingInlineSnapshot(
    `[FlagError: --data-dir and ETCD_DATA_DIR are both set: remove one of them]`,
  );
});

test("a file has nanoseconds, empty keys, and groups for TLS", () => {
  const text = `
wal-dir:
colour: red
watch-progress-notify-interval: 5000000000
listen-peer-urls: https://0.0.0.0:2
peer-transport-security: { cert-file: c, key-file: k, trusted-ca-file: a, allowed-cn: [x, y], auto-tls: false }`;

  expect(translateFlags(ParsedFlags.ofFile(text, "f"), MACHINE)).toMatchObject({
    config: {
      clients: { watchProgressMs: 5000 },
      tls: { peer: { trustedCaFile: "a", allowedNames: ["cn:x", "cn:y"] } },
    },
    warnings: [expect.stringContaining("colour")],
  });
  expect(() =>
    ParsedFlags.ofFile("client-transport-security: { trusted-ca: a }", "f"),
  ).toThrowErrorMatchingInlineSnapshot(
    `[FlagError: f: client-transport-security.trusted-ca is not supported: correct or remove it]`,
  );
});

const ofFile = (text: string) => translateFlags(ParsedFlags.ofFile(text, "f"), MACHINE);
const peerFile = (keys: string) => `
listen-peer-urls: https://0.0.0.0:2
peer-transport-security: { cert-file: c, key-file: k, ${keys} }`;

test.each([
  ["ca-file: a", "a"],
  ["trusted-ca-file: a, peer-client-cert-auth: true", "a"],
  ["peer-trusted-ca-file: a", "a"],
  ["ca-file: old, trusted-ca-file: a", "a"],
  ["trusted-ca-file: a, ca-file: old", "a"],
  ["trusted-ca-file: '', ca-file: old", "old"],
])("peers are verified with %s, which etcd ignores in part", (keys, trustedCaFile) => {
  const { config, warnings } = ofFile(peerFile(keys));

  expect(config.tls.peer).toMatchObject({ trustedCaFile, checkHost: true });
  expect(config.tls.peer?.verify).toBeUndefined();
  expect(warnings).toHaveLength(1);
});

test.each(["peer-skip-client-san-verification", "peer-auto-tls"])(
  "%s, which etcd ignores in the peer group, removes no protection",
  (key) => {
    expect(() => ofFile(peerFile(`trusted-ca-file: a, ${key}: true`))).toThrow(FlagError);
  },
);

test("the peers' CA does not verify clients, even if it is in their group", () => {
  const { config } = ofFile(`
listen-client-urls: https://0.0.0.0:1
client-transport-security: { cert-file: c, key-file: k, peer-trusted-ca-file: a }`);

  expect(config.tls.client?.trustedCaFile).toBeUndefined();
});

test("a file that asks for peer certificates is rejected without a CA", () => {
  expect(() => ofFile(peerFile("peer-client-cert-auth: yes"))).toThrowErrorMatchingInlineSnapshot(
    `[FlagError: --peer-client-cert-auth requires --peer-trusted-ca-file: the trusted CAs for peers]`,
  );
});

test.each([
  ["enable-pprof: no\nenable-grpc-gateway: Off", { clients: { gateway: false } }],
  ["quota-backend-bytes: 4_294_967_296", { limits: { quotaBytes: 2 ** 32 } }],
  ["heartbeat-interval: 0100", { raft: { heartbeatMs: 64 } }],
  ["corrupt-check-time: 3_600_000_000_000", { limits: { hashCheckMs: 3_600_000 } }],
  ["name: a\nname: b", { nodes: [{ id: "b" }] }],
  ["---\nname: a\n---\n", { nodes: [{ id: "a" }] }],
  ["\uFEFFName: a\r\n\r\ndata-dir: ~\r\n", { nodes: [{ id: "a", data: "a.etcd" }] }],
  ["shared: &shared { name: a }\n<<: *shared", { nodes: [{ id: "a" }] }],
  ["name: no\ndata-dir: 2024-01-01\nproxy: off", { nodes: [{ id: "no", data: "2024-01-01" }] }],
  ["proxy: false", { cluster: "etcd" }],
  ["proxy: { http: 'http://proxy:3128' }", { cluster: "etcd" }],
  ["snapshot-count: many\nlog-rotation-config-json: { maxsize: 1 }", { cluster: "etcd" }],
  ["client-transport-security: { unknown: no }", { cluster: "etcd" }],
  ["quota-backend-bytes: 0o10000000000", { limits: { quotaBytes: 2 ** 30 } }],
  ["name: a\n---\nname: *unknown", { nodes: [{ id: "a" }] }],
  ["version: 3.5\nexperimental-corrupt-check-time: soon", { cluster: "etcd" }],
  ["feature-gates: InitialCorruptCheck=1", { cluster: "etcd" }],
  ["log-level: INFO", { logLevel: "info" }],
  ["log-level: warning", { logLevel: "warn" }],
  ["log-level: FATAL", { logLevel: "error" }],
])("the file %j is read as etcd's users mean it", (text, config) => {
  expect(ofFile(text).config).toMatchObject(config);
});

test("only the first YAML document applies, as in etcd", () => {
  expect(ofFile("name: a\n---\nname: b")).toMatchObject({
    node: { id: "a" },
    warnings: [expect.any(String)],
  });
});

test.each([
  { ETCD_DEBUG: "no" },
  { ETCD_HELP: "text" },
  { ETCD_EXPERIMENTAL_WATCH_PROGRESS_NOTIFY_INTERVAL: "5" },
  { ETCD_SNAPSHOT: "nightly.db" },
  { ETCD_SNAPSHOT_COUNT: "many" },
  { ETCD_ENABLE_PPROF: "true" },
  { ETCD_PROXY: "http://proxy:3128" },
])("the variable %j does not stop a start", async (env) => {
  expect((await translated("--enable-pprof", env)).logLevel).toBe("info");
});

test.each(["on", "True", "readonly"])(
  "a node with the proxy mode %s does not start as a store of its own",
  async (mode) => {
    expect(() => ofFile(`proxy: ${mode}`)).toThrow(FlagError);
    await expect(translated("--name a", { ETCD_PROXY: mode })).rejects.toThrow(FlagError);
    await expect(translated(`--proxy ${mode}`, { ETCD_PROXY: "off" })).rejects.toThrow(FlagError);
  },
);

test.each(["2001:db8:0:0:0:0:0:1", "2001:0DB8::0001"])(
  "the IPv6 address %s matches its short form",
  async (long) => {
    const line = `--initial-advertise-peer-urls http://[2001:db8::1]:2 --initial-cluster default=http://[${long}]:2`;

    expect((await translated(line)).node.peer).toBe("[2001:db8::1]:2");
  },
);
