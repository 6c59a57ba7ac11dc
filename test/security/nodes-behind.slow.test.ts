import { eventually, type NodeProcess } from "@holdfast/testkit";
import { afterEach, beforeAll, expect, test, vi } from "vitest";
import { grpcCall } from "../support/grpc-call.ts";
import { holdfast } from "../support/run-command.ts";
import { sharedCluster } from "../support/shared-cluster.ts";

const MIB = 1024 * 1024;
/**
 * More than the applied entries that nodes keep in the log (32 MiB), so that a new member needs a
 * snapshot.
 */
const WRITES = 40;
const KEYS = 4;
const BLOCKED = { blocked: true };
/** Longer than the calls of a test take, and shorter than the election timeout. */
const LATE_MS = 500;
const KNOWS_WITHIN_MS = 30_000;
/** A status of gRPC. */
const FAILED_PRECONDITION = 9;
const REJECTED = /user name is empty|permission denied/;

// At this rate, a new member receives the snapshot for several seconds.
const limits = { snapshotBytesPerSecond: 10 * MIB };
const cluster = sharedCluster({ enableFaults: true, limits });

/** Calls a node without a user. Returns the text of the response. */
async function anonymous(node: NodeProcess, path: string, request: object = {}): Promise<string> {
  return (await send(node, path, request)).text();
}

function send(node: NodeProcess, path: string, request: object, token = ""): Promise<Response> {
  const headers: Record<string, string> = token === "" ? {} : { authorization: token };
  const body = JSON.stringify(request);
  return fetch(`http://${node.client}/v3/${path}`, { method: "POST", body, headers });
}

/**
 * Retries while the node reports "no leader". It does so at once for membership changes, and for
 * all requests after it has been isolated long enough to shed clients.
 */
async function sendUntilAccepted(...request: Parameters<typeof send>): Promise<Response> {
  const [node, path] = request;
  return await eventually(
    async () => {
      const response = await send(...request);
      return !(await response.clone().text()).includes("no leader") && response;
    },
    { within: KNOWS_WITHIN_MS, what: `${node.id} responds to ${path}` },
  );
}

async function logIn(node: NodeProcess, name: string): Promise<string> {
  const response = await send(node, "auth/authenticate", { name, password: "secret" });
  return ((await response.json()) as { readonly token: string }).token;
}

/** Cuts a node off, and waits until it has no leader. */
async function isolate(node: NodeProcess): Promise<void> {
  await node.injectFaults({ links: { "*": { send: BLOCKED, receive: BLOCKED } } });
  await eventually(async () => (await node.metrics()).get("etcd_server_has_leader") === 0, {
    within: KNOWS_WITHIN_MS,
    what: `${node.id} knows no leader`,
  });
}

/** Returns the first message of a response that does not end. */
async function firstMessage({ body }: Response): Promise<string> {
  const reader = body?.getReader();
  const { value } = (await reader?.read()) ?? {};
  await reader?.cancel();
  return Buffer.from(value ?? []).toString();
}

beforeAll(async () => {
  await using client = await cluster().connect();
  for (let at = 0; at < WRITES; at++) {
    await client.put(`large/${at % KEYS}`, new Uint8Array(MIB), { timeoutMs: 20_000 });
  }
});

afterEach(() => vi.unstubAllEnvs());

test("a login waits for the next leader, also for a watch that requires one", async () => {
  const [away] = cluster().others(await cluster().leader());
  if (away === undefined) throw new Error("there are no others");
  await isolate(away);

  // The fields 1, the name, and 2, the password.
  const message = Buffer.from("\n\x04root\x12\x06secret", "latin1");
  const path = "/etcdserverpb.Auth/Authenticate";
  const response = grpcCall(away.client, { path, message, headers: { hasleader: "true" } });
  await away.endFaults();

  // Authentication is not enabled yet, which the node says only after it has caught up with the
  // leader.
  expect((await response).status).toBe(FAILED_PRECONDITION);
});

test("a node that has missed that authentication was enabled rejects strangers, and serves users", async () => {
  const leader = await cluster().leader();
  const [away, other] = cluster().others(leader);
  if (away === undefined || other === undefined) throw new Error("there are no others");
  const { memberId } = (await other.status()) as { readonly memberId: number };
  await isolate(away);
  for (const command of [
    ["user", "add", "root:secret"],
    ["auth", "enable"],
  ]) {
    const result = await holdfast(["--endpoints", leader.client, ...command]);
    expect(result).toMatchObject({ code: 0 });
  }

  const token = await logIn(leader, "root");
  const permitted = [
    sendUntilAccepted(away, "kv/put", { key: "eA==", value: "eA==" }, token),
    sendUntilAccepted(away, "kv/range", { key: "eA==" }, token),
  ];
  const calls = [
    sendUntilAccepted(away, "cluster/member/remove", { ID: String(memberId) }),
    sendUntilAccepted(away, "kv/compaction", { revision: "2" }),
    sendUntilAccepted(away, "auth/user/list", {}),
  ];
  await away.endFaults();

  for (const response of await Promise.all(calls))
    expect.soft(await response.text()).toMatch(REJECTED);
  for (const { status } of await Promise.all(permitted)) expect.soft(status).toBe(200);
});

test("a node that has not applied a grant yet does not reject reads and watches that need it", async () => {
  vi.stubEnv("HOLDFAST_USER", "root").stubEnv("HOLDFAST_PASSWORD", "secret");
  const leader = await cluster().leader();
  const [late] = cluster().others(leader);
  if (late === undefined) throw new Error("there are no others");
  const root = await logIn(leader, "root");
  for (const [path, request] of [
    ["auth/user/add", { name: "alice", password: "secret" }],
    ["auth/role/add", { name: "reader" }],
    ["auth/user/grant", { user: "alice", role: "reader" }],
  ] as const) {
    expect((await send(leader, path, request, root)).status).toBe(200);
  }
  const alice = await logIn(late, "alice");
  const key = Buffer.from("large/0").toString("base64");
  await late.injectFaults({ links: { "*": { receive: { delayMs: LATE_MS } } } });

  const perm = { permType: "READ", key };
  await send(leader, "auth/role/grant", { name: "reader", perm }, root);
  const responses = await Promise.all([
    send(late, "kv/range", { key, keys_only: true, serializable: true }, alice).then((response) =>
      response.text(),
    ),
    send(late, "watch", { create_request: { key } }, alice).then(firstMessage),
  ]);
  await late.endFaults();

  expect(responses[0]).toContain(`"count":"1"`);
  expect(responses[1]).toMatch(/"created":true(?!.*"canceled":true)/);
});

test("a new member gives nobody a snapshot before it knows the users", async () => {
  const [node] = cluster().others(cluster().node("n1"));
  if (node === undefined) throw new Error("there are no others");
  await node.kill();
  await node.wipe();
  await node.start();

  const responses: string[] = [];
  await eventually(
    async () => {
      const response = await anonymous(node, "maintenance/snapshot");
      responses.push(response.slice(0, 200));
      return REJECTED.test(response);
    },
    { within: KNOWS_WITHIN_MS, what: `${node.id} rejects strangers` },
  );

  expect(responses.filter((response) => response.includes("blob"))).toEqual([]);
});
