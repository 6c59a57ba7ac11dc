import { randomFillSync } from "node:crypto";
import { chmod, cp, mkdir, readFile, rm, truncate, writeFile } from "node:fs/promises";
import { join } from "node:path";
import type { NodeProcess } from "@holdfast/testkit";
import { afterEach, beforeAll, beforeEach, expect, test } from "vitest";
import { holdfast } from "../support/run-command.ts";
import { sharedCluster } from "../support/shared-cluster.ts";

const cluster = sharedCluster({ nodes: 1, expectsErrors: true });
const WRITES = 20;
const isRoot = process.getuid?.() === 0;

let node: NodeProcess;

// Writes some keys and stops the node. Each test corrupts a copy of its directory and starts the
// node.
beforeAll(async () => {
  node = cluster().node("n1");
  await using client = await cluster().connect();
  for (let at = 0; at < WRITES; at++) await client.put(`key/${at}`, textOf(at));
  await node.stop();
  await cp(node.data, untouched(), { recursive: true });
});

beforeEach(async () => {
  await node.wipe();
  await cp(untouched(), node.data, { recursive: true });
});

afterEach(() => node.kill());

const LOG = "wal/0000000000000001.wal";

type Corruption = (path: string) => Promise<void>;
const missing: Corruption = (path) => rm(path, { recursive: true });
const halved: Corruption = async (path) => truncate(path, (await readFile(path)).length >> 1);
const random: Corruption = async (path) => {
  await writeFile(path, randomFillSync(Buffer.alloc((await readFile(path)).length)));
};
const aDirectory: Corruption = async (path) => {
  await rm(path, { recursive: true, force: true });
  await mkdir(path);
};
const aFile: Corruption = async (path) => {
  await rm(path, { recursive: true });
  await writeFile(path, "not a directory");
};

/** CI runs only a few cases, because each starts a process. `npm run test:release` runs all. */
const isAll = process.env["TESTS"] === "release";
const REJECTED: readonly (readonly [string, string, Corruption, string])[] = [
  ["the log, a directory", LOG, aDirectory, "FILES_UNUSABLE"],
  ["the state's manifest, missing", "state.1/MANIFEST-000002", missing, "STATE_DAMAGED"],
  ["the state's manifest, random bytes", "state.1/MANIFEST-000002", random, "STATE_DAMAGED"],
  ["the log, cut to half", LOG, halved, "LOG_DAMAGED"],
  ["the log, random bytes", LOG, random, "LOG_"],
  ["the log, missing", LOG, missing, "LOG_LOST"],
  ["the log's directory, a file", "wal", aFile, "FILES_UNUSABLE"],
  ["the state's log, a directory", "state.1/000003.log", aDirectory, "FILES_UNUSABLE"],
  [
    "the file that names the state's manifest, a directory",
    "state.1/CURRENT",
    aDirectory,
    "FILES_UNUSABLE",
  ],
  ["the state, a file", "state.1", aFile, "FILES_UNUSABLE"],
  ["the identity's log, random bytes", "store/000003.log", random, "IDENTITY_LOST"],
  ["the identity, a file", "store", aFile, "FILES_UNUSABLE"],
  ["the reserved space, a directory", "ballast", aDirectory, "FILES_UNUSABLE"],
];
const SERVED: readonly (readonly [string, string, Corruption])[] = [
  ["the state's log, random bytes", "state.1/000003.log", random],
  ["the state's log, cut to half", "state.1/000003.log", halved],
  ["the state, missing", "state.1", missing],
  ["LevelDB's notes, a directory", "state.1/LOG", aDirectory],
];

test.each(isAll ? REJECTED : REJECTED.slice(0, 3))(
  "%s: the error has a code, the path and what to do",
  async (_, place, corrupt, code) => {
    await corrupt(join(node.data, place));

    const rejection = await startRejected();

    expect(rejection.code).toMatch(code);
    expect(rejection.msg).toContain(node.data);
    // The message of that error includes the next step.
    if (code !== "FILES_UNUSABLE") expect(rejection.next).toBeDefined();
    // There is no stack trace.
    expect(rejection.msg).not.toMatch(/\n {4}at /);
  },
);

test("a lost identity is rejected at every start, not only at the first", async () => {
  await missing(join(node.data, "store"));

  const first = await startRejected();
  const second = await startRejected();

  expect(first).toMatchObject({ code: "IDENTITY_LOST", next: expect.any(String) });
  expect(second).toEqual(first);
});

test("a log that this user may not read is rejected, and the error says so", async () => {
  await chmod(join(node.data, LOG), 0);
  // Without these capabilities, the modes of files apply to root too.
  const enter = isRoot ? ["setpriv", "--bounding-set=-dac_override,-dac_read_search"] : [];

  const { code, msg } = await startRejected(enter);

  expect(code).toBe("FILES_UNUSABLE");
  expect(msg.replaceAll(node.data, "DATA")).toMatchInlineSnapshot(
    `"DATA/wal/0000000000000001.wal cannot be used: permission denied: this user needs read and write access (chown -R). Keep the data directory, fix the cause, and restart"`,
  );
});

test.each(isAll ? SERVED : SERVED.slice(0, 1))(
  "%s, and unknown files: the node restores its state from the log with all acknowledged writes",
  async (_, place, corrupt) => {
    const strays = ["stray", "wal/stray", "store/stray"];
    for (const stray of strays) await writeFile(join(node.data, stray), "whoever put it here");
    await corrupt(join(node.data, place));

    await expectAllThere();

    for (const stray of strays) {
      expect(await readFile(join(node.data, stray), "utf8")).toBe("whoever put it here");
    }
  },
);

/** Starts the node, which must fail, and returns the last line of its log. */
async function startRejected(
  enter: readonly string[] = [],
): Promise<Record<"code" | "msg" | "next", string>> {
  const started = ["serve", "--config", cluster().configPath, "--node", node.id];
  const result = await holdfast(started, { enter });
  expect(result.code).toBe(1);
  const last = JSON.parse(result.stdout.trimEnd().split("\n").at(-1) ?? "");
  expect(last).toMatchObject({ level: "error", node: node.id });
  return { code: last.code, msg: last.msg, next: last.next };
}

/** Starts the node and checks that it has all acknowledged writes. */
async function expectAllThere(): Promise<void> {
  await node.start();
  await cluster().leader();
  await using client = await cluster().connect();
  const { entries } = await client.range({ prefix: "key/" });
  const found = entries.map((entry) => entry.text()).sort();
  expect(found).toEqual(Array.from({ length: WRITES }, (_, at) => textOf(at)).sort());
}

function untouched(): string {
  return `${node.data}-untouched`;
}

function textOf(at: number): string {
  return `value ${at} `.repeat(1 + at * 10);
}
