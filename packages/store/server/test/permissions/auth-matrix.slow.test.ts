import { status } from "@grpc/grpc-js";
import { RULES } from "@holdfast/auth";
import { CLIENT_DEFINITION } from "@holdfast/protocol";
import { expect, test } from "vitest";
import { bytes } from "../open-edge.ts";
import { CALLERS, type CallerName, SecuredNode } from "./auth-fixture.ts";

type Request = object | ((node: SecuredNode) => Promise<object> | object);
/**
 * `expected` has one letter for each of the `CALLERS`: `-` rejected without a user, `d` denied, `o`
 * permitted.
 */
type Row = readonly [path: string, expected: string, request: Request, what?: string];

let made = 0;
const fresh = (): string => `new${made++}`;
const A = { key: bytes("a") };
const range = (from: string, to: string) => ({ key: bytes(from), range_end: bytes(to) });
const put = (key: string, more: object = {}) => ({ key: bytes(key), value: bytes("1"), ...more });
const txn = (...success: readonly object[]) => ({ success });
const nested = (request: object) => txn({ request_txn: request });
const compare = (key: string) => [{ key: bytes(key), target: "VERSION", version: 0 }];
const lease = (key?: string) => async (node: SecuredNode) => ({ ID: await node.leaseOf(key) });
const leaseKeys = (key?: string) => async (node: SecuredNode) => ({
  ID: await node.leaseOf(key),
  keys: true,
});
const leader = { name: bytes("a"), key: bytes("a/1"), rev: 1, lease: 1 };

/**
 * The tables of etcd 3.7.4. There is one difference: etcd rejects locks and elections with other
 * status codes.
 */
const METHODS: readonly Row[] = [
  ["etcdserverpb.KV/Range", "-dodoo", A],
  ["etcdserverpb.KV/RangeStream", "-dodoo", A],
  ["etcdserverpb.KV/Put", "-ddooo", A],
  ["etcdserverpb.KV/DeleteRange", "-ddooo", A],
  ["etcdserverpb.KV/Txn", "-dodoo", txn({ request_range: A })],
  ["etcdserverpb.KV/Txn", "-ddooo", txn({ request_put: A })],
  ["etcdserverpb.KV/Compact", "-ddddo", { revision: 1 }],
  ["etcdserverpb.Watch/Watch", "-dodoo", { create_request: A }],
  ["etcdserverpb.Lease/LeaseGrant", "-ooooo", { TTL: 60 }],
  ["etcdserverpb.Lease/LeaseRevoke", "-ddooo", lease("a")],
  ["etcdserverpb.Lease/LeaseKeepAlive", "-ddooo", lease("a")],
  ["etcdserverpb.Lease/LeaseTimeToLive", "-ooooo", lease("a")],
  ["etcdserverpb.Lease/LeaseTimeToLive", "-dodoo", leaseKeys("a")],
  ["etcdserverpb.Lease/LeaseLeases", "-dodoo", {}],
  ["etcdserverpb.Cluster/MemberList", "-ooooo", {}],
  ["etcdserverpb.Cluster/MemberAdd", "-ddddo", { peerURLs: ["http://127.0.0.1:1"] }],
  ["etcdserverpb.Cluster/MemberUpdate", "-ddddo", { ID: 5, peerURLs: ["http://127.0.0.1:1"] }],
  ["etcdserverpb.Cluster/MemberPromote", "-ddddo", { ID: 5 }],
  ["etcdserverpb.Cluster/MemberRemove", "-ddddo", { ID: 5 }],
  ["etcdserverpb.Maintenance/Status", "-ooooo", {}],
  ["etcdserverpb.Maintenance/Alarm", "-ooooo", { action: "GET" }],
  [
    "etcdserverpb.Maintenance/Alarm",
    "-ddddo",
    { action: "ACTIVATE", memberID: 5, alarm: "NOSPACE" },
  ],
  [
    "etcdserverpb.Maintenance/Alarm",
    "-ddddo",
    { action: "DEACTIVATE", memberID: 5, alarm: "NOSPACE" },
  ],
  ["etcdserverpb.Maintenance/Defragment", "-ddddo", {}],
  ["etcdserverpb.Maintenance/Hash", "-ddddo", {}],
  ["etcdserverpb.Maintenance/HashKV", "-ddddo", {}],
  ["etcdserverpb.Maintenance/Snapshot", "-ddddo", {}],
  ["etcdserverpb.Maintenance/MoveLeader", "-ddddo", { targetID: 5 }],
  ["etcdserverpb.Maintenance/Downgrade", "-ddddo", { action: "CANCEL" }],
  ["etcdserverpb.Auth/Authenticate", "oooooo", { name: "root", password: "root" }],
  ["etcdserverpb.Auth/AuthStatus", "oooooo", {}],
  ["etcdserverpb.Auth/AuthEnable", "-ddddo", {}],
  ["etcdserverpb.Auth/UserAdd", "-ddddo", () => ({ name: fresh(), password: "x" })],
  ["etcdserverpb.Auth/UserList", "-ddddo", {}],
  ["etcdserverpb.Auth/UserGet", "-doddo", { name: "READ" }],
  ["etcdserverpb.Auth/UserChangePassword", "-ddddo", { name: "new0", password: "y" }],
  ["etcdserverpb.Auth/UserGrantRole", "-ddddo", { user: "new0", role: "READ" }],
  ["etcdserverpb.Auth/UserRevokeRole", "-ddddo", { name: "new0", role: "READ" }],
  ["etcdserverpb.Auth/UserDelete", "-ddddo", { name: "new0" }],
  ["etcdserverpb.Auth/RoleAdd", "-ddddo", () => ({ name: fresh() })],
  ["etcdserverpb.Auth/RoleList", "-ddddo", {}],
  ["etcdserverpb.Auth/RoleGet", "-doddo", { role: "READ" }],
  ["etcdserverpb.Auth/RoleGrantPermission", "-ddddo", { name: "root", perm: A }],
  ["etcdserverpb.Auth/RoleRevokePermission", "-ddddo", { role: "root", ...A }],
  ["etcdserverpb.Auth/RoleDelete", "-ddddo", { role: "none" }],
  ["v3lockpb.Lock/Lock", "-dddoo", () => ({ name: bytes(`a/${fresh()}`) })],
  ["v3lockpb.Lock/Unlock", "-ddooo", { key: bytes("a/none") }],
  ["v3electionpb.Election/Campaign", "-dddoo", () => ({ name: bytes(`a/${fresh()}`) })],
  ["v3electionpb.Election/Proclaim", "-dddoo", { leader }],
  ["v3electionpb.Election/Leader", "-dodoo", { name: bytes("a/election") }],
  ["v3electionpb.Election/Observe", "-dodoo", { name: bytes("a/election") }],
  ["v3electionpb.Election/Resign", "-dddoo", { leader }],
  ["grpc.health.v1.Health/Check", "oooooo", {}],
  ["grpc.health.v1.Health/Watch", "oooooo", {}],
  ["grpc.health.v1.Health/List", "oooooo", {}],
  [
    "holdfast.v1.Session/Open",
    "-ooooo",
    { start: { protocol: 1, session_id: new Uint8Array(16) } },
  ],
  ["holdfast.v1.KV/Txn", "-ddooo", { success: [{ append: { prefix: A.key } }] }],
  ["holdfast.v1.KV/Txn", "-ddooo", { success: [{ add_job: { queue: "a", json: "1" } }] }, "a job"],
  [
    "holdfast.v1.KV/Txn",
    "-ddddo",
    { failure: [{ finish_job: { queue: "z", token: 1 } }] },
    "a foreign job",
  ],
  ["holdfast.v1.Queue/Add", "-ddooo", { queue: "a", json: "1" }],
  ["holdfast.v1.Queue/Add", "-ddddo", { queue: "z", json: "1" }, "a foreign queue"],
  [
    "holdfast.v1.Queue/Take",
    "-dddoo",
    async (node) => ({ queue: "a", lease: await node.leaseOf(), after: 0, wait_ms: 0 }),
  ],
  ["holdfast.v1.Queue/Finish", "-ddooo", { queue: "a", token: 1 }],
  ["holdfast.v1.Queue/Fail", "-ddooo", { queue: "a", token: 1 }],
  ["holdfast.v1.Queue/ListQueues", "-dodoo", { prefix: "a" }],
  ["holdfast.v1.Queue/ListQueues", "-ddddo", {}, "all queues"],
  ["holdfast.v1.Queue/ListDeadJobs", "-dodoo", { queue: "a" }],
  ["holdfast.v1.Queue/RetryDeadJobs", "-ddooo", { queue: "a", all: true }],
  ["holdfast.v1.Queue/DeleteDeadJobs", "-ddooo", { queue: "a", all: true }],
  ["holdfast.v1.Queue/Pause", "-ddooo", { queue: "a" }],
  ["holdfast.v1.Queue/Resume", "-ddooo", { queue: "a" }],
  ["holdfast.v1.Admin/ListMembers", "-ooooo", {}],
  ["holdfast.v1.Admin/ExplainHealing", "-ooooo", {}],
  ["holdfast.v1.Admin/DescribeNode", "-ooooo", {}],
  ["holdfast.v1.Admin/MeasurePrefixes", "-dodoo", {}],
  ["holdfast.v1.Admin/GetClusterFile", "-ddddo", {}],
  ["holdfast.v1.Admin/DescribeLoad", "-ddddo", {}],
  ["holdfast.v1.Admin/ChangeMembership", "-ddddo", { remove: { id: 5 } }],
  ["holdfast.v1.Keyspaces/CreateKeyspace", "-ddddo", {}],
  ["holdfast.v1.Keyspaces/RestoreKeyspace", "-ddddo", {}],
  ["holdfast.v1.Keyspaces/ListKeyspaces", "-ddddo", {}],
  ["holdfast.v1.Keyspaces/DescribeKeyspace", "-ddddo", {}],
  ["holdfast.v1.Keyspaces/UpdateKeyspace", "-ddddo", {}],
  ["holdfast.v1.Keyspaces/DropKeyspace", "-ddddo", {}],
  ["holdfast.v1.Keyspaces/ForgetKeyspace", "-ddddo", {}],
  ["holdfast.v1.Keyspaces/DrainNode", "-ddddo", {}],
  ["holdfast.v1.Keyspaces/Recover", "-ddddo", {}],
  ["holdfast.v1.Admin/MoveLeader", "-ddddo", {}],
  ["holdfast.v1.Admin/StopNode", "-ddddo", { force: true }],
  ["etcdserverpb.Auth/AuthDisable", "-ddddo", {}],
];

const z = (lease: string) => put("a", { lease });
const CASES: readonly Row[] = [
  ["etcdserverpb.KV/Range", "-dodoo", { ...A, serializable: true }, "serializable"],
  ["etcdserverpb.KV/Range", "-dodoo", range("a", "e"), "two adjacent permissions"],
  ["etcdserverpb.KV/Range", "-ddddo", range("a", "g"), "a hole in the permissions"],
  ["etcdserverpb.KV/Range", "-ddddo", range("f", "h"), "longer than the permissions"],
  ["etcdserverpb.KV/Range", "-ddddo", range("a", "\0"), "to the last key"],
  ["etcdserverpb.KV/Range", "-ddddo", range("\0", "\0"), "all keys"],
  ["etcdserverpb.KV/Range", "-dodoo", { key: bytes("k") }, "a permission for one key"],
  ["etcdserverpb.KV/Range", "-ddddo", range("k", "l"), "the prefix of that key"],
  ["etcdserverpb.KV/Put", "-dddoo", put("a", { prev_kv: true }), "prev_kv"],
  ["etcdserverpb.KV/Put", "-ddooo", { ...A, ignore_value: true }, "ignore_value"],
  ["etcdserverpb.KV/Put", "-ddooo", async (node) => z(await node.leaseOf()), "an empty lease"],
  ["etcdserverpb.KV/Put", "-ddooo", async (node) => z(await node.leaseOf("a")), "a lease"],
  ["etcdserverpb.KV/Put", "-ddddo", async (node) => z(await node.leaseOf("z")), "a foreign lease"],
  ["etcdserverpb.KV/DeleteRange", "-dddoo", { ...A, prev_kv: true }, "prev_kv"],
  ["etcdserverpb.KV/DeleteRange", "-ddooo", range("a", "e"), "two adjacent permissions"],
  ["etcdserverpb.KV/DeleteRange", "-ddddo", range("a", "g"), "a hole in the permissions"],
  ["etcdserverpb.KV/Txn", "-dodoo", { compare: compare("a") }, "compare only"],
  [
    "etcdserverpb.KV/Txn",
    "-dddoo",
    { compare: compare("a"), ...txn({ request_put: A }) },
    "compare and put",
  ],
  ["etcdserverpb.KV/Txn", "-ddddo", { compare: compare("z") }, "compare a foreign key"],
  ["etcdserverpb.KV/Txn", "-dddoo", txn({ request_put: put("a", { prev_kv: true }) }), "prev_kv"],
  [
    "etcdserverpb.KV/Txn",
    "-ddddo",
    async (node) => txn({ request_put: z(await node.leaseOf("z")) }),
    "a foreign lease",
  ],
  ["etcdserverpb.KV/Txn", "-ddooo", txn({ request_delete_range: A }), "delete"],
  [
    "etcdserverpb.KV/Txn",
    "-dddoo",
    txn({ request_delete_range: { ...A, prev_kv: true } }),
    "delete with prev_kv",
  ],
  [
    "etcdserverpb.KV/Txn",
    "-ddddo",
    { failure: [{ request_range: put("z") }] },
    "a read that is not run",
  ],
  [
    "etcdserverpb.KV/Txn",
    "-ddddo",
    { failure: [{ request_put: put("z") }] },
    "a put that is not run",
  ],
  ["etcdserverpb.KV/Txn", "-ddooo", nested(txn({ request_put: A })), "nested put"],
  [
    "etcdserverpb.KV/Txn",
    "-dddoo",
    nested(txn({ request_put: put("a", { prev_kv: true }) })),
    "nested prev_kv",
  ],
  ["etcdserverpb.KV/Txn", "-ddddo", nested(txn({ request_put: put("z") })), "nested foreign put"],
  ["etcdserverpb.KV/Txn", "-ddddo", nested({ compare: compare("z") }), "nested foreign compare"],
  ["etcdserverpb.Lease/LeaseKeepAlive", "-ooooo", lease(), "an empty lease"],
  ["etcdserverpb.Lease/LeaseKeepAlive", "-ddddo", lease("z"), "a foreign lease"],
  ["etcdserverpb.Lease/LeaseTimeToLive", "-ooooo", lease("z"), "a foreign lease"],
  ["etcdserverpb.Lease/LeaseTimeToLive", "-ooooo", leaseKeys(), "keys of an empty lease"],
  ["etcdserverpb.Lease/LeaseTimeToLive", "-ddddo", leaseKeys("z"), "keys of a foreign lease"],
  ["etcdserverpb.Lease/LeaseLeases", "-ddddo", {}, "with a foreign lease"],
  ["etcdserverpb.Lease/LeaseRevoke", "-ooooo", lease(), "an empty lease"],
  ["etcdserverpb.Lease/LeaseRevoke", "-ddddo", lease("z"), "a foreign lease"],
];

const REJECTIONS: Readonly<Record<string, string>> = {
  [`${status.INVALID_ARGUMENT} etcdserver: user name is empty`]: "-",
  [`${status.PERMISSION_DENIED} etcdserver: permission denied`]: "d",
  [`${status.UNAUTHENTICATED} etcdserver: invalid auth token`]: "t",
};
const WATCH_REJECTIONS: Readonly<Record<string, string>> = {
  "rpc error: code = InvalidArgument desc = etcdserver: user name is empty": "-",
  "rpc error: code = PermissionDenied desc = etcdserver: permission denied": "d",
  "rpc error: code = Unauthenticated desc = etcdserver: invalid auth token": "t",
};

/** Other failures, such as a missing member, show that the caller may do it. */
async function outcome(node: SecuredNode, [path, , request]: Row, caller: CallerName) {
  const sent = typeof request === "function" ? await request(node) : request;
  try {
    const { canceled, cancel_reason: reason } = await node.call(path, sent, caller);
    return canceled === true ? WATCH_REJECTIONS[reason] : "o";
  } catch (error) {
    const { code, details } = error as { readonly code: number; readonly details: string };
    return REJECTIONS[`${code} ${details}`] ?? "o";
  }
}

async function check(node: SecuredNode, rows: readonly Row[]): Promise<void> {
  for (const row of rows) {
    const found: (string | undefined)[] = [];
    for (const caller of CALLERS) found.push(await outcome(node, row, caller));
    expect.soft(found.join(""), `${row[0]} ${row[3] ?? ""}`).toBe(row[1]);
  }
}

test("each method permits the same users as in etcd", async () => {
  const node = await SecuredNode.open();
  await node.call("etcdserverpb.KV/Put", put("a"), "root");
  await node.call("v3electionpb.Election/Campaign", { name: bytes("a/election") }, "root");

  await check(node, METHODS);
});

test("keys, ranges, leases and nested transactions need the same permissions as in etcd", async () => {
  const node = await SecuredNode.open();
  await node.call("etcdserverpb.KV/Put", put("a"), "root");

  await check(node, CASES);
});

test("every method of the client port has a rule and a row in the table", () => {
  const services = Object.entries(CLIENT_DEFINITION).filter(([, { format }]) => !format);
  const paths = services.flatMap(([service, methods]) =>
    Object.keys(methods).map((method) => `${service}/${method}`),
  );

  expect(paths.length).toBeGreaterThan(50);
  expect(paths.filter((path) => RULES[`/${path}`] === undefined)).toEqual([]);
  expect([...new Set(METHODS.map(([path]) => path))].sort()).toEqual(paths.sort());
});

test("a bad token is rejected by every method except those for everybody", async () => {
  const node = await SecuredNode.open();
  node.tokens.set("root", "bad");

  for (const row of METHODS) {
    const isOpen = /Authenticate|Health/.test(row[0]);
    const request = typeof row[2] === "function" ? {} : row[2];
    const found = await outcome(node, [row[0], "", request], "root");
    expect.soft(found, row[0]).toBe(isOpen ? "o" : "t");
  }
});
