import {
  type BootId,
  type ClusterId,
  type FeatureLevel,
  NEWEST_LEVEL,
  OLDEST_LEVEL,
  SeededRandom,
  type StoreId,
  silentLogger,
} from "@holdfast/base";
import { NO_MEMBERSHIP } from "@holdfast/raft";
import type { PeerIdentity, PeerNetwork } from "@holdfast/transport/interface";
import { expect, test } from "vitest";
import { ManualTime } from "../test/manual-time.ts";
import { Bootstrap, type JoinedCluster } from "./bootstrap.ts";
import type { ConfiguredNode } from "./peers/configured-node.ts";

/** Nodes that only bootstrap a cluster. Each responds with its current identity. */
class Nodes {
  readonly time = new ManualTime();
  readonly joined = new Map<string, JoinedCluster>();
  readonly waiting = new Map<string, string>();
  /** Addresses that got a `Hello`. */
  readonly requested = new Set<string>();
  /** The announced feature levels; by default the newest. */
  readonly levels = new Map<string, FeatureLevel>();
  readonly standbys = new Set<string>();
  readonly #running = new Map<string, Bootstrap>();
  readonly #stores = new Map<string, StoreId>();
  readonly #names: readonly string[];
  /** Nodes whose former store was corrupted. */
  readonly #rebuilt = new Set<string>();

  constructor(names: readonly string[]) {
    this.#names = names;
  }

  /** Starts a node. If `store` differs from the node's previous store, the node was wiped. */
  start(
    name: string,
    options: {
      readonly store?: string;
      readonly bootstrap?: boolean;
      readonly isRebuilt?: boolean;
    } = {},
  ): void {
    if (options.isRebuilt === true) this.#rebuilt.add(name);
    const storeId = (options.store ?? `store-${name}`) as StoreId;
    this.#stores.set(name, storeId);
    const before = this.joined.get(name);
    const isKnown = before?.membership.profiles.some((profile) => profile.storeId === storeId);
    if (isKnown === true) return;
    this.joined.delete(name);
    const bootstrap = new Bootstrap({
      self: {
        ...this.#configured(name),
        storeId,
        readsLevel: this.levels.get(name) ?? NEWEST_LEVEL,
      },
      nodes: this.#names.map((one) => this.#configured(one)),
      network: this.#network(),
      clock: this.time,
      random: new SeededRandom(name.charCodeAt(1)),
      logger: silentLogger,
      bootstrap: options.bootstrap ?? false,
      isRebuilt: options.isRebuilt ?? false,
      waiting: (reason) => this.waiting.set(name, reason),
    });
    this.#running.set(name, bootstrap);
    void bootstrap.run().then((cluster) => {
      if (cluster !== undefined) this.joined.set(name, cluster);
    });
  }

  #configured(name: string): ConfiguredNode {
    return { ...nodeOf(name), isStandby: this.standbys.has(name) };
  }

  stop(name: string): void {
    this.#running.get(name)?.stop();
    this.#stores.delete(name);
  }

  #network(): PeerNetwork {
    return {
      setPeers: () => undefined,
      send: () => undefined,
      hello: (address) => this.#hello(address),
      snapshotSource: () => ({
        request: () => Promise.reject(new Error("connection refused")),
        close: () => undefined,
      }),
    };
  }

  /** Makes a node, which may be missing in the cluster file, a member. */
  adopt(cluster: JoinedCluster, name: string): void {
    this.joined.set(name, cluster);
    this.#stores.set(name, `store-${name}` as StoreId);
  }

  #hello(address: string): Promise<PeerIdentity> {
    this.requested.add(address);
    const name = address.slice(0, address.indexOf(":"));
    const storeId = this.#stores.get(name);
    if (storeId === undefined) return Promise.reject(new Error("connection refused"));
    const cluster = this.joined.get(name);
    return Promise.resolve({
      name,
      storeId,
      bootId: `boot-${name}` as BootId,
      clusterId: cluster?.clusterId,
      memberId: undefined,
      membership: cluster?.membership,
      membershipCommitted: true,
      membershipConfirmed: false,
      readsLevel: this.levels.get(name) ?? NEWEST_LEVEL,
      isRebuilt: this.#rebuilt.has(name),
      heartbeatMs: 100,
      electionTimeoutMs: 1000,
      peerAddress: address,
      clientAddress: `${name}:2379`,
    });
  }
}

function nodeOf(name: string) {
  return { name, peerAddress: `${name}:2380`, clientAddress: `${name}:2379` };
}

function clusters(nodes: Nodes): readonly (ClusterId | undefined)[] {
  return ["n1", "n2", "n3"].map((name) => nodes.joined.get(name)?.clusterId);
}

const names = ["n1", "n2", "n3"];

test("three uninitialized nodes create one cluster", async () => {
  const nodes = new Nodes(names);
  for (const name of names) nodes.start(name);

  await nodes.time.advance(500);

  const [first, second, third] = clusters(nodes);
  expect(first).toBeDefined();
  expect([second, third]).toEqual([first, first]);
  expect(nodes.joined.get("n3")?.membership.voters).toHaveLength(3);
});

test("a cluster begins with its standbys as learners, even if a standby forms it", async () => {
  const nodes = new Nodes(names);
  nodes.standbys.add("n1");
  for (const name of names) nodes.start(name);
  await nodes.time.advance(500);

  const { voters, learners, profiles } = nodes.joined.get("n3")?.membership ?? NO_MEMBERSHIP;
  const nameOf = (id: number) => profiles.find((profile) => profile.id === id)?.name;
  expect(voters.map(nameOf).sort()).toEqual(["n2", "n3"]);
  expect(learners.map(nameOf)).toEqual(["n1"]);
});

test("standbys alone create no cluster", async () => {
  const nodes = new Nodes(names);
  nodes.standbys.add("n1");
  nodes.start("n1", { bootstrap: true });
  await nodes.time.advance(500);

  expect(nodes.joined.has("n1")).toBe(false);
  expect(nodes.waiting.get("n1")).toMatchInlineSnapshot(
    `"only standbys are responding, but a cluster requires a voter"`,
  );
});

test("a cluster starts at the newest level that all founders read", async () => {
  const nodes = new Nodes(names);
  nodes.levels.set("n1", 8).set("n2", 7).set("n3", 9);
  for (const name of names) nodes.start(name);
  await nodes.time.advance(500);

  expect(nodes.joined.get("n3")?.membership.clusterVersion).toBe(7);
});

test("a build that cannot read the formats of the cluster reports that and does not join", async () => {
  const nodes = new Nodes(names);
  for (const name of names) nodes.levels.set(name, 7);
  for (const name of names) nodes.start(name);
  await nodes.time.advance(500);
  nodes.stop("n3");
  nodes.joined.delete("n3");

  nodes.levels.set("n3", 6);
  nodes.start("n3", { store: "wiped" });
  await nodes.time.advance(500);

  expect(nodes.joined.has("n3")).toBe(false);
  expect(nodes.waiting.get("n3")).toMatchInlineSnapshot(
    `"this build supports cluster versions up to 6, but the cluster is at 7: run a newer build"`,
  );
});

test("no cluster is created while one node does not respond, and the others name that node", async () => {
  const nodes = new Nodes(names);
  nodes.start("n1");
  nodes.start("n2");

  await nodes.time.advance(60_000);

  expect(clusters(nodes)).toEqual([undefined, undefined, undefined]);
  expect(nodes.waiting.get("n1")).toContain("n3:2380");

  nodes.start("n3");
  await nodes.time.advance(500);
  expect(new Set(clusters(nodes)).size).toBe(1);
});

test("two wiped nodes of three create no new cluster, whether the third answers or not", async () => {
  const nodes = new Nodes(names);
  for (const name of names) nodes.start(name);
  await nodes.time.advance(500);
  const [cluster] = clusters(nodes);
  for (const name of names) nodes.stop(name);

  nodes.start("n1", { store: "wiped-1" });
  nodes.start("n2", { store: "wiped-2" });
  await nodes.time.advance(60_000);
  expect(nodes.joined.has("n1") || nodes.joined.has("n2")).toBe(false);

  nodes.start("n3");
  await nodes.time.advance(60_000);
  expect(clusters(nodes)).toEqual([undefined, undefined, cluster]);
  expect(nodes.waiting.get("n1")).toMatchInlineSnapshot(
    `"cluster 218ab629d6651 has n1 registered with a different store: the local store is empty, so this node will not vote or serve until it is admitted"`,
  );
});

test("a founder that does not know of its cluster learns it from another founder", async () => {
  const nodes = new Nodes(names);
  nodes.start("n1");
  nodes.start("n2");
  nodes.start("n3");
  await nodes.time.advance(150);
  const cluster = nodes.joined.get("n1");
  nodes.stop("n3");
  nodes.joined.delete("n3");

  nodes.start("n3");
  await nodes.time.advance(500);

  expect(nodes.joined.get("n3")?.clusterId).toBe(cluster?.clusterId);
});

test("with --bootstrap the nodes that answer create a cluster without the others", async () => {
  const nodes = new Nodes(names);
  nodes.start("n2");
  nodes.start("n1", { bootstrap: true });

  await nodes.time.advance(500);

  expect(nodes.joined.get("n1")?.membership.voters).toHaveLength(2);
  expect(nodes.joined.get("n2")?.clusterId).toBe(nodes.joined.get("n1")?.clusterId);
});

test("an uninitialized node also contacts members that its file does not contain, because one of them may be the leader", async () => {
  const nodes = new Nodes(names);
  for (const name of names) nodes.start(name);
  await nodes.time.advance(500);
  const cluster = nodes.joined.get("n1");
  if (cluster === undefined) throw new Error("no cluster was formed");
  const { profiles } = cluster.membership;
  const added = { ...nodeOf("n4"), id: 4, storeId: "store-n4" } as (typeof profiles)[number];
  const membership = { ...cluster.membership, profiles: [...profiles, added] };
  for (const name of ["n1", "n2", "n4"]) nodes.adopt({ ...cluster, membership }, name);

  nodes.stop("n3");
  nodes.start("n3", { store: "another" });
  nodes.requested.clear();
  await nodes.time.advance(500);

  expect(nodes.waiting.get("n3")).toMatchInlineSnapshot(
    `"cluster 218ab629d6651 has n3 registered with a different store: the local store is empty, so this node will not vote or serve until it is admitted"`,
  );
  expect(nodes.requested).toContain("n4:2380");
});

test("a node can join although another node has the address of a member that the file does not contain", async () => {
  const nodes = new Nodes(names);
  for (const name of names) nodes.start(name);
  await nodes.time.advance(500);
  const cluster = nodes.joined.get("n1");
  if (cluster === undefined) throw new Error("no cluster was formed");
  type Profile = (typeof cluster.membership.profiles)[number];
  const naming = (...more: readonly object[]) => ({
    ...cluster,
    membership: {
      ...cluster.membership,
      profiles: [...cluster.membership.profiles, ...(more as readonly Profile[])],
    },
  });
  const gone = { ...nodeOf("n4"), peerAddress: "n5:2380", id: 4, storeId: "store-n4" };
  for (const name of ["n1", "n2"]) nodes.adopt(naming(gone), name);
  nodes.start("n5");
  nodes.stop("n3");
  nodes.start("n3", { store: "another" });
  await nodes.time.advance(500);

  const admitted = { ...nodeOf("n3"), id: 9, storeId: "another" };
  for (const name of ["n1", "n2"]) nodes.adopt(naming(gone, admitted), name);
  await nodes.time.advance(5_000);

  expect(nodes.joined.get("n3")?.clusterId).toBe(cluster.clusterId);
});

test("a node forms no cluster with a build before the previous release", async () => {
  const nodes = new Nodes(names);
  nodes.levels
    .set("n1", NEWEST_LEVEL)
    .set("n2", OLDEST_LEVEL)
    .set("n3", OLDEST_LEVEL - 1);
  for (const name of names) nodes.start(name);
  await nodes.time.advance(500);

  expect(nodes.joined.size).toBe(0);
  expect(nodes.waiting.get("n1")).toMatchInlineSnapshot(
    `"node n3 supports cluster versions up to 5, but the newer nodes connect only to builds that support 6: run a newer build on n3"`,
  );
});
