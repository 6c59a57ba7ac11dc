import { readdir, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { temporaryDirectory } from "@holdfast/testkit";
import { expect, test } from "vitest";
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
  ["without its hash", ETCD_SNAPSHOT.subarray(0, -32), /etcd.db: it does not end with a hash/],
  ["without its last page", ETCD_SNAPSHOT.subarray(0, -4096), /its hash is wrong/],
  [
    "with one wrong bit",
    ETCD_SNAPSHOT.map((byte, at) => byte ^ Number(at === 9000)),
    /hash is wrong/,
  ],
])("a snapshot of etcd %s is refused", async (_how, content, why) => {
  const message = expect.stringMatching(why);

  expect(await read(content)).toMatchObject({ code: "SNAPSHOT_DAMAGED", message });
});
