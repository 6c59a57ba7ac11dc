import { writeFile } from "node:fs/promises";
import { join } from "node:path";
import { startCluster } from "@holdfast/testkit";
import { expect, test } from "vitest";
import { holdfast } from "../support/run-command.ts";
import { sharedCluster } from "../support/shared-cluster.ts";

const REQUEST_BYTES_MAX = 4096;
/** What a request counts besides the key and the value of a put. */
const PUT_BYTES = 192;

const cluster = sharedCluster({
  nodes: 1,
  clients: { requestBytesMax: REQUEST_BYTES_MAX, txnOperationsMax: 4 },
});
const run = (line: string) => holdfast([...line.split(" "), `--endpoints=${cluster().endpoints}`]);

test.for([
  "kv import FILE.jsonl",
  "kv import FILE.jsonl --if-absent",
  "backup restore-keys FILE.db --prefix k/",
  "backup restore-keys FILE.db --prefix k/ --if-absent",
])("%s writes whatever put has accepted", async (line) => {
  await using store = await cluster().connect();
  const largest = "x".repeat(REQUEST_BYTES_MAX - PUT_BYTES - "k/large".length);
  await expect(store.put("k/large", `${largest}x`)).rejects.toMatchObject({
    code: "REQUEST_TOO_LARGE",
  });
  await store.put("k/large", largest);
  for (let at = 0; at < 6; at++) await store.put(`k/${at}`, "");
  const file = join(cluster().directory, "keys");
  await run(`kv export ${file}.jsonl`);
  await run(`snapshot save ${file}.db`);
  await store.delete({ prefix: "k/" });

  expect(await run(line.replace("FILE", file))).toMatchObject({ code: 0 });

  expect((await store.range({ prefix: "k/" })).count).toBe(7);
  expect((await store.get("k/large"))?.text()).toBe(largest);
});

test("an export without keys can be imported", async () => {
  const file = join(cluster().directory, "nothing.jsonl");
  await run(`kv export ${file} --prefix nothing/`);

  expect(await run(`kv import ${file}`)).toMatchObject({ code: 0 });
});

test("--if-absent stays within a keyspace's rate limit", async () => {
  await using three = await startCluster();
  await using store = await three.connect();
  await store.keyspaces.create("limited", { requestsPerSecond: 15 });
  const file = join(three.directory, "many.jsonl");
  // A repeated key ends a round, and such short rounds say nothing about longer ones.
  const keys = [...Array(8).fill("repeated"), ...Array(120).keys()];
  await writeFile(file, keys.map((key) => `{"key":"k/${key}","value":""}\n`).join(""));

  const options = ["--if-absent", "--keyspace=limited", `--endpoints=${three.endpoints}`];

  expect(await holdfast(["kv", "import", file, ...options])).toMatchObject({ code: 0 });
});
