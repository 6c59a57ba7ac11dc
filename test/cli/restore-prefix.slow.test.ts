import { join } from "node:path";
import { connect } from "@holdfast/client";
import { startCluster, temporaryDirectory } from "@holdfast/testkit";
import { expect, onTestFinished, test } from "vitest";
import { holdfast } from "../support/run-command.ts";
import { workerCluster } from "../support/shared-cluster.ts";

const cluster = workerCluster({ nodes: 1 });
const LARGE = "x".repeat(1000);

test("the keys with a prefix are restored as new writes, and other keys stay", async () => {
  const directory = await temporaryDirectory();
  onTestFinished(() => directory.remove());
  const file = join(directory.path, "saved.db");
  const run = (...args: readonly string[]) =>
    holdfast(["--endpoints", cluster().endpoints.join(","), ...args]);
  await using store = await connect(cluster().endpoints);
  await using lease = await store.lease({ ttlSeconds: 600 });
  await store.put("cart/deleted", "first");
  await store.put("cart/deleted", LARGE);
  await store.put("cart/changed", "old");
  await store.put("cart/equal", "same");
  await store.put("cart/gone", "before the snapshot");
  await store.delete("cart/gone");
  await store.put("cart/session", "1", { lease: lease.id });
  await store.put("user/1", "old");
  expect(await run("snapshot", "save", file)).toMatchObject({ code: 0 });
  await store.delete({ prefix: "cart/d" });
  await store.put("cart/changed", "new");
  await store.put("cart/later", "new");
  const { revision } = await store.put("user/1", "new");
  const restore = ["backup", "restore-keys", file, "--prefix", "cart/"];

  const shown = await run(...restore, "--dry-run");

  expect(shown).toMatchObject({ code: 0, stderr: "" });
  expect(shown.stdout.split("\n").sort()).toMatchInlineSnapshot(`
    [
      "",
      "created	cart/deleted",
      "keys would be created: 1, would be replaced: 1, already equal: 2",
      "replaced	cart/changed",
    ]
  `);
  expect((await store.get("cart/changed"))?.text()).toBe("new");

  const restored = await run(...restore, "-o", "json");

  expect(JSON.parse(restored.stdout)).toEqual({
    created: 1,
    replaced: 1,
    equal: 2,
    kept: 0,
    leased: 0,
    expired: 0,
  });
  const { entries } = await store.range({ prefix: "" });
  expect(entries.map((entry) => [entry.key, entry.text()])).toEqual([
    ["cart/changed", "old"],
    ["cart/deleted", LARGE],
    ["cart/equal", "same"],
    ["cart/later", "new"],
    ["cart/session", "1"],
    ["user/1", "new"],
  ]);
  expect(entries[0]?.modRevision).toBeGreaterThan(revision);
  expect((await run(...restore, "--into", "copy/")).stdout).toMatchInlineSnapshot(`
    "keys created: 3, replaced: 0, already equal: 0; 1 with a lease left out
    "
  `);
  expect((await store.get("copy/deleted"))?.text()).toBe(LARGE);
});

test("a key with a TTL is restored with the rest of that time", async () => {
  const directory = await temporaryDirectory();
  onTestFinished(() => directory.remove());
  const file = join(directory.path, "saved.db");
  const run = (...args: readonly string[]) =>
    holdfast(["--endpoints", cluster().endpoints.join(","), ...args]);
  await using store = await connect(cluster().endpoints);
  await store.put("visit/long", "1", { ttlSeconds: 600 });
  await store.put("visit/short", "1", { ttlSeconds: 1 });
  await run("snapshot", "save", file);
  await store.delete("visit/long");
  await expect.poll(() => store.get("visit/short"), { timeout: 10_000 }).toBeUndefined();

  const shown = await run("backup", "restore-keys", file, "--prefix", "", "--dry-run");
  await run("backup", "restore-keys", file, "--prefix", "visit/");

  expect(shown.stdout).toContain("created\tvisit/long");
  const { entries } = await store.range({ prefix: "visit/" });
  expect(entries.map(({ key }) => key)).toEqual(["visit/long"]);
  expect(entries[0]?.lease).toBeGreaterThan(0n);
});

test("--lost-after restores the lost writes, and keeps the changes since the recovery", async () => {
  await using directory = await temporaryDirectory();
  const file = join(directory.path, "saved.db");
  const old = ["untouched", "updated", "rewritten", "deleted"];
  await using lost = await startCluster({ nodes: 1 });
  await using before = await lost.connect();
  await using after = await cluster().connect();
  await after.delete({ all: true });
  for (const key of old) await after.put(key, "old");
  const { revision } = await after.range("untouched");
  for (const key of old) await before.put(key, "old");
  await before.raiseRevision(revision + 1);
  for (const key of ["created", ...old.slice(1)]) await before.put(key, "lost");
  await before.saveSnapshot(file);
  await after.raiseRevision(revision + 100);
  await after.put("rewritten", "later");
  for (const key of ["untouched", "deleted"]) await after.delete(key);

  const { stdout } = await holdfast(
    `backup restore-keys ${file} --lost-after ${revision} --prefix= --yes -o json --endpoints ${cluster().endpoints}`.split(
      " ",
    ),
  );

  expect(JSON.parse(stdout)).toMatchObject({ created: 1, replaced: 1, kept: 2 });
  const { entries } = await after.range({ prefix: "" });
  expect(Object.fromEntries(entries.map((entry) => [entry.key, entry.text()]))).toEqual({
    created: "lost",
    rewritten: "later",
    updated: "lost",
  });
});

test("the keys are selected by exactly one option", async () => {
  for (const options of [[], ["--prefix", "a/", "--only", "a"]]) {
    expect(await holdfast(["backup", "restore-keys", "saved.db", ...options])).toMatchObject({
      code: 1,
      stderr: expect.stringContaining("error USAGE"),
    });
  }
});
