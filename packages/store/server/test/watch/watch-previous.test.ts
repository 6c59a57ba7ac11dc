import { expect, test } from "vitest";
import { BusyReplica } from "../busy-replica.ts";
import { settle, WatchFixture, watch } from "./watch-fixture.ts";

/** Opens a fixture on a busy replica, with clients that have one watch with previous pairs each. */
function opened(count: number) {
  const replica = new BusyReplica();
  const fixture = new WatchFixture({}, replica);
  const clients = Array.from({ length: count }, () => fixture.open());
  for (const { stream } of clients) stream.create(watch("a", { prevKv: true }));
  return { replica, fixture, clients };
}

test("a rejected read of previous pairs is repeated, and later changes wait for it", async () => {
  const { replica, fixture, clients } = opened(1);
  const [{ client, stream }] = clients as [(typeof clients)[number]];
  await fixture.put("a");
  await fixture.put("a");
  await expect.poll(() => replica.rejected).toBeGreaterThan(1);
  await fixture.put("a");
  stream.progress();
  await settle(clients);
  expect(client.failure).toBeUndefined();
  expect(client.answers.map(({ kind }) => kind)).toEqual(["created", "events"]);
  expect(client.received(0n)).toEqual([["2 put a v1 -"]]);

  replica.readsMax = 1;

  await expect.poll(() => client.answers.at(-1)).toMatchObject({ kind: "progress", revision: 4 });
  expect(client.received(0n).flat()).toEqual(["2 put a v1 -", "3 put a v2 v1", "4 put a v3 v2"]);
});

test("the previous pairs of a change are read once for all watches", async () => {
  const { replica, fixture, clients } = opened(20);
  replica.readsMax = 1;
  await fixture.put("a");
  await settle(clients);

  await fixture.put("a");
  await settle(clients);

  expect(replica.rejected).toBe(0);
  expect(replica.counts.reads).toBe(1);
  for (const { client } of clients) {
    expect(client.received(0n).flat()).toEqual(["2 put a v1 -", "3 put a v2 v1"]);
  }
});

test.each([
  // Each read ends with the value that exceeds 1 MiB, here the second one.
  ["large", 1_000_000, 4],
  ["small", 10, 0],
])("previous pairs are kept for later watches if they are small: %s", async (_, size, reads) => {
  const { replica, fixture, clients } = opened(1);
  replica.readsMax = 1;
  const [key, end] = [Buffer.from("a"), Buffer.from("b")];
  for (let at = 0; at < 8; at++) {
    const options = { lease: 0n, prevKv: false, ignoreValue: false, ignoreLease: false };
    const put = { key: Buffer.from(`a${at}`), value: Buffer.alloc(size), ...options };
    await replica.propose({ kind: "put", ...put }, { deadline: Number.POSITIVE_INFINITY });
  }
  const request = watch("a", { rangeEnd: end, prevKv: true, startRevision: fixture.revision + 1 });
  const received = async (): Promise<readonly (readonly number[])[]> => {
    const open = fixture.open();
    open.stream.create(request);
    await replica.propose(
      { kind: "delete-range", key, rangeEnd: end, prevKv: false },
      { deadline: Number.POSITIVE_INFINITY },
    );
    await settle([...clients, open]);
    return open.client.answers
      .filter((response) => response.kind === "events")
      .map(({ events }) => events.map(({ previous }) => previous?.value.length ?? 0));
  };
  expect(await received()).toEqual([Array(8).fill(size)]);
  const before = replica.counts.reads;

  expect(await received()).toEqual([Array(8).fill(size)]);

  expect(replica.counts.reads - before).toBe(reads);
});

test("at most 16 streams read previous pairs at a time, and all of them make progress", async () => {
  const replica = new BusyReplica();
  replica.readsMax = 16;
  const fixture = new WatchFixture({}, replica);
  const keys = Array.from({ length: 40 }, (_, at) => `k${at}`);
  const [key, rangeEnd] = [Buffer.from("k"), Buffer.from("l")];
  for (const one of keys) await fixture.put(one);
  const clients = keys.map((one) => {
    const open = fixture.open();
    open.stream.create(watch(one, { prevKv: true, startRevision: fixture.revision + 1 }));
    return open;
  });

  const deletion = { kind: "delete-range", key, rangeEnd, prevKv: false } as const;
  await replica.propose(deletion, { deadline: Number.POSITIVE_INFINITY });
  await settle(clients);

  expect(replica.rejected).toBe(0);
  for (const [at, { client }] of clients.entries()) {
    expect(client.received(0n)).toEqual([[`${fixture.revision} delete k${at}  v${at + 1}`]]);
  }
});

test("a previous value that the node keeps for watches does not keep the buffer of other rows", async () => {
  const fixture = new WatchFixture();
  const open = fixture.open();
  open.stream.create(watch("a", { prevKv: true }));

  await fixture.put("a");
  await fixture.put("a");
  await settle([open]);

  const events = open.client.answers.flatMap((one) => (one.kind === "events" ? one.events : []));
  expect(open.client.received(0n).flat().at(-1)).toBe("3 put a v2 v1");
  expect(events.at(-1)?.previous?.value.buffer.byteLength).toBe("v1".length);
});

test("a compacted previous pair is not sent, although an earlier watch has loaded it", async () => {
  const { replica, fixture, clients } = opened(1);
  replica.readsMax = 1;
  await fixture.put("a");
  await fixture.put("a");
  await fixture.put("a");
  await settle(clients);
  await fixture.compact(3);

  const later = fixture.open();
  later.stream.create(watch("a", { prevKv: true, startRevision: 3 }));
  await settle([later]);

  expect(later.client.received(0n).flat()).toEqual(["3 put a v2 -", "4 put a v3 v2"]);
});
