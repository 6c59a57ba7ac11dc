import { expect, test } from "vitest";
import { connectedWithSession, N1, N2, N3, track, versionOf } from "./client-fixture.ts";

/** Sends a put each 100 ms, and returns all of them. */
async function putFor(
  { time, client }: Awaited<ReturnType<typeof connectedWithSession>>,
  ms: number,
) {
  const puts = [];
  for (let passed = 0; passed < ms; passed += 100) {
    puts.push(track(client.put("a", "1")));
    await time.pass(100);
  }
  return puts;
}

test("after an outage of 5 s calls fail fast, and they succeed within 1 s after the nodes are back", async () => {
  const fixture = await connectedWithSession();
  const { time, cluster, client } = fixture;
  cluster.kill(N1, N2, N3);
  await putFor(fixture, 5_100);

  const put = track(client.put("a", "1"));
  const get = track(client.get("a"));
  await time.settle();

  for (const { error } of [put, get]) {
    expect(error).toMatchObject({ code: "UNAVAILABLE", outcome: "not-applied", retryable: true });
  }
  expect(get.error?.message).toBe(put.error?.message);
  expect(put.error?.message).toMatchInlineSnapshot(
    `"circuit breaker open: no call has succeeded for 5 s: n1:2379: connection refused; n2:2379: connection refused; n3:2379: connection refused"`,
  );
  expect(client.resilience.cluster.breaker).toBe("open");

  await putFor(fixture, 30_000);
  cluster.start(N1, N2, N3);
  await time.pass(1_000);

  expect(client.resilience.cluster.breaker).toBe("closed");
  const late = track(client.put("b", "1"));
  await time.settle();
  expect(late.value).toBeDefined();
});

test("the breaker does not tell a write with an unknown outcome that it was not sent", async () => {
  const fixture = await connectedWithSession();
  fixture.cluster.set({ kind: "paused" });

  const errors = (await putFor(fixture, 6_000)).flatMap(({ error }) => error ?? []);

  const unknown = errors.filter(({ outcome }) => outcome === "unknown");
  expect(new Set(unknown.map(String))).toMatchInlineSnapshot(`
    Set {
      "RequestError: no response within 5000 ms: n1:2379: no response for 1500 ms; n2:2379: the node did not respond within 1500 ms; n3:2379: the node did not respond within 1500 ms",
      "RequestError: circuit breaker open: no call has succeeded for 5 s: n1:2379: no response for 1500 ms; n2:2379: the node did not respond within 1500 ms; n3:2379: the node did not respond within 1500 ms",
    }
  `);
});

test("calls survive an outage that is as long as an election", async () => {
  const fixture = await connectedWithSession();
  const { time, cluster } = fixture;
  cluster.kill(N1, N2, N3);
  const puts = await putFor(fixture, 3_000);

  cluster.start(N1, N2, N3);
  await time.pass(1_000);

  expect(puts.map(({ error }) => error)).toEqual(puts.map(() => undefined));
  expect(await versionOf(fixture, "a")).toBe(puts.length);
});

test("calls with their own timeout and serializable reads are sent during an outage", async () => {
  const fixture = await connectedWithSession();
  const { time, cluster, client } = fixture;
  cluster.kill(N2, N3);
  cluster.set({ kind: "rejects-requests", code: "NO_QUORUM", retryable: true }, [N1]);
  await putFor(fixture, 6_000);
  expect(client.resilience.cluster).toMatchObject({ breaker: "open" });

  const patient = track(client.put("b", "1", { timeoutMs: 20_000 }));
  const stale = track(client.get("a", { serializable: true }));
  const rejected = track(client.put("c", "1"));
  await time.pass(6_000);

  expect(stale.error).toBeUndefined();
  expect(patient.error).toBeUndefined();
  expect(rejected.error).toMatchObject({ code: "NO_QUORUM", outcome: "not-applied" });

  cluster.set({ kind: "healthy" });
  await time.pass(1_000);
  expect(patient.value).toBeDefined();
  expect(client.resilience.cluster.breaker).toBe("closed");
});

test("the breaker closes within 1 s after the quorum is back, even if one node still does not reply", async () => {
  for (let phase = 0; phase < 10; phase++) {
    const fixture = await connectedWithSession();
    const { time, cluster, client } = fixture;
    cluster.set({ kind: "paused" }, [N2, N3]);
    cluster.set({ kind: "rejects-requests", code: "NO_QUORUM", retryable: true }, [N1]);
    await putFor(fixture, 10_000 + phase * 700);
    expect(client.resilience.cluster.breaker).toBe("open");

    cluster.set({ kind: "healthy" }, [N1, N2]);
    await time.pass(1_000);

    expect(client.resilience.cluster.breaker).toBe("closed");
  }
});

test("isolated failures far apart do not open the breaker", async () => {
  const { time, cluster, client } = await connectedWithSession();
  for (let round = 0; round < 3; round++) {
    cluster.set({ kind: "paused" });
    const put = track(client.put("a", "1", { timeoutMs: 1_000 }));
    await time.pass(1_500);
    expect(put.error).toMatchObject({ code: "TIMEOUT" });
    expect(client.resilience.cluster.breaker).toBe("closed");
    await time.pass(20_000);
  }
});
