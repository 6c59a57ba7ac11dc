import type { MemberId } from "@holdfast/base";
import { SNAPSHOT_LIMITS } from "@holdfast/storage";
import type { SnapshotReply } from "@holdfast/transport/interface";
import { expect, test } from "vitest";
import { type OpenState, openState } from "../src/apply/applied-state.ts";
import { FETCH_IDLE_TIMEOUT_MS, REFETCH_MS } from "../src/snapshot/snapshot-fetcher.ts";
import { SERVED_IDLE_MS, SERVED_MAX, SERVED_YIELDS_MS } from "../src/snapshot/snapshot-server.ts";
import { corruptSnapshots } from "./corrupt-snapshots.ts";
import { fingerprint, stateParts } from "./made-state.ts";
import { FOLLOWER, LEADER, OTHER, SnapshotFixture, TERM } from "./snapshot-fixture.ts";

const LIVE = "state.1";

test("a snapshot arrives unchanged in a new directory, while the leader continues to write", async () => {
  const fixture = await SnapshotFixture.open();
  const before = await fingerprint(fixture.leader, fixture.time);
  const offer = fixture.offer();
  fixture.fetcher.fetch(offer);
  await fixture.time.advance(2);
  fixture.leader.store.put("later", Uint8Array.of(1));
  fixture.leader.store.markCommitPoint(offer.meta.last.index);
  await fixture.time.until(fixture.leader.store.flush());

  await fixture.settle();

  expect(fixture.opened).toEqual([600]);
  expect(fixture.staged).toEqual([offer.meta]);
  const directory = fixture.fetcher.directoryOf(offer.meta) ?? "none";
  expect(fixture.disk.open.get(directory)).toBe(0);
  const state = await reopened(fixture, directory);
  expect(await fingerprint(state, fixture.time)).toBe(before);
  expect(directory).not.toBe(LIVE);
});

test("corruption that the leader finds while it sends a snapshot stops the leader", async () => {
  const fixture = await SnapshotFixture.open();
  const corruption = corruptSnapshots(fixture.leader.engine);
  fixture.fetcher.fetch(fixture.offer());

  await fixture.settle();

  expect(fixture.failures).toEqual([corruption]);
  expect(fixture.staged).toEqual([]);
});

test("each chunk is requested once, in order", async () => {
  const fixture = await SnapshotFixture.open();
  fixture.fetcher.fetch(fixture.offer());

  await fixture.settle();

  const sequences = fixture.sequences();
  expect(sequences).toEqual(sequences.map((_, at) => at));
  expect(sequences.length).toBeGreaterThan(3);
});

test("a repeated offer does not restart the transfer", async () => {
  const fixture = await SnapshotFixture.open();
  const offer = fixture.offer();
  fixture.fetcher.fetch(offer);
  await fixture.time.advance(2);
  fixture.fetcher.fetch({ ...offer });

  await fixture.settle();

  expect(new Set(fixture.sequences()).size).toBe(fixture.sequences().length);
  expect(fixture.staged.length).toBe(1);
});

test.each([
  { what: "a request", answers: false },
  { what: "a response", answers: true },
])("if $what is lost, only that request is repeated", async ({ answers }) => {
  const fixture = await SnapshotFixture.open();
  const lost = new Set<number>();
  fixture.carry = async (request) => {
    if (request.sequence % 2 === 1 || lost.has(request.sequence))
      return fixture.server.chunk(request);
    lost.add(request.sequence);
    if (answers) await fixture.server.chunk(request);
    throw new Error("the connection broke");
  };
  fixture.fetcher.fetch(fixture.offer());

  await fixture.settle();

  expect(fixture.staged.length).toBe(1);
  // The follower also requests chunks after the last one, and needs no responses to those.
  const chunks = Math.ceil((fixture.transfers.at(-1)?.bytes ?? 0) / SNAPSHOT_LIMITS.chunkBytes);
  expect(chunks).toBeGreaterThan(4);
  expect(fixture.sequences().filter((sequence) => sequence < chunks)).toHaveLength(
    chunks + Math.ceil(chunks / 2),
  );
});

test("if the leader stops responding, the transfer ends after some time and its directory is removed", async () => {
  const fixture = await SnapshotFixture.open();
  fixture.carry = (request) =>
    request.sequence < 2 ? fixture.server.chunk(request) : new Promise(() => undefined);
  fixture.fetcher.fetch(fixture.offer());
  const since = fixture.time.now();

  await fixture.settle();

  expect(fixture.time.now() - since).toBeGreaterThanOrEqual(FETCH_IDLE_TIMEOUT_MS);
  expect(fixture.staged).toEqual([]);
  expect(await fixture.incoming()).toEqual([]);
  expect(fixture.transfers.filter(({ direction }) => direction === "received")).toMatchObject([
    { isComplete: false },
  ]);
});

test("a failed transfer is reported after a pause, so that the core can start another one", async () => {
  const fixture = await SnapshotFixture.open();
  fixture.carry = () => Promise.resolve({ kind: "gone", reason: "failed to read the snapshot" });
  const wanted = fixture.offer();
  fixture.fetcher.fetch(wanted);
  await fixture.settle();
  expect(fixture.givenUp).toEqual([]);

  await fixture.time.advance(REFETCH_MS);
  expect(fixture.givenUp).toEqual([wanted.meta]);

  fixture.carry = (request) => fixture.server.chunk(request);
  fixture.fetcher.fetch(wanted);
  await fixture.settle();
  expect(fixture.staged.length).toBe(1);
});

test("a corrupted chunk is requested again", async () => {
  const fixture = await SnapshotFixture.open();
  const corrupted = new Set<number>();
  fixture.carry = async (request) => {
    const response = await fixture.server.chunk(request);
    if (corrupted.has(request.sequence)) return response;
    corrupted.add(request.sequence);
    return flipped(response);
  };
  fixture.fetcher.fetch(fixture.offer());

  await fixture.settle();

  expect(fixture.staged.length).toBe(1);
  const directory = fixture.fetcher.directoryOf(fixture.offer().meta) ?? "none";
  const state = await reopened(fixture, directory);
  expect(await fingerprint(state, fixture.time)).toBe(
    await fingerprint(fixture.leader, fixture.time),
  );
});

test("a snapshot with a chunk that stays corrupted is discarded", async () => {
  const fixture = await SnapshotFixture.open();
  fixture.carry = async (request) => {
    const response = await fixture.server.chunk(request);
    return request.sequence === 2 ? flipped(response) : response;
  };
  fixture.fetcher.fetch(fixture.offer());

  await fixture.settle();

  expect(fixture.staged).toEqual([]);
  expect(await fixture.incoming()).toEqual([]);
});

test("a discarded snapshot causes no more requests", async () => {
  const fixture = await SnapshotFixture.open();
  fixture.carry = async (request) => {
    if (request.sequence > 2) return new Promise(() => undefined);
    const response = await fixture.server.chunk(request);
    return request.sequence === 2 ? flipped(response) : response;
  };
  fixture.fetcher.fetch(fixture.offer());
  await fixture.settle();
  const count = fixture.requests.length;

  await fixture.time.advance(FETCH_IDLE_TIMEOUT_MS);

  expect(fixture.requests.length).toBe(count);
});

test("a snapshot that differs from the offer is discarded", async () => {
  const fixture = await SnapshotFixture.open();
  const offer = fixture.offer();
  fixture.carry = (request) => fixture.server.chunk({ ...request, last: offer.meta.last });
  const last = { term: offer.meta.last.term, index: offer.meta.last.index - 1 };
  fixture.fetcher.fetch({ ...offer, meta: { ...offer.meta, last } });

  await fixture.settle();

  expect(fixture.staged).toEqual([]);
  expect(await fixture.incoming()).toEqual([]);
});

test("a newer offer replaces the current transfer, and their chunks do not mix", async () => {
  const fixture = await SnapshotFixture.open();
  fixture.fetcher.fetch(fixture.offer(1));
  await fixture.time.advance(6);
  expect(fixture.requests.length).toBeGreaterThan(1);

  const newer = fixture.offer(2);
  fixture.fetcher.fetch(newer);
  await fixture.settle();
  await fixture.settle();

  expect(fixture.closed).toEqual([`${FOLLOWER}/1`]);
  expect(fixture.staged).toEqual([newer.meta]);
  expect(
    fixture.requests.filter(({ epoch }) => epoch === 2).map(({ sequence }) => sequence)[0],
  ).toBe(0);
  expect(await fixture.incoming()).toEqual([fixture.fetcher.directoryOf(newer.meta)]);
});

test("a snapshot that the leader has closed is discarded, and fetched when it is offered again", async () => {
  const fixture = await SnapshotFixture.open();
  fixture.fetcher.fetch(fixture.offer(1));
  await fixture.time.advance(6);
  fixture.server.endAll();
  await fixture.settle();
  expect(fixture.staged).toEqual([]);
  expect(await fixture.incoming()).toEqual([]);

  fixture.fetcher.fetch(fixture.offer(2));
  await fixture.settle();

  expect(fixture.staged.length).toBe(1);
});

test("a dropped snapshot is removed, during the transfer and after it", async () => {
  const fixture = await SnapshotFixture.open();
  const first = fixture.offer(1);
  fixture.fetcher.fetch(first);
  await fixture.time.advance(6);
  expect(fixture.arriving).toBe(1);
  fixture.fetcher.dropped(first.meta);
  await fixture.settle();
  expect(fixture.staged).toEqual([]);
  expect(fixture.arriving).toBe(0);
  expect(await fixture.incoming()).toEqual([]);

  const second = fixture.offer(2);
  fixture.fetcher.fetch(second);
  await fixture.settle();
  expect(fixture.staged).toEqual([second.meta]);
  fixture.fetcher.dropped(second.meta);
  await fixture.time.advance(5);

  expect(fixture.fetcher.directoryOf(second.meta)).toBeUndefined();
  expect(await fixture.incoming()).toEqual([]);
});

test("a full disk ends the transfer, but not the replica", async () => {
  const fixture = await SnapshotFixture.open();
  fixture.disk.beforeBatch = () => Promise.reject(new Error("no space left"));
  fixture.fetcher.fetch(fixture.offer());

  await fixture.settle();

  expect(fixture.staged).toEqual([]);
  expect(await fixture.incoming()).toEqual([]);
});

test("a stop ends the transfer and closes everything", async () => {
  const fixture = await SnapshotFixture.open();
  fixture.fetcher.fetch(fixture.offer());
  await fixture.time.advance(6);

  await fixture.time.until(Promise.all([fixture.fetcher.stop(), fixture.server.stop()]));

  expect(fixture.staged).toEqual([]);
  expect([...fixture.disk.open.values()]).toEqual([0]);
});

test("a follower requests chunks only as fast as its disk writes them", async () => {
  const fixture = await SnapshotFixture.open();
  let writes = 0;
  fixture.disk.beforeBatch = () =>
    new Promise((go) => {
      writes++;
      fixture.time.timer(1_000, go);
    });
  fixture.fetcher.fetch(fixture.offer());
  const { batchBytes, chunkBytes } = SNAPSHOT_LIMITS;
  await fixture.time.advance(2_500);

  const taken = writes * (batchBytes / chunkBytes);
  expect(fixture.requests.length).toBeLessThanOrEqual(taken + 3);
  await fixture.settle();
  expect(fixture.staged.length).toBe(1);
});

test("snapshots are sent within the speed limit", async () => {
  const fixture = await SnapshotFixture.open();
  fixture.fetcher.fetch(fixture.offer());
  const since = fixture.time.now();

  await fixture.settle();

  const bytes = fixture.transfers.find(({ direction }) => direction === "received")?.bytes ?? 0;
  const seconds = (fixture.time.now() - since) / 1000;
  expect(bytes).toBeGreaterThan(SNAPSHOT_LIMITS.chunkBytes);
  expect(bytes / seconds).toBeLessThan(64 * 1024 * 1024 * 1.5);
});

test.for([5.02, 7, 25])(
  "a transfer keeps a rate that falls to one chunk in %d s, although its requests time out",
  async (secondsPerChunk) => {
    const fixture = await SnapshotFixture.open();
    const { time, progress, transfers } = fixture;
    fixture.fetcher.fetch(fixture.offer());
    while (progress.length < 3) await time.advance(1);
    fixture.bytesPerSecond = SNAPSHOT_LIMITS.chunkBytes / secondsPerChunk;

    while (fixture.arriving > 0) await time.advance(10);

    const { isComplete, bytes = 0, seconds } = transfers.at(-1) ?? {};
    expect(isComplete).toBe(true);
    expect(seconds).toBeLessThan(bytes / fixture.bytesPerSecond - 2 * secondsPerChunk);
  },
);

test("a snapshot is not replaced by a newer one while its first chunk waits for other transfers", async () => {
  const fixture = await SnapshotFixture.open();
  await fixture.pace.pass(30 * fixture.bytesPerSecond);
  fixture.fetcher.fetch(fixture.offer());
  fixture.configuredAt = 601;

  await fixture.settle();

  expect(fixture.staged).toHaveLength(1);
});

test("a follower that starts again is paced again", async () => {
  const fixture = await SnapshotFixture.open();
  const offer = fixture.offer();
  for (let attempt = 0; attempt < 2; attempt++) {
    fixture.fetcher.fetch(offer);
    await fixture.settle();
  }

  const received = fixture.transfers.filter(({ direction }) => direction === "received");
  expect(received.map(({ isComplete }) => isComplete)).toEqual([true, true]);
  for (const { bytes, seconds } of received)
    expect(bytes / seconds).toBeLessThan(1.5 * fixture.bytesPerSecond);
});

test.for([
  ["does not yield if it is urgent", FOLLOWER, 0, false],
  ["yields if only that of another peer is urgent", OTHER, 0, true],
  ["follows a rate that an operator sets, even if it is urgent", FOLLOWER, 1, true],
] as const)("a snapshot %s", async ([, urgent, configured, isPaced]) => {
  const fixture = await SnapshotFixture.open();
  fixture.fetcher.fetch(fixture.offer());
  await fixture.settle();

  fixture.fetcher.fetch(fixture.offer(2));
  fixture.urgent = urgent;
  fixture.options.snapshotBytesPerSecond = configured;
  await fixture.settle();

  const [first = 0, second = 0] = fixture.transfers.flatMap(({ direction, isComplete, seconds }) =>
    direction === "sent" && isComplete ? seconds : [],
  );
  expect(fixture.staged).toHaveLength(2);
  expect(second > first / 2).toBe(isPaced);
});

test("the core learns the size of the snapshot so far after each chunk", async () => {
  const fixture = await SnapshotFixture.open();

  fixture.fetcher.fetch(fixture.offer());
  await fixture.settle();

  const { chunkBytes } = SNAPSHOT_LIMITS;
  const sent = fixture.transfers.find(({ direction }) => direction === "sent");
  expect(fixture.progress.slice(0, 2)).toEqual([chunkBytes, 2 * chunkBytes]);
  expect(fixture.progress.at(-1)).toBe(sent?.bytes);
});

test("a snapshot without requests is closed after some time, and the core is informed", async () => {
  const fixture = await SnapshotFixture.open({ entries: 10 });
  const { meta, term, epoch, from } = fixture.offer(4);

  await fixture.time.advance(SERVED_IDLE_MS + 10_000);

  expect(fixture.closed).toEqual([`${FOLLOWER}/4`]);
  const request = { from: FOLLOWER, to: from, term, epoch, last: meta.last, sequence: 0 };
  expect(await fixture.server.chunk(request)).toMatchObject({ kind: "gone" });
});

test("a snapshot with occasional requests stays open", async () => {
  const fixture = await SnapshotFixture.open({ entries: 10 });
  const { meta, term, epoch, from } = fixture.offer(4);
  const request = { from: FOLLOWER, to: from, term, epoch, last: meta.last, sequence: 0 };

  for (let minute = 0; minute < 5; minute++) {
    await fixture.time.advance(SERVED_IDLE_MS - 10_000);
    expect(await fixture.time.until(fixture.server.chunk(request))).toMatchObject({
      kind: "chunk",
    });
  }

  expect(fixture.closed).toEqual([]);
});

test("the number of open snapshots is limited; a new one replaces the one that was idle longest", async () => {
  const fixture = await SnapshotFixture.open({ entries: 10 });
  const peers = Array.from({ length: SERVED_MAX + 1 }, (_, at) => (at + 10) as MemberId);
  for (const peer of peers) {
    fixture.server.wanted({ peer, epoch: 1 });
    await fixture.time.advance(SERVED_YIELDS_MS / SERVED_MAX);
  }

  expect(fixture.closed).toEqual([`${peers[0]}/1`]);
  expect(fixture.opened).toEqual(Array.from({ length: SERVED_MAX + 1 }, () => 10));
});

test("if more peers than the limit need a snapshot, all of them get one eventually", async () => {
  const fixture = await SnapshotFixture.open();
  const places = new Map(
    Array.from({ length: SERVED_MAX + 2 }, (_, at) => [(at + 10) as MemberId, -1]),
  );

  for (let round = 0; round < 100 && places.size > 0; round++) {
    for (const [peer, sequence] of places) {
      const next = await fetched(fixture, peer, sequence);
      if (next === undefined) places.delete(peer);
      else places.set(peer, next);
    }
  }

  expect([...places.keys()]).toEqual([]);
});

/**
 * Requests the next chunk for a peer, or a snapshot if `sequence` is -1. Returns the next sequence;
 * `undefined` at the end.
 */
async function fetched(
  fixture: SnapshotFixture,
  peer: MemberId,
  sequence: number,
): Promise<number | undefined> {
  const { server, opened, time, leader } = fixture;
  if (sequence < 0) {
    server.wanted({ peer, epoch: 1 });
    return opened.at(-1) === undefined ? -1 : 0;
  }
  const { applied: last } = leader.machine;
  const request = { from: peer, to: LEADER, term: TERM, epoch: 1, last, sequence };
  const response = await time.until(server.chunk(request));
  if (response.kind === "gone") return -1;
  return response.chunk.end === undefined ? sequence + 1 : undefined;
}

test("a follower may start the same snapshot again", async () => {
  const fixture = await SnapshotFixture.open();
  const { meta, term, epoch, from } = fixture.offer();
  const ask = (sequence: number): Promise<SnapshotReply> =>
    fixture.time.until(
      fixture.server.chunk({ from: FOLLOWER, to: from, term, epoch, last: meta.last, sequence }),
    );
  const first = await ask(0);
  for (let sequence = 1; sequence < 6; sequence++) await ask(sequence);
  expect(await ask(1)).toMatchObject({ kind: "gone" });

  expect(await ask(0)).toEqual(first);
  expect(await ask(1)).toMatchObject({ kind: "chunk" });
});

test("a leader without applied entries opens no snapshot", async () => {
  const fixture = await SnapshotFixture.open({ entries: 0 });

  fixture.offer();

  expect(fixture.opened).toEqual([undefined]);
});

function reopened(fixture: SnapshotFixture, directory: string): Promise<OpenState> {
  return fixture.time.until(openState(directory, stateParts(fixture.time, fixture.disk)));
}

function flipped(response: SnapshotReply): SnapshotReply {
  if (response.kind === "gone") return response;
  const bytes = Uint8Array.from(response.chunk.bytes);
  bytes[0] = (bytes[0] ?? 0) ^ 1;
  return { ...response, chunk: { ...response.chunk, bytes } };
}

test("a snapshot from before the committed membership is not offered, because it lacks new members", async () => {
  const fixture = await SnapshotFixture.open({ entries: 20 });
  fixture.configuredAt = 21;
  fixture.offer(1);

  fixture.configuredAt = 20;
  fixture.offer(2);

  expect(fixture.opened).toEqual([undefined, 20]);
});

test("a distant follower fetches several chunks in each round trip", async () => {
  const fixture = await SnapshotFixture.open({ entries: 2_000 });
  fixture.carry = async (request) => {
    await new Promise<void>((arrive) => fixture.time.timer(100, arrive));
    return fixture.server.chunk(request);
  };
  fixture.fetcher.fetch(fixture.offer());

  await fixture.settle();

  const { bytes = 0, seconds = 0 } = fixture.transfers.at(-1) ?? {};
  expect(fixture.staged).toHaveLength(1);
  expect(bytes / SNAPSHOT_LIMITS.chunkBytes / (10 * seconds)).toBeGreaterThan(2);
});
