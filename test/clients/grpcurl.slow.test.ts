import { execFile } from "node:child_process";
import { promisify } from "node:util";
import { expect, test } from "vitest";
import { isInstalled, requireTool } from "../support/require-tool.ts";
import { sharedCluster } from "../support/shared-cluster.ts";

const cluster = sharedCluster(() => (isInstalled("grpcurl") ? { nodes: 1 } : undefined));

/** A method of each service, with a request and a part of the response. */
const CALLS: readonly (readonly [string, object, string])[] = [
  ["etcdserverpb.Auth/AuthStatus", {}, '"header"'],
  ["etcdserverpb.Cluster/MemberList", {}, '"name": "n1"'],
  ["etcdserverpb.KV/Txn", { success: [{ request_put: { key: "aw==" } }] }, '"succeeded": true'],
  ["etcdserverpb.Lease/LeaseGrant", { ID: 7, TTL: 600 }, '"ID": "7"'],
  ["etcdserverpb.Maintenance/Status", {}, '"leader"'],
  ["etcdserverpb.Watch/Watch", { create_request: { key: "aw==", start_revision: 1 } }, '"aw=="'],
  ["grpc.health.v1.Health/List", {}, '"SERVING"'],
  ["holdfast.v1.Admin/ListMembers", {}, '"name": "n1"'],
  ["holdfast.v1.KV/Txn", {}, '"succeeded": true'],
  ["holdfast.v1.Keyspaces/ListKeyspaces", {}, '"confirmed": true'],
  ["holdfast.v1.Queue/Add", { queue: "sms", json: "1", id: "a" }, '"id": "a"'],
  [
    "holdfast.v1.Session/Open",
    { start: { protocol: 1, session_id: btoa("0123456789abcdef") } },
    '"started"',
  ],
  ["v3electionpb.Election/Campaign", { name: "ZQ==", lease: 7 }, '"leader"'],
  ["v3lockpb.Lock/Lock", { name: "bA==", lease: 7 }, '"key"'],
];

function grpcurl(flags: readonly string[], ...command: readonly string[]) {
  const args = ["-plaintext", ...flags, ...cluster().endpoints, ...command];
  return promisify(execFile)("grpcurl", args);
}

/**
 * Returns the output of a call when it ends or contains `expected`. A stream stays open until then.
 */
function call(method: string, request: object, expected: string): Promise<string> {
  const running = grpcurl(["-d", JSON.stringify(request)], method);
  let output = "";
  running.child.stdout?.on("data", (text: string) => {
    output += text;
    if (output.includes(expected)) running.child.kill();
  });
  return running.then(
    () => output,
    ({ stderr }) => output + stderr,
  );
}

test("grpcurl lists, describes and calls every service without .proto files", async (context) => {
  requireTool("grpcurl", context);

  const { stdout: listed } = await grpcurl([], "list");

  expect(listed.trim().split("\n")).toEqual(CALLS.map(([method]) => method.split("/")[0]));
  for (const [method, request, expected] of CALLS) {
    const [service = "", name] = method.split("/");
    expect((await grpcurl([], "describe", service)).stdout).toContain(`rpc ${name} (`);
    expect(await call(method, request, expected), method).toContain(expected);
  }
});
