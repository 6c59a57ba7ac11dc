import type { Readable } from "node:stream";
import type { S3Clients } from "./s3-clients.ts";

interface Place {
  readonly Bucket: string;
  readonly Key: string;
}

/**
 * Yields the content of an object, and requests the rest if the connection breaks. The retries of
 * the AWS SDK end when the headers have arrived (aws/aws-sdk-js-v3#4897).
 *
 * @param attemptsMax limits the consecutive responses that break before their first byte
 */
export async function* download(
  clients: S3Clients,
  place: Place,
  attemptsMax: number,
): AsyncGenerator<Uint8Array> {
  let offset = 0;
  let version: string | undefined;
  for (let attempts = 1; ; attempts++) {
    const { body, etag, end } = await request(clients, place, offset, version);
    version = etag;
    try {
      for await (const piece of body) {
        offset += piece.length;
        attempts = 0;
        yield piece;
      }
      return;
    } catch (error) {
      // Only a failure of the connection is worth another attempt.
      if (error !== body.errored || attempts >= attemptsMax) throw error;
      if (offset === end) return;
    }
  }
}

/** Requests the content from `offset`. After 0, the object must still have the ETag `version`. */
async function request(
  clients: S3Clients,
  place: Place,
  offset: number,
  version: string | undefined,
): Promise<{ readonly body: Readable; readonly etag: string | undefined; readonly end: number }> {
  const Range = offset === 0 ? undefined : `bytes=${offset}-`;
  const { Body, ETag, ContentRange, ContentLength } = await clients.send((client, sdk) =>
    client.send(new sdk.GetObjectCommand({ ...place, Range })),
  );
  const body = Body as Readable;
  // A server may ignore the range (RFC 9110, section 14.2).
  const continues = ETag === version && ContentRange?.startsWith(`bytes ${offset}-`) === true;
  if (offset === 0 || continues)
    return { body, etag: ETag, end: offset + (ContentLength ?? Number.NaN) };
  body.destroy();
  const why = ETag === version ? "the server cannot resume it" : "the object has been replaced";
  throw new Error(`the download of ${place.Key} was interrupted, and ${why}`);
}
