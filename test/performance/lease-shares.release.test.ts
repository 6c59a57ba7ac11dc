import type { Holdfast } from "@holdfast/client";
import { startCluster } from "@holdfast/testkit";
import { expect, test } from "vitest";
import { holdfast } from "../support/run-command.ts";
import { MemoryGroup } from "./memory-group.ts";

const MIB = 1024 * 1024;
const LONG = { timeout: 300_000 };

async function leak(store: Pick<Holdfast, "lease">, count: number): Promise<void> {
  const grant = async () => (await store.lease({ ttlSeconds: 3_600 })).abandon();
  for (let done = 0; done < count; done += 500)
    await Promise.all(Array.from({ length: 500 }, grant));
}

test(
  "empty keyspaces leave their leases to a busy one, even with a member down",
  LONG,
  async () => {
    await using cluster = await startCluster({ limits: { memoryBytes: 512 * MIB } });
    await using store = await cluster.connect({ callTimeoutMs: 60_000 });
    await leak(store, 50_000);

    for (const name of ["a", "b"]) await store.keyspaces.create(name);

    await leak(store, 500);
    await cluster.node("n3").kill();
    await leak(store, 45_000);
    await leak(store.keyspace("a"), 5_000);
  },
);

test("a user who leaks leases blocks nobody else, and is named", LONG, async () => {
  await using cluster = await startCluster({ nodes: 1, limits: { memoryBytes: 256 * MIB } });
  const run = (line: string) => holdfast([...line.split(" "), `--endpoints=${cluster.endpoints}`]);
  const users = ["user add root:secret", "user grant-role root root", "user add app:secret"];
  for (const line of [...users, "auth enable"]) expect(await run(line)).toMatchObject({ code: 0 });
  await using app = await cluster.connect({ user: "app", password: "secret" });
  await using root = await cluster.connect({ user: "root", password: "secret" });

  const error = await leak(app, 30_000).catch((error: unknown) => error);

  await leak(root, 500);
  await root.withLock("cleanup", () => root.put("k", "", { ttlSeconds: 60 }));
  expect(error).toMatchObject({ code: "OVERLOADED", message: expect.stringContaining('"app"') });
  const { findings } = JSON.parse((await run("doctor --json --user=root:secret")).stdout);
  const finding = findings.find(({ code }: { code: string }) => code === "limit-user-leases");
  expect(JSON.stringify(finding)).toContain('\\"app\\"');
  // Only root learns the name.
  const [status] = JSON.parse((await run("status -o json --user=app:secret")).stdout);
  const limit = status.holdfast.limits.find(
    ({ limit }: { limit: string }) => limit === "user-leases",
  );
  expect(limit.share).toBeGreaterThanOrEqual(1);
  expect(limit.user).toBeFalsy();
});

test(
  "a node with 256 MiB survives simultaneous large deletes and lease leaks in all keyspaces",
  LONG,
  async (context) => {
    if (!MemoryGroup.isAvailable) context.skip("needs cgroups: run as root on Linux");
    using container = new MemoryGroup(256 * MIB);
    await using cluster = await startCluster({
      hosts: [container.prefix, [], []].map((enter) => ({ ip: "127.0.0.1", enter })),
    });
    await using store = await cluster.connect({ callTimeoutMs: 120_000 });
    const names = Array.from({ length: 11 }, (_, at) => `tenant-${at}`);
    for (const name of names) await store.keyspaces.create(name);
    const tenants = names.map((name) => store.keyspace(name));
    for (const tenant of tenants) {
      for (let part = 0; part < 24; part++)
        await Promise.all(
          Array.from({ length: 1_000 }, (_, at) => tenant.put(`${part}/${at}`, "")),
        );
    }

    const leaks = await Promise.allSettled(tenants.map((tenant) => leak(tenant, 26_000)));
    const deletes = await Promise.all(tenants.map((tenant) => tenant.delete({ all: true })));

    expect(leaks).toMatchObject(names.map(() => ({ reason: { code: "OVERLOADED" } })));
    expect(deletes).toMatchObject(names.map(() => ({ deleted: 24_000 })));
    await store.lease({ ttlSeconds: 60 });
    // A linearizable read shows that the small node has applied the delete too.
    for (const name of names) {
      const read = {
        method: "POST",
        headers: { "holdfast-keyspace": name },
        body: '{"key":"aw=="}',
      };
      const url = `http://${cluster.node("n1").client}/v3/kv/range`;
      await expect.poll(async () => (await fetch(url, read)).status, { timeout: 60_000 }).toBe(200);
    }
    expect(cluster.node("n1").isRunning).toBe(true);
  },
);
