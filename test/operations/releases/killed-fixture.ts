// A killed fixture has the directories of three nodes that were killed with SIGKILL:
//
// - The last writes are only in the WALs of n1 and n2. Their applied states are older.
// - n3 was killed first, and lacks these writes.
//
// The fixture of a development build also has its snapshot file, and its backup if it wrote one.
import { execFileSync } from "node:child_process";
import { createHash } from "node:crypto";
import { readdir, readFile, stat } from "node:fs/promises";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { type Cluster, eventually, temporaryDirectory } from "@holdfast/testkit";
import { Etcd3, type IKeyValue } from "etcd3";
import { onTestFinished } from "vitest";
import { FIXTURE, KEYSPACE } from "./fixture.ts";
import type { Release } from "./releases.ts";

export const ROOT = { username: "root", password: "root-secret" };
export const ANN = { username: "ann", password: "ann-secret" };
/** This user is bound to the named keyspace. */
export const SHOPPER = { username: "shopper", password: "shopper-secret" };
export const ALL_KEYS = { key: Buffer.of(0), range_end: Buffer.of(0) };

export const hasUsers = ({ version }: Release): boolean => version !== "9806367";
export const hasKeyspaces = ({ level }: Release): boolean => level > 0;

export function killedFixturePath({ version }: Release): string {
  return fileURLToPath(new URL(`killed/${version}.tar.gz`, import.meta.url));
}

export type Content = Awaited<ReturnType<typeof contentOf>>;

/** Returns the files of a fixture for one test, and what its build has read from them. */
export async function unpackKilled(release: Release) {
  const directory = await temporaryDirectory();
  onTestFinished(() => directory.remove());
  const { path } = directory;
  execFileSync("tar", ["-xzf", killedFixturePath(release), "--no-same-owner", "-C", path]);
  const content: Content = JSON.parse(await readFile(join(path, FIXTURE.content), "utf8"));
  return { path, content };
}

/** `cluster.start` would wait for a status, which requires a user here. */
export async function startAll({ nodes }: Cluster): Promise<void> {
  await Promise.all(nodes.map((node) => node.start()));
}

export function clientOf(endpoints: readonly string[], auth?: typeof ROOT): Etcd3 {
  return new Etcd3({ hosts: [...endpoints], ...(auth && { auth }) });
}

/** Reads everything that a cluster stores, through etcd's API, which all builds have. */
export async function contentOf(endpoints: readonly string[], release: Release) {
  // A client that has found no leader keeps failing for a while, so each attempt gets a new one.
  return eventually(
    async () => {
      const client = clientOf(endpoints, hasUsers(release) ? ROOT : undefined);
      const shop = clientOf(endpoints, SHOPPER);
      try {
        return {
          ...(await historyOf(client)),
          leases: await leasesOf(client),
          ...(hasUsers(release) && { auth: await authOf(client, endpoints) }),
          ...(hasKeyspaces(release) && { [KEYSPACE]: await historyOf(shop) }),
        };
      } finally {
        client.close();
        shop.close();
      }
    },
    { within: 60_000, what: "the content of the cluster" },
  );
}

/** The keys at each revision, from the first; `null` if the revision is compacted. */
async function historyOf(client: Etcd3) {
  const read = (revision: number) => client.kv.range({ ...ALL_KEYS, revision });
  const revision = Number((await read(0)).header.revision);
  const history = [];
  for (let at = 1; at <= revision; at++) {
    const isCompacted = (failure: unknown) => String(failure).includes("has been compacted");
    history.push(
      await read(at).then(
        ({ kvs }) => kvs.map(pairText),
        (failure) => (isCompacted(failure) ? null : Promise.reject(failure)),
      ),
    );
  }
  return { revision, history };
}

export function pairText({ key, value, ...pair }: IKeyValue): string {
  const shown = value.length > 64 ? createHash("sha256").update(value).digest("hex") : value;
  return `${key.toString("latin1")}=${shown} ${pair.create_revision} ${pair.mod_revision} v${pair.version} lease ${pair.lease}`;
}

async function leasesOf({ leaseClient }: Etcd3) {
  const ids = (await leaseClient.leaseLeases()).leases.map(({ ID }) => ID).sort();
  const leases = await Promise.all(
    ids.map((ID) => leaseClient.leaseTimeToLive({ ID, keys: true })),
  );
  return leases.map(({ ID, grantedTTL, keys }) => `${ID} ${grantedTTL} ${keys.map(String).sort()}`);
}

async function authOf({ auth }: Etcd3, endpoints: readonly string[]) {
  const { users } = await auth.userList();
  const { roles } = await auth.roleList();
  const [ann, nobody] = [clientOf(endpoints, ANN), clientOf(endpoints)];
  const outcomes = await Promise.allSettled([
    ann.get("public/page").exec(),
    ann.get("changed").exec(),
    nobody.get("public/page").exec(),
  ]);
  for (const client of [ann, nobody]) client.close();
  return {
    users: await Promise.all(
      users.map(async (name) => `${name}: ${(await auth.userGet({ name })).roles}`),
    ),
    roles: await Promise.all(
      roles.map(async (role) => {
        const { perm } = await auth.roleGet({ role });
        return `${role}: ${perm.map((one) => `${one.permType} ${one.key} ${one.range_end}`)}`;
      }),
    ),
    mayRead: outcomes.map(({ status }) => status === "fulfilled"),
  };
}

/** Lists everything below a directory, with its mode, the time of its last change and its hash. */
export async function filesIn(directory: string): Promise<readonly string[]> {
  const names = (await readdir(directory, { recursive: true })).sort();
  return Promise.all(
    names.map(async (name) => {
      const path = join(directory, name);
      const found = await stat(path);
      const hash = createHash("sha256").update(found.isFile() ? await readFile(path) : "");
      return `${name} ${found.mode} ${found.ctimeMs} ${hash.digest("hex")}`;
    }),
  );
}
