import { execFile } from "node:child_process";
import { randomUUID } from "node:crypto";
import { once } from "node:events";
import { readFile, writeFile } from "node:fs/promises";
import { createServer, request } from "node:http";
import type { AddressInfo } from "node:net";
import { join } from "node:path";
import { promisify } from "node:util";
import { openBackupStore } from "@holdfast/backup";
import { hasS3Server, type S3Server, startS3Server, temporaryDirectory } from "@holdfast/testkit";
import { afterAll, beforeAll, beforeEach, expect, onTestFinished, test, vi } from "vitest";
import { requireTool } from "../support/require-tool.ts";
import { BackedUpNode, WITHIN_MS } from "./backed-up-node.ts";

const POLL = { timeout: WITHIN_MS, interval: 200 };
const SMALL = [Buffer.from("1")];
/** More than one part. */
const LARGE = [Buffer.alloc(9 * 1024 * 1024)];
const GUIDE = await readFile(new URL("../../docs/guides/backup.md", import.meta.url), "utf8");
const [NODE_POLICY = ""] = /(?<=```json\n)[^`]+/.exec(GUIDE) ?? [];
const MAY_DELETE: readonly object[] = statementsOf(NODE_POLICY);
const APPEND_ONLY = statementsOf(NODE_POLICY.replace(/"s3:DeleteObject",\s*/, ""));

let server: S3Server;
beforeAll(async () => {
  if (hasS3Server("minio"))
    server = await startS3Server((target) => openBackupStore(target).write("up", SMALL), "minio");
}, 120_000);
afterAll(() => server?.[Symbol.asyncDispose]());
beforeEach((context) => requireTool("minio", context));

function statementsOf(policy: string): readonly object[] {
  return JSON.parse(policy.replaceAll("BUCKET", "backups").replaceAll("PREFIX", "*")).Statement;
}

interface Credentials {
  readonly token: string;
  /** The text of a shared credentials file. */
  readonly file: string;
}

/** Returns temporary credentials with these permissions. */
async function assumeRole(Statement: readonly object[]): Promise<Credentials> {
  const policy = JSON.stringify({ Version: "2012-10-17", Statement });
  const form = new URLSearchParams({ Action: "AssumeRole", Version: "2011-06-15", Policy: policy });
  const signing = ["--aws-sigv4", "aws:amz:us-east-1:sts", "--user", server.user];
  const { stdout } = await promisify(execFile)("curl", [...signing, "-d", `${form}`, server.url]);
  const field = (name: string) => new RegExp(`<${name}>(.+?)<`).exec(stdout)?.[1] ?? "";
  const token = field("SessionToken");
  expect(token, stdout).not.toBe("");
  const file = `[default]
aws_access_key_id = ${field("AccessKeyId")}
aws_secret_access_key = ${field("SecretAccessKey")}
aws_session_token = ${token}
`;
  return { token, file };
}

/** Makes a file the only source of credentials, and returns a function that rewrites it. */
async function useFile({ file }: Credentials, variable = "AWS_SHARED_CREDENTIALS_FILE") {
  const directory = await temporaryDirectory();
  onTestFinished(() => directory.remove());
  const path = join(directory.path, "credentials");
  await writeFile(path, file);
  vi.stubEnv("AWS_ACCESS_KEY_ID", undefined).stubEnv("AWS_SECRET_ACCESS_KEY", undefined);
  vi.stubEnv("AWS_EC2_METADATA_DISABLED", "true").stubEnv(variable, path);
  onTestFinished(() => void vi.unstubAllEnvs());
  return (text: string) => writeFile(path, text);
}

/**
 * Rejects requests as AWS does where MinIO cannot: its tokens last at least 15 minutes, and its
 * policies demand the encryption header also of each part of an upload.
 */
async function startProxy({ requiresKms = false } = {}) {
  const expired = new Set<string>();
  const tokens: string[] = [];
  const proxy = createServer((incoming, response) => {
    const { method, headers, url = "" } = incoming;
    const reject = (status: number, code: string): void => {
      const body = `<Error><Code>${code}</Code><Message>${code}</Message></Error>`;
      incoming.resume().on("end", () => response.writeHead(status).end(body));
    };
    const token = String(headers["x-amz-security-token"]);
    tokens.push(token);
    if (expired.has(token)) return reject(400, "ExpiredToken");
    if (!headers.authorization?.includes("/us-east-1/"))
      return reject(400, "AuthorizationHeaderMalformed");
    const createsObject = (method === "PUT" || method === "POST") && !url.includes("uploadId=");
    if (requiresKms && createsObject && headers["x-amz-server-side-encryption"] !== "aws:kms")
      return reject(403, "AccessDenied");
    const forwarded = request(`${server.url}${url}`, { method, headers }, (reply) =>
      reply.pipe(response.writeHead(reply.statusCode ?? 502, reply.headers)),
    );
    incoming.pipe(forwarded.on("error", () => response.destroy()));
  }).listen(0, "127.0.0.1");
  await once(proxy, "listening");
  onTestFinished(() => void proxy.close().closeAllConnections());
  const { port } = proxy.address() as AddressInfo;
  const target = server.target(randomUUID()).replace(server.url, `http://127.0.0.1:${port}`);
  return { target, expired, tokens };
}

test.for(["AWS_SHARED_CREDENTIALS_FILE", "AWS_CONFIG_FILE"])(
  "an upload continues with the new credentials in %s when its token expires",
  async (variable) => {
    const [first, second] = [await assumeRole(MAY_DELETE), await assumeRole(MAY_DELETE)];
    const rewrite = await useFile(first, variable);
    const { target, expired } = await startProxy();
    const store = openBackupStore(target);
    const content = async function* () {
      yield* LARGE;
      await rewrite(second.file);
      expired.add(first.token);
      yield* LARGE;
    };

    await store.write("a", content());

    expect(await store.list("")).toEqual(["a"]);
  },
);

test("new credentials are used before the old ones expire, and a half-written file is not", async () => {
  const [first, second] = [await assumeRole(MAY_DELETE), await assumeRole(MAY_DELETE)];
  const rewrite = await useFile(first);
  const { target, tokens } = await startProxy();
  const store = openBackupStore(target);
  vi.useFakeTimers({ toFake: ["performance"] });
  onTestFinished(() => void vi.useRealTimers());
  const tokenAfter = async (text: string) => {
    await rewrite(text);
    vi.advanceTimersByTime(30_000);
    await store.write("a", SMALL);
    return tokens.at(-1);
  };
  expect(await tokenAfter(first.file)).toBe(first.token);

  for (const length of [0, 5, 40, 70, 100, 150, second.file.length - 5])
    expect(await tokenAfter(second.file.slice(0, length)), `${length} bytes`).toBe(first.token);

  expect(await tokenAfter(second.file)).toBe(second.token);
});

test.for([
  ["empty", (): string => ""],
  ["cut inside the region", (text: string): string => text.slice(0, -3)],
] as const)("a config file with the region is reread after it was %s", async ([, cut]) => {
  const [first, second] = [await assumeRole(MAY_DELETE), await assumeRole(MAY_DELETE)];
  const withRegion = ({ file }: Credentials): string => `${file}region = us-east-1\n`;
  const rewrite = await useFile({ ...first, file: withRegion(first) }, "AWS_CONFIG_FILE");
  const proxy = await startProxy();
  const [target = "", endpoint] = proxy.target.split("?endpoint=");
  vi.stubEnv("AWS_REGION", undefined).stubEnv("AWS_ENDPOINT_URL_S3", endpoint);
  const store = openBackupStore(target);
  await store.write("a", SMALL);
  await rewrite(cut(withRegion(second)));
  proxy.expired.add(first.token);
  await expect(store.write("b", SMALL)).rejects.toMatchObject({ code: "BACKUP_TARGET_UNUSABLE" });

  await rewrite(withRegion(second));
  await store.write("c", SMALL);

  expect(await store.list("")).toEqual(["a", "c"]);
});

test("a node keeps backing up after its token has expired", async (context) => {
  const [first, second] = [await assumeRole(MAY_DELETE), await assumeRole(MAY_DELETE)];
  const rewrite = await useFile(first);
  const { target, expired } = await startProxy();
  const node = await BackedUpNode.start(context, target);

  await rewrite("");
  expired.add(first.token);
  await node.put("a");
  await expect.poll(() => node.gauge("failing"), POLL).toBe(1);
  await rewrite(second.file);

  await node.putAndArchive("b");
  await expect.poll(() => node.gauge("failing"), POLL).toBe(0);
  expect(await node.restoredKeys()).toEqual(["a", "b"]);
}, 120_000);

test.for([
  ["a small", SMALL],
  ["a multipart", LARGE],
] as const)("%s upload is encrypted with the chosen KMS key", async ([, content]) => {
  await useFile(await assumeRole(MAY_DELETE));
  const { target } = await startProxy({ requiresKms: true });
  const write = (options: string) => openBackupStore(target + options).write("a", content);

  await expect(write("")).rejects.toThrow("sse=aws:kms");
  await expect(write("&sse=aws:kms&sse-kms-key-id=unknown")).rejects.toMatchObject({
    code: "BACKUP_TARGET_UNUSABLE",
  });
  await write("&sse=aws:kms&sse-kms-key-id=backups");

  let bytes = 0;
  for await (const piece of openBackupStore(target).read("a")) bytes += piece.length;
  expect(bytes).toBe(content[0]?.length);
});

test("a denied delete names the option for append-only buckets", async () => {
  await useFile(await assumeRole(APPEND_ONLY));

  await expect(
    openBackupStore(server.target("denied")).remove("a"),
  ).rejects.toThrowErrorMatchingInlineSnapshot(
    `[BackupTargetError: s3://backups/denied: Access Denied; allow s3:DeleteObject, or add append-only=true to the target URL]`,
  );
});

test("a backup in an encrypted, append-only bucket is healthy and can be restored", async (context) => {
  await useFile(await assumeRole(APPEND_ONLY));
  const proxy = await startProxy({ requiresKms: true });
  const target = `${proxy.target}&sse=aws:kms&append-only=true`;
  const node = await BackedUpNode.start(context, target);
  const names = async () => (await openBackupStore(target).list("")).join();
  for (const key of ["a", "b", "c"]) await node.putAndArchive(key);
  await node.restart();
  await expect.poll(names, POLL).toMatch(/\/log\/.*\/tested/);

  expect(await node.run("backup", "drill", target)).toMatchObject({ code: 0 });
  expect(await node.restoredKeys()).toEqual(["a", "b", "c"]);
  expect(await node.gauge("failing")).toBe(0);
  expect(await node.process.logged({ event: "backup", level: "error" })).toEqual([]);
}, 120_000);
