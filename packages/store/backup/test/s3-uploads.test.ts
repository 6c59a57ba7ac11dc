import { createHash } from "node:crypto";
import type { ServerResponse } from "node:http";
import { expect, test } from "vitest";
import { type BucketRequest, openStandInBucket, reject } from "./stand-in-bucket.ts";

const SMALL = [Buffer.from("small")];
/** Two parts. */
const LARGE = [Buffer.alloc(11 * 1024 * 1024, "large")];

/** Accepts each request of an upload. */
function accept({ method, query }: BucketRequest, response: ServerResponse): void {
  const fields = method === "POST" && query.has("uploads") ? "<UploadId>own</UploadId>" : "";
  response.setHeader("etag", '"1"').end(method === "PUT" ? "" : `<Result>${fields}</Result>`);
}

test("removing a missing object succeeds, also if the server responds with 404", async () => {
  const store = await openStandInBucket(({ key }, response) =>
    reject(response, 404, key === "missing" ? "NoSuchKey" : "NoSuchBucket"),
  );

  await expect(store.remove("missing")).resolves.toBeUndefined();
  await expect(store.remove("other")).rejects.toMatchObject({ code: "BACKUP_TARGET_UNUSABLE" });
});

test("a server that rejects the newer checksums, and requires Content-MD5, accepts uploads", async () => {
  let bytes = 0;
  const store = await openStandInBucket((request, response) => {
    const { method, headers, body } = request;
    if (Object.keys(headers).some((name) => /^x-amz-(sdk-)?checksum-|^x-amz-trailer/.test(name)))
      return reject(response, 400, "InvalidArgument");
    if (method !== "PUT") return accept(request, response);
    if (headers["content-md5"] !== createHash("md5").update(body).digest("base64"))
      return reject(response, 400, "InvalidRequest");
    bytes += body.length;
    accept(request, response);
  });

  await store.write("c/small", SMALL);
  await store.write("c/large", LARGE);

  expect(bytes).toBe(Buffer.concat([...SMALL, ...LARGE]).length);
});

test("the parts of an upload share a connection", async () => {
  const sockets = new Set();
  const store = await openStandInBucket((request, response) => {
    if (request.method === "PUT") sockets.add(request.socket);
    accept(request, response);
  });

  await store.write("c/large", LARGE);

  expect(sockets.size).toBe(1);
});

test("an upload does not wait for the connections of unfinished downloads", async () => {
  const store = await openStandInBucket((request, response) =>
    request.key === "c/a" ? response.write("endless") : accept(request, response),
  );
  const downloads = Array.from({ length: 50 }, () => store.read("c/a")[Symbol.asyncIterator]());
  await Promise.all(downloads.map((download) => download.next()));

  await expect(store.write("c/merged", SMALL)).resolves.toBeUndefined();

  await Promise.all(downloads.map((download) => download.return?.()));
});

test("an upload in parts aborts those of the same backup that were abandoned a week ago", async () => {
  // The clock of the server is far behind.
  const uploads = [
    ["root/c/log/1", "abandoned", "2001-01-01"],
    ["root/c/snapshots/2", "running", "2001-01-03"],
    ["root/c/snapshots/3", "own", "2001-01-09"],
    ["root/photos/1", "foreign", "2001-01-01"],
  ];
  const aborted: unknown[] = [];
  const store = await openStandInBucket((request, response) => {
    const { method, key, query } = request;
    if (method === "DELETE") aborted.push([key, query.get("uploadId")]);
    if (method !== "GET") return accept(request, response);
    const listed = uploads
      .filter(([name]) => name?.startsWith(query.get("prefix") ?? ""))
      .map(
        ([name, id, day]) =>
          `<Upload><Key>${name}</Key><UploadId>${id}</UploadId><Initiated>${day}T00:00:00Z</Initiated></Upload>`,
      );
    response.end(`<ListMultipartUploadsResult>${listed.join("")}</ListMultipartUploadsResult>`);
  }, "root");

  await store.write("c/snapshots/3", LARGE);

  expect(aborted).toEqual([["root/c/log/1", "abandoned"]]);
});

test("an upload succeeds without the permission to list unfinished ones", async () => {
  const store = await openStandInBucket((request, response) =>
    request.method === "GET" ? reject(response, 403, "AccessDenied") : accept(request, response),
  );

  await expect(store.write("c/large", LARGE)).resolves.toBeUndefined();
});
