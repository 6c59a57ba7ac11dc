import { readdir, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { ITEM_BYTES } from "@holdfast/state-machine";
import { temporaryDirectory } from "@holdfast/testkit";
import { expect, test } from "vitest";
import { BoltReader } from "../src/etcd-file/bolt-reader.ts";
import { importedParts } from "../src/etcd-file/etcd-database.ts";
import { readSnapshot } from "../src/index.ts";
import { ETCD_SNAPSHOT } from "./fuzz/etcd-file.fuzz.ts";

/** Resolves with the summary or the error. */
async function read(content: Uint8Array): Promise<unknown> {
  await using directory = await temporaryDirectory();
  const path = join(directory.path, "etcd.db");
  await writeFile(path, content);
  const result = await readSnapshot(path, {}, { parent: directory.path }).catch(
    (failure: unknown) => failure,
  );
  expect(await readdir(directory.path)).toEqual(["etcd.db"]);
  return result;
}

test("a snapshot of etcd keeps its revisions", async () => {
  const summary = { keys: 61, revision: 64, compactRevision: 3, hasAuth: true };

  expect(await read(ETCD_SNAPSHOT)).toMatchObject(summary);
});

test.each([
  ["without its hash", ETCD_SNAPSHOT.subarray(0, -32)],
  ["without its last page", ETCD_SNAPSHOT.subarray(0, -4096)],
  ["with one wrong bit", ETCD_SNAPSHOT.map((byte, at) => byte ^ Number(at === 9000))],
])("a snapshot of etcd %s is rejected", async (_how, content) => {
  const failure = await read(content);

  expect(failure).toMatchObject({ code: "SNAPSHOT_DAMAGED" });
  expect(String(failure).replace(/\S+(?=etcd\.db)/, "")).toMatchSnapshot();
});

test("a conversion does not collect more leases than fit into its memory", () => {
  const file = Buffer.from(ETCD_SNAPSHOT);
  const read = (at: number, bytes: number) => file.subarray(at, at + bytes);
  const convert = (items: number) => () => [
    ...importedParts(new BoltReader({ size: file.length, read }), items * ITEM_BYTES),
  ];

  expect(convert(0)).toThrowErrorMatchingInlineSnapshot(
    `[TooLittleMemoryError: the restore has enough memory for 0 leases, but the snapshot has more: retry with more memory]`,
  );
  expect(convert(100)).not.toThrow();
});
