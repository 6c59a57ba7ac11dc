import { pathToFileURL } from "node:url";
import { freePorts } from "@holdfast/testkit";
import { expect, onTestFinished, test } from "vitest";
import { startEtcd } from "../../etcd/etcd-cluster.ts";
import { untilArchived } from "../../operations/backed-up-node.ts";
import { requireTool } from "../../support/require-tool.ts";
import { holdfast, type RunningCommand } from "../../support/run-command.ts";
import { EtcdMembers, ready, urlFlags } from "./etcd-members.ts";

const ALL = [0, 1, 2];

test("the same restore on each machine gives one cluster, from snapshots of both stores", {
  timeout: 300_000,
}, async (context) => {
  requireTool("etcd", context);
  const [members, ports, etcd] = [await EtcdMembers.open(), await freePorts(6), await startEtcd()];
  onTestFinished(() => etcd.stop());
  const client = (n: number) => `http://127.0.0.1:${ports[n]}`;
  const peer = (n: number) => `http://127.0.0.1:${ports[3 + n]}`;
  const run = async (n: number, line: string) => {
    const args = `${line} --endpoints 127.0.0.1:${ports[n]} --timeout 30000`.split(" ");
    const result = await holdfast(args, { cwd: members.path });
    expect(result).toMatchObject({ code: 0 });
    return result.stdout;
  };
  const restoreAll = async (file: string) => {
    const started: RunningCommand[] = [];
    for (const n of ALL) {
      const cluster = ALL.map((m) => (m + n) % 3).map((m) => `m${m}=${peer(m)}`);
      const flags = `--name m${n} --data-dir ${file}.${n} --initial-cluster ${cluster} --initial-advertise-peer-urls ${peer(n)}`;
      expect(await members.etcdutl(`snapshot restore ${file} ${flags}`)).toMatchObject({ code: 0 });
      started.push(members.start(`${flags} ${urlFlags(client(n), peer(n))}`));
    }
    await Promise.all(started.map(ready));
    return () => Promise.all(started.map((member) => member[Symbol.asyncDispose]()));
  };
  const root = "--user root:secret";
  for (const line of [
    "put a 1",
    "user add root:secret",
    "auth enable",
    `snapshot save etcd.db ${root}`,
  ])
    await members.etcdctl(`--endpoints ${etcd.endpoints} ${line}`);
  expect((await members.etcdutl("snapshot status etcd.db")).stdout).toMatch(/^\w+, 2, 1, \d+ kB/);

  const stopFirst = await restoreAll("etcd.db");

  const logIn = { method: "POST", body: '{"name":"root","password":"secret"}' };
  const { token } = (await (await fetch(`${client(0)}/v3/auth/authenticate`, logIn)).json()) as {
    token: string;
  };
  const range = { method: "POST", body: '{"key":"YQ=="}', headers: { authorization: token } };
  expect(await (await fetch(`${client(1)}/v3/kv/range`, range)).text()).toContain("MQ==");
  for (const line of [`auth disable ${root}`, "put b 2", "snapshot save own.db"])
    await members.etcdctl(`--endpoints ${client(2)} ${line}`);
  for (const line of ["keyspace create shop", "put c 3 --keyspace shop", "snapshot save all.db"])
    await run(0, line);
  await stopFirst();

  const stopSecond = await restoreAll("all.db");

  expect(await run(1, "get c --keyspace shop")).toContain("3");
  expect(await run(2, "cluster hash")).toContain("AGREE");
  await stopSecond();

  // The runbook of Kubernetes names no member.
  const bumped = "--data-dir one snapshot restore own.db --bump-revision 1000";
  expect((await members.etcdutl(bumped)).stderr).toContain("--mark-compacted");
  expect(await members.etcdutl(`${bumped} --mark-compacted`)).toMatchObject({ code: 0 });
  const target = pathToFileURL(`${members.path}/backup`).href;
  await ready(
    members.start(`--name m0 --data-dir one ${urlFlags(client(0), peer(0))}
    --initial-cluster m0=${peer(0)} --holdfast-backup-target ${target}`),
  );
  expect(await members.etcdctl(`--endpoints ${client(0)} get a z`)).toBe("a\n1\nb\n2\n");
  await untilArchived(target, 1003);
});
