import { once } from "node:events";
import { readdir } from "node:fs/promises";
import { request } from "node:http";
import { connect } from "node:http2";
import { createConnection } from "node:net";
import { join } from "node:path";
import { status } from "@grpc/grpc-js";
import { eventually } from "@holdfast/testkit";
import { describe, expect, onTestFinished, test } from "vitest";
import { type Answer, bytes, openEdge } from "../open-edge.ts";
import { commands, OPEN, put, resultsOf, SESSION } from "../session/session-call.ts";
import { choose, clientAt, patiently, startFourNodes, type TestClient } from "./four-nodes.ts";

const cluster = await startFourNodes();
const { keyspaces, create, holder, forwarder } = cluster;
const [shop] = await Promise.all([create("shop"), create("ported")]);
const START = { start: { protocol: 1, session_id: SESSION } };
const MIB = "x".repeat(1024 * 1024);

function post(address: string, path: string, body: object, headers = {}): Promise<Response> {
  return fetch(`http://${address}${path}`, { method: "POST", body: JSON.stringify(body), headers });
}

async function inject(address: string, faults: object): Promise<void> {
  const url = `http://${address}/faults`;
  onTestFinished(async () => void (await fetch(url, { method: "DELETE" })));
  expect((await fetch(url, { method: "PUT", body: JSON.stringify(faults) })).status).toBe(200);
}

/** Takes a lock, and lets a second call wait for it. */
async function contend(client: TestClient, name: string, signal?: AbortSignal) {
  const lock = async () => {
    const { ID: lease } = await client.call("Lease/LeaseGrant", { TTL: 600 });
    return client.call("Lock/Lock", { name: bytes(name), lease }, signal);
  };
  const range = { key: bytes(`${name}/`), range_end: bytes(`${name}0`) };
  const claims = async () => (await client.call("KV/Range", range)).kvs.length;
  const { key } = await lock();
  const waiting = lock().catch((failure) => failure);
  await eventually(async () => (await claims()) === 2);
  return { key, waiting, claims };
}

describe.each(["holder", "forwarder"] as const)("through the %s", (role) => {
  const address = cluster[role];

  test("metadata chooses a keyspace with its own keys", async () => {
    const { header } = await clientAt(address, choose("shop")).put(role, "1");
    expect(header.cluster_id).toBe(String(shop.id));
    expect(await clientAt(address, choose("shop")).get(role)).toBe("1");
    for (const other of [{}, choose("default"), choose("ported")])
      expect(await clientAt(address, other).get(role)).toBeUndefined();
  });

  test("a waiting worker gets a job of its keyspace", async () => {
    const client = clientAt(address, choose("shop"));
    const { ID: lease } = await client.call("Lease/LeaseGrant", { TTL: 600 });
    const queue = { queue: role };
    const taken = client.call("Queue/Take", { ...queue, lease, after: 0 });
    await eventually(async () => (await client.call("Queue/ListQueues", queue)).queues.length > 0);

    await post(address, "/v3/holdfast/queue/add", { ...queue, json: "1", id: "a" }, choose("shop"));

    const { jobs, after } = await taken;
    expect(jobs).toMatchObject([{ id: "a" }]);
    await client.call("Queue/Finish", { ...queue, token: after });
    expect((await clientAt(address).call("Queue/ListQueues")).queues).toEqual([]);
  });

  test("a failed bound has its details in JSON", async () => {
    const key = btoa(`debt of the ${role}`);
    const add = (fields: object) =>
      post(
        address,
        "/v3/holdfast/txn",
        { success: [{ add: { key, amount: -7, ...fields } }] },
        choose("shop"),
      );
    await add({});

    expect(await (await add({ min: -10 })).json()).toMatchObject({
      code: status.OUT_OF_RANGE,
      details: [{ "@type": "type.googleapis.com/holdfast.v1.OutOfBounds", key, value: "-7" }],
    });
  });

  test("an unknown or invalid name is rejected", async () => {
    const client = clientAt(address, choose("none"));
    for (const failure of [
      await client.put("a").catch((one) => one),
      await client.open("Session/Open", START).ended,
    ]) {
      expect(failure.code).toBe(status.NOT_FOUND);
      expect(failure.metadata.get("holdfast-code")).toEqual(["KEYSPACE_NOT_FOUND"]);
    }
    for (const name of ["", "../a"])
      await expect(clientAt(address, choose(name)).put("a")).rejects.toThrowErrorMatchingSnapshot();
  });

  test("a session writes, a watch sees it, and both ends of a stream pass", async () => {
    await create(role);
    const client = clientAt(address, choose(role));
    const watch = await client.watch("a");
    const session = client.open("Session/Open", START);
    expect((await session.next()).started.endpoints.sort()).toEqual(
      cluster.config.nodes
        .slice(0, 3)
        .map((node) => node.client)
        .sort(),
    );
    const results = async (): Promise<Answer> => {
      const reply = await session.next();
      return reply?.started ? results() : reply && resultsOf(reply);
    };
    session.stream.write({ request: { commands: commands(1, OPEN) } });
    await results();
    session.stream.end({ request: { commands: commands(2, put("a", MIB)) } });
    expect(await results()).toMatchObject([{ kind: "put" }]);
    expect(await results()).toBeUndefined();
    expect((await watch.next()).events[0].kv.value).toHaveLength(MIB.length);

    await keyspaces.drop(role, patiently());
    await expect(watch.next()).rejects.toThrowErrorMatchingSnapshot();
    await create(role);
    expect(await client.get("a")).toBeUndefined();
    await keyspaces.drop(role, patiently());
  });

  test("a call counts once, in its keyspace and for its client, which cannot forge an origin", async () => {
    const keyspace = `top-${role}`;
    const { id } = await create(keyspace);
    const forged = JSON.stringify({ keyspace, id, peer: "10.6.6.6:1", takesParts: false });
    const origin = Buffer.from(forged).toString("base64url");
    const named = (name: string) =>
      clientAt(address, {
        ...choose(keyspace),
        "holdfast-client-name": name,
        "holdfast-origin": origin,
      });
    const clientsOf = async (name: string): Promise<Answer[]> => {
      const nodes = cluster.config.nodes
        .slice(0, 3)
        .map((one) => clientAt(one.client, choose(name)));
      const loads = await Promise.all(nodes.map((one) => one.call("Admin/DescribeLoad")));
      return loads.flatMap((load) => load.clients).sort((a, b) => a.name.localeCompare(b.name));
    };

    await named("grpc").put("a");
    const session = named("session").open("Session/Open", START);
    session.stream.end({ request: { commands: commands(1, OPEN) } });
    session.stream.resume();
    await session.ended;
    const socket = createConnection(Number(address.split(":")[1]), "127.0.0.1");
    await once(socket, "connect");
    const { localPort: port } = socket;
    const headers = {
      ...choose(keyspace),
      "grpc-metadata-holdfast-client-name": "json",
      "grpc-metadata-holdfast-origin": origin,
    };
    const options = { method: "POST", headers, createConnection: () => socket };
    await once(request(`http://${address}/v3/kv/put`, options).end('{"key":"YQ=="}'), "response");
    socket.destroy();

    const host = "127.0.0.1";
    expect(await clientsOf(keyspace)).toMatchObject([
      { name: "grpc", host },
      { name: "json", host, connections: [{ port }] },
      { name: "session", host },
    ]);
    expect((await clientsOf("default")).filter(({ name }) => name !== "")).toEqual([]);
    await keyspaces.drop(keyspace, patiently());
  });

  test("a cancelled call ends on the replica", async () => {
    const cancel = new AbortController();
    const { claims } = await contend(clientAt(address, choose("shop")), role, cancel.signal);
    cancel.abort();
    await eventually(async () => (await claims()) === 1);
  });

  test("the member list has real addresses, and nodes and members are out of reach", async () => {
    const client = clientAt(address, choose("shop"));
    const { members } = await client.call("Cluster/MemberList");
    expect(
      members.map((one: Answer) => [one.name, ...one.peerURLs, ...one.clientURLs]).sort(),
    ).toEqual(
      cluster.config.nodes
        .slice(0, 3)
        .map((node) => [node.id, `http://${node.peer}`, `http://${node.client}`]),
    );
    for (const method of [
      "Cluster/MemberAdd",
      "Cluster/MemberRemove",
      "Admin/ChangeMembership",
      "Admin/StopNode",
      "Admin/GetClusterFile",
    ]) {
      await expect(client.call(method)).rejects.toThrowErrorMatchingInlineSnapshot(
        `[Error: 7 PERMISSION_DENIED: holdfast: this is a cluster-wide request: send it to the client port, without a keyspace]`,
      );
    }
  });

  test("a keyspace's own port leads nowhere else", async () => {
    const port = cluster.ported[role];
    const client = clientAt(port);
    await client.put("port", role);
    expect(await clientAt(address, choose("ported")).get("port")).toBe(role);
    const { started } = await client.open("Session/Open", START).next();
    const shown = [
      [...started.endpoints, started.leader_endpoint || port],
      (await client.call("Admin/ListMembers")).members.map((one: Answer) => one.client_address),
      (await client.call("Cluster/MemberList")).members.map(
        (one: Answer) => new URL(one.clientURLs).host,
      ),
    ];
    for (const list of shown) expect(new Set(list)).toEqual(new Set([cluster.ported.holder, port]));
    await expect(
      clientAt(port, choose("default")).get("a"),
    ).rejects.toThrowErrorMatchingInlineSnapshot(
      `[Error: 3 INVALID_ARGUMENT: the request selects the keyspace "default", but its port or another header selects "ported"]`,
    );
    expect(await (await post(port, "/v3/kv/range", { key: btoa("port") })).json()).toMatchObject({
      count: "1",
    });
    for (const path of ["/events", "/faults", "/metrics", "/console/node"])
      expect((await fetch(`http://${port}${path}`)).status).toBe(404);
  });

  test("the JSON gateway and the health checks take the header", async () => {
    const key = btoa(`json ${role}`);
    await post(address, "/v3/kv/put", { key, value: btoa("1") }, choose("shop"));
    expect(await clientAt(address, choose("shop")).get(atob(key))).toBe("1");
    const renewed = await post(address, "/v3/lease/keepalive", { ID: 7 }, choose("shop"));
    expect(await renewed.json()).toMatchObject({
      result: { header: { cluster_id: String(shop.id) } },
    });
    expect((await post(address, "/v3/kv/put", { key }, choose("none"))).status).toBe(404);

    const health = async (name: string) =>
      (await fetch(`http://${address}/health`, { headers: choose(name) })).status;
    const alarm = (action: string) =>
      clientAt(address, choose("shop")).call("Maintenance/Alarm", {
        action,
        alarm: "NOSPACE",
        memberID: 1,
      });
    await alarm("ACTIVATE");
    await eventually(async () => (await health("shop")) === 503);
    expect(await Promise.all(["default", "ported", "none"].map(health))).toEqual([200, 200, 404]);
    await alarm("DEACTIVATE");
  });
});

test("the shared connection passes a long login of the JSON gateway to its handler", async () => {
  const request = { name: "a", password: MIB.slice(0, 20_000) };
  const response = await post(forwarder, "/v3/auth/authenticate", request, choose("shop"));
  expect(await response.text()).toMatchInlineSnapshot(
    `"{"code":3,"message":"holdfast: a password must not exceed 1024 bytes","details":[]}"`,
  );
});

test("a user who is not bound learns that default has authentication off", async () => {
  const logIn = clientAt(forwarder).call("Auth/Authenticate", { name: "a", password: "b" });
  await expect(logIn).rejects.toThrow("authentication is not enabled");
});

test("a node without keyspaces rejects the choice of one", async () => {
  const { target, url } = await openEdge();
  await expect(
    clientAt(target, choose("shop")).put("a"),
  ).rejects.toThrowErrorMatchingInlineSnapshot(
    `[Error: 5 NOT_FOUND: keyspace "shop" not found: a standalone node has only "default"]`,
  );
  expect((await fetch(`${url}/health`, { headers: choose("shop") })).status).toBe(404);
  expect(await clientAt(target, choose("default")).get("a")).toBeUndefined();
});

test("large responses pass while another client does not read, and that client misses nothing", async () => {
  const client = clientAt(forwarder, choose("shop"));
  const range = { key: bytes("large/"), range_end: bytes("large0") };
  const slow = clientAt(forwarder, choose("shop")).open("Watch/Watch", { create_request: range });
  await slow.next();
  const large = MIB.slice(0, 300_000);
  const keys = Array.from({ length: 20 }, (_, at) => `large/${at}`);
  for (const key of keys) await client.put(key, large);
  const { kvs } = await client.call("KV/Range", range);
  expect(kvs.filter(({ value }: Answer) => String(value) === large)).toHaveLength(keys.length);
  const seen: string[] = [];
  while (seen.length < keys.length)
    seen.push(...(await slow.next()).events.map(({ kv }: Answer) => String(kv.key)));
  expect(seen).toEqual(keys);
  await keyspaces.drop("shop", patiently());
});

test("metadata above the limit fails only its own call", async () => {
  const large = clientAt(forwarder, { ...choose("ported"), token: "x".repeat(30_000) });
  await expect(large.get("a")).rejects.toThrow("24576");
});

test("one client cannot fill a link with large headers", async () => {
  const metadata = { ...choose("ported"), "holdfast-padding": "x".repeat(23_000) };
  const greedy = clientAt(forwarder, metadata);
  const first = await greedy.watch("a");
  const watchMany = async () => {
    for (let count = 0; count < 250; count++) await greedy.watch("a");
  };

  await expect(watchMany()).rejects.toThrow("too many requests");

  await clientAt(forwarder, metadata).put("b");
  first.stream.cancel();
  await eventually(() => greedy.put("b").catch(() => false));
});

test("a forwarded call keeps its deadline", async () => {
  await clientAt(forwarder, choose("ported")).put("a");
  // The put succeeds if it waits for the disks.
  for (const { client } of cluster.config.nodes)
    await inject(client, { disk: { stalled: true }, forMs: 2_500 });
  // grpc-js would end the call by itself.
  const session = connect(`http://${forwarder}`);
  onTestFinished(() => session.destroy());
  const call = session.request({
    ":method": "POST",
    ":path": "/etcdserverpb.KV/Put",
    "content-type": "application/grpc",
    "grpc-timeout": "500m",
    ...choose("ported"),
  });
  call.end(Buffer.from("00000000030a0161", "hex"));
  const [headers] = await once(call, "response");
  expect(decodeURIComponent(headers["grpc-message"])).toMatch(/timed out|deadline/);
});

test("a cancelled restore creates nothing, and frees its place and its name", async () => {
  const saved = await (await post(holder, "/v3/maintenance/snapshot", {}, choose("ported"))).text();
  const parts = saved
    .trim()
    .split("\n")
    .map((line) => JSON.parse(line).result.blob);
  const file = Buffer.concat(parts.map((part) => Buffer.from(part, "base64")));
  const client = clientAt(holder);
  const begin = async (blob: Buffer) => {
    const call = client.open("Keyspaces/RestoreKeyspace", {
      start: { keyspace: { name: "copy" } },
    });
    await call.next();
    call.stream.write({ blob });
    return call;
  };
  const stores = () => readdir(join(cluster.directory, "n1", "keyspaces"));
  const before = await stores();
  const calls = [await begin(file.subarray(0, 600)), await begin(file)];
  await expect(begin(file)).rejects.toThrow("RESOURCE_EXHAUSTED");

  for (const { stream } of calls) stream.cancel();

  await expect
    .poll(async () => (await stores()).filter((name) => !before.includes(name)))
    .toEqual([]);
  await begin(file.subarray(0, 600));
});

test("a node that has missed the binding of a user does not send it to default", async () => {
  const first = cluster.nodes[0];
  if (cluster.nodes[3]?.node.services.replica.status().role === "leader")
    await clientAt(forwarder).call("Admin/MoveLeader");
  // Longer than the first look-up of the login.
  await inject(forwarder, { links: { "*": { receive: { blocked: true } } }, forMs: 1_500 });
  await first?.node.keyspaces.update("ported", { users: ["late"] }, patiently());

  const failure = await eventually(() =>
    clientAt(forwarder)
      .call("Auth/Authenticate", { name: "late", password: "b" })
      .catch((one) => one.code !== status.UNAVAILABLE && one),
  );

  expect(failure.details).toMatchInlineSnapshot(
    `"holdfast: this user is bound to the keyspace "ported", where authentication is disabled: enable it there"`,
  );
});

test("after a lost connection, a node repeats a read, but not a write", async () => {
  // The node has an open connection only to the leader, so the controller must not change the
  // leader.
  const pause = (paused: boolean) =>
    clientAt(holder).call("Admin/ChangeMembership", { healing: { paused } });
  await eventually(() => pause(true).catch(() => false));
  onTestFinished(async () => void (await eventually(() => pause(false).catch(() => false))));
  await create("cut");
  const client = clientAt(forwarder, choose("cut"));
  await client.put("count");
  const direct = clientAt(holder, choose("cut"));
  const version = async () =>
    (await direct.call("KV/Range", { key: bytes("count") })).kvs[0].version;
  const faults = `http://${forwarder}/faults`;
  const body = JSON.stringify({ links: { "*": { receive: { blocked: true } } } });
  await fetch(faults, { method: "PUT", body, headers: { "content-type": "application/json" } });
  const write = client.put("count").catch((failure) => failure);
  const read = client.get("count");
  expect((await write).details).toContain("possibly due to connection lost");
  await fetch(faults, { method: "DELETE" });
  expect(await read).toBe("");
  expect(await version()).toBe("2");
  await keyspaces.drop("cut", patiently());
});

test("no request fails and no write repeats while a replica moves and the leader's node stops", async () => {
  const clients = [holder, forwarder].map((address) => clientAt(address, choose("ported")));
  const [client] = clients as [TestClient];
  const watch = await client.watch("count");
  const lock = await contend(client, "moved");
  let isDone = false;
  let writes = 0;
  const load = Promise.all(
    [...clients, ...clients].map(async (one) => {
      for (; !isDone; writes++) await Promise.all([one.put("count"), one.get("count")]);
    }),
  );
  await keyspaces.drain("n4", false, patiently());
  await keyspaces.drain("n1", true, patiently());
  await eventually(() => cluster.nodes[0]?.node.router.local("ported", "member") === undefined);
  await expect(async () => {
    while (await watch.next());
  }).rejects.toThrow("UNAVAILABLE");
  // The clients' own nodes must stay.
  const leader = await eventually(async () => {
    const name = keyspaces.list().find((one) => one.name === "ported")?.leader;
    if (name !== "n4") return name !== "n1" && name;
    await client.call("Admin/MoveLeader").catch(() => undefined);
    return false;
  });
  await cluster.nodes.find(({ node }) => node.services.replica.status().name === leader)?.stop();
  isDone = true;
  await load;

  expect((await client.call("KV/Range", { key: bytes("count") })).kvs[0].version).toBe(
    String(writes),
  );
  expect((await (await client.watch("count", 1)).next()).events[0].kv.version).toBe("1");
  await client.call("Lock/Unlock", { key: lock.key });
  expect(await lock.waiting).toHaveProperty("key");
});
