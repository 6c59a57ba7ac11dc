import { KeyWorkload, recordHistory } from "@holdfast/chaos";
import { connect, connectAdmin, EtcdEndpoint, type Holdfast, RequestError } from "@holdfast/client";
import { STARTS_WITHIN_MS } from "@holdfast/testkit";
import { eventually, type NodeProcess } from "holdfast/testing";
import { afterAll, beforeAll, expect, test } from "vitest";
import { expectLinearizable } from "../support/history-checks.ts";
import { repair, sharedCluster } from "../support/shared-cluster.ts";

/** etcd ends requests after 7 s. The client waits a little longer. */
const ETCD_CALL = { timeoutMs: 7000 + 2000 };
/** The names of the two missing nodes. */
const MISSING = /n\d, n\d/;

const cluster = sharedCluster();

const history = recordHistory();
/** SDK clients that keep sending requests while no node can respond. */
const contended = new KeyWorkload("majority-killed/", history);
let survivor: NodeProcess;
let endpoint: EtcdEndpoint;
let client: Holdfast;
/** A write that starts while no leader can be elected. */
let rejected: Promise<{ readonly failure: unknown; readonly afterMs: number }>;

// The tests depend on each other: two of three nodes are killed here, and one starts again in the
// last test but one.
beforeAll(async () => {
  survivor = await cluster().leader();
  endpoint = new EtcdEndpoint(survivor.client);
  client = await cluster().connect();
  await endpoint.put("kept", "from before", ETCD_CALL);
  await contended.addSdk(cluster(), 4);
  await contended.untilMore(300);
  await Promise.all(
    cluster()
      .others(survivor)
      .map((node) => cluster().kill(node)),
  );
  await untilLeaderless(survivor);
  const since = performance.now();
  rejected = endpoint.put("rejected", "never", ETCD_CALL).then(
    () => ({ failure: undefined, afterMs: 0 }),
    (failure: unknown) => ({ failure, afterMs: performance.now() - since }),
  );
});

afterAll(async () => {
  await contended.stop();
  endpoint.close();
  await client.close();
});

test("with two of three nodes killed, a call of an SDK client fails at its deadline", async () => {
  const since = performance.now();

  const failed = client.put("rejected", "by the SDK", { timeoutMs: 700 });

  await expect(failed).rejects.toMatchObject({ code: "TIMEOUT", retryable: true });
  expect(performance.now() - since).toBeLessThan(1500);
});

test("with two of three nodes killed, a call without a deadline fails soon, and the error names the reason", async () => {
  // A node reports NO_QUORUM only after an election timeout without enough connections.
  await eventually(
    async () => {
      const code = await client.put("rejected", "by the SDK").then(
        () => "",
        (failure: unknown) => (failure instanceof RequestError ? failure.code : ""),
      );
      return code === "NO_QUORUM";
    },
    { within: 10_000 },
  );
  const since = performance.now();

  await expect(client.get("kept")).rejects.toMatchObject({
    code: "NO_QUORUM",
    retryable: true,
    message: expect.stringMatching(MISSING),
  });
  expect(performance.now() - since).toBeLessThan(2_000);
});

test("with two of three nodes killed, serializable reads succeed", async () => {
  const value = await endpoint.get("kept", { timeoutMs: 1000, serializable: true });

  expect(new TextDecoder().decode(value)).toBe("from before");
});

test("with two of three nodes killed, serializable reads of an SDK client say how old the data may be", async () => {
  const read = () => client.range("kept", { serializable: true });
  const first = await read();
  const since = performance.now();

  // The age includes the duration of the call, so it grows at most twice as fast as the time.
  await eventually(async () => ((await read()).stateAgeMs ?? 0) > (first.stateAgeMs ?? 0) + 610, {
    within: 5000,
  });

  expect(first.entries[0]?.stateAgeMs).toBe(first.stateAgeMs);
  // The survivor lost contact at least an election timeout before it reported that.
  expect(first.stateAgeMs).toBeGreaterThan(1000);
  expect(performance.now() - since).toBeGreaterThan(300);
});

test("with two of three nodes killed, the list of the members fails with the names of the missing nodes", async () => {
  using admin = connectAdmin(cluster().endpoints);

  await expect(admin.members({ timeoutMs: 1000 })).rejects.toMatchObject({
    code: "TIMEOUT",
    message: expect.stringMatching(MISSING),
  });
});

test("with two of three nodes killed, linearizable reads fail", async () => {
  await expect(endpoint.get("kept", { timeoutMs: 700 })).rejects.toBeInstanceOf(RequestError);
});

test("with two of three nodes killed, an SDK client can connect for serializable reads", async () => {
  await using late = await connect(survivor.client, { timeoutMs: 3000 });

  expect((await late.get("kept", { serializable: true }))?.text()).toBe("from before");
});

test("with two of three nodes killed, the survivor reports which nodes are missing", async () => {
  const missing = cluster().others(survivor);

  const status = await survivor.status();
  const health = await fetch(`http://${survivor.client}/health`);

  const errors = status.kind === "up" ? status.errors.join("\n") : status.reason;
  for (const { id } of missing) expect(errors).toContain(id);
  expect(health.status).toBe(503);
  expect(await health.json()).toMatchObject({
    health: "false",
    reason: expect.stringContaining("NO LEADER"),
  });
});

test("with two of three nodes killed, a write fails with etcd's message within etcd's timeout", async () => {
  const { failure, afterMs } = await rejected;

  expect(failure).toMatchObject({
    code: "UNAVAILABLE",
    message: expect.stringMatching(/^etcdserver: (no leader|request timed out)/),
  });
  expect(afterMs).toBeLessThan(ETCD_CALL.timeoutMs);
});

test("writes succeed when one of the two nodes is back, and nothing is lost", async () => {
  const [back] = cluster().others(survivor);
  await back?.start();

  await eventually(() => client.put("after", "one is back"), { within: STARTS_WITHIN_MS });

  expect((await client.get("kept"))?.text()).toBe("from before");
});

test("in the recorded calls, rejected writes were not applied, and writes with an unknown outcome were applied at most once", async () => {
  await contended.untilMore(300);

  await contended.stopAndReadKeys(client);
  await repair(cluster());

  expectLinearizable(history, { atLeast: 600 });
});

/** Waits until the node, a leader without a majority, has stepped down. */
async function untilLeaderless(node: NodeProcess): Promise<void> {
  await eventually(
    async () => {
      const status = await node.status();
      return status.kind === "up" && status.leaderId === 0;
    },
    { within: 5000, what: `${node.id} knows no leader` },
  );
}
