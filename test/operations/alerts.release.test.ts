import { execFile } from "node:child_process";
import { readFile, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { Readable } from "node:stream";
import { fileURLToPath } from "node:url";
import { promisify } from "node:util";
import { EtcdEndpoint } from "@holdfast/client";
import { beforeAll, expect, test } from "vitest";
import { masked } from "../support/masked.ts";
import { requireTool } from "../support/require-tool.ts";
import { holdfast } from "../support/run-command.ts";
import { sharedCluster } from "../support/shared-cluster.ts";

const cluster = sharedCluster();
beforeAll(async () => {
  await using store = await cluster().connect({ callTimeoutMs: 60_000 });
  await store.keyspaces.create("shop");
});
const ALERTS = new URL("../../cluster-configs/monitoring/alerts.yaml", import.meta.url);
const CASES = fileURLToPath(new URL("./alert-cases.yaml", import.meta.url));
const DASHBOARD = new URL(
  "../../cluster-configs/monitoring/grafana/dashboards/holdfast.json",
  import.meta.url,
);
/** The names of the series in a query. */
const SERIES = /\b(etcd|grpc|holdfast|process|nodejs)_\w+(?=\{)/g;
/** Only clusters with TLS have this series. */
const ONLY_WITH_TLS = "holdfast_certificate_expiry_days";
/** `frozen-disk.release.test.ts` checks this series. */
const ONLY_WHILE_DEGRADED = "holdfast_member_degraded";

test("Prometheus raises each alert in the cases for it, and none for a healthy cluster", async (context) => {
  requireTool("promtool", context);

  const { stdout } = await promisify(execFile)("promtool", ["test", "rules", CASES]);

  expect(stdout).toContain("SUCCESS");
});

test.each([
  { who: "alerts", file: ALERTS, missing: [ONLY_WHILE_DEGRADED, ONLY_WITH_TLS] },
  { who: "dashboard", file: DASHBOARD, missing: [] },
])("the leader has all series that the $who read", async ({ file, missing }) => {
  const node = await cluster().leader();
  await node.status();
  const read = (await readFile(file, "utf8")).match(SERIES) ?? [];
  const lacking = async () => {
    const metrics = await (await fetch(`http://${node.client}/metrics`)).text();
    const series = new Set(metrics.match(/^\w+/gm));
    return read.filter((name) => !series.has(name));
  };

  expect(read.length).toBeGreaterThan(10);
  await expect.poll(lacking, { timeout: 60_000, interval: 250 }).toEqual(missing);
});

function run(...args: readonly string[]) {
  return holdfast([...args, "--endpoints", cluster().endpoints.join()], {
    cwd: cluster().directory,
  });
}

test("doctor names the keyspaces that a backup job of etcd leaves out", async () => {
  using node = new EtcdEndpoint(cluster().node("n1").client);
  const content = Readable.from(node.snapshot()).map(({ bytes }) => bytes);
  await writeFile(join(cluster().directory, "job.db"), content);
  const restore = await run(
    "backup",
    "restore-keyspace",
    "job.db",
    "--keyspace",
    "shop",
    "--replace",
  );
  expect(masked(restore.stderr)).toMatchInlineSnapshot(`
    "error USAGE: job.db contains only the keyspace default: use a backup of shop, or copy this data with --into shop
      next: run the command with --help to see its arguments and options"
  `);
  expect((await run("doctor", "--json")).stdout).toMatch(/"keyspace-no-backup"[^}]*shop/);

  await run("snapshot", "save", "all.db");

  expect((await run("doctor", "--json")).stdout).not.toContain("keyspace-no-backup");
});
