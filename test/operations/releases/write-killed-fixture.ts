// node test/operations/releases/write-killed-fixture.ts VERSION
// Run this once for each new release. Never write the fixture of a release again.
import { deepStrictEqual } from "node:assert";
import { execFileSync } from "node:child_process";
import { cp, readdir, rm, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import { connect } from "@holdfast/client";
import { type Cluster, eventually, startCluster, temporaryDirectory } from "@holdfast/testkit";
import type { Etcd3 } from "etcd3";
import { installTools } from "../../support/install-tools.ts";
import { holdfast } from "../../support/run-command.ts";
import { FIXTURE, KEYSPACE } from "./fixture.ts";
import {
  ANN,
  clientOf,
  contentOf,
  hasKeyspaces,
  hasUsers,
  killedFixturePath,
  ROOT,
  SHOPPER,
} from "./killed-fixture.ts";
import { commandOf, DEVELOPMENT_BUILDS, RELEASES, type Release, toolNameOf } from "./releases.ts";
import { writeSixthLevel } from "./sixth-level-writes.ts";

/** The leases must outlive the fixture. */
const TTL = 100 * 365 * 86_400;

async function main([version]: readonly string[]): Promise<number> {
  const release = [...RELEASES, ...DEVELOPMENT_BUILDS].find((one) => one.version === version);
  if (release === undefined) throw new Error(`add version ${version} to RELEASES first`);
  if (!(await installTools([toolNameOf(release)]))) return 1;
  await using root = await temporaryDirectory();
  await using work = await temporaryDirectory();
  const directory = join(work.path, FIXTURE.directories);
  await using cluster = await startCluster({ start: [], directory });
  const backup = version === "69c6e134" ? join(work.path, FIXTURE.backup) : undefined;
  await writeFile(cluster.configPath, clusterFile(cluster, backup));
  const old = new OldCluster(cluster, release);

  await old.start();
  await old.setUp();
  await old.write("first");
  // LevelDB writes its first table at the next start.
  await old.stop();
  await old.start();
  await old.write("second");
  await old.stop();
  // A node flushes its state within 50 ms. These copies stand for a flush that is much later.
  await cp(directory, join(work.path, "flushed"), { recursive: true });
  await old.start();
  await old.write("third");
  await cluster.kill("n3");
  await old.changeUsers();
  await old.write("fourth");
  const content = await contentOf(old.endpoints, release);
  if (!hasKeyspaces(release)) await old.run(`snapshot save ${join(root.path, FIXTURE.snapshot)}`);
  if (backup !== undefined) await untilArchived(backup, content.revision);
  await cluster.stop();
  for (const node of ["n1", "n2"])
    await putBackStates(join(work.path, "flushed", node), join(directory, node));

  await cp(directory, join(root.path, FIXTURE.directories), { recursive: true });
  if (backup !== undefined) await cp(backup, join(root.path, FIXTURE.backup), { recursive: true });
  await writeFile(join(root.path, FIXTURE.content), JSON.stringify(content));
  await old.start();
  deepStrictEqual(await contentOf(old.endpoints, release), content);
  // A node creates its reserved space again. The other files have paths of this machine.
  const excluded = ["ballast", "spare-*", "n?.log", "cluster.yaml", "LOG", "LOG.old"];
  const options = [...excluded.map((name) => `--exclude=${name}`), "--owner=0", "--group=0"];
  const names = await readdir(root.path);
  execFileSync("tar", ["-czf", killedFixturePath(release), ...options, "-C", root.path, ...names]);
  return 0;
}

/** Has only settings that all builds know. */
function clusterFile({ nodes }: Cluster, backup: string | undefined): string {
  return JSON.stringify({
    cluster: "test",
    nodes: nodes.map(({ id, client, peer, data }) => ({ id, client, peer, data })),
    ...(backup && { backup: { target: pathToFileURL(backup).href } }),
  });
}

async function putBackStates(flushed: string, directory: string): Promise<void> {
  for (const name of await readdir(flushed, { recursive: true })) {
    if (!/state\.\d+$/.test(name)) continue;
    await rm(join(directory, name), { recursive: true });
    await cp(join(flushed, name), join(directory, name), { recursive: true });
  }
}

async function untilArchived(backup: string, revision: number): Promise<void> {
  const inName = `-${String(revision).padStart(16, "0")}-2`;
  await eventually(async () =>
    (await readdir(backup, { recursive: true })).some((name) => name.includes(inName)),
  );
}

class OldCluster {
  readonly #cluster: Cluster;
  readonly #release: Release;
  #hasAuth = false;

  constructor(cluster: Cluster, release: Release) {
    this.#cluster = cluster;
    this.#release = release;
    for (const node of cluster.nodes) node.command = commandOf(release);
  }

  /** Without n3, which is killed first. */
  get endpoints(): readonly string[] {
    return this.#cluster.endpoints.slice(0, 2);
  }

  async start(): Promise<void> {
    await Promise.all(this.#cluster.nodes.map((node) => node.start()));
    for (const endpoint of this.#cluster.endpoints)
      await eventually(() => this.#with(ROOT, (client) => client.get("any").exec(), [endpoint]));
  }

  async stop(): Promise<void> {
    await Promise.all(this.#cluster.nodes.map((node) => node.stop()));
  }

  async run(line: string): Promise<void> {
    const user = this.#hasAuth ? ["--user", `${ROOT.username}:${ROOT.password}`] : [];
    const args = [...line.split(" "), ...user, "--endpoints", this.endpoints.join()];
    const { code, stderr } = await holdfast(args, { program: commandOf(this.#release) });
    if (code !== 0) throw new Error(stderr);
  }

  async setUp(): Promise<void> {
    if (!hasUsers(this.#release)) return;
    await this.#with(ROOT, async ({ auth }) => {
      await auth.roleAdd({ name: "root" });
      for (const { username, password } of [ROOT, SHOPPER]) {
        await auth.userAdd({ name: username, password });
        await auth.userGrantRole({ user: username, role: "root" });
      }
      await auth.authEnable();
    });
    this.#hasAuth = true;
    if (!hasKeyspaces(this.#release)) return;
    await this.run(`keyspace create ${KEYSPACE} --timeout 30000`);
    // A keyspace has its own users.
    const { username, password } = SHOPPER;
    for (const line of [
      `user add root:${ROOT.password}`,
      `user add ${username}:${password}`,
      "role add root",
      "user grant-role root root",
      `user grant-role ${username} root`,
      "auth enable",
    ])
      await this.run(`${line} --keyspace ${KEYSPACE}`);
    await this.run(`keyspace update ${KEYSPACE} --users ${SHOPPER.username}`);
  }

  async changeUsers(): Promise<void> {
    await eventually(() => this.#with(ROOT, (client) => client.get("any").exec()));
    if (!this.#hasAuth) return;
    await this.#with(ROOT, async ({ auth }) => {
      const range = { key: Buffer.from("public/"), range_end: Buffer.from("public0") };
      await auth.roleAdd({ name: "reader" });
      await auth.roleGrantPermission({ name: "reader", perm: { permType: "Read", ...range } });
      await auth.userAdd({ name: ANN.username, password: ANN.password });
      await auth.userGrantRole({ user: ANN.username, role: "reader" });
    });
  }

  /** Uses each kind of operation that changes keys or leases. */
  async write(round: string): Promise<void> {
    for (const user of hasKeyspaces(this.#release) ? [ROOT, SHOPPER] : [ROOT]) {
      await eventually(() => this.#with(user, (client) => client.get("any").exec()));
      await this.#with(user, (client) => writeRound(client, `${round} of ${user.username}`));
    }
    if (this.#release.level < 6) return;
    await using store = await connect(this.endpoints, {
      user: ROOT.username,
      password: ROOT.password,
    });
    await writeSixthLevel(store, round);
  }

  async #with<Result>(
    user: typeof ROOT,
    use: (client: Etcd3) => Promise<Result>,
    endpoints = this.endpoints,
  ): Promise<Result> {
    const client = clientOf(endpoints, this.#hasAuth ? user : undefined);
    return use(client).finally(() => client.close());
  }
}

async function writeRound(client: Etcd3, round: string): Promise<void> {
  const { header } = await client.put("changed").value(round);
  await client.put(`${round}/large`).value(`${round} `.repeat(2_000));
  await client.put(`${round}/\0\xff`).value("");
  await client.put(`${round}/deleted`).value("gone");
  await client.delete().prefix(`${round}/del`);
  await client.put("public/page").value(round);
  await client
    .if("changed", "Value", "==", round)
    .then(client.put("changed").value(`${round}, again`), client.put(`${round}/txn`).value("1"))
    .commit();
  for (const key of [`${round}/leased`, `${round}/revoked`]) {
    const { ID } = await client.leaseClient.leaseGrant({ TTL });
    await client.put(key).value("held").lease(ID);
    if (key.endsWith("revoked")) await client.leaseClient.leaseRevoke({ ID });
  }
  if (round.startsWith("second")) await client.kv.compact({ revision: 5 });
  if (round.startsWith("fourth"))
    await client.kv.compact({ revision: Number(header.revision) - 25 });
}

if (import.meta.main) process.exit(await main(process.argv.slice(2)));
