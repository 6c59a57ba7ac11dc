import { describe, expect, test } from "vitest";
import { same } from "../src/core/calls/call.ts";
import { type ClientFixture, running, texts, track } from "./client-fixture.ts";

function setAlarm(
  { session }: ClientFixture,
  kind: "nospace" | "corrupt",
  action: "activate" | "deactivate",
): Promise<unknown> {
  const alarm = { member: 1n, kind };
  return session.write({ kind: "alarm", action, alarm }, { timeoutMs: 5000 }, same);
}

describe("lead", () => {
  test.for(["nospace", "corrupt"] as const)("survives the %s alarm before its campaign", (kind) =>
    running(async (fixture) => {
      await setAlarm(fixture, kind, "activate");
      fixture.time.clock.timer(5000, () => void setAlarm(fixture, kind, "deactivate"));

      await fixture.client.lead("job", ({ store }) => store.put("ran", "yes"));

      expect(await texts(fixture.client)).toEqual(["ran=yes"]);
    }),
  );

  test.for(["NO_SPACE", "NO_MEMORY"])("survives %s in its function, with growing backoff", (code) =>
    running(async ({ client, cluster, time }) => {
      let runs = 0;

      await client.lead("job", async ({ store }) => {
        runs++;
        if (time.clock.now() > 10_000) return;
        cluster.set({ kind: "rejects-requests", code, retryable: false });
        await store.put("k", "v").finally(() => cluster.set({ kind: "healthy" }));
      });

      expect(runs).toBeGreaterThan(5);
      expect(runs).toBeLessThan(20);
    }),
  );
});

test("a batched delete works in a full store", () =>
  running(async (fixture) => {
    const { client } = fixture;
    await Promise.all(Array.from({ length: 100 }, (_, at) => client.put(`n/p/${at}`, "")));
    await client.put("n/q", "kept");
    await setAlarm(fixture, "nospace", "activate");

    const response = await client.namespace("n/").delete({ prefix: "p/" }, { atomic: false });

    expect(response.deleted).toBe(100);
    expect(await texts(client)).toEqual(["n/q=kept"]);
  }));

test("a batched delete deletes keys that are too long to be the bounds of one request", () =>
  running(async ({ client }) => {
    for (const name of ["p/a", "p/b"]) await client.put(name.padEnd(800 * 1024, "x"), "");

    expect((await client.delete({ prefix: "p/" }, { atomic: false })).deleted).toBe(2);
  }));

test("a batched delete finishes even if a writer is faster", () =>
  running(async ({ client }) => {
    let written = 0;
    const write = (length: number) =>
      Promise.all(Array.from({ length }, () => client.put(`p/${1e6 + written++}`, "")));
    await write(100);

    const deletion = track(client.delete({ prefix: "p/" }, { atomic: false }));
    for (let round = 0; round < 12; round++) await write(100);

    expect(deletion.value?.deleted).toBeGreaterThanOrEqual(100);
    expect((await client.range({ from: "p/", to: "p/1000100" })).count).toBe(0);
  }));

test("a batched delete shrinks its batches to the limit that rejects an atomic one", () =>
  running(async ({ client, cluster }) => {
    await Promise.all(Array.from({ length: 100 }, (_, at) => client.put(`p/${at}`, "")));
    cluster.deletionsMax = 5;

    const failure = await client.delete({ prefix: "p/" }).catch((thrown: unknown) => thrown);
    expect(failure).toMatchObject({ code: "TOO_MANY_KEYS" });
    expect((await client.delete({ prefix: "p/" }, { atomic: false })).deleted).toBe(100);
  }));

test("a retried call times out with its own rejection, although another call has succeeded", () =>
  running(async ({ client, cluster, time }) => {
    await client.put("k", "1");
    cluster.set({ kind: "rejects-requests", code: "NO_QUORUM", retryable: true });
    time.clock.timer(999, () => void client.get("k", { serializable: true }));

    await expect(client.put("k", "2", { timeoutMs: 1000 })).rejects.toMatchObject({
      code: "TIMEOUT",
      cause: { code: "NO_QUORUM" },
    });
  }));
