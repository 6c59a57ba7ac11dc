import { expect, test } from "vitest";
import type { BackupStore } from "../src/store/backup-store.ts";
import { openStandInBucket } from "./stand-in-bucket.ts";

const PAGE_KEYS = 3;
/** The server rejects further requests, so that an endless list fails. */
const REQUESTS_MAX = 20;

/**
 * Opens a bucket that pages as `rclone serve s3` does: if the key after which it should continue
 * does not exist, it returns the first page. `keys` are in the order of their modification times.
 * `expiring` is deleted after the first request.
 */
function openBucket(keys: readonly string[], expiring: string): Promise<BackupStore> {
  let requests = 0;
  return openStandInBucket(({ query }, response) => {
    if (++requests > REQUESTS_MAX) return void response.writeHead(403).end();
    const stored = keys.filter((key) => requests === 1 || key !== expiring);
    const first = stored.indexOf(query.get("continuation-token") ?? query.get("start-after") ?? "");
    const page = stored.slice(first + 1).slice(0, PAGE_KEYS);
    const fields = page.map((key) => `<Contents><Key>${key}</Key></Contents>`);
    if (page.at(-1) !== stored.at(-1))
      fields.push(`<NextContinuationToken>${page.at(-1)}</NextContinuationToken>`);
    response.end(`<ListBucketResult>${fields.join("")}</ListBucketResult>`);
  });
}

const KEYS = [..."abcdefgh"];

test("a list has each name once if the last key of a page is deleted meanwhile", async () => {
  const store = await openBucket(KEYS, "c");

  expect(await store.list("")).toEqual(KEYS);
});

test("a list ends if the server cannot skip, and its first key is deleted meanwhile", async () => {
  const store = await openBucket(KEYS, "a");

  expect(await store.list("", () => "f0")).toEqual(KEYS);
});

test("a list ends if the server cannot skip, and its oldest keys have the last names", async () => {
  const store = await openBucket([..."xyzabcde"], "");

  expect(await store.list("", () => "d0")).toEqual([..."abcdexyz"]);
});

test("a list skips the keys that its caller does not need", async () => {
  const store = await openBucket(KEYS, "");

  expect(await store.list("", () => "f")).toEqual([..."abcgh"]);
});
