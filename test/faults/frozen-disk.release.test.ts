import { join } from "node:path";
import { EtcdEndpoint } from "@holdfast/client";
import { startCluster, temporaryDirectory } from "@holdfast/testkit";
import { expect, test } from "vitest";
import { requireTool } from "../support/require-tool.ts";
import { holdfast } from "../support/run-command.ts";
import { SmallDisk } from "./small-disk.ts";

/** More WALs than libuv has threads. */
const KEYSPACES = ["a", "b", "c", "d", "e", "f"];
/** Below the 5 s that a health check waits for a read on a node that is not degraded. */
const PROBE_MS = 3_000;
const SOON = { timeout: 30_000, interval: 250 };

test("a node with a frozen disk responds to probes, and is named as the root cause", {
  timeout: 180_000,
}, async (context) => {
  requireTool("loop", context);
  await using directory = await temporaryDirectory();
  await using disk = await SmallDisk.mountImage(join(directory.path, "n2"), 4 * 1024 ** 3);
  await using cluster = await startCluster({ directory: directory.path });
  await using store = await cluster.connect({ callTimeoutMs: 30_000 });
  for (const name of KEYSPACES) await store.keyspaces.create(name);
  const stores = [store, ...KEYSPACES.map((name) => store.keyspace(name))];
  const writeAll = () => Promise.all(stores.map((one) => one.put("key", "value")));
  const get = async (path: string, node = "n2"): Promise<string> => {
    const signal = AbortSignal.timeout(PROBE_MS);
    const response = await fetch(`http://${cluster.node(node).client}${path}`, { signal });
    return `${response.status} ${await response.text()}`;
  };
  const run = async (...args: string[]) =>
    (await holdfast([...args, "--endpoints", cluster.endpoints.join()])).stdout;
  await writeAll();

  {
    using _frozen = disk.freeze();
    await writeAll();
    for (const node of ["n1", "n2", "n3"])
      await expect
        .poll(() => get("/metrics", node), SOON)
        .toContain('holdfast_member_degraded{member="n2",cause="disk"} 1');

    await expect
      .poll(() => store.resilience.nodes, SOON)
      .toContainEqual(
        expect.objectContaining({ address: cluster.node("n2").client, breaker: "open" }),
      );
    expect(await get("/livez")).toBe("200 ok\n");
    expect(await get("/readyz")).toMatch(/^503 .*\[!\]n2 .*\(disk\).*WAL/s);
    expect(await get("/health")).toMatch(/^503 /);
    expect(await get("/console/node")).toMatch(/^200 /);
    using node = new EtcdEndpoint(cluster.node("n2").client);
    expect(await node.status({ timeoutMs: PROBE_MS })).toMatchObject({ kind: "up" });
    expect(await run("status")).toMatch(/^DEGRADED: .*;.*\bn2\b/);
    const { findings } = JSON.parse(await run("doctor", "--json")) as { findings: object[] };
    expect(
      findings.filter(
        (one) => /n2/.test(JSON.stringify(one)) && !/open-files/.test(JSON.stringify(one)),
      ),
    ).toMatchObject([{ code: "slow-disk" }]);
  }

  // The mark outlasts the fault, and must not keep the node out of service.
  await expect.poll(() => get("/readyz"), SOON).toMatch(/^200 \[!\]n2 /);
  expect(await get("/readyz?include=degraded")).toMatch(/^503 .*degraded failed: n2/s);
  // The detector needs new fsyncs to see the recovery.
  await expect
    .poll(() => writeAll().then(() => get("/readyz?include=degraded")), SOON)
    .toBe("200 ok\n");
});
