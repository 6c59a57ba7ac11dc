import { execFileSync } from "node:child_process";
import { createHash, randomUUID } from "node:crypto";
import { closeSync, openSync, renameSync, writeFileSync } from "node:fs";
import { chown, readdir, rm, stat, utimes, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import { hasS3Server, type S3Server, startS3Server, temporaryDirectory } from "@holdfast/testkit";
import {
  afterAll,
  beforeAll,
  describe,
  expect,
  onTestFinished,
  type TestContext,
  test,
  vi,
} from "vitest";
import { writeRecord } from "../src/archive/archive-records.ts";
import { originName, readOwnHistories } from "../src/archive/read-histories.ts";
import { testTarget } from "../src/archive/test-target.ts";
import type { BackupStore } from "../src/store/backup-store.ts";
import { openBackupStore } from "../src/store/open-backup-store.ts";

async function* pieces(...texts: readonly string[]): AsyncGenerator<Uint8Array> {
  for (const text of texts) yield Buffer.from(text);
}

async function textOf(store: BackupStore, name: string): Promise<string> {
  const read: Uint8Array[] = [];
  for await (const bytes of store.read(name)) read.push(bytes);
  return Buffer.concat(read).toString();
}

async function madeDirectory(): Promise<string> {
  const directory = await temporaryDirectory();
  onTestFinished(() => directory.remove());
  return directory.path;
}

const KINDS = ["a directory", "weed", "garage", "rclone", "minio"] as const;

describe.each(process.env["TESTS"] === "release" ? KINDS : KINDS.slice(0, 1))(
  "a store in %s",
  (kind) => {
    let server: S3Server | undefined;
    beforeAll(async () => {
      const write = (target: string) => openBackupStore(target).write("started", pieces("1"));
      if (kind !== "a directory" && hasS3Server(kind)) server = await startS3Server(write, kind);
    });
    afterAll(() => server?.[Symbol.asyncDispose]());

    async function newTarget(context: TestContext): Promise<string> {
      if (kind === "a directory") return pathToFileURL(await madeDirectory()).href;
      context.skip(server === undefined, `needs ${kind}: npm run install:tools -- ${kind}`);
      return server?.target(`tests/${randomUUID()}`) ?? "";
    }

    test("finds the second history of a cluster after more than a page of names", async (context) => {
      const store = openBackupStore(await newTarget(context));
      const ids = ["abc.0", "abc.12345678"];
      for (const [time, id] of ids.entries())
        await writeRecord(store, originName(id), { clusterName: "c", time });
      for (let round = 0; round < 101; round++) {
        const names = Array.from({ length: 10 }, (_, at) => `abc/log/${round}-${at}`);
        await Promise.all(names.map((name) => store.write(name, pieces("1"))));
      }

      expect((await readOwnHistories(store, "abc")).map(({ id }) => id)).toEqual(ids);
      expect(await store.list("abc/")).toHaveLength(1011);
      expect(await store.list("")).toHaveLength(1012);
    });

    if (kind !== "a directory")
      test("a list continues after the name to which its caller skips", async (context) => {
        const store = openBackupStore(await newTarget(context));
        const names = Array.from({ length: 1020 }, (_, at) => `abc/recent/${1000 + at}`);
        for (let at = 0; at < names.length; at += 10)
          await Promise.all(names.slice(at, at + 10).map((name) => store.write(name, pieces("1"))));

        const listed = await store.list("", () => "abc/recent/201");

        // This server ignores a StartAfter that is no key.
        expect(listed).toEqual(kind === "rclone" ? names : names.toSpliced(1000, 10));
      });

    test("passes the test of a new target", async (context) => {
      const store = openBackupStore(await newTarget(context));

      await testTarget(store, "abc.0");

      expect(await store.list("")).toEqual(kind === "a directory" ? [] : ["abc/tested"]);
    });

    test("writes, replaces, lists, reads and removes objects", async (context) => {
      const store = openBackupStore(await newTarget(context));
      expect(await store.list("")).toEqual([]);

      await store.write("c1/log/2-3", pieces("old"));
      await store.write("c1/log/2-3", pieces("ne", "w"));
      await store.write("c1/log/1-1", pieces());
      await store.write("c2/snapshot", pieces("s"));

      expect(await store.list("")).toEqual(["c1/log/1-1", "c1/log/2-3", "c2/snapshot"]);
      expect(await store.list("c1/log/2")).toEqual(["c1/log/2-3"]);
      expect(await textOf(store, "c1/log/2-3")).toBe("new");
      expect(await textOf(store, "c1/log/1-1")).toBe("");
      await store.remove("c1/log/2-3");
      await store.remove("c1/log/2-3");
      const removed = textOf(store, "c1/log/2-3");
      await expect(removed).rejects.toMatchObject({ code: "BACKUP_OBJECT_MISSING" });
    });

    test("keeps the old object if the content of the new one fails", async (context) => {
      const store = openBackupStore(await newTarget(context));
      await store.write("a", pieces("old"));
      const failing = async function* () {
        yield Buffer.from("new");
        throw new Error("the source ended");
      };

      await expect(store.write("a", failing())).rejects.toThrow("the source ended");

      expect(await textOf(store, "a")).toBe("old");
      expect(await store.list("")).toEqual(["a"]);
    });

    // Only S3 keeps parts in memory.
    if (kind !== "a directory")
      test("uploads with little memory take turns, and a failed one leaves no object", async (context) => {
        const store = openBackupStore(await newTarget(context), undefined, 1 / 8);
        const order: string[] = [];
        const content = function* (name: string, mebibytes: number) {
          for (let at = 0; at < mebibytes; at++) {
            order.push(name);
            yield Buffer.alloc(1024 * 1024, name);
          }
          if (name === "a") throw new Error("the source ended");
        };

        const [failed] = await Promise.allSettled(
          Object.entries({ a: 10, b: 8, c: 16 }).map(([name, size]) =>
            store.write(name, content(name, size)),
          ),
        );

        expect(order.join("")).toMatch(/^abca{8}[ab]{8}c{15}$/);
        expect(failed).toMatchObject({ reason: { message: "the source ended" } });
        expect(await store.list("")).toEqual(["b", "c"]);
        expect((await textOf(store, "b")).length).toBe(8 * 1024 * 1024);
        expect((await textOf(store, "c")).length).toBe(16 * 1024 * 1024);
      });

    test("returns large objects unchanged", async (context) => {
      const store = openBackupStore(await newTarget(context));
      const written = createHash("sha256");
      // More than one part of S3.
      const content = async function* () {
        for (let at = 0; at < 17; at++) {
          const bytes = Buffer.alloc(1024 * 1024, at);
          written.update(bytes);
          yield bytes;
        }
      };

      await store.write("large", content());

      const read = createHash("sha256");
      for await (const bytes of store.read("large")) read.update(bytes);
      expect(read.digest("hex")).toBe(written.digest("hex"));
    });
  },
);

test("files of a process that ended while it wrote are not objects, and are deleted after a day", async () => {
  const root = await madeDirectory();
  const store = openBackupStore(pathToFileURL(root).href);
  await store.write("a", pieces("a"));
  const [fresh, old] = [`b.${randomUUID()}.part`, `c.${randomUUID()}.part`];
  for (const name of [fresh, old, "download.part"]) await writeFile(join(root, name), "");
  for (const name of [old, "download.part"]) await utimes(join(root, name), 0, 0);

  expect(await store.list("")).toEqual(["a", "download.part"]);

  expect((await readdir(root)).sort()).toEqual(["a", fresh, "download.part"]);
});

test("a node creates its directory once, and not again after it has vanished", async () => {
  const parent = await madeDirectory();
  let isUsed = false;
  const record = async () => {
    isUsed = true;
  };
  const store = openBackupStore(pathToFileURL(join(parent, "not/yet/there")).href, {
    recorded: () => (isUsed ? { isMountPoint: false } : undefined),
    record,
  });
  await store.write("a/b", pieces("a"));

  await rm(join(parent, "not"), { recursive: true });

  const missing = { code: "BACKUP_TARGET_UNUSABLE", cause: { code: "ENOENT" } };
  await expect(store.write("a/b", pieces("a"))).rejects.toMatchObject(missing);
  await expect(store.list("")).rejects.toMatchObject(missing);
  expect(await readdir(parent)).toEqual([]);
});

test("a failed write leaves no file", async () => {
  const root = await madeDirectory();
  const store = openBackupStore(pathToFileURL(root).href);
  const failing = async function* (): AsyncGenerator<Uint8Array> {
    yield Buffer.from("new");
    throw new Error("the source ended");
  };

  await expect(store.write("a", failing())).rejects.toThrow("the source ended");

  expect(await readdir(root)).toEqual([]);
});

test("what root writes belongs to the owner of the directory, so that the nodes can use it", async (context) => {
  context.skip(process.getuid?.() !== 0, "needs root");
  const root = await madeDirectory();
  await chown(root, 1234, 1235);
  const store = openBackupStore(pathToFileURL(root).href);

  await store.write("c1/drills/1", pieces("a"));

  for (const path of ["c1", "c1/drills", "c1/drills/1"]) {
    expect(await stat(join(root, path))).toMatchObject({ uid: 1234, gid: 1235 });
  }
});

test("a server that cannot be reached is reported with the target", async () => {
  vi.stubEnv("AWS_ACCESS_KEY_ID", "test").stubEnv("AWS_SECRET_ACCESS_KEY", "test-secret");
  onTestFinished(() => void vi.unstubAllEnvs());
  const store = openBackupStore("s3://bucket/prefix?endpoint=http://127.0.0.1:1");

  await expect(store.list("")).rejects.toMatchObject({
    code: "BACKUP_TARGET_UNUSABLE",
    message: expect.stringMatching(/^s3:\/\/bucket\/prefix: .*127\.0\.0\.1:1/),
  });
});

test.each([
  "",
  "/var/backups",
  "ftp://host/path",
  "file://host/path",
  "s3:///path",
  "s3://key:secret@bucket/path",
  "s3://bucket/path?endpoint=host:80",
  "s3://bucket/path?regoin=eu",
  "s3://bucket/path?append-only",
  "s3://bucket/path?sse=kms",
  "s3://bucket/path?sse-kms-key-id=alias/backups",
])("the target %j is rejected", (target) => {
  expect(() => openBackupStore(target)).toThrow(
    expect.objectContaining({ code: "BACKUP_TARGET_UNUSABLE" }),
  );
});

test("a file in the place of the directory is reported with its path", async () => {
  const file = join(await madeDirectory(), "file");
  await writeFile(file, "");
  const store = openBackupStore(pathToFileURL(file).href);

  await expect(store.write("a/b", pieces("x"))).rejects.toThrow(file);
  await expect(store.list("")).rejects.toThrow(file);
});

test("a directory that was a mount point is rejected while nothing is mounted there", async () => {
  const use = { recorded: () => ({ isMountPoint: true }), record: async () => undefined };
  const root = await madeDirectory();
  const store = openBackupStore(pathToFileURL(root).href, use);

  const failure = await store.write("a", pieces("a")).catch(String);

  expect(failure?.replace(root, "ROOT")).toMatchInlineSnapshot(
    `"BackupTargetError: ROOT is no longer mounted: mount it, or set another backup.target"`,
  );
});

test("a directory that hangs leaves threads for other files", async () => {
  const root = await madeDirectory();
  const [pipe, file] = [join(root, "pipe"), join(root, "file")];
  execFileSync("mkfifo", [pipe]);
  writeFileSync(file, "");
  const store = openBackupStore(pathToFileURL(root).href);

  // The reader of a named pipe waits for a writer.
  const reads = Array.from({ length: 16 }, () => textOf(store, "pipe"));
  onTestFinished(async () => {
    const writer = openSync(pipe, "r+");
    renameSync(file, pipe);
    closeSync(writer);
    await Promise.all(reads);
  });

  for (let round = 0; round < 3; round++) expect(await readdir(root)).toHaveLength(2);
});
