import { createHash, randomBytes } from "node:crypto";
import { readdir, readFile, writeFile } from "node:fs/promises";
import { join } from "node:path";
import type { Holdfast } from "@holdfast/client";
import { temporaryDirectory } from "@holdfast/testkit";
import { expect, test } from "vitest";
import { masked, NUMBERS } from "../support/masked.ts";
import { holdfast, holdfastProcess } from "../support/run-command.ts";
import { workerCluster } from "../support/shared-cluster.ts";

/** The release run exports 200 MB, which is several times the command's heap. */
const KEYS = process.env["TESTS"] === "release" ? 100_000 : 3_000;
const SMALL_HEAP = { env: { NODE_OPTIONS: "--max-old-space-size=64" } };

const cluster = workerCluster();
const on = (...args: readonly string[]) => [
  ...args,
  `--endpoints=${cluster().endpoints}`,
  "--timeout=1m",
];

async function digestOf(store: Holdfast, prefix: string): Promise<string> {
  const hash = createHash("sha256");
  let count = 0;
  for await (const { keyBytes, value } of store.list({ prefix })) {
    hash.update(`${keyBytes.length},${value.length},`).update(keyBytes).update(value);
    count++;
  }
  return `${count} ${hash.digest("hex")}`;
}

test(`${KEYS} keys survive export and import byte for byte, in bounded memory`, {
  timeout: 600_000,
}, async () => {
  await using directory = await temporaryDirectory();
  await using store = await cluster().connect({ callTimeoutMs: 60_000 });
  const file = join(directory.path, "keys.jsonl");
  const texts = ["", "\ufeffBOM", 'a\r\n"b"\\\0\u2028😀'];
  for (let first = 0; first < KEYS; first += 500) {
    const puts = Array.from({ length: 500 }, (_, at) => {
      const key = Buffer.concat([Buffer.from(`bulk/${first + at}/`), randomBytes(at % 3)]);
      return store.put(key, texts[at] ?? randomBytes(at * 6));
    });
    await Promise.all(puts);
  }
  const before = await digestOf(store, "bulk/");

  const exported = await holdfastProcess(
    on("kv", "export", file, "--prefix=bulk/", "-o", "json"),
    SMALL_HEAP,
  );
  await store.delete({ prefix: "bulk/" }, { atomic: false });
  const imported = await holdfastProcess(on("kv", "import", file), SMALL_HEAP);

  expect(JSON.parse(exported.stdout)).toMatchObject({ keys: KEYS });
  expect([exported.code, imported.code, imported.stderr]).toEqual([0, 0, ""]);
  expect(imported.stdout.replace(`${KEYS}`, "KEYS")).toMatchInlineSnapshot(`
    "imported KEYS keys
    "
  `);
  expect(await digestOf(store, "bulk/")).toBe(before);
});

test("an export has one revision, although clients keep writing", async () => {
  await using store = await cluster().connect();
  await Promise.all(Array.from({ length: 3_000 }, (_, at) => store.put(`busy/m${at}`, "")));
  const ends = ["busy/a", "busy/z"].map((key) => ({ kind: "add", key, amount: 1 }) as const);
  await store.txn({ then: ends });
  let isDone = false;

  const exporting = holdfast(on("kv", "export", "-", "--prefix=busy/")).finally(() => {
    isDone = true;
  });
  while (!isDone) await store.txn({ then: ends });

  const values = (await exporting).stdout
    .trimEnd()
    .split("\n")
    .map((line) => JSON.parse(line).value);
  expect(values).toHaveLength(3_002);
  expect(values.at(-1)).toBe(values[0]);
});

test("leased keys keep their remaining TTL, or are skipped", async () => {
  await using store = await cluster().connect();
  await using lease = await store.lease({ ttlSeconds: 600 });
  await store.put("ttl/leased", "", { lease: lease.id });
  await store.put("ttl/plain", "");
  await store.put("ttl/timed", "", { ttlSeconds: 6_000 });

  const all = await holdfast(on("kv", "export", "-", "--prefix=ttl/"));
  const some = await holdfast(on("kv", "export", "-", "--prefix=ttl/", "--skip-leased"));
  await store.delete({ prefix: "ttl/" });
  await holdfast(on("kv", "import", "-"), { input: all.stdout });

  expect(some.stdout).toBe('{"key":"ttl/plain","value":""}\n');
  expect(masked(some.stderr, /\b(?![12]\b)\d+/g)).toMatchInlineSnapshot(
    `"exported 1 key at revision …; skipped 2 leased keys"`,
  );
  expect(await store.timeToLive("ttl/leased")).toBeCloseTo(600, -2.3);
  expect(await store.timeToLive("ttl/plain")).toBeUndefined();
  expect(await store.timeToLive("ttl/timed")).toBeCloseTo(6_000, -3);
});

test("a key that has expired since its export is not imported", async () => {
  await using store = await cluster().connect();
  await store.put("code/once", "", { ttlSeconds: 3 });
  const { stdout } = await holdfast(on("kv", "export", "-", "--prefix=code/"));
  await expect.poll(() => store.get("code/once"), { timeout: 20_000 }).toBeUndefined();
  const input = `${stdout}{"key":"code/relative","value":"","ttlSeconds":600}`;

  const imported = await holdfast(on("kv", "import", "-", "-o", "json"), { input });

  expect(await store.get("code/once")).toBeUndefined();
  expect(await store.timeToLive("code/relative")).toBeCloseTo(600, -2.3);
  expect(JSON.parse(imported.stdout)).toEqual({ keys: 1, expired: 1 });
});

test("a malformed file writes nothing, and the last duplicate of a key wins", async () => {
  await using store = await cluster().connect();
  const input = Array.from(
    { length: 2_000 },
    (_, at) => `{"key":"twice/${at % 200}","value":"${at}"}\n`,
  ).join("");

  const rejected = await holdfast(on("kv", "import", "-"), { input: `${input}{"key":` });
  const dryRun = await holdfast(on("kv", "import", "-", "--dry-run"), { input });

  expect(rejected.code).toBe(1);
  expect(masked(rejected.stderr + dryRun.stdout)).toMatchInlineSnapshot(`
    "error MALFORMED_FILE: line 2001: invalid JSON: Unexpected end of JSON input
      next: fix the file and import again; see docs/reference/formats/key-export.md
    would import 2000 keys"
  `);
  expect((await store.range({ prefix: "twice/" })).count).toBe(0);
  await holdfast(on("kv", "import", "-"), { input });
  expect((await store.get("twice/0"))?.text()).toBe("1800");
});

test("a failed export keeps the previous file", async () => {
  await using directory = await temporaryDirectory();
  const file = join(directory.path, "keys.jsonl");
  await writeFile(file, "previous");

  const { code } = await holdfast([
    "kv",
    "export",
    file,
    "--endpoints=127.0.0.1:1",
    "--timeout=100ms",
  ]);

  expect(code).toBe(4);
  expect(await readFile(file, "utf8")).toBe("previous");
  expect(await readdir(directory.path)).toEqual(["keys.jsonl"]);
});

test("of concurrent puts with the same --if-revision, one succeeds", async () => {
  await using store = await cluster().connect();
  const { revision } = await store.put("cas", "first");

  const results = await Promise.all(
    ["a", "b", "c"].map((value) => holdfast(on("put", "cas", value, `--if-revision=${revision}`))),
  );

  expect(results.map(({ code }) => code).sort()).toEqual([0, 3, 3]);
  const rejection = results.find(({ code }) => code === 3)?.stderr ?? "";
  expect(rejection).toContain(`${revision + 1}`);
  expect(masked(rejection, NUMBERS)).toMatchInlineSnapshot(
    `"error CONFLICT: condition not met: cas was last modified at revision …"`,
  );
});
