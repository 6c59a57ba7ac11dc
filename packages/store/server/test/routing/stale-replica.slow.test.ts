import { readFile } from "node:fs/promises";
import { join } from "node:path";
import { eventually } from "@holdfast/testkit";
import { expect, onTestFinished, test } from "vitest";
import { bytes } from "../open-edge.ts";
import { choose, clientAt, startFourNodes } from "./four-nodes.ts";

const cluster = await startFourNodes(async (directory) => ({
  raft: { electionTimeoutMs: 1_000 },
  audit: { file: join(directory, "audit.log") },
}));
await cluster.create("shop");

async function tokenFor(address: string, keyspace: string, name: string): Promise<string> {
  const anonymous = clientAt(address, choose(keyspace));
  return (await anonymous.call("Auth/Authenticate", { name, password: "secret" })).token;
}

async function logIn(address: string, keyspace: string, name: string) {
  return clientAt(address, { ...choose(keyspace), token: await tokenFor(address, keyspace, name) });
}

// A keyspace can enable authentication only after `default`.
test.each(["default", "shop"])(
  "a node with a hung disk forwards the calls, and keeps the streams, of %s, with authentication",
  async (keyspace) => {
    const [sick = "", healthy = ""] = cluster.config.nodes.map(({ client }) => client);
    const router = cluster.nodes[0]?.node.router;
    const asRoot = keyspace !== "default" && { token: await tokenFor(healthy, "default", "root") };
    const admin = clientAt(healthy, { ...choose(keyspace), ...asRoot });
    await eventually(() => router?.local(keyspace, "quorum"), { within: 60_000 });
    for (const name of ["root", "guest"])
      await admin.call("Auth/UserAdd", { name, password: "secret" });
    await admin.call("Auth/UserGrantRole", { user: "root", role: "root" });
    await admin.call("Auth/AuthEnable");
    const [client, other] = [
      await logIn(sick, keyspace, "root"),
      await logIn(healthy, keyspace, "root"),
    ];
    const { header } = await client.put("key", "before");
    const watch = client.open("Watch/Watch", {
      create_request: { key: bytes("key"), prev_kv: true },
    });
    await watch.next();
    const { ID } = await client.call("Lease/LeaseGrant", { TTL: 600 });
    const keepAlive = client.open("Lease/LeaseKeepAlive", { ID });
    await keepAlive.next();
    const held = await other.call("Lock/Lock", { name: bytes("lock") });
    const waiting = client.call("Lock/Lock", { name: bytes("lock"), lease: ID });
    const claims = { key: bytes("lock/"), range_end: bytes("lock0") };
    await eventually(async () => (await client.call("KV/Range", claims)).kvs.length === 2);

    const token = await tokenFor(healthy, "default", "root");
    const inject = (faults: object) =>
      fetch(`http://${sick}/faults`, {
        method: "PUT",
        body: JSON.stringify(faults),
        headers: { authorization: token },
      });
    expect((await inject({ disk: { stalled: true } })).status).toBe(200);
    onTestFinished(async () => void (await inject({})));
    await eventually(
      async () => {
        await other.put("other");
        return router?.local(keyspace, "quorum") === undefined;
      },
      { within: 30_000 },
    );
    await other.put("key", "during");

    const [{ kv, prev_kv }] = (await watch.next()).events;
    expect([String(prev_kv.value), String(kv.value)]).toEqual(["before", "during"]);
    const resumed = await client.watch("key", Number(header.revision) + 1);
    expect(String((await resumed.next()).events[0].kv.value)).toBe("during");
    await client.put("key", "forwarded");
    const read = async (serializable: boolean) =>
      (await client.call("KV/Range", { key: bytes("key"), serializable })).kvs[0].version;
    expect([await read(false), await read(true)]).toEqual(["3", "3"]);
    const { revision } = await client.call("OwnKV/Txn", {
      success: [{ add: { key: bytes("sum"), amount: 1 } }],
    });
    expect(router?.usable(keyspace)?.services.calls.floor.revision).toBe(Number(revision));
    keepAlive.stream.write({ ID });
    expect((await keepAlive.next()).TTL).toBe("600");
    await other.call("Lock/Unlock", { key: held.key });
    expect(String((await waiting).key)).toBe(`lock/${BigInt(ID).toString(16)}`);
    await expect(clientAt(sick, choose(keyspace)).get("key")).rejects.toThrow("user name is empty");
    await expect((await logIn(sick, keyspace, "guest")).get("key")).rejects.toThrow(
      "permission denied",
    );
    const fresh = await logIn(sick, keyspace, "root");
    expect((await fresh.call("KV/Range", { key: bytes("key"), serializable: true })).count).toBe(
      "1",
    );
    expect((await fresh.call("Maintenance/Status")).version).toBeDefined();
    await other.call("Auth/UserChangePassword", { name: "guest", password: "secret" });
    await eventually(() => router?.local(keyspace, "stream") === undefined);
    const guest = await logIn(sick, keyspace, "guest");
    const renewed = guest.open(
      "Lease/LeaseKeepAlive",
      await guest.call("Lease/LeaseGrant", { TTL: 600 }),
    );
    expect((await renewed.next()).TTL).toBe("600");
    const intruder = clientAt(sick, { ...choose(keyspace), token: "invalid" });
    await expect(intruder.get("audited")).rejects.toThrow("invalid auth token");
    const audit = () => readFile(join(cluster.directory, "audit.log"), "utf8");
    await expect
      .poll(audit)
      .toMatch(new RegExp(`(audited[^]*){${keyspace === "default" ? 1 : 2}}`));
    expect(await audit()).not.toContain("MemberList");
    // A verdict that arrived during the next case would forward its watch from the start.
    await eventually(() => cluster.nodes[0]?.node.outliers.own?.cause === "disk");
    await eventually(() => router?.local("default", "quorum") === undefined);
  },
);

test("a node that stops sends the progress of the watches that it forwards", async () => {
  const client = await logIn(cluster.forwarder, "shop", "root");
  const watch = await client.watch("quiet");
  const { header } = await client.put("other");

  void cluster.nodes[3]?.stop();

  expect(await watch.next()).toMatchObject({ header: { revision: header.revision }, events: [] });
});
