import { randomBytes } from "node:crypto";
import type { Holdfast } from "@holdfast/client";
import { eventually, startCluster } from "@holdfast/testkit";
import { beforeEach, expect, test } from "vitest";
import { etcdctl } from "../etcd/etcd-tools.ts";
import { fillAndFinishJobs } from "../support/full-queue.ts";
import { grpcCall } from "../support/grpc-call.ts";
import { lineWith } from "../support/line-with.ts";
import { requireTool } from "../support/require-tool.ts";
import { holdfast } from "../support/run-command.ts";
import { sharedCluster } from "../support/shared-cluster.ts";

const QUOTA_BYTES = 3 * 1024 * 1024;
const VALUE_BYTES = 64 * 1024;
/** Ten times the quota, because nodes only measure the size of the store from time to time. */
const LARGE_WRITES_MAX = (10 * QUOTA_BYTES) / VALUE_BYTES;
/** A fast machine finishes the large writes before the alarm. Small ones follow. */
const WRITES_MAX = 10_000;
const HEALS_WITHIN_MS = 30_000;

const cluster = sharedCluster({ limits: { quotaBytes: QUOTA_BYTES } });

beforeEach((context) => requireTool("etcdctl", context));

/**
 * Writes random values, which LevelDB cannot compress, until a write is rejected. Returns the
 * number of written keys and the error.
 */
async function fill(
  store: Holdfast,
): Promise<{ readonly written: number; readonly rejection: unknown }> {
  for (let written = 0; written < WRITES_MAX; written++) {
    try {
      await store.put(`fill/${written}`, randomBytes(written < LARGE_WRITES_MAX ? VALUE_BYTES : 1));
    } catch (rejection) {
      return { written, rejection };
    }
  }
  return { written: WRITES_MAX, rejection: undefined };
}

async function succeeds(...args: readonly string[]): Promise<string> {
  const { code, stdout, stderr } = await etcdctl(cluster(), args);
  expect({ code, stderr }).toMatchObject({ code: 0 });
  return stdout;
}

/** Runs `holdfast` and expects it to succeed. */
async function command(...args: readonly string[]): Promise<string> {
  const { code, stdout, stderr } = await holdfast([
    "--endpoints",
    cluster().endpoints.join(","),
    ...args,
  ]);
  expect({ code, stderr }).toMatchObject({ code: 0 });
  return stdout;
}

/** Encodes an integer for protobuf. */
function varint(value: number): readonly number[] {
  return value < 0x80 ? [value] : [(value % 0x80) | 0x80, ...varint(Math.floor(value / 0x80))];
}

test("a full store rejects puts, accepts deletions, and then accepts puts again", async () => {
  await using store = await cluster().connect();

  const { written, rejection } = await fill(store);

  expect(rejection).toMatchObject({ code: "NO_SPACE" });
  const put = await etcdctl(cluster(), ["put", "key", "value"]);
  const grant = await etcdctl(cluster(), ["lease", "grant", "60"]);
  for (const { code, stdout, stderr } of [put, grant]) {
    expect(code).not.toBe(0);
    expect(`${stdout}${stderr}`).toContain("etcdserver: mvcc: database space exceeded");
  }
  expect(await succeeds("alarm", "list")).toMatch(/^memberID:\d+ +alarm:NOSPACE *\n$/);
  expect(await succeeds("get", "fill/0", "--keys-only")).toContain("fill/0");
  expect(await succeeds("endpoint", "status")).toContain("alarm:NOSPACE");
  const status = await holdfast(["--endpoints", cluster().endpoints.join(","), "status"]);
  expect(status.code).toBe(4);
  expect(status.stdout).toMatch(lineWith("NOSPACE", "limits.quotaBytes"));

  expect(await succeeds("del", "fill/", "--prefix")).toBe(`${written}\n`);
  await eventually(async () => (await succeeds("alarm", "list")) === "", {
    within: HEALS_WITHIN_MS,
    what: "the end of the alarm",
  });
  expect(await succeeds("put", "key", "value")).toBe("OK\n");
}, 60_000);

test("a store full of jobs rejects new ones, lets a new worker finish them, and then has space", async () => {
  await using own = await startCluster({ nodes: 1, limits: { quotaBytes: QUOTA_BYTES } });

  await fillAndFinishJobs(own, { count: LARGE_WRITES_MAX, bytes: VALUE_BYTES });
}, 90_000);

test("holdfast cluster alarm lists and disarms alarms, with the names of their members", async () => {
  const [address = ""] = cluster().endpoints;
  const status = await cluster().nodes[0]?.status();
  const id = status?.kind === "up" ? status.memberId : 0;
  // AlarmRequest: action 1 (ACTIVATE), memberID, alarm 1 (NOSPACE).
  const message = Uint8Array.of(0x08, 1, 0x10, ...varint(id), 0x18, 1);
  await grpcCall(address, { path: "/etcdserverpb.Maintenance/Alarm", message });

  expect(await command("cluster", "alarm", "list")).toBe(
    `ALARM    MEMBER  ID\nNOSPACE  n1      ${id.toString(16)}\n`,
  );
  const json = JSON.parse(await command("cluster", "alarm", "disarm", "-o", "json"));
  expect(json).toEqual({ alarms: [{ memberID: String(id), alarm: "NOSPACE" }] });
  expect(await command("cluster", "alarm", "list")).toMatchInlineSnapshot(`
    "no alarms
    "
  `);
  expect(await command("cluster", "alarm", "disarm")).toMatchInlineSnapshot(`
    "no alarms to disarm
    "
  `);
});

test("an alarm that a client has raised stays until etcdctl alarm disarm", async () => {
  const [address = ""] = cluster().endpoints;
  // AlarmRequest: action 1 (ACTIVATE), memberID 7, alarm 2 (CORRUPT).
  const message = Uint8Array.of(0x08, 1, 0x10, 7, 0x18, 2);

  const raised = await grpcCall(address, { path: "/etcdserverpb.Maintenance/Alarm", message });

  expect(raised).toMatchObject({ status: 0 });
  expect(await succeeds("alarm", "list")).toMatch(/^memberID:7 +alarm:CORRUPT *\n$/);
  const put = await etcdctl(cluster(), ["put", "key", "value"]);
  const del = await etcdctl(cluster(), ["del", "key"]);
  for (const { code, stdout, stderr } of [put, del]) {
    expect(code).not.toBe(0);
    expect(`${stdout}${stderr}`).toContain("etcdserver: corrupt cluster");
  }
  expect(await command("cluster", "alarm", "list")).toMatch(/^ALARM +MEMBER +ID\nCORRUPT +- +7\n$/);
  expect(await succeeds("alarm", "disarm")).toMatch(/^memberID:7 +alarm:CORRUPT *\n$/);
  expect(await succeeds("alarm", "list")).toBe("");
  expect(await succeeds("put", "key", "value")).toBe("OK\n");
});
