import type { PutObjectRequest } from "@aws-sdk/client-s3";
import { alternatives } from "@holdfast/base";
import { BackupTargetError } from "./backup-store.ts";

/** What the URL of a target in S3 says. */
export interface S3Target {
  /** The URL without its options, for messages. */
  readonly title: string;
  readonly bucket: string;
  /** Empty, or ends with a slash. */
  readonly prefix: string;
  /** Default: AWS. */
  readonly endpoint: string | undefined;
  readonly isPathStyle: boolean;
  readonly isAppendOnly: boolean;
  /** The fields of each request that creates an object. */
  readonly encryption: Pick<PutObjectRequest, "ServerSideEncryption" | "SSEKMSKeyId">;
}

const BOOLEAN = [/^(true|false)$/, "true or false"] as const;
const OPTIONS = new Map<string, readonly [pattern: RegExp, expected: string]>([
  ["endpoint", [/^https?:\/\/[^/]/, "a URL such as https://HOST:PORT"]],
  ["path-style", BOOLEAN],
  ["append-only", BOOLEAN],
  ["sse", [/^(AES256|aws:kms|aws:kms:dsse)$/, "AES256, aws:kms or aws:kms:dsse"]],
  ["sse-kms-key-id", [/^[!-~]+$/, "the ID, ARN or alias of a KMS key"]],
]);

/** @throws BackupTargetError */
export function parseS3Target(url: URL): S3Target {
  const { host, pathname, searchParams: options } = url;
  const title = `s3://${host}${pathname}`;
  const problem = problemOf(url);
  if (problem !== undefined)
    throw new BackupTargetError(`${title} is not a valid backup target: ${problem}`);
  const prefix = pathname.replace(/^\/+|\/+$/g, "");
  return {
    title,
    bucket: host,
    prefix: prefix === "" ? "" : `${prefix}/`,
    endpoint: options.get("endpoint") ?? undefined,
    isPathStyle: options.get("path-style") !== "false",
    isAppendOnly: options.get("append-only") === "true",
    encryption: {
      ServerSideEncryption: (options.get("sse") ??
        undefined) as PutObjectRequest["ServerSideEncryption"],
      SSEKMSKeyId: options.get("sse-kms-key-id") ?? undefined,
    },
  };
}

function problemOf({ host, pathname, username, port, searchParams }: URL): string | undefined {
  const isPlain = username === "" && port === "" && !pathname.includes("%");
  if (!isPlain || !/^[a-z\d][a-z\d.-]+$/.test(host))
    return "use s3://BUCKET/PREFIX without credentials, and add ?endpoint=https://HOST:PORT for servers other than AWS";
  for (const [name, value] of searchParams) {
    const [pattern, expected] = OPTIONS.get(name) ?? [];
    if (pattern === undefined)
      return `unknown option ${name}; use ${alternatives([...OPTIONS.keys()])}`;
    if (!pattern.test(value)) return `${name} must be ${expected}`;
  }
  const usesKms = searchParams.get("sse")?.startsWith("aws:kms");
  return searchParams.has("sse-kms-key-id") && !usesKms
    ? "sse-kms-key-id requires sse=aws:kms"
    : undefined;
}
