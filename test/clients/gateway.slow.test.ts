import type { Cluster } from "@holdfast/testkit";
import { afterAll, beforeAll, expect, test } from "vitest";
import { startEtcd } from "../etcd/etcd-cluster.ts";
import { isInstalled, requireTool } from "../support/require-tool.ts";
import { sharedCluster } from "../support/shared-cluster.ts";

const HAS_ETCD = isInstalled("etcd");
const cluster = sharedCluster({ nodes: 1 });
let etcd: Cluster | undefined;

beforeAll(async () => {
  if (HAS_ETCD) etcd = await startEtcd();
});
afterAll(() => etcd?.stop());

const base64 = (text: string): string => Buffer.from(text).toString("base64");
const A = base64("a");
const B = base64("b");
const Z = base64("z");
const EVERYTHING = { key: "AA==", range_end: "AA==" };

/** Both clusters get the same requests in this order, so that their revisions are equal. */
const REQUESTS: readonly (readonly [path: string, body: unknown])[] = [
  ["kv/range", { key: A }],
  ["kv/put", { key: A, value: B }],
  ["kv/put", { key: A, value: Z, prev_kv: true }],
  ["kv/put", { key: A, ignoreValue: true, prevKv: true }],
  ["kv/put", { key: B, value: "" }],
  ["kv/put", { key: B, value: "%" }],
  ["kv/put", { key: "", value: "" }],
  ["kv/put", { key: A, value: B, lease: "77" }],
  ["kv/put", { key: A, value: B, ignore_value: true }],
  ["kv/put", { key: Z, ignore_lease: true, bogus: [1] }],
  ["kv/put", ""],
  ["kv/range", EVERYTHING],
  ["kv/range", { ...EVERYTHING, limit: "1" }],
  ["kv/range", { ...EVERYTHING, limit: 1, keysOnly: true }],
  ["kv/range", { ...EVERYTHING, count_only: true }],
  ["kv/range", { ...EVERYTHING, sort_order: "DESCEND", sortTarget: "MOD" }],
  ["kv/range", { ...EVERYTHING, sort_order: 2, serializable: true }],
  ["kv/range", { key: A, revision: 2 }],
  ["kv/range", { key: A, revision: "99" }],
  ["kv/range", { key: 1 }],
  ["kv/range", '{"key":"YQ=="'],
  [
    "kv/txn",
    {
      compare: [{ key: A, target: "VERSION", result: "GREATER", version: "1" }],
      success: [{ request_range: { key: A } }, { requestPut: { key: Z, value: A } }],
      failure: [{ request_put: { key: A, value: A } }],
    },
  ],
  [
    "kv/txn",
    {
      compare: [{ key: Z, target: "VALUE", value: B }],
      failure: [
        { request_delete_range: { key: Z, prev_kv: true } },
        { request_txn: { success: [{ request_range: { key: B } }] } },
      ],
    },
  ],
  ["kv/txn", {}],
  ["kv/txn", { success: [{}] }],
  ["kv/txn", { success: [{ request_put: { key: A } }, { request_put: { key: A } }] }],
  ["kv/deleterange", { key: "eA==" }],
  ["kv/deleterange", { key: A, prev_kv: true }],
  ["kv/compaction", { revision: 3 }],
  ["kv/compaction", { revision: "3" }],
  ["kv/compaction", { revision: "300" }],
  ["kv/range", { key: A, revision: 2 }],
  ["lease/grant", { TTL: "60", ID: "7587848390000000001" }],
  ["lease/grant", '{"TTL":60,"ID":7587848390000000001}'],
  ["lease/leases", {}],
  ["kv/put", '{"key":"YQ==","value":"Yg==","lease":7587848390000000001}'],
  ["lease/timetolive", { ID: "12" }],
  ["lease/keepalive", { ID: "12" }],
  ["lease/keepalive", '{"ID":"7587848390000000001"} {"ID":"12"}'],
  ["lease/revoke", { ID: "7587848390000000001" }],
  ["lease/revoke", { ID: "7587848390000000001" }],
  ["kv/range", EVERYTHING],
  ["auth/authenticate", { name: "a", password: "b" }],
  ["auth/enable", {}],
  ["auth/disable", {}],
  ["auth/user/list", {}],
  ["auth/role/list", {}],
  ["auth/user/get", { name: "a" }],
  ["auth/user/add", { name: "" }],
  ["auth/role/get", { role: "a" }],
  ["election/leader", { name: A }],
  ["election/proclaim", {}],
  ["maintenance/defragment", {}],
];

/** Codes whose messages come from the JSON parser and may differ. Only the code is compared. */
const PARSER_CODES = new Set([3]);
/**
 * The installed etcd 3.4 returns another HTTP status for these errors than 3.6, which Holdfast
 * follows.
 */
const STATUS_OF_3_4: ReadonlyMap<number, number> = new Map([[412, 400]]);

async function ask(address: string, path: string, body: unknown): Promise<unknown> {
  const response = await fetch(`http://${address}/v3/${path}`, {
    method: "POST",
    body: typeof body === "string" ? body : JSON.stringify(body),
  });
  const text = (await response.text()).trimEnd();
  const status = STATUS_OF_3_4.get(response.status) ?? response.status;
  return {
    status,
    answers: text === "" ? [] : text.split("\n").map((line) => comparableLine(line)),
  };
}

/** Parses a line of a response, without the fields that differ between clusters. */
function comparableLine(line: string): unknown {
  return JSON.parse(line, (name, value) => {
    if (name === "cluster_id" || name === "member_id" || name === "raft_term") return undefined;
    if (typeof value?.code !== "number") return value;
    const { code, message } = value;
    const isEtcds = !PARSER_CODES.has(code) || /^etcdserver/.test(message);
    return { code, message: isEtcds ? message : "what is wrong" };
  });
}

test("the gateway gives the same responses as etcd's", async (context) => {
  requireTool("etcd", context);
  const theirs = etcd?.endpoints[0] ?? "";
  const ours = cluster().endpoints[0] ?? "";

  for (const [path, body] of REQUESTS) {
    const expected = await ask(theirs, path, body);
    const what = `${path} ${JSON.stringify(body)}`;
    expect.soft(await ask(ours, path, body), what).toEqual(expected);
  }
});
