import { status } from "@grpc/grpc-js";
import { freePorts } from "@holdfast/testkit";
import { describe, expect, test } from "vitest";
import { ReplicaMetrics } from "../src/telemetry/replica-metrics.ts";
import { openEdge } from "./open-edge.ts";
import { MEMBER } from "./single-replica.ts";

test("the port for metrics serves only these and the health checks", async () => {
  const [port = 0] = await freePorts(1);
  await openEdge({ metrics: `127.0.0.1:${port}` });
  const get = (path: string) => fetch(`http://127.0.0.1:${port}${path}`);

  expect(await (await get("/metrics")).text()).toContain("etcd_server_has_leader 1");
  expect(await (await get("/health?serializable=true")).json()).toMatchObject({ health: "true" });
  expect((await get("/version")).status).toBe(404);
  expect((await get("/v3/kv/range")).status).toBe(404);
  expect((await get("/metrics/../v3/kv/range")).status).toBe(404);
});

describe("cluster and maintenance", () => {
  test("MemberList returns the membership, with URLs", async () => {
    const { cluster } = await openEdge();

    const answer = await cluster("MemberList", { linearizable: true });

    expect(answer.header.revision).toBe("0");
    expect(answer.members).toEqual([
      {
        ID: String(MEMBER),
        name: "n1",
        peerURLs: ["http://127.0.0.1:2380"],
        clientURLs: ["http://127.0.0.1:2379"],
        isLearner: false,
      },
    ]);
  });

  test("MemberUpdate of an unknown member returns MEMBER_NOT_FOUND, whatever its URLs", async () => {
    const { cluster } = await openEdge();
    const update = (ID: number, peerURLs: readonly string[]) =>
      cluster("MemberUpdate", { ID, peerURLs });

    await expect(update(12345, ["nonsense"])).rejects.toMatchObject({
      code: status.NOT_FOUND,
      details: "etcdserver: member not found",
    });
    await expect(update(MEMBER, ["nonsense"])).rejects.toMatchObject({
      code: status.INVALID_ARGUMENT,
      details: "etcdserver: given member URLs are invalid",
    });
  });

  test("MemberList works without a leader, unless the list has to be linearizable", async () => {
    const { cluster, replica } = await openEdge();
    replica.loseLeader();

    await expect(cluster("MemberList", {})).resolves.toMatchObject({ members: [{ name: "n1" }] });
    await expect(
      cluster("MemberList", { linearizable: true }, { metadata: { hasleader: "true" } }),
    ).rejects.toMatchObject({ code: status.UNAVAILABLE });
  });

  test("Status returns an etcd version and the errors of the member", async () => {
    const { maintenance, replica } = await openEdge();

    const well = await maintenance("Status", {});
    replica.loseLeader();
    const ill = await maintenance("Status", {});

    expect(well).toMatchObject({
      version: "3.7.4",
      leader: String(MEMBER),
      raftTerm: "2",
      raftIndex: "1",
      raftAppliedIndex: "1",
      dbSize: "4096",
      errors: [],
      isLearner: false,
    });
    expect(ill).toMatchObject({ leader: "0", errors: ["etcdserver: no leader"] });
  });

  test("a full disk shows in Status, as an alarm and on /health", async () => {
    const { maintenance, replica, url } = await openEdge();
    replica.diskFullReason = "data/n1 is nearly full";

    const { errors } = await maintenance("Status", {});
    const { alarms } = await maintenance("Alarm", {});
    const health = await fetch(`${url}/health`);

    expect(errors).toEqual(["NOSPACE: data/n1 is nearly full"]);
    expect(alarms).toEqual([{ memberID: String(MEMBER), alarm: "NOSPACE" }]);
    expect(health.status).toBe(503);
    expect(await health.json()).toEqual({
      health: "false",
      reason: "ALARM NOSPACE: data/n1 is nearly full",
    });
    expect((await fetch(`${url}/health?exclude=NOSPACE`)).status).toBe(200);
    expect((await fetch(`${url}/readyz`)).status).toBe(200);
  });

  test("an alarm is raised once, listed by kind, shown in Status, and disarmed by member and kind", async () => {
    const { maintenance, url } = await openEdge();
    const alarm = (action: string, memberID: string, kind: string) =>
      maintenance("Alarm", { action, memberID, alarm: kind });
    const corrupt = { memberID: "18446744073709551615", alarm: "CORRUPT" };
    const full = { memberID: "7", alarm: "NOSPACE" };

    expect(await alarm("ACTIVATE", "7", "NOSPACE")).toMatchObject({ alarms: [full] });
    expect(await alarm("ACTIVATE", "7", "NOSPACE")).toMatchObject({ alarms: [full] });
    expect(await alarm("ACTIVATE", "7", "NONE")).toMatchObject({ alarms: [] });
    await alarm("ACTIVATE", corrupt.memberID, "CORRUPT");
    expect(await alarm("GET", "9", "NONE")).toMatchObject({ alarms: [full, corrupt] });
    expect(await alarm("GET", "0", "CORRUPT")).toMatchObject({ alarms: [corrupt] });
    expect(await maintenance("Status", {})).toMatchObject({
      errors: ["memberID:7 alarm:NOSPACE", `memberID:${corrupt.memberID} alarm:CORRUPT`],
    });
    expect(await (await fetch(`${url}/health`)).json()).toMatchObject({ reason: "ALARM CORRUPT" });
    expect(await (await fetch(`${url}/readyz?verbose`)).text()).toContain("[-]data_corruption");

    expect(await alarm("DEACTIVATE", "7", "CORRUPT")).toMatchObject({ alarms: [] });
    expect(await alarm("DEACTIVATE", "7", "NOSPACE")).toMatchObject({ alarms: [full] });
    expect(await alarm("DEACTIVATE", corrupt.memberID, "CORRUPT")).toMatchObject({
      alarms: [corrupt],
    });
    expect(await alarm("GET", "0", "NONE")).toMatchObject({ alarms: [] });
    expect((await fetch(`${url}/health`)).status).toBe(200);
  });
});

test("a node reports which alarm makes the cluster reject puts, and how to end it", async () => {
  const { admin, maintenance } = await openEdge();
  const rejected = async () => (await admin("DescribeNode", {})).coded.puts_rejection;
  const alarm = (action: string) => maintenance("Alarm", { action, memberID: MEMBER, alarm: 1 });

  expect(await rejected()).toBeNull();
  await alarm("ACTIVATE");
  expect(await rejected()).toMatchObject({ code: "raised-by-client", members: ["n1"] });
  await alarm("DEACTIVATE");
  expect(await rejected()).toBeNull();
});

test("a node stops on request, but without `force` only if the others have a quorum", async () => {
  const { admin, stopsRequested } = await openEdge();

  await expect(admin("StopNode", {})).rejects.toMatchObject({
    code: status.FAILED_PRECONDITION,
    details: expect.stringContaining("n1"),
  });
  expect(stopsRequested()).toBe(0);
  await admin("StopNode", { force: true });
  expect(stopsRequested()).toBe(1);
});

describe("HTTP", () => {
  test("/health, /livez, /readyz and /version return etcd's responses", async () => {
    const { url } = await openEdge();
    const text = async (path: string) => (await fetch(url + path)).text();

    expect(await (await fetch(`${url}/health`)).json()).toEqual({ health: "true", reason: "" });
    expect(await text("/livez")).toBe("ok\n");
    expect(await text("/readyz")).toBe("ok\n");
    expect(await text("/readyz?verbose")).toBe(
      "[+]data_corruption ok\n[+]serializable_read ok\n[+]linearizable_read ok\n[+]non_learner ok\nok\n",
    );
    expect(await text("/readyz?include=authentication")).toContain("[-]authentication");
    expect(await text("/readyz?verbose&exclude=non_learner&exclude=linearizable_read")).toBe(
      "[+]data_corruption ok\n[+]serializable_read ok\nok\n",
    );
    expect(await text("/readyz/linearizable_read")).toBe("ok\n");
    expect(await text("/livez/serializable_read?verbose")).toBe("[+]serializable_read ok\nok\n");
    expect((await fetch(`${url}/livez/linearizable_read`)).status).toBe(404);
    expect(await (await fetch(`${url}/version`)).json()).toEqual({
      etcdserver: "3.7.4",
      etcdcluster: "3.7.0",
      storage: "3.7.0",
    });
    expect(JSON.parse(await text("/debug/vars"))["raft.status"].term).toBeGreaterThan(0);
  });

  test("without a leader the member is live but not ready", async () => {
    const { url, replica } = await openEdge();
    replica.loseLeader();

    const health = await fetch(`${url}/health`);
    const ready = await fetch(`${url}/readyz`);

    expect(health.status).toBe(503);
    expect(await health.json()).toEqual({ health: "false", reason: "RAFT NO LEADER" });
    expect((await fetch(`${url}/health?serializable=true`)).status).toBe(200);
    expect((await fetch(`${url}/livez`)).status).toBe(200);
    expect(ready.status).toBe(503);
    expect(await ready.text()).toMatch(
      /^\[\+\]data_corruption ok\n\[\+\]serializable_read ok\n\[-\]linearizable_read failed: RANGE ERROR: .+\n\[\+\]non_learner ok\n\n$/,
    );
    expect((await fetch(`${url}/readyz?exclude=linearizable_read`)).status).toBe(200);
  });

  test("/metrics has the calls and the replica's state, with etcd's names", async () => {
    const replicaMetrics = new ReplicaMetrics();
    const { url, kv, edge } = await openEdge({}, { replicaMetrics });
    await kv("Put", { key: Buffer.from("a") });
    await kv("Put", {}).catch(() => undefined);
    edge.metrics.noteLeader(MEMBER);
    replicaMetrics.observerOf("default")?.logWritten(0.003, 100);

    const response = await fetch(`${url}/metrics`);
    const lines = (await response.text()).split("\n");

    expect(response.headers.get("content-type")).toContain("text/plain");
    const put = 'grpc_type="unary",grpc_service="etcdserverpb.KV",grpc_method="Put"';
    expect(lines).toEqual(
      expect.arrayContaining([
        `holdfast_build_info{version="unreleased",commit="unknown",etcd_version="3.7.4",node_version="${process.version}"} 1`,
        "etcd_server_has_leader 1",
        "etcd_server_is_leader 1",
        "etcd_server_leader_changes_seen_total 0",
        "etcd_server_proposals_committed_total 2",
        "etcd_server_proposals_applied_total 2",
        "etcd_server_proposals_pending 0",
        "etcd_server_proposals_failed_total 0",
        "etcd_mvcc_db_total_size_in_bytes 4096",
        'etcd_disk_wal_fsync_duration_seconds_bucket{le="0.004"} 1',
        `grpc_server_handled_total{${put},grpc_code="OK"} 1`,
        `grpc_server_handled_total{${put},grpc_code="InvalidArgument"} 1`,
      ]),
    );
    for (const name of [
      "process_resident_memory_bytes",
      "etcd_disk_backend_commit_duration_seconds_count",
      'holdfast_event_loop_delay_seconds{quantile="0.99"}',
      "nodejs_eventloop_lag_seconds",
    ]) {
      expect(lines.some((line) => line.startsWith(`${name} `))).toBe(true);
    }
  });

  test("an unknown path returns 404", async () => {
    expect((await fetch(`${(await openEdge()).url}/v3/nothing`)).status).toBe(404);
  });
});
