import { createHash } from "node:crypto";
import type { CompletedPart, S3Client, S3ClientConfig } from "@aws-sdk/client-s3";
import { Semaphore } from "@holdfast/base";
import {
  BackupObjectMissingError,
  type BackupStore,
  BackupTargetError,
  type ObjectContent,
  type SkipTo,
} from "./backup-store.ts";
import { ObjectParts } from "./object-parts.ts";
import { S3Clients, type Sdk } from "./s3-clients.ts";
import { connectionPools } from "./s3-connections.ts";
import { download } from "./s3-download.ts";
import type { S3Target } from "./s3-target.ts";

/**
 * Size of the parts in which a large object is sent. S3 accepts 10,000 parts, so an object may have
 * 78 GiB.
 */
const PART_BYTES: number = 8 * 1024 * 1024;
/** The parts that all uploads together keep in memory, on a node with ample memory. */
const PARTS_AT_ONCE: number = 16;
/** An object up to this size does not wait for that memory, in bytes. */
const SMALL_OBJECT_BYTES: number = 256 * 1024;
/** Attempts of each request, and of a download that makes no progress. */
const ATTEMPTS_MAX: number = 5;
/** An upload that is unfinished after this time has lost its process, in ms. */
const ABANDONED_MS: number = 7 * 24 * 3_600_000;

const MISSING_SETTINGS: readonly (readonly [pattern: RegExp, next: string])[] = [
  [/^Could not load credentials/, "; set AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY"],
  [/^Region is missing/, "; set AWS_REGION"],
];

/** The next step if the bucket denies an action. */
const IF_DENIED = {
  PutObject:
    "allow s3:PutObject. If the bucket requires encryption, add sse=aws:kms and sse-kms-key-id=KEY to the target URL",
  GetObject: "allow s3:GetObject, and kms:Decrypt if the bucket uses a KMS key",
  ListBucket: "allow s3:ListBucket",
  DeleteObject: "allow s3:DeleteObject, or add append-only=true to the target URL",
} as const;

type Action = keyof typeof IF_DENIED;

/**
 * Keeps backups as objects in a bucket of S3, or of a server with the same API. The credentials are
 * where the AWS SDK looks for them, such as the environment variables AWS_ACCESS_KEY_ID and
 * AWS_SECRET_ACCESS_KEY.
 */
export class S3BackupStore implements BackupStore {
  readonly partBytes: number = PART_BYTES;
  readonly #target: S3Target;
  readonly #clients: S3Clients;
  /**
   * Recent entries mostly fit into one part, and must not wait behind each part of all snapshots.
   */
  readonly #firstParts: Semaphore;
  readonly #laterParts: Semaphore;

  /** @param memoryScale The factor for {@link PARTS_AT_ONCE} (decision 79). */
  constructor(target: S3Target, memoryScale = 1) {
    const slots = Math.ceil((memoryScale * PARTS_AT_ONCE) / 2);
    this.#firstParts = new Semaphore(slots);
    this.#laterParts = new Semaphore(slots);
    const { endpoint, isPathStyle } = target;
    this.#target = target;
    this.#clients = new S3Clients({
      maxAttempts: ATTEMPTS_MAX,
      // Garage labels the checksum of an upload in parts wrongly. Each object has its own
      // checksums.
      responseChecksumValidation: "WHEN_REQUIRED",
      ...connectionPools(),
      ...(endpoint === undefined ? {} : serverConfig(endpoint, isPathStyle)),
    });
  }

  async write(name: string, content: ObjectContent): Promise<void> {
    const parts = new ObjectParts(content);
    try {
      if (await parts.exceeds(SMALL_OBJECT_BYTES)) await this.#writeLarge(name, parts);
      else await this.#put(name, await parts.next(SMALL_OBJECT_BYTES));
    } finally {
      await parts.close();
    }
  }

  async *read(name: string): AsyncGenerator<Uint8Array> {
    try {
      yield* download(this.#clients, this.#place(name), ATTEMPTS_MAX);
    } catch (error) {
      if ((error as Error).name !== "NoSuchKey") throw this.#explained("GetObject", error);
      throw new BackupObjectMissingError(this.#target.title, name, { cause: error });
    }
  }

  async list(prefix: string, skipTo?: SkipTo): Promise<readonly string[]> {
    const { bucket: Bucket, prefix: root } = this.#target;
    const names = new Set<string>();
    let position: { ContinuationToken?: string; StartAfter?: string } = {};
    let canSkip = true;
    for (;;) {
      const query = { Bucket, Prefix: `${root}${prefix}`, ...position };
      const { Contents = [], NextContinuationToken: token } = await this.#send(
        "ListBucket",
        (client, sdk) => client.send(new sdk.ListObjectsV2Command(query)),
      );
      const page = Contents.map(({ Key = "" }) => Key.slice(root.length));
      // `rclone serve s3` starts over if the key after which it should continue does not exist.
      canSkip &&= !page.some((name) => names.has(name));
      for (const name of page) names.add(name);
      if (!token) return [...names].sort();
      const next = canSkip ? (skipTo?.([...names]) ?? "") : "";
      // After an empty page, only the token makes progress.
      const isAhead = next > (page.at(-1) ?? next);
      position = isAhead ? { StartAfter: root + next } : { ContinuationToken: token };
    }
  }

  async remove(name: string): Promise<void> {
    try {
      await this.#clients.send((client, sdk) =>
        client.send(new sdk.DeleteObjectCommand(this.#place(name))),
      );
    } catch (error) {
      // Unlike S3, Google Cloud Storage reports a missing object
      // (cloud.google.com/storage/docs/xml-api/delete-object).
      if ((error as Error).name !== "NoSuchKey") throw this.#explained("DeleteObject", error);
    }
  }

  async #put(name: string, Body: Buffer): Promise<void> {
    const object = { ...this.#place(name), ...this.#target.encryption, ...this.#content(Body) };
    await this.#send("PutObject", (client, sdk) => client.send(new sdk.PutObjectCommand(object)));
  }

  /**
   * Reads and sends each part in one turn. The `Upload` of the AWS SDK keeps two parts for each
   * object in memory, and all keyspaces may upload at once.
   */
  async #writeLarge(name: string, parts: ObjectParts): Promise<void> {
    const place = this.#place(name);
    const Parts: CompletedPart[] = [];
    let UploadId: string | undefined;
    const sendPart = async (): Promise<void> => {
      const Body = await parts.next(PART_BYTES);
      if (Parts.length === 0 && !(await parts.exceeds(0))) return this.#put(name, Body);
      UploadId ??= await this.#beginUpload(name);
      const PartNumber = Parts.length + 1;
      const part = { ...place, UploadId, PartNumber, ...this.#content(Body) };
      const { ETag, ChecksumCRC32 } = await this.#send("PutObject", (client, sdk) =>
        client.send(new sdk.UploadPartCommand(part)),
      );
      Parts.push({ PartNumber, ETag, ChecksumCRC32 });
    };
    try {
      await this.#firstParts.run(sendPart);
      if (Parts.length === 0) return;
      while (await parts.exceeds(0)) await this.#laterParts.run(sendPart);
      // Without the permission for this, the backup must still work.
      await this.#abortAbandoned(name).catch(() => undefined);
      const whole = { ...place, UploadId, MultipartUpload: { Parts } };
      await this.#send("PutObject", (client, sdk) =>
        client.send(new sdk.CompleteMultipartUploadCommand(whole)),
      );
    } catch (error) {
      // This removes the parts. If it fails too, the first failure says more.
      if (UploadId !== undefined) await this.#abort(place.Key, UploadId).catch(() => undefined);
      throw error;
    }
  }

  /**
   * Removes the parts that killed processes have left. S3 keeps and bills them until their upload
   * is aborted (Amazon S3 User Guide, "Aborting a multipart upload"). Call this during the upload
   * of `name`, whose start then shows the server's time.
   */
  async #abortAbandoned(name: string): Promise<void> {
    // Other programs may use the rest of the bucket.
    const { Bucket, Key: Prefix } = this.#place(name.replace(/\/.*/, "/"));
    const { Uploads = [] } = await this.#clients.send((client, sdk) =>
      client.send(new sdk.ListMultipartUploadsCommand({ Bucket, Prefix })),
    );
    const now = Math.max(...Uploads.map(({ Initiated }) => Number(Initiated)));
    for (const { Key, UploadId, Initiated } of Uploads) {
      if (now - Number(Initiated) > ABANDONED_MS) await this.#abort(Key, UploadId);
    }
  }

  async #abort(Key: string | undefined, UploadId: string | undefined): Promise<void> {
    const upload = { Bucket: this.#target.bucket, Key, UploadId };
    await this.#clients.send((client, sdk) =>
      client.send(new sdk.AbortMultipartUploadCommand(upload)),
    );
  }

  /**
   * A bucket with Object Lock requires some checksum (Amazon S3 API Reference, PutObject). Where
   * {@link serverConfig} turns the SDK's off, the original one of S3 takes its place.
   */
  #content(Body: Buffer): { readonly Body: Buffer; readonly ContentMD5?: string } {
    if (this.#target.endpoint === undefined) return { Body };
    return { Body, ContentMD5: createHash("md5").update(Body).digest("base64") };
  }

  #beginUpload(name: string): Promise<string | undefined> {
    return this.#send("PutObject", async (client, sdk) => {
      // S3 must know of the checksums that the SDK adds to each part, unless they are off.
      const hasChecksums = (await client.config.requestChecksumCalculation()) === "WHEN_SUPPORTED";
      const command = new sdk.CreateMultipartUploadCommand({
        ...this.#place(name),
        ...this.#target.encryption,
        ChecksumAlgorithm: hasChecksums ? "CRC32" : undefined,
      });
      return (await client.send(command)).UploadId;
    });
  }

  #send<Result>(
    action: Action,
    request: (client: S3Client, sdk: Sdk) => Promise<Result>,
  ): Promise<Result> {
    return this.#clients.send(request).catch((failure: unknown) => {
      throw this.#explained(action, failure);
    });
  }

  #place(name: string): { readonly Bucket: string; readonly Key: string } {
    return { Bucket: this.#target.bucket, Key: `${this.#target.prefix}${name}` };
  }

  #explained(action: Action, failure: unknown): BackupTargetError {
    const { name, message } = failure as Error;
    // A response without a body has no other text.
    const found = message === "" || message === "UnknownError" ? name : message;
    const text =
      name === "AccessDenied"
        ? `${found.replace(/\.$/, "")}; ${IF_DENIED[action]}`
        : found + (MISSING_SETTINGS.find(([pattern]) => pattern.test(found))?.[1] ?? "");
    return new BackupTargetError(`${this.#target.title}: ${text}`, { cause: failure });
  }
}

/** The settings for other servers than AWS. */
function serverConfig(endpoint: string, forcePathStyle: boolean): S3ClientConfig {
  // The SDK needs a region for its signatures. Most servers accept any.
  const { AWS_REGION: region = "us-east-1" } = process.env;
  // Google Cloud Storage, Backblaze and others have rejected the checksum headers that the SDK
  // sends by default (aws/aws-sdk-js-v3#6810, aws/aws-sdk-java-v2#5987).
  return { endpoint, forcePathStyle, region, requestChecksumCalculation: "WHEN_REQUIRED" };
}
