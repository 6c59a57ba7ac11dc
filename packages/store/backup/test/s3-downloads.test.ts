import { randomBytes } from "node:crypto";
import type { ServerResponse } from "node:http";
import { buffer } from "node:stream/consumers";
import { expect, test } from "vitest";
import { type BucketRequest, openStandInBucket, reject } from "./stand-in-bucket.ts";

const OBJECT = randomBytes(100_000);
const UNUSABLE = { code: "BACKUP_TARGET_UNUSABLE" };

/** Sends at most `bytes` of the requested range. If that is not all, the connection breaks. */
function send(
  { headers }: Pick<BucketRequest, "headers">,
  response: ServerResponse,
  bytes: number,
  etag = '"1"',
): void {
  const from = Number(/^bytes=(\d+)-$/.exec(headers.range ?? "")?.[1] ?? 0);
  const { length } = OBJECT;
  response.writeHead(headers.range ? 206 : 200, {
    etag,
    "content-length": length - from,
    ...(headers.range && { "content-range": `bytes ${from}-${length - 1}/${length}` }),
  });
  response.flushHeaders();
  if (from + bytes >= length) response.end(OBJECT.subarray(from));
  else response.socket?.end(OBJECT.subarray(from, from + bytes));
}

/**
 * Reads the object. The first connection breaks after 1,000 bytes, and `next` serves the others.
 */
async function readAfterBreak(next: (request: BucketRequest, response: ServerResponse) => void) {
  let breakConnection: (() => unknown) | undefined;
  const store = await openStandInBucket((request, response) => {
    if (breakConnection !== undefined) return next(request, response);
    response.writeHead(200, { etag: '"1"', "content-length": OBJECT.length });
    response.write(OBJECT.subarray(0, 1_000));
    breakConnection = () => request.socket.destroy();
  });
  const pieces: Uint8Array[] = [];
  for await (const piece of store.read("a")) {
    pieces.push(piece);
    breakConnection?.();
  }
  return Buffer.concat(pieces);
}

test("a download continues where its connection has broken", async () => {
  const ranges: unknown[] = [];

  const read = await readAfterBreak((request, response) => {
    ranges.push(request.headers.range);
    send(request, response, OBJECT.length);
  });

  expect(read.equals(OBJECT)).toBe(true);
  expect(ranges).toEqual(["bytes=1000-"]);
});

test("a download survives any number of breaks while it makes progress", async () => {
  let breakConnection = (): unknown => undefined;
  const store = await openStandInBucket(({ headers, socket }, response) => {
    const from = Number(/\d+/.exec(headers.range ?? "0"));
    const range = `bytes ${from}-${OBJECT.length - 1}/${OBJECT.length}`;
    response.writeHead(206, { "content-length": OBJECT.length - from, "content-range": range });
    response.write(OBJECT.subarray(from, from + 5_000));
    breakConnection = () => socket.destroy();
  });
  const pieces: Uint8Array[] = [];

  for await (const piece of store.read("a")) {
    pieces.push(piece);
    breakConnection();
  }

  expect(Buffer.concat(pieces).equals(OBJECT)).toBe(true);
});

test("a download fails after five attempts without progress", async () => {
  let requests = 0;
  const store = await openStandInBucket((request, response) => {
    requests++;
    send(request, response, 0);
  });

  await expect(buffer(store.read("a"))).rejects.toMatchObject(UNUSABLE);

  expect(requests).toBe(5);
});

test("a download does not continue with another version of the object", async () => {
  const reading = readAfterBreak((request, response) =>
    send(request, response, OBJECT.length, '"2"'),
  );

  await expect(reading).rejects.toMatchObject(UNUSABLE);
});

test("a download does not continue if the server ignores the range", async () => {
  const reading = readAfterBreak((_, response) => send({ headers: {} }, response, OBJECT.length));

  await expect(reading).rejects.toMatchObject(UNUSABLE);
});

test("an object that is removed during a break of its download is missing", async () => {
  const reading = readAfterBreak((_, response) => reject(response, 404, "NoSuchKey"));

  await expect(reading).rejects.toMatchObject({ code: "BACKUP_OBJECT_MISSING" });
});
