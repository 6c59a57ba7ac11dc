import { writeFile } from "node:fs/promises";
import { join } from "node:path";
import { silentLogger } from "@holdfast/base";
import { createRevocationList } from "@holdfast/certificates/create";
import { replaceCorruptStore } from "@holdfast/storage";
import { eventually, freePorts } from "@holdfast/testkit";
import { Etcd3 } from "etcd3";
import { beforeEach, expect, onTestFinished, test, vi } from "vitest";
import { linesWith, untilLogged } from "../../support/process-log.ts";
import { requireTool } from "../../support/require-tool.ts";
import { holdfast } from "../../support/run-command.ts";
import { EtcdMembers, failureOf, ready, urlFlags } from "./etcd-members.ts";

vi.setConfig({ testTimeout: 180_000 });
beforeEach((context) => requireTool("etcdctl", context));

const SOON = { within: 60_000, what: "the change of the members" };

/** Returns a function for the address of a member's port. */
async function addresses(): Promise<(member: number, port: "client" | "peer" | "other") => string> {
  const ports = await freePorts(9);
  return (member, port) =>
    `127.0.0.1:${ports[3 * member + { client: 0, peer: 1, other: 2 }[port]]}`;
}

test("kubeadm's manifests grow a cluster with TLS to three members, and a removed member exits", async () => {
  const [members, at] = [await EtcdMembers.open(), await addresses()];
  for (const name of ["server", "peer", "client"]) await members.issue(name);
  const manifest = (n: number) => `
    --advertise-client-urls=https://${at(n, "client")} --cert-file=server.crt --client-cert-auth=true --data-dir=m${n}
    --experimental-initial-corrupt-check=true --experimental-watch-progress-notify-interval=5s
    --feature-gates=InitialCorruptCheck=true --initial-advertise-peer-urls=https://${at(n, "peer")}
    --initial-cluster=${[0, 1, 2].slice(0, n + 1).map((m) => `m${m}=https://${at(m, "peer")}`)}
    ${n === 0 ? "" : "--initial-cluster-state=existing"} --key-file=server.key
    --listen-client-urls=https://127.0.0.1:0,https://${at(n, "client")} --listen-metrics-urls=http://${at(n, "other")}
    --listen-peer-urls=https://${at(n, "peer")} --name=m${n} --peer-cert-file=peer.crt --peer-client-cert-auth=true
    --peer-key-file=peer.key --peer-trusted-ca-file=ca.crt --snapshot-count=10000 --trusted-ca-file=ca.crt`;
  const ctl = (n: number, args: string) =>
    members.etcdctl(
      `--endpoints https://${at(n, "client")} --cacert ca.crt --cert client.crt --key client.key ${args}`,
    );
  const join = async (n: number) => {
    const added = await eventually(
      () => ctl(0, `member add m${n} --learner --peer-urls https://${at(n, "peer")}`),
      SOON,
    );
    const id = /Member +(\w+)/.exec(added)?.[1];
    const member = members.start(manifest(n));
    await ready(member);
    await eventually(() => ctl(0, `member promote ${id}`), SOON);
    return { id, member };
  };

  await ready(members.start(manifest(0)));
  await ctl(0, "put key value");
  await join(1);
  const last = await join(2);

  for (const n of [0, 1, 2]) {
    expect(await ctl(n, "get key")).toBe("key\nvalue\n");
    expect(await ctl(n, "member list")).toContain(
      `started, m${n}, https://${at(n, "peer")}, https://${at(n, "client")}, false`,
    );
    for (const probe of [
      "livez",
      "readyz",
      "health?exclude=NOSPACE&serializable=true",
      "health?serializable=false",
    ]) {
      expect((await fetch(`http://${at(n, "other")}/${probe}`)).status, probe).toBe(200);
    }
  }
  await eventually(() => ctl(0, `member remove ${last.id}`), SOON);
  expect(await last.member.exited).toBe(0);
  expect(await members.start(manifest(2)).exited).toBe(0);
});

test("a forced cluster needs a lost quorum, keeps its data, and grows again", {
  tags: "release",
}, async () => {
  const [members, at] = [await EtcdMembers.open(), await addresses()];
  const cluster = (...all: number[]) =>
    `--initial-cluster ${all.map((n) => `m${n}=http://${at(n, "peer")}`)}`;
  const start = (n: number, flags = cluster(0, 1, 2)) =>
    members.start(
      `--name m${n} ${urlFlags(`http://${at(n, "client")}`, `http://${at(n, "peer")}`)} ${flags}`,
    );
  const ctl = (n: number, args: string) =>
    members.etcdctl(`--endpoints ${at(n, "client")} ${args}`);
  const founders = [start(0), start(1), start(2)];
  await Promise.all(founders.map(ready));
  await ctl(0, "put key before");
  for (const member of founders) member.signal("SIGKILL");
  await Promise.all(founders.map(({ exited }) => exited));
  const majority = [start(1), start(2)];
  await Promise.all(majority.map(ready));
  await ctl(1, "put key of-the-others");

  expect(await failureOf(start(0, "--force-new-cluster"))).toMatchInlineSnapshot(
    `"holdfast-etcd: --force-new-cluster made no changes: the cluster of m0 has a quorum, because m1, m2 responded. The flag would stop them and discard their writes. Start m0 without it"`,
  );
  await Promise.all(majority.map((member) => member[Symbol.asyncDispose]()));

  const forced = start(0, "--force-new-cluster");
  await ready(forced);
  await ctl(0, "put key2 after");
  expect((await ctl(0, "member list")).trim().split("\n")).toHaveLength(1);
  forced.signal("SIGKILL");
  await forced.exited;
  await ready(start(0));
  await ctl(0, `member add m1 --peer-urls http://${at(1, "peer")}`);
  await ready(start(1, `${cluster(0, 1)} --initial-cluster-state existing --data-dir new`));

  expect(await ctl(1, "get key --prefix")).toBe("key\nbefore\nkey2\nafter\n");
});

test("a member whose store is being rebuilt cannot force a cluster", {
  tags: "release",
}, async () => {
  const [members, at] = [await EtcdMembers.open(), await addresses()];
  const flags = urlFlags(`http://${at(0, "client")}`, `http://${at(0, "peer")}`);
  const first = members.start(flags);
  await ready(first);
  await first[Symbol.asyncDispose]();
  const place = { path: join(members.path, "default.etcd"), name: "default", cluster: "etcd" };
  const corruption = { why: "a test", committed: 1, isIntact: false };
  await replaceCorruptStore(place, corruption, { uint32: () => 7 }, silentLogger);

  const forced = members.start(`${flags} --force-new-cluster`);

  expect(await failureOf(forced)).toMatchInlineSnapshot(
    `"holdfast-etcd: default.etcd is being rebuilt and may be missing data: force the new cluster on another member"`,
  );
});

test("members with several peer URLs and different limits apply the same large writes", {
  tags: "release",
}, async () => {
  const [members, at] = [await EtcdMembers.open(), await addresses()];
  // Nothing listens at the first URL of each member.
  const urls = (n: number) => [`https://${at(n, "other")}`, `unixs://peer${n}:1`];
  const start = (n: number, flags = "") =>
    members.start(`--name m${n} ${urlFlags(`http://${at(n, "client")}`, urls(n).join())} --listen-peer-urls ${urls(n)[1]}
      --peer-auto-tls --initial-cluster ${[0, 1].flatMap((m) => urls(m).map((url) => `m${m}=${url}`))} ${flags}`);
  const ctl = (n: number, args: string, input?: string) =>
    members.etcdctl(`--endpoints ${at(n, "client")} ${args}`, input);
  await Promise.all(
    [start(0, "--max-request-bytes 10485760 --max-txn-ops 1000"), start(1)].map(ready),
  );
  const txn = (puts: number) =>
    `\n${Array.from({ length: puts }, (_, n) => `put k${n} v\n`).join("")}\n\n`;
  const large = "x".repeat(10 * 1024 * 1024 - 1024);
  const first = new Etcd3({ hosts: at(0, "client") });
  onTestFinished(() => first.close());

  expect(await ctl(0, "member list")).toContain(urls(1).join());
  expect(await ctl(0, "txn", txn(1000))).toContain("SUCCESS");
  await expect(ctl(0, "txn", txn(1001))).rejects.toThrow("too many operations");
  await expect(ctl(1, "txn", txn(129))).rejects.toThrow("too many operations");
  await first.put("large").value(large);

  expect(await ctl(1, "get k999")).toBe("k999\nv\n");
  const run = (...args: string[]) =>
    holdfast([...args, "--endpoints", at(1, "client"), "--timeout", "60000"], {
      cwd: members.path,
    });
  expect((await run("get", "large")).stdout.includes(large)).toBe(true);
  expect(await run("snapshot", "save", "large.db")).toMatchObject({ code: 0 });
});

test("members of an existing cluster never form a new one", { tags: "release" }, async () => {
  const members = await EtcdMembers.open();
  const start = (name: string) =>
    members.start(`--name ${name} ${urlFlags("http://127.0.0.1:0", `unix://${name}`)}
      --initial-cluster a=unix://a,b=unix://b --initial-cluster-state existing`);

  await untilLogged(start("b"), { event: "start" });
  const { reason } = await untilLogged(start("a"), { code: "waiting-for-cluster" });
  expect(reason).toMatchInlineSnapshot(`"no member of the existing cluster is responding"`);
});

test("members find each other through a discovery service, and a further one is rejected", {
  tags: "release",
}, async () => {
  const [members, at] = [await EtcdMembers.open(), await addresses()];
  const [service] = await ready(members.start(urlFlags("http://127.0.0.1:0")));
  const start = (n: number) =>
    members.start(`--name m${n} ${urlFlags(`http://${at(n, "client")}`, `http://${at(n, "peer")}`)}
      --discovery-token t --discovery-endpoints http://${service}`);
  expect(await failureOf(start(0))).toMatchInlineSnapshot(
    `"holdfast-etcd: --discovery-token: first write the cluster size to /_etcd/registry/t/_config/size"`,
  );
  await members.etcdctl(`--endpoints ${service} put /_etcd/registry/t/_config/size 2`);

  await Promise.all([ready(start(0)), ready(start(1))]);

  expect(await members.etcdctl(`--endpoints ${at(0, "client")} member list`)).toContain("m1");
  expect(await failureOf(start(2))).toMatchInlineSnapshot(
    `"holdfast-etcd: --discovery-token: the cluster already has all 2 members: use a new token, or run holdfast member add"`,
  );
});

test("a member checks the certificate with which a peer dials", { tags: "release" }, async () => {
  const [members, at] = [await EtcdMembers.open(), await addresses()];
  await members.issue("peer");
  await members.issue("stranger", ["127.0.0.1", "peer"]);
  const list = await createRevocationList(
    await members.authority(),
    [await members.issue("old")],
    new Date(0),
  );
  await writeFile(`${members.path}/ca.crl`, list);
  const start = (n: number, dialsAs: string) =>
    members.start(`--name m${n} ${urlFlags("http://127.0.0.1:0", `https://${at(n, "peer")}`)}
      --initial-cluster ${[0, 1, 2].map((m) => `m${m}=https://${at(m, "peer")}`)}
      --peer-cert-file peer.crt --peer-key-file peer.key --peer-trusted-ca-file ca.crt --peer-crl-file ca.crl
      --peer-client-cert-file ${dialsAs}.crt --peer-client-key-file ${dialsAs}.key --peer-cert-allowed-cn peer,old`);

  const [member] = [start(0, "peer"), start(1, "stranger"), start(2, "old")];

  const reasons = () =>
    new Set(linesWith(member.stderr, { code: "connections-rejected" }).map(({ reason }) => reason));
  await expect.poll(() => reasons().size, { timeout: SOON.within }).toBe(2);
  expect([...reasons()].sort()).toMatchInlineSnapshot(`
    [
      "a certificate without an allowed name",
      "a revoked certificate",
    ]
  `);
  // The others have accepted its certificate.
  await untilLogged(member, { code: "cluster-formed" });
});
