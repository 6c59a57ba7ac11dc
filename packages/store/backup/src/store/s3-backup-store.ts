import type { Readable } from "node:stream";
import type { CompletedPart, S3Client, S3ClientConfig } from "@aws-sdk/client-s3";
import { Semaphore } from "@holdfast/base";
import { lookUpName } from "@holdfast/base/node";
import {
  BackupObjectMissingError,
  type BackupStore,
  BackupTargetError,
  type ObjectContent,
} from "./backup-store.ts";
import { ObjectParts } from "./object-parts.ts";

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

type Sdk = typeof import("@aws-sdk/client-s3");

/**
 * Keeps backups as objects in a bucket of S3, or of a server with the same API. The credentials are
 * where the AWS SDK looks for them, such as the environment variables AWS_ACCESS_KEY_ID and
 * AWS_SECRET_ACCESS_KEY.
 */
export class S3BackupStore implements BackupStore {
  readonly partBytes: number = PART_BYTES;
  readonly #target: string;
  readonly #bucket: string;
  /** Empty, or ends with a slash. */
  readonly #prefix: string;
  readonly #config: S3ClientConfig;
  /**
   * Recent entries mostly fit into one part, and must not wait behind each part of all snapshots.
   */
  readonly #firstParts: Semaphore;
  readonly #laterParts: Semaphore;
  #opened: Promise<Sdk & { readonly client: S3Client }> | undefined;

  /**
   * @param memoryScale The factor for {@link PARTS_AT_ONCE} (decision 79).
   * @throws BackupTargetError
   */
  constructor(target: URL, memoryScale = 1) {
    const slots = Math.ceil((memoryScale * PARTS_AT_ONCE) / 2);
    this.#firstParts = new Semaphore(slots);
    this.#laterParts = new Semaphore(slots);
    const { host, pathname } = target;
    const {
      endpoint,
      "path-style": pathStyle = "true",
      ...unknown
    } = Object.fromEntries(target.searchParams);
    const isPlain = target.username === "" && target.port === "" && !pathname.includes("%");
    const isBucket = isPlain && /^[a-z\d][a-z\d.-]+$/.test(host);
    const isEndpoint = endpoint === undefined || /^https?:\/\/[^/]/.test(endpoint);
    const isKnown = Object.keys(unknown).length === 0 && /^(true|false)$/.test(pathStyle);
    if (!isBucket || !isEndpoint || !isKnown) {
      throw new BackupTargetError(
        `${target.href} is not a valid backup target: use s3://BUCKET/PREFIX, or for servers other than AWS s3://BUCKET/PREFIX?endpoint=https://HOST:PORT, with &path-style=false for virtual-hosted buckets`,
      );
    }
    const prefix = pathname.replace(/^\/+|\/+$/g, "");
    this.#target = `s3://${host}${pathname}`;
    this.#bucket = host;
    this.#prefix = prefix === "" ? "" : `${prefix}/`;
    this.#config = {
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
      ...(endpoint === undefined ? {} : serverConfig(endpoint, pathStyle === "true")),
    };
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
    const { client, GetObjectCommand } = await this.#open();
    try {
      const { Body } = await client.send(new GetObjectCommand(this.#place(name)));
      yield* Body as Readable;
    } catch (error) {
      if ((error as Error).name !== "NoSuchKey") throw this.#explained(error);
      throw new BackupObjectMissingError(this.#target, name, { cause: error });
    }
  }

  async list(prefix: string): Promise<readonly string[]> {
    const { client, paginateListObjectsV2 } = await this.#open();
    const query = { Bucket: this.#bucket, Prefix: `${this.#prefix}${prefix}` };
    const names: string[] = [];
    try {
      for await (const { Contents = [] } of paginateListObjectsV2({ client }, query)) {
        for (const { Key = "" } of Contents) names.push(Key.slice(this.#prefix.length));
      }
    } catch (error) {
      throw this.#explained(error);
    }
    return names.sort();
  }

  async remove(name: string): Promise<void> {
    const { client, DeleteObjectCommand } = await this.#open();
    await client.send(new DeleteObjectCommand(this.#place(name))).catch(this.#fail);
  }

  async #put(name: string, Body: Buffer): Promise<void> {
    const { client, PutObjectCommand } = await this.#open();
    await client.send(new PutObjectCommand({ ...this.#place(name), Body })).catch(this.#fail);
  }

  /**
   * Reads and sends each part in one turn. The `Upload` of the AWS SDK keeps two parts for each
   * object in memory, and all keyspaces may upload at once.
   */
  async #writeLarge(name: string, parts: ObjectParts): Promise<void> {
    const sdk = await this.#open();
    const { client } = sdk;
    const place = this.#place(name);
    const Parts: CompletedPart[] = [];
    let UploadId: string | undefined;
    const sendPart = async (): Promise<void> => {
      const Body = await parts.next(PART_BYTES);
      if (Parts.length === 0 && !(await parts.exceeds(0))) return this.#put(name, Body);
      UploadId ??= await this.#beginUpload(name);
      const PartNumber = Parts.length + 1;
      const { ETag, ChecksumCRC32 } = await client
        .send(new sdk.UploadPartCommand({ ...place, UploadId, PartNumber, Body }))
        .catch(this.#fail);
      Parts.push({ PartNumber, ETag, ChecksumCRC32 });
    };
    try {
      await this.#firstParts.run(sendPart);
      if (Parts.length === 0) return;
      while (await parts.exceeds(0)) await this.#laterParts.run(sendPart);
      const whole = { ...place, UploadId, MultipartUpload: { Parts } };
      await client.send(new sdk.CompleteMultipartUploadCommand(whole)).catch(this.#fail);
    } catch (error) {
      // This removes the parts. If it fails too, the first failure says more.
      if (UploadId !== undefined)
        await client
          .send(new sdk.AbortMultipartUploadCommand({ ...place, UploadId }))
          .catch(() => undefined);
      throw error;
    }
  }

  async #beginUpload(name: string): Promise<string | undefined> {
    const { client, CreateMultipartUploadCommand } = await this.#open();
    // S3 must know of the checksums that the SDK adds to each part, unless the user has turned them
    // off.
    const hasChecksums = (await client.config.requestChecksumCalculation()) === "WHEN_SUPPORTED";
    const command = new CreateMultipartUploadCommand({
      ...this.#place(name),
      ChecksumAlgorithm: hasChecksums ? "CRC32" : undefined,
    });
    return (await client.send(command).catch(this.#fail)).UploadId;
  }

  readonly #fail = (failure: unknown): never => {
    throw this.#explained(failure);
  };

  #place(name: string): { readonly Bucket: string; readonly Key: string } {
    return { Bucket: this.#bucket, Key: `${this.#prefix}${name}` };
  }

  /** Loads the SDK with the first request, because most nodes have no target in S3. */
  #open(): Promise<Sdk & { readonly client: S3Client }> {
    this.#opened ??= import("@aws-sdk/client-s3").then((sdk) => {
      return { ...sdk, client: new sdk.S3Client(this.#config) };
    });
    return this.#opened;
  }

  #explained(failure: unknown): BackupTargetError {
    const { name, message } = failure as Error;
    // A response without a body has no other text.
    const found = message === "" || message === "UnknownError" ? name : message;
    const next = MISSING_SETTINGS.find(([pattern]) => pattern.test(found))?.[1] ?? "";
    return new BackupTargetError(`${this.#target}: ${found}${next}`, { cause: failure });
  }
}

/** The SDK needs a region for its signatures. Most other servers than AWS accept any. */
function serverConfig(endpoint: string, forcePathStyle: boolean): S3ClientConfig {
  const { AWS_REGION: region = "us-east-1" } = process.env;
  return { endpoint, forcePathStyle, region };
}
