import type { Readable } from "node:stream";
import type { CompletedPart, S3Client, S3ClientConfig } from "@aws-sdk/client-s3";
import { Semaphore } from "@holdfast/base";
import { lookUpName } from "@holdfast/base/node";
import {
  BackupObjectMissingError,
  type BackupStore,
  BackupTargetError,
  type ObjectContent,
  type SkipTo,
} from "./backup-store.ts";
import { ObjectParts } from "./object-parts.ts";
import { S3Clients, type Sdk } from "./s3-clients.ts";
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
/** Attempts of each request. */
const ATTEMPTS_MAX: number = 5;
const CONNECT_MS: number = 10_000;
/** A connection fails if it is silent for this time, in ms. */
const SILENCE_MS: number = 60_000;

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
      requestHandler: {
        connectionTimeout: CONNECT_MS,
        socketTimeout: SILENCE_MS,
        httpAgent: { lookup: lookUpName },
        httpsAgent: { lookup: lookUpName },
      },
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
      const { Body } = await this.#clients.send((client, sdk) =>
        client.send(new sdk.GetObjectCommand(this.#place(name))),
      );
      yield* Body as Readable;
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
    await this.#send("DeleteObject", (client, sdk) =>
      client.send(new sdk.DeleteObjectCommand(this.#place(name))),
    );
  }

  async #put(name: string, Body: Buffer): Promise<void> {
    const object = { ...this.#place(name), ...this.#target.encryption, Body };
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
      const { ETag, ChecksumCRC32 } = await this.#send("PutObject", (client, sdk) =>
        client.send(new sdk.UploadPartCommand({ ...place, UploadId, PartNumber, Body })),
      );
      Parts.push({ PartNumber, ETag, ChecksumCRC32 });
    };
    try {
      await this.#firstParts.run(sendPart);
      if (Parts.length === 0) return;
      while (await parts.exceeds(0)) await this.#laterParts.run(sendPart);
      const whole = { ...place, UploadId, MultipartUpload: { Parts } };
      await this.#send("PutObject", (client, sdk) =>
        client.send(new sdk.CompleteMultipartUploadCommand(whole)),
      );
    } catch (error) {
      // This removes the parts. If it fails too, the first failure says more.
      if (UploadId !== undefined)
        await this.#clients
          .send((client, sdk) =>
            client.send(new sdk.AbortMultipartUploadCommand({ ...place, UploadId })),
          )
          .catch(() => undefined);
      throw error;
    }
  }

  #beginUpload(name: string): Promise<string | undefined> {
    return this.#send("PutObject", async (client, sdk) => {
      // S3 must know of the checksums that the SDK adds to each part, unless the user has turned
      // them off.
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

/** The SDK needs a region for its signatures. Most other servers than AWS accept any. */
function serverConfig(endpoint: string, forcePathStyle: boolean): S3ClientConfig {
  const { AWS_REGION: region = "us-east-1" } = process.env;
  return { endpoint, forcePathStyle, region };
}
