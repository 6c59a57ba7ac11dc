// node test/operations/releases/write-fixture.ts VERSION
// Run this once for each new release. Never write the fixture of a release again.
import { execFileSync } from "node:child_process";
import { writeFile } from "node:fs/promises";
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import type { Holdfast } from "@holdfast/client";
import { startCluster, temporaryDirectory } from "@holdfast/testkit";
import { installTools } from "../../support/install-tools.ts";
import { holdfast } from "../../support/run-command.ts";
import { untilArchived } from "../backed-up-node.ts";
import { FIXTURE, fixturePath, KEYSPACE, keysOf } from "./fixture.ts";
import { commandOf, RELEASES, toolNameOf } from "./releases.ts";
import { writeSixthLevel } from "./sixth-level-writes.ts";

const DAY_MS = 86_400_000;
/** The lease and the key with a TTL must outlive the fixture. */
const TTL_SECONDS = 100 * 365 * 86_400;

async function main([version]: readonly string[]): Promise<number> {
  const release = RELEASES.find((one) => one.version === version);
  if (release === undefined) throw new Error(`add version ${version} to RELEASES first`);
  if (!(await installTools([toolNameOf(release)]))) return 1;
  await using root = await temporaryDirectory();
  const target = pathToFileURL(join(root.path, FIXTURE.backup)).href;
  const backup = { target, snapshotEveryMs: DAY_MS, retentionMs: DAY_MS, drillEveryMs: DAY_MS };
  const directory = join(root.path, FIXTURE.directories);
  await using cluster = await startCluster({ start: [], directory, backup });
  const program = commandOf(release);
  for (const node of cluster.nodes) node.command = program;
  await cluster.start();
  const operate = async (line: string): Promise<void> => {
    const args = [...line.split(" "), "--endpoints", cluster.endpoints.join()];
    const { code, stderr } = await holdfast(args, { program, cwd: root.path });
    if (code !== 0) throw new Error(stderr);
  };

  await using client = await cluster.connect({ callTimeoutMs: 30_000 });
  await client.keyspaces.create(KEYSPACE, { quotaBytes: 2 ** 30 });
  for (const line of ["user add ann:secret", "role add reader", "user grant-role ann reader"])
    await operate(line);
  const lease = await client.lease({ ttlSeconds: TTL_SECONDS });
  await client.put("leased", "yes", { lease: lease.id });
  lease.abandon();
  await client.put("expiring", "yes", { ttlSeconds: TTL_SECONDS });
  await write(client, "in a table");
  // LevelDB writes its first table at the next start.
  await Promise.all(cluster.nodes.map((node) => node.stop()));
  await cluster.start();
  const revisions = await write(client, "in the log");
  await untilArchived(target, revisions.default);
  await untilArchived(`${target}/keyspaces/${KEYSPACE}`, revisions[KEYSPACE]);
  await operate(`snapshot save ${FIXTURE.snapshot}`);
  const content = {
    default: await keysOf(client, "default"),
    [KEYSPACE]: await keysOf(client, KEYSPACE),
    quotaBytes: (await client.keyspaces.describe(KEYSPACE)).quotaBytes,
  };
  await writeFile(join(root.path, FIXTURE.content), JSON.stringify(content));
  await client.close();
  await cluster.stop();

  // A node creates its reserved space again. The other files have paths of this machine.
  const excluded = ["ballast", "n?.log", "cluster.yaml", "LOG", "LOG.old"];
  const options = [
    ...excluded.map((name) => `--exclude=${name}`),
    "--owner=0",
    "--group=0",
    "-C",
    root.path,
  ];
  execFileSync("tar", ["-czf", fixturePath(release), ...options, ...Object.values(FIXTURE)]);
  return 0;
}

/** Writes keys with a history to both keyspaces. Returns their last revisions. */
async function write(client: Holdfast, place: string) {
  const writeTo = async (name: string): Promise<number> => {
    const store = client.keyspace(name);
    await store.put(`${place}/large`, `${name} `.repeat(10_000));
    await store.put(`${place}/deleted`, "gone");
    await store.delete(`${place}/deleted`);
    await store.put("changed", place);
    await writeSixthLevel(store, place);
    return (await store.put(`${place}/small`, name)).revision;
  };
  return { default: await writeTo("default"), [KEYSPACE]: await writeTo(KEYSPACE) };
}

if (import.meta.main) process.exit(await main(process.argv.slice(2)));
