import { readdirSync } from "node:fs";
import { fileURLToPath } from "node:url";
import { expect, test } from "vitest";
import { ConfigError } from "./config-error.ts";
import { loadClusterConfig, parseClusterConfig } from "./parse-cluster-config.ts";

const N1 = '{ id: n1, client: "127.0.0.1:1001", peer: "127.0.0.1:1002", data: .data/n1 }';
const N2 = '{ id: n2, client: "127.0.0.1:2001", peer: "127.0.0.1:2002", data: .data/n2 }';

function file(lines: {
  readonly raft?: string;
  readonly limits?: string;
  readonly compaction?: string;
  readonly nodes?: readonly string[];
}): string {
  const { raft, limits, compaction, nodes = [N1, N2] } = lines;
  return [
    "cluster: demo",
    ...(raft === undefined ? [] : [`raft: ${raft}`]),
    ...(limits === undefined ? [] : [`limits: ${limits}`]),
    ...(compaction === undefined ? [] : [`compaction: ${compaction}`]),
    "nodes:",
    ...nodes.map((node) => `  - ${node}`),
  ].join("\n");
}

function rejection(text: string): string {
  try {
    parseClusterConfig(text, "demo.yaml");
  } catch (error) {
    if (error instanceof ConfigError) return error.message;
    throw error;
  }
  return "accepted";
}

const directory = new URL("../../../../cluster-configs/", import.meta.url);

test.each(readdirSync(directory).filter((name) => name.endsWith(".yaml")))(
  "cluster-configs/%s is valid",
  async (name) => {
    const config = await loadClusterConfig(fileURLToPath(new URL(name, directory)));

    expect(config.nodes.length).toBeGreaterThan(0);
    expect(config.cluster).toBe(name.replace(".yaml", ""));
  },
);

test("three-nodes.yaml has the same ports as etcd's examples", async () => {
  const config = await loadClusterConfig(fileURLToPath(new URL("three-nodes.yaml", directory)));

  expect(config.nodes.map(({ client }) => client)).toEqual([
    "127.0.0.1:2379",
    "127.0.0.1:22379",
    "127.0.0.1:32379",
  ]);
  expect(config.nodes.map(({ peer }) => peer)).toEqual([
    "127.0.0.1:2380",
    "127.0.0.1:22380",
    "127.0.0.1:32380",
  ]);
  expect(config.raft).toEqual({ heartbeatMs: 100, electionTimeoutMs: 1000 });
});

test("limits have defaults", () => {
  const written = "{ diskReserveBytes: 0, snapshotBytesPerSecond: 1048576, quotaBytes: -1 }";
  const absent = parseClusterConfig(file({}), "demo.yaml");
  const given = parseClusterConfig(file({ limits: written }), "demo.yaml");

  expect(absent.limits).toEqual({
    diskReserveBytes: 67_108_864,
    snapshotBytesPerSecond: 0,
    memoryBytes: 0,
    quotaBytes: 2_147_483_648,
    rangeBytesMax: 2_147_483_648,
    hashCheckMs: 600_000,
    stallLimitMs: 30_000,
    slowRequestMs: 300,
    keyIndexBytes: 536_870_912,
  });
  expect(given.limits).toEqual({
    diskReserveBytes: 0,
    snapshotBytesPerSecond: 1_048_576,
    memoryBytes: 0,
    quotaBytes: -1,
    rangeBytesMax: 2_147_483_648,
    hashCheckMs: 600_000,
    stallLimitMs: 30_000,
    slowRequestMs: 300,
    keyIndexBytes: 536_870_912,
  });
});

test.each([
  { written: undefined, read: { mode: "periodic", retentionMs: 3_600_000 } },
  { written: "{ mode: periodic }", read: { mode: "periodic", retentionMs: 3_600_000 } },
  { written: "{ retention: 2 }", read: { mode: "periodic", retentionMs: 7_200_000 } },
  { written: "{ retention: 1h30m }", read: { mode: "periodic", retentionMs: 5_400_000 } },
  { written: "{ retention: 2500ms }", read: { mode: "periodic", retentionMs: 2_500 } },
  { written: '{ mode: periodic, retention: "0" }', read: { mode: "off" } },
  { written: "{ mode: revision, retention: 5000 }", read: { mode: "revision", revisions: 5000 } },
  { written: "{ mode: revision, retention: 0 }", read: { mode: "off" } },
])("compaction $written means $read", ({ written, read }) => {
  const given = written === undefined ? {} : { compaction: written };

  expect(parseClusterConfig(file(given), "demo.yaml").compaction).toEqual(read);
});

test.each([
  "{ mode: hourly }",
  "{ mode: revision }",
  "{ mode: revision, retention: 1h }",
  "{ retention: 10ms }",
  "{ retention: soon }",
  "{ keep: 1h }",
])("compaction %s is rejected", (written) => {
  expect(rejection(file({ compaction: written }))).toMatchSnapshot();
});

test("optional fields have defaults", () => {
  const config = parseClusterConfig(file({ raft: "{ heartbeatMs: 50 }" }), "demo.yaml");

  expect(config.raft).toEqual({
    heartbeatMs: 50,
    electionTimeoutMs: 1000,
    leaderZone: undefined,
  });
  expect(config.nodes[0]).toEqual({
    id: "n1",
    client: "127.0.0.1:1001",
    peer: "127.0.0.1:1002",
    listen: { client: "127.0.0.1:1001", peer: "127.0.0.1:1002" },
    data: ".data/n1",
    zone: undefined,
    role: "voter",
  });
  expect(config.healing).toEqual({ deadAfterMs: 60_000 });
});

test("a node may listen on other addresses than it advertises", () => {
  const listen = '{ client: "0.0.0.0:2379", peer: "[::]:2380" }';
  const nodes = [N1, N2].map((node) => node.replace("data:", `listen: ${listen}, data:`));

  const config = parseClusterConfig(file({ nodes }), "demo.yaml");

  expect(config.nodes[0]).toMatchObject({
    client: "127.0.0.1:1001",
    peer: "127.0.0.1:1002",
    listen: { client: "0.0.0.0:2379", peer: "[::]:2380" },
  });
});

test.each([
  { wrong: "an invalid port", text: file({ nodes: [N1.replace("1001", "65536")] }) },
  {
    wrong: "an address without a port",
    text: file({ nodes: [N1, N2.replace("127.0.0.1:2002", "localhost")] }),
  },
  {
    wrong: "a wildcard address for clients",
    text: file({ nodes: [N1.replace("127.0.0.1:1001", "0.0.0.0:1001")] }),
  },
  {
    wrong: "a listen address without a port",
    text: file({ nodes: [N1.replace("data:", "listen: { peer: eth0 }, data:")] }),
  },
  {
    wrong: "one port for clients and peers",
    text: file({ nodes: [N1.replace("data:", 'listen: { client: "[::]:1002" }, data:')] }),
  },
  {
    wrong: "one port for two keyspaces",
    text: file({ nodes: [N1.replace("data:", "keyspacePorts: { a: 7, b: 7 }, data:")] }),
  },
  {
    wrong: "a port for the keyspace default",
    text: file({ nodes: [N1.replace("data:", "keyspacePorts: { default: 7 }, data:")] }),
  },
  { wrong: "an unknown key", text: file({ raft: "{ heartbeatMS: 100 }" }) },
  { wrong: "an unknown key at the top", text: `${file({})}\nport: 1` },
  { wrong: "a missing key", text: file({ nodes: [N1.replace(", data: .data/n1", "")] }) },
  { wrong: "a time that is not a number", text: file({ raft: '{ heartbeatMs: "100ms" }' }) },
  {
    wrong: "an election timeout of less than three heartbeats",
    text: file({ raft: "{ heartbeatMs: 100, electionTimeoutMs: 299 }" }),
  },
  {
    wrong: "a disk reserve that is not a number",
    text: file({ limits: "{ diskReserveBytes: 64MiB }" }),
  },
  { wrong: "an id used twice", text: file({ nodes: [N1, N2.replace("id: n2", "id: n1")] }) },
  {
    wrong: "an address used twice under two names",
    text: file({ nodes: [N1, N2.replace("127.0.0.1:2001", "localhost:1002")] }),
  },
  {
    wrong: "a directory used twice",
    text: file({ nodes: [N1, N2.replace(".data/n2", "./.data/x/../n1")] }),
  },
  {
    wrong: "a directory inside another node's",
    text: file({ nodes: [N1, N2.replace(".data/n2", ".data/n1/n2")] }),
  },
  {
    wrong: "a cluster of standbys",
    text: file({ nodes: [N1, N2].map((node) => node.replace("data:", "role: standby, data:")) }),
  },
  {
    wrong: "a replacement after less than three seconds",
    text: `${file({})}\nhealing: { deadAfterMs: 2999 }`,
  },
  { wrong: "a leader zone without nodes", text: file({ raft: "{ leaderZone: west }" }) },
  { wrong: "no nodes", text: "cluster: demo\nnodes: []" },
  { wrong: "text that is not YAML", text: "cluster: demo\nnodes: [" },
  { wrong: "a key written twice", text: "cluster: demo\ncluster: other\nnodes: []" },
  { wrong: "an empty file", text: "" },
])("rejects $wrong and names the place", ({ text }) => {
  expect(rejection(text)).toMatchSnapshot();
});

test("reports all problems of a file at once", () => {
  const text = file({ raft: "{ heartbeatMs: 0 }", nodes: [N1.replace("id: n1", "id: 1")] });

  expect(rejection(text).split("\n")).toHaveLength(2);
});

test("names a missing file", async () => {
  await expect(loadClusterConfig("no-such-file.yaml")).rejects.toThrowErrorMatchingInlineSnapshot(
    `[ConfigError: no-such-file.yaml: expected a readable file, found none]`,
  );
});

test("a node may have several addresses, with URLs, sockets and free ports", () => {
  const node = (listen: string) =>
    `cluster: c\nnodes: [{ id: a, data: a, client: ["http://a:1", "unix:///s"], peer: ["b:2", "a:2"], listen: ${listen} }]`;

  expect(parseClusterConfig(node('{ client: "a:0", peer: "a:0" }'), "f").nodes).toMatchObject([
    { client: "http://a:1,unix:///s", peer: "a:2,b:2", listen: { client: "a:0" } },
  ]);
  expect(rejection(node('{ metrics: "https://a:3" }'))).toMatchInlineSnapshot(
    `"demo.yaml:1: tls.client.certFile: expected a certificate, because a:3 uses TLS, found nothing"`,
  );
  expect(rejection(node('{ peer: "https://a:2" }'))).toMatchInlineSnapshot(
    `"demo.yaml:2: nodes[0].listen.peer: expected host:port or unix://path, because tls.peer controls whether peers use TLS, found "https://a:2""`,
  );
  expect(rejection(node('{ peer: "unix:///s" }'))).toMatchInlineSnapshot(
    `"demo.yaml:2: nodes[0].listen.peer: expected a unique port, found unix:///s, while nodes[0] listens on http://a:1,unix:///s for clients"`,
  );
});

test("all nodes have a region, or none has", () => {
  const text = (more: string) =>
    `cluster: c\nnodes: [{ id: a, data: a, client: "a:1", peer: "a:2", region: east }, { id: b, data: b, client: "b:1", peer: "b:2"${more} }]`;

  expect(parseClusterConfig(text(", region: west"), "f").nodes[1]?.region).toBe("west");
  expect(rejection(text(""))).toMatchInlineSnapshot(
    `"demo.yaml:2: nodes[1]: expected a region, because other nodes have one, found none"`,
  );
});

test("an identity provider needs an audience", () => {
  const node = '{ id: n1, client: "127.0.0.1:1", peer: "127.0.0.1:2", data: n1 }';
  const parse = (jwt: string) =>
    parseClusterConfig(`cluster: c\njwt: ${jwt}\nnodes: [${node}]\n`, "cluster.yaml");

  expect(() => parse("{ keysFile: keys }")).toThrowErrorMatchingInlineSnapshot(
    `[ConfigError: cluster.yaml:2: jwt.audience: expected the "aud" claim of tokens for this cluster, or "*" if the keys sign for no other application, found nothing]`,
  );
  expect(parse("{ keysFile: keys, audience: holdfast }").jwt?.audience).toBe("holdfast");
});
