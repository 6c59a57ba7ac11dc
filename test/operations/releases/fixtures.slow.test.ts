import { readFile, rename } from "node:fs/promises";
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import type { Holdfast } from "@holdfast/client";
import { startCluster, temporaryDirectory } from "@holdfast/testkit";
import { describe, expect, test } from "vitest";
import { holdfast } from "../../support/run-command.ts";
import { FIXTURE, KEYSPACE, keysOf, unpackFixture } from "./fixture.ts";
import { RELEASES, type Release } from "./releases.ts";

/** A snapshot of version 0.1.0 has only one keyspace, and its restore must name it. */
function keyspacesOf({ version }: Release, kind: string) {
  return version === "0.1.0" && kind === "snapshot"
    ? { names: ["default"], flags: ["--keyspace", "default"] }
    : { names: ["default", KEYSPACE], flags: [] };
}

describe.for(RELEASES)("version $version", (release) => {
  test.for(["snapshot", "backup", "directories"] as const)(
    "a cluster serves the keys, leases, users and keyspaces of its %s",
    async (kind) => {
      await using files = await temporaryDirectory();
      unpackFixture(release, files.path);
      const path = join(files.path, FIXTURE[kind]);
      const written = JSON.parse(await readFile(join(files.path, FIXTURE.content), "utf8"));
      await using cluster = await startCluster({ start: [] });
      const { names, flags } = keyspacesOf(release, kind);

      if (kind === "directories") {
        for (const node of cluster.nodes) {
          await rename(join(path, node.id), node.data);
          // The directories record the addresses at which they were written.
          node.flags = ["--moved"];
        }
      } else {
        const from = kind === "backup" ? pathToFileURL(path).href : path;
        const restored = await holdfast([
          "backup",
          "restore-cluster",
          from,
          "--config",
          cluster.configPath,
          ...flags,
        ]);
        expect(restored.code, restored.stderr).toBe(0);
      }
      await cluster.start();

      await using client = await cluster.connect({ callTimeoutMs: 30_000 });
      for (const name of names) {
        expect(await keysOf(client, name)).toEqual(written[name]);
        expect(written[name].length).toBeGreaterThan(4);
        await client.keyspace(name).put("new", "1");
      }
      if (names.includes(KEYSPACE))
        expect((await client.keyspaces.describe(KEYSPACE)).quotaBytes).toBe(written.quotaBytes);
      const leased = await client.get("leased");
      expect(await client.renewLease(leased?.lease ?? 0n)).toBe(100 * 365 * 86_400);
      await expectKeyWithTtl(client, release);
      const user = await holdfast(["user", "get", "ann", "--endpoints", cluster.endpoints.join()]);
      expect(user.stdout).toContain("reader");
    },
  );
});

/** The fixtures have such a key from version 0.5.0 on. */
async function expectKeyWithTtl(client: Holdfast, { level }: Release): Promise<void> {
  if (level < 5) return;
  const lease = (await client.get("expiring"))?.lease ?? 0n;
  expect(await client.timeToLive("expiring")).toBeGreaterThan(50 * 365 * 86_400);
  await expect(client.revokeLease(lease)).rejects.toMatchObject({ code: "INVALID_ARGUMENT" });
}
