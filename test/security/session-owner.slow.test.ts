import { randomBytes } from "node:crypto";
import { on } from "node:events";
import { loadPackageDefinition } from "@grpc/grpc-js";
import { connect, type Holdfast, NodeAccess } from "@holdfast/client";
import {
  CLIENT_DEFINITION,
  type SessionClient,
  type SessionReply__Output,
} from "@holdfast/protocol";
import { decodeResults, encodeBatch, type Operation } from "@holdfast/protocol/commands";
import { afterAll, beforeAll, expect, onTestFinished, test } from "vitest";
import { sharedCluster } from "../support/shared-cluster.ts";

const cluster = sharedCluster({ nodes: 1 });
const address = (): string => cluster().endpoints[0] ?? "";
const password = "secret";
/** Has opened its session before authentication was turned on. */
let early: Holdfast;

async function auth(path: string, request: object): Promise<{ readonly token: string }> {
  const body = JSON.stringify(request);
  const response = await fetch(`http://${address()}/v3/auth/${path}`, { method: "POST", body });
  expect(response.status).toBe(200);
  return (await response.json()) as { readonly token: string };
}

beforeAll(async () => {
  early = await connect(address(), { user: "alice", password });
  await early.put("alice/early", "1");
  for (const name of ["root", "alice", "bob"]) {
    await auth("user/add", { name, password });
    await auth("role/add", { name });
    const perm = { permType: "READWRITE", key: btoa(`${name}/`), range_end: btoa(`${name}0`) };
    await auth("role/grant", { name, perm });
    await auth("user/grant", { user: name, role: name });
  }
  await auth("enable", {});
});
afterAll(() => early?.close());

/**
 * Starts a stream of a user. The returned function sends one operation, and returns its result or
 * the error code.
 */
async function streamOf(user: string, session: Uint8Array) {
  const { holdfast } = loadPackageDefinition(CLIENT_DEFINITION) as unknown as {
    holdfast: { v1: { Session: new (...to: ReturnType<NodeAccess["to"]>) => SessionClient } };
  };
  const client = new holdfast.v1.Session(...new NodeAccess({ user, password }).to(address()));
  const call = client.Open();
  const replies = on(call, "data");
  onTestFinished(() => {
    call.cancel();
    client.close();
  });
  call.write({ start: { protocol: 1, session_id: session } });
  await replies.next();
  return async (firstSequence: number, operation: Operation) => {
    const batch = { session, firstSequence, ackedBelow: 1, operations: [operation] };
    call.write({ request: { commands: encodeBatch(batch) } });
    const [{ results, failure }] = (await replies.next()).value as [SessionReply__Output];
    return results ? decodeResults(results.results)[0] : failure?.code;
  };
}

function put(key: string): Operation {
  const options = { lease: 0n, prevKv: true, ignoreValue: false, ignoreLease: false };
  return { kind: "put", key: Buffer.from(key), value: Buffer.from("private"), ...options };
}

test("another user neither reads the results of a session nor uses up its sequence numbers", async () => {
  const session = randomBytes(16);
  const [alice, bob] = [await streamOf("alice", session), await streamOf("bob", session)];
  await alice(1, { kind: "session-open" });
  await alice(2, put("alice/k"));
  await alice(3, put("alice/k"));

  expect(await bob(3, put("bob/x"))).toBe("PERMISSION_DENIED");
  expect(await bob(4, put("bob/x"))).toBe("PERMISSION_DENIED");
  expect(await bob(1, { kind: "session-open" })).toBe("PERMISSION_DENIED");

  expect(await alice(4, put("alice/new"))).toMatchObject({ kind: "put" });
  expect(await early.get("alice/new")).toBeDefined();
});

test("another user does not get the result of a batch that is in flight", async () => {
  const session = randomBytes(16);
  const [alice, bob] = [await streamOf("alice", session), await streamOf("bob", session)];
  await alice(1, { kind: "session-open" });

  for (let sequence = 2; sequence < 30; sequence++) {
    const responses = await Promise.all([
      alice(sequence, put("alice/k")),
      bob(sequence, put("bob/x")),
    ]);

    expect(responses[0]).not.toBe("PERMISSION_DENIED");
    expect(["PERMISSION_DENIED", "OVERLOADED"]).toContain(responses[1]);
  }
});

test("a session from before authentication was turned on continues", async () => {
  await early.put("alice/early", "2");

  expect((await early.get("alice/early"))?.version).toBe(2);
});

test("a client whose next token names another user continues in a new session", async () => {
  let name = "alice";
  const token = async () => (await auth("authenticate", { name, password })).token;
  await using store = await connect(address(), { token });
  await store.put("alice/token", "1");

  name = "bob";
  await cluster().nodes[0]?.kill();
  await cluster().nodes[0]?.start();
  await store.get("bob/token", { timeoutMs: 20_000 });
  await store.put("bob/token", "1");

  expect((await store.get("bob/token"))?.version).toBe(1);
});
