import { randomUUID } from "node:crypto";
import { fileURLToPath } from "node:url";
import { eventually, type NodeProcess, startCluster } from "@holdfast/testkit";
import { requestOf } from "../../security/hostile/wire.ts";
import { grpcCall } from "../../support/grpc-call.ts";
import type { Row } from "../report.ts";

/**
 * No single request within the limits may hold the event loop longer, in ms of CPU time
 * (docs/reference/limits.md).
 */
const PAUSE_MS_MAX = 50;
/**
 * The bound applies to the median, because a garbage collection or cold code may lengthen any one
 * run.
 */
const RUNS = 5;
const PROBE = fileURLToPath(new URL("cpu-probe.mjs", import.meta.url));

type Send = (address: string) => Promise<void>;

const base64 = (text: string): string => Buffer.from(text).toString("base64");
const below = (name: string) => ({ key: base64(`${name}/`), range_end: base64(`${name}0`) });
const VALUE = base64("x".repeat(1_500_000));

function grpc(path: string, message: Buffer): Send {
  return async (address) => {
    const { status } = await grpcCall(address, { path, message });
    if (status !== 0) throw new Error(`${path} failed with the status ${status}`);
  };
}

function http(path: string, init?: RequestInit): Send {
  return async (address) => {
    const response = await fetch(`http://${address}${path}`, init);
    const text = await response.text();
    if (!response.ok) throw new Error(`${path} failed: ${text}`);
  };
}

function kv(method: string, request: object): Send {
  const path = `/etcdserverpb.KV/${method}`;
  return grpc(path, requestOf(path, request));
}

/** A transaction with `width` squared puts and as many comparisons. */
function largeTxn(prefix: string, width = 60): object {
  const numbers = Array.from({ length: width }, (_, at) => at);
  const nested = (outer: number) => {
    const keys = numbers.map((inner) => base64(`${prefix}/${outer}/${inner}`));
    const compare = keys.map((key) => ({ key, target: "VERSION", result: "LESS", version: 1_000 }));
    return { request_txn: { compare, success: keys.map((key) => ({ request_put: { key } })) } };
  };
  return { success: numbers.map(nested) };
}

/**
 * Nearly as many values as the gateway allows. Names that V8 has not seen take longest to parse.
 */
function withUnknownFields(): string {
  const fields = () => Array.from({ length: 100 }, () => [randomUUID(), 1]);
  const unknown = Array.from({ length: 160 }, () => Object.fromEntries(fields()));
  return JSON.stringify({ key: base64("k"), unknown });
}

interface Case {
  readonly name: string;
  readonly send: Send;
  /** Runs before each measurement. */
  readonly prepare?: readonly Send[];
}

function cases(): readonly Case[] {
  const both = (name: string, method: string, request: object, prepare: readonly Send[] = []) => [
    { name: `${name}, gRPC`, send: kv(method, request), prepare },
    {
      name: `${name}, JSON`,
      send: http(`/v3/kv/${method.toLowerCase()}`, {
        method: "POST",
        body: JSON.stringify(request),
      }),
      prepare,
    },
  ];
  const keys = Array.from({ length: 5 }, (_, at) => kv("Txn", largeTxn(`k/${at}`)));
  const values = Array.from({ length: 12 }, (_, at) =>
    kv("Put", { key: base64(`v/${at}`), value: VALUE }),
  );
  return [
    ...both("put of 1.5 MB", "Put", { key: base64("put"), value: VALUE, prev_kv: true }),
    { name: "transaction of 7,200 parts, gRPC", send: kv("Txn", largeTxn("t")) },
    ...both("transaction of 3,900 parts", "Txn", largeTxn("t", 44)),
    ...both("range of 18 MB", "Range", below("v"), values),
    ...both(
      "sorted range of 18,000 keys",
      "Range",
      { ...below("k"), sort_order: "DESCEND", sort_target: "MOD" },
      keys,
    ),
    ...both("deletion of 18,000 keys", "DeleteRange", { ...below("k"), prev_kv: true }, keys),
    {
      name: "16,000 unknown fields, JSON",
      send: (address) =>
        http("/v3/kv/range", { method: "POST", body: withUnknownFields() })(address),
    },
    {
      name: "reflection",
      send: grpc(
        "/grpc.reflection.v1.ServerReflection/ServerReflectionInfo",
        Buffer.from("\x22\x0fetcdserverpb.KV"),
      ),
    },
    { name: "/metrics", send: http("/metrics") },
    { name: "/console", send: http("/console") },
  ];
}

/** Sends large requests to a new node, one at a time, and measures the longest pause of each. */
export async function measureRequests(program: string): Promise<readonly Row[]> {
  await using cluster = await startCluster({ nodes: 1, program, nodeFlags: ["--import", PROBE] });
  const node = cluster.node("n1");
  const rows: Row[] = [];
  for (const { name, send, prepare = [] } of cases()) {
    const runs: number[] = [];
    while (runs.length < RUNS) {
      for (const step of prepare) await step(node.client);
      await longestMs(node);
      await send(node.client);
      runs.push(await longestMs(node));
    }
    rows.push({
      title: `${name}: ms of CPU time`,
      measured: runs,
      target: { atMost: PAUSE_MS_MAX },
    });
  }
  return rows;
}

/** Returns the longest pause since the last call. */
async function longestMs(node: NodeProcess): Promise<number> {
  const logged = async () => [...(await node.logs()).matchAll(/"longestMs":(.+)\}/g)];
  const { length } = await logged();
  node.signal("SIGUSR2");
  const found = await eventually(async () => (await logged())[length], {
    within: 10_000,
    what: "the line of the probe",
  });
  return Number(found[1]);
}
