import { once } from "node:events";
import { request } from "node:https";
import { json } from "node:stream/consumers";
import { EtcdEndpoint } from "@holdfast/client";
import { eventually, freePorts, Subprocess } from "@holdfast/testkit";
import { beforeEach, expect, onTestFinished, test } from "vitest";
import { lineWith } from "../../support/line-with.ts";
import { requireTool } from "../../support/require-tool.ts";
import { holdfast, RunningCommand } from "../../support/run-command.ts";
import { EtcdMembers, ready, urlFlags } from "./etcd-members.ts";

const within = 180_000;
const KINDS = ["configmaps", "events"];

beforeEach((context) => requireTool("kine", context));

/** Returns a function that ends the program. */
function start({ path }: EtcdMembers, line: string): () => Promise<void> {
  const program = new Subprocess({ command: line.split(/\s+/), cwd: path });
  const kill = () => program.kill();
  onTestFinished(kill);
  return kill;
}

async function startStores() {
  const members = await EtcdMembers.open();
  const [kine = "", target = ""] = (await freePorts(2)).map((port) => `127.0.0.1:${port}`);
  start(
    members,
    `kine --endpoint sqlite://${members.path}/state.db --listen-address ${kine} --metrics-bind-address 0`,
  );
  const flags = `--name control-plane ${urlFlags(`http://${target}`)}`;
  const member = members.start(flags);
  await ready(member);
  await members.etcdctl(`--endpoints ${kine} get /registry/health`);
  return {
    members,
    kine,
    target,
    flags,
    member,
    args: ["cluster", "import", `etcd://${kine}`, "--endpoints", target],
  };
}

async function startApiServer(members: EtcdMembers, store: string) {
  const [[port], { certificate: cert, key }] = [await freePorts(1), await members.issue("api")];
  const ca = (await members.authority()).certificate;
  const stop = start(
    members,
    `kube-apiserver --etcd-servers http://${store} --etcd-compaction-interval 10s
    --bind-address 127.0.0.1 --secure-port ${port} --advertise-address 192.0.2.1 --client-ca-file ca.crt
    --tls-cert-file api.crt --tls-private-key-file api.key --service-account-issuer https://test
    --service-account-key-file api.crt --service-account-signing-key-file api.key`,
  );
  const call = async (method: string, resource: string, body?: object) => {
    const url = `https://127.0.0.1:${port}/api/v1/namespaces/default/${resource}`;
    const sent = request(url, { method, ca, cert, key }).end(JSON.stringify(body));
    const [response] = await once(sent, "response");
    const answer = (await json(response)) as { items: { metadata: { name: string } }[] };
    expect(response.statusCode, JSON.stringify(answer)).toBeLessThan(300);
    return answer;
  };
  await eventually(() => call("GET", ""), { within, what: "the namespace" });
  const list = async () => {
    const lists = await Promise.all(KINDS.map((kind) => call("GET", kind)));
    return lists
      .flatMap(({ items }) => items)
      .filter(({ metadata }) => metadata.name.startsWith("own-"));
  };
  const create = (name: string | number, kind = "configmaps") =>
    call("POST", kind, { metadata: { name: `own-${name}` } });
  return { call, list, create, stop };
}

test("kube-apiserver keeps its objects in a move from kine, and in a restore by etcd's runbook", async (context) => {
  requireTool("kube-apiserver", context);
  const { members, kine, target, flags, member, args } = await startStores();
  const onKine = await startApiServer(members, kine);
  for (let at = 0; at < 50; at++) await onKine.create(at);
  await onKine.create("with-lease", "events");

  await using importing = new RunningCommand([...args, "--follow", "-o", "json"]);
  await importing.prints(/"hash":/, { within });
  const compaction = () => members.etcdctl(`--endpoints ${kine} get compact_rev_key`);
  await expect.poll(compaction, { timeout: within, interval: 1_000 }).not.toBe(await compaction());
  await onKine.create("late");
  await onKine.call("DELETE", "configmaps/own-0");
  const objects = await onKine.list();
  await onKine.stop();
  importing.signal("SIGINT");
  expect(await importing.exited, importing.stderr).toBe(0);

  const moved = await startApiServer(members, target);
  expect(objects).toHaveLength(51);
  expect(await moved.list()).toEqual(objects);
  const lease = await members.etcdctl(
    `--endpoints ${target} lease timetolive --keys ${(3660).toString(16)}`,
  );
  expect(lease).toMatch(/TTL\(3660s\).*own-with-lease/);

  await members.etcdctl(`--endpoints ${target} snapshot save snapshot.db`);
  await moved.create("after-the-snapshot");
  await moved.stop();
  await member[Symbol.asyncDispose]();
  expect(await members.etcdutl("--write-out=table snapshot status snapshot.db")).toMatchObject({
    code: 0,
  });
  expect(await members.etcdutl("--data-dir restored snapshot restore snapshot.db")).toMatchObject({
    code: 0,
  });
  await ready(members.start(`${flags} --data-dir restored`));

  const restored = await startApiServer(members, target);
  expect(await restored.list()).toEqual(objects);
  await restored.create("after-the-snapshot");
});

test("an import fails if the source counts keys that it does not return", async () => {
  const { kine, args } = await startStores();
  using source = new EtcdEndpoint(kine);
  const keys = [...Array.from({ length: 40 }, (_, at) => `/${at}`), "\u{10ffff}beyond"];
  for (const key of keys) await source.put(key, "1", { timeoutMs: within });

  expect(await holdfast(args)).toMatchObject({
    code: 3,
    stderr: expect.stringMatching(lineWith("SOURCE_INCOMPLETE", 43, 42)),
  });
  const { stdout } = await holdfast([...args, "--prefix", "/", "-o", "json"]);
  expect(JSON.parse(stdout)).toMatchObject({ keys: 41 });
});
