import { readFile } from "node:fs/promises";
import { eventually, type NodeProcess } from "@holdfast/testkit";
import { expect, test } from "vitest";
import { sharedCluster } from "../support/shared-cluster.ts";

const cluster = sharedCluster();
const DOCUMENT = new URL("../../docs/reference/metrics.md", import.meta.url);
/** Idle nodes probe their peers every 10 s. */
const MEASURED_WITHIN_MS = 15_000;
const POLL = { timeout: 60_000, interval: 250 };

/** The series and labels that etcd's alert rules and dashboard use (contrib/mixin). */
const USED_BY_ETCD_RULES = [
  /^etcd_server_has_leader$/,
  /^etcd_server_leader_changes_seen_total$/,
  /^etcd_server_proposals_failed_total$/,
  /^etcd_server_quota_backend_bytes$/,
  /^etcd_mvcc_db_total_size_in_bytes$/,
  /^etcd_mvcc_db_total_size_in_use_in_bytes$/,
  /^etcd_disk_wal_fsync_duration_seconds_bucket\{le="0.001"\}$/,
  /^etcd_disk_backend_commit_duration_seconds_bucket\{le="0.001"\}$/,
  /^etcd_network_peer_sent_failures_total\{To="[0-9a-f]+"\}$/,
  /^grpc_server_handled_total\{grpc_type="unary",.*grpc_code="OK"\}$/,
  /^grpc_server_started_total\{grpc_type="bidi_stream",grpc_service="etcdserverpb.Watch"/,
  /^grpc_server_handled_total\{grpc_type="bidi_stream",grpc_service="etcdserverpb.Watch"/,
  /^grpc_server_started_total\{grpc_type="bidi_stream",grpc_service="etcdserverpb.Lease"/,
  /^grpc_server_handled_total\{grpc_type="bidi_stream",grpc_service="etcdserverpb.Lease"/,
  /^process_resident_memory_bytes$/,
];
/** More of these series. They must be above 0, because the test has caused them. */
const USED_AND_NOT_ZERO = [
  /^grpc_server_started_total\{grpc_type="unary",grpc_service="etcdserverpb.Maintenance",grpc_method="Status"\}$/,
  /^grpc_server_handling_seconds_bucket\{grpc_type="unary",.*grpc_method="Status",le="\+Inf"\}$/,
  /^etcd_network_client_grpc_received_bytes_total$/,
  /^etcd_network_client_grpc_sent_bytes_total$/,
  /^etcd_network_peer_sent_bytes_total\{To="[0-9a-f]+"\}$/,
  /^etcd_network_peer_received_bytes_total\{From="[0-9a-f]+"\}$/,
  /^etcd_network_peer_round_trip_time_seconds_bucket\{le="\+Inf",To="[0-9a-f]+"\}$/,
];

test("each node has the series that etcd's alert rules and dashboard read", async () => {
  for (const node of cluster().nodes) {
    await node.status();
    let missing: readonly string[] = [];
    await eventually(
      async () => {
        missing = await missingOn(node);
        return missing.length === 0;
      },
      { within: MEASURED_WITHIN_MS, what: `all series of ${node.id}` },
    ).catch(() => undefined);
    expect(missing).toEqual([]);
  }
});

/** A healthy node without TLS has these series, but no samples of them. */
const ABSENT_SAMPLES: Readonly<Record<string, string>> = {
  holdfast_certificate_expiry_days: '{port="client"} 60',
  holdfast_member_degraded: '{member="n1",cause="disk"} 1',
  // Only a leader has samples of these.
  holdfast_queue_jobs: '{keyspace="default",queue="sms",state="dead"} 1',
  holdfast_queue_oldest_age_seconds: '{keyspace="default",queue="sms"} 1',
  holdfast_queue_workers: '{keyspace="default",queue="sms"} 1',
  holdfast_queue_paused: '{keyspace="default",queue="sms"} 1',
  holdfast_queue_events_total: '{keyspace="default",queue="sms",event="added"} 1',
  holdfast_job_events_total: '{keyspace="default",event="added"} 1',
};

test("docs/reference/metrics.md lists each series of a node, with its type and labels", async () => {
  const [node] = cluster().nodes;
  if (node === undefined) throw new Error("the cluster has no node");
  const series = async () => exposed(await (await fetch(`http://${node.client}/metrics`)).text());
  const page = await readFile(DOCUMENT, "utf8");
  const withoutKeyspaces = documented(page.slice(0, page.indexOf("## Keyspaces")));
  await using store = await cluster().connect({ callTimeoutMs: POLL.timeout });

  expect(await series()).toEqual(withoutKeyspaces);
  await store.keyspaces.create("brief");
  await expect.poll(series, POLL).toEqual(documented(page));
  await store.keyspaces.drop("brief");
  await expect.poll(series, POLL).toEqual(withoutKeyspaces);
});

test("the writes of a keyspace count for it and for its nodes", async () => {
  await using store = await cluster().connect({ callTimeoutMs: POLL.timeout });
  await store.keyspaces.create("shop", { quotaBytes: 1e9 });
  const total = async (series: string) => {
    const all = await Promise.all(cluster().nodes.map((node) => node.metrics()));
    return all.reduce((sum, metrics) => sum + (metrics.get(series) ?? Number.NaN), 0);
  };
  const ofShop = (name: string) =>
    expect.poll(() => total(`holdfast_keyspace_${name}{keyspace="shop"}`), POLL);

  const shop = store.keyspace("shop");
  await Promise.all(Array.from({ length: 50 }, (_, at) => shop.put(`k${at}`, "")));

  await ofShop("writes_total").toBeGreaterThanOrEqual(50);
  await ofShop("revision").toBe(3 * 51);
  await ofShop("quota_bytes").toBe(3e9);
  await ofShop("is_leader").toBe(1);
  await ofShop("missing_replicas").toBe(0);
  expect(await total('holdfast_operation_seconds_count{kind="write"}')).toBeGreaterThanOrEqual(50);
});

test("each node counts the puts, deletions and keys that it applies", async () => {
  await using store = await cluster().connect({ callTimeoutMs: POLL.timeout });
  const names = [
    "etcd_mvcc_put_total",
    "etcd_mvcc_delete_total",
    "etcd_mvcc_txn_total",
    "etcd_debugging_mvcc_keys_total",
  ];
  // The linearizable read waits until the node has applied all earlier writes.
  const read = () =>
    Promise.all(
      cluster().nodes.map(async (node) => {
        await fetch(`http://${node.client}/v3/kv/range`, {
          method: "POST",
          body: '{"key":"YQ=="}',
        });
        const metrics = await node.metrics();
        return names.map((name) => metrics.get(name) ?? Number.NaN);
      }),
    );
  const before = await read();

  for (const key of ["a", "a", "b", "c"]) await store.put(key, "");
  await store.delete("c");

  const growth = (await read()).map((row, node) =>
    row.map((value, at) => value - (before[node]?.[at] ?? 0)),
  );
  expect(growth).toEqual(cluster().nodes.map(() => [4, 1, 0, 2]));
});

test("a node measures its defragmentations", async () => {
  const node = cluster().node("n1");

  await fetch(`http://${node.client}/v3/maintenance/defragment`, { method: "POST", body: "{}" });

  expect((await node.metrics()).get("etcd_disk_backend_defrag_duration_seconds_count")).toBe(1);
});

async function missingOn(node: NodeProcess): Promise<readonly string[]> {
  const metrics = [...(await node.metrics())];
  const lacks = (pattern: RegExp, min: number): boolean =>
    !metrics.some(([name, value]) => pattern.test(name) && value >= min);
  return [
    ...USED_BY_ETCD_RULES.filter((pattern) => lacks(pattern, 0)),
    ...USED_AND_NOT_ZERO.filter((pattern) => lacks(pattern, Number.MIN_VALUE)),
  ].map(String);
}

/** Returns `name type labels` for each row of the table in docs/reference/metrics.md. */
function documented(markdown: string): readonly string[] {
  return [...markdown.matchAll(/^\| `(\w+)` \| (\w+) \| (.*?) ?\| /gm)]
    .map(([, name, type, labels = ""]) => {
      const names = [
        ...labels
          .replace("`grpc_*`", "`grpc_type`, `grpc_service`, `grpc_method`")
          .matchAll(/`(\w+)`/g),
      ];
      return [name, type, ...names.map(([, label]) => label).sort()].join(" ");
    })
    .sort();
}

/** Returns `name type labels` for each series of a node, except those of Prometheus's client. */
function exposed(text: string): readonly string[] {
  return [...text.matchAll(/^# TYPE (\w+) (\w+)\n(.*)/gm)]
    .filter(([, name = ""]) => !/^(process|nodejs)_/.test(name))
    .map(([, name = "", type, sample = ""]) => {
      const shown = ABSENT_SAMPLES[name] ?? sample;
      const labels = [...shown.matchAll(/(\w+)="/g)].map(([, label]) => label);
      return [name, type, ...labels.filter((label) => label !== "le").sort()].join(" ");
    })
    .sort();
}
