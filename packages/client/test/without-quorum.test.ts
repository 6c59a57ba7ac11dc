import { describe, expect, test } from "vitest";
import { connectedWithSession, N1, N2, N3, track, versionOf } from "./client-fixture.ts";

const CUT_OFF = { kind: "rejects-requests", code: "NO_QUORUM", retryable: true } as const;

describe("while no node is both reachable and connected to a quorum", () => {
  test("each call fails fast with the reason", async () => {
    const { time, cluster, client } = await connectedWithSession();
    cluster.kill(N2, N3);
    cluster.set(CUT_OFF);

    for (let round = 0; round < 3; round++) {
      const put = track(client.put("a", "1"));
      const get = track(client.get("a"));
      await time.pass(600);

      expect(put.error).toMatchObject({ code: "NO_QUORUM", outcome: "not-applied" });
      expect(get.error).toMatchObject({ code: "NO_QUORUM", outcome: "not-applied" });
    }
  });

  test("serializable reads succeed, even alongside a failing put", async () => {
    const fixture = await connectedWithSession();
    const { time, cluster, client } = fixture;
    track(client.put("a", "0"));
    expect(await versionOf(fixture, "a")).toBe(1);
    cluster.kill(N2, N3);
    cluster.set(CUT_OFF);

    const put = track(client.put("a", "1"));
    const get = track(client.get("a", { serializable: true }));
    await time.pass(600);

    expect(put.error).toMatchObject({ code: "NO_QUORUM" });
    expect(get.error).toBeUndefined();
    expect(get.value?.text()).toBe("0");
  });

  test("the result of a serializable read says how stale the data may be", async () => {
    const { time, cluster, client } = await connectedWithSession();
    cluster.stateAgeMs = 7_000;
    const stale = track(client.range("a", { serializable: true }));
    const linearizable = track(client.range("a"));
    await time.settle();
    cluster.stateAgeMs = 0;
    const unknown = track(client.range("a", { serializable: true }));
    await time.settle();

    expect(stale.value?.stateAgeMs).toBe(7_000);
    expect(linearizable.value?.stateAgeMs).toBeUndefined();
    expect(unknown.value).toMatchObject({ stateAgeMs: undefined });
  });

  test("a call with its own timeout retries, and succeeds once there is a quorum", async () => {
    const fixture = await connectedWithSession();
    const { time, cluster, client } = fixture;
    cluster.kill(N2, N3);
    cluster.set(CUT_OFF);
    const put = track(client.put("a", "1", { timeoutMs: 20_000 }));
    await time.pass(10_000);
    expect(put.error).toBeUndefined();

    cluster.start(N2, N3);
    cluster.set({ kind: "healthy" });
    await time.pass(1_000);

    expect(put.value).toBeDefined();
    expect(await versionOf(fixture, "a")).toBe(1);
  });
});

test("the client leaves a node that is cut off from the others, even if it still owes replies", async () => {
  const { time, cluster, client } = await connectedWithSession();
  const unanswered = track(client.put("b", "1"));
  cluster.set({ kind: "without-quorum" }, [client.endpoint ?? ""]);
  await time.settle();
  cluster.set(CUT_OFF, [client.endpoint ?? ""]);

  const put = track(client.put("a", "1"));
  await time.pass(100);

  expect(put.value).toBeDefined();
  expect(unanswered.value).toBeDefined();
});

describe("a client whose home node was restarted", () => {
  async function moved() {
    const fixture = await connectedWithSession();
    const { time, cluster, client } = fixture;
    expect(client.endpoint).toBe(N1);
    cluster.kill(N1);
    await time.pass(1_000);
    expect(client.endpoint).not.toBe(N1);
    cluster.start(N1);
    return fixture;
  }

  test("returns to it within a minute", async () => {
    const fixture = await moved();
    const { time, client } = fixture;

    await time.pass(60_000);

    expect(client.endpoint).toBe(N1);
    track(client.put("a", "1"));
    expect(await versionOf(fixture, "a")).toBe(1);
  });

  test("returns to it although there is always a request without a reply", async () => {
    const fixture = await moved();
    const { time, cluster, client } = fixture;
    cluster.set({ kind: "without-quorum" }, [N2, N3]);
    const put = track(client.put("a", "1", { timeoutMs: 90_000 }));

    for (let second = 0; second < 65; second++) {
      track(client.get("a", { serializable: true }));
      await time.pass(1_000);
    }

    expect(client.endpoint).toBe(N1);
    expect(put.value).toBeDefined();
    expect(await versionOf(fixture, "a")).toBe(1);
  });

  test("stays on its node while a request has no reply or the home node is down", async () => {
    const { time, cluster, client } = await moved();
    cluster.kill(N1);
    await time.pass(300_000);
    const other = client.endpoint;
    expect(other).toBeDefined();
    cluster.start(N1);
    // The put gets no reply, so the client must stay.
    cluster.set({ kind: "without-quorum" });
    const put = track(client.put("a", "1", { timeoutMs: 1_500 }));
    await time.pass(1_000);
    expect(client.endpoint).toBe(other);
    expect(put.error).toBeUndefined();

    cluster.set({ kind: "healthy" });
    await time.pass(62_000);
    expect(client.endpoint).toBe(N1);
  });
});

describe("a client", () => {
  test("moves to the leader within 10 s, and to the next one, without sending a request twice", async () => {
    const { time, cluster, client } = await connectedWithSession();
    const puts = [];
    for (const leader of [N2, N3]) {
      cluster.leader = leader;
      cluster.reportMembers();
      for (let passed = 0; passed < 11_000; passed += 50) {
        puts.push(track(client.put("a", "1")));
        await time.pass(50);
      }
      expect(client.endpoint).toBe(leader);
    }

    expect(puts.map(({ error }) => error)).toEqual(puts.map(() => undefined));
    expect(cluster.requests.length).toBe(puts.length);
  });

  test("stays on its node if it cannot reach the leader", async () => {
    const { time, cluster, client } = await connectedWithSession();
    cluster.leader = N2;
    cluster.set({ kind: "paused" }, [N2]);
    cluster.reportMembers();

    await time.pass(60_000);

    expect(client.endpoint).toBe(N1);
    expect(cluster.streams).toBeLessThanOrEqual(2);
  });
});
