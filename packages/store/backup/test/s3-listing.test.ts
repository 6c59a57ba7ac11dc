import { once } from "node:events";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { expect, onTestFinished, test, vi } from "vitest";
import type { BackupStore } from "../src/store/backup-store.ts";
import { openBackupStore } from "../src/store/open-backup-store.ts";

const PAGE_KEYS = 3;
/** The server rejects further requests, so that an endless list fails. */
const REQUESTS_MAX = 20;

/**
 * Opens a bucket that pages as `rclone serve s3` does: if the key after which it should continue
 * does not exist, it returns the first page. `keys` are in the order of their modification times.
 * `expiring` is deleted after the first request.
 */
async function openBucket(keys: readonly string[], expiring: string): Promise<BackupStore> {
  let requests = 0;
  const server = createServer(({ url = "" }, response) => {
    if (++requests > REQUESTS_MAX) return void response.writeHead(403).end();
    const query = new URL(url, "http://bucket").searchParams;
    const stored = keys.filter((key) => requests === 1 || key !== expiring);
    const first = stored.indexOf(query.get("continuation-token") ?? query.get("start-after") ?? "");
    const page = stored.slice(first + 1).slice(0, PAGE_KEYS);
    const fields = page.map((key) => `<Contents><Key>${key}</Key></Contents>`);
    if (page.at(-1) !== stored.at(-1))
      fields.push(`<NextContinuationToken>${page.at(-1)}</NextContinuationToken>`);
    response.end(`<ListBucketResult>${fields.join("")}</ListBucketResult>`);
  });
  await once(server.listen(0, "127.0.0.1"), "listening");
  vi.stubEnv("AWS_ACCESS_KEY_ID", "id");
  vi.stubEnv("AWS_SECRET_ACCESS_KEY", "secret");
  vi.stubEnv("AWS_SDK_JS_NODE_VERSION_SUPPORT_WARNING_DISABLED", "true");
  onTestFinished(() => {
    vi.unstubAllEnvs();
    server.close().closeAllConnections();
  });
  const { port } = server.address() as AddressInfo;
  return openBackupStore(`s3://bucket?endpoint=http://127.0.0.1:${port}&path-style=true`);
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
