import { execFileSync } from "node:child_process";
import { fileURLToPath } from "node:url";
import type { Holdfast } from "@holdfast/client";
import type { Release } from "./releases.ts";

/** A fixture is an archive with these files. Three nodes of the release have written them. */
export const FIXTURE = {
  directories: "data",
  snapshot: "snapshot.db",
  backup: "backup",
  /** The {@link keysOf} each keyspace by its name, and the `quotaBytes` of the named one. */
  content: "content.json",
} as const;
export const KEYSPACE = "shop";

export function fixturePath({ version }: Release): string {
  return fileURLToPath(new URL(`${version}.tar.gz`, import.meta.url));
}

export function unpackFixture(release: Release, directory: string): void {
  execFileSync("tar", ["-xzf", fixturePath(release), "--no-same-owner", "-C", directory]);
}

/** All keys of a keyspace with their revisions and leases, in a form for JSON. */
export async function keysOf(client: Holdfast, keyspace: string) {
  const { entries } = await client.keyspace(keyspace).range({ prefix: "" });
  return entries.map((entry) => ({
    key: entry.key,
    value: entry.text(),
    createRevision: entry.createRevision,
    modRevision: entry.modRevision,
    version: entry.version,
    lease: String(entry.lease),
  }));
}
