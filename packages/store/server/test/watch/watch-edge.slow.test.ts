import {
  type CallOptions,
  type ClientDuplexStream,
  Metadata,
  type ServiceError,
  status,
} from "@grpc/grpc-js";
import { expect, onTestFinished, test } from "vitest";
import { type Answer, bytes, clientOf, openEdge } from "../open-edge.ts";

/** A watch stream with its responses. */
class OpenStream {
  readonly answers: Answer[] = [];
  readonly ended: Promise<ServiceError>;
  readonly #call: ClientDuplexStream<object, Answer>;
  #dataArrived: () => void = () => undefined;

  constructor(call: ClientDuplexStream<object, Answer>) {
    this.#call = call;
    call.on("data", (response) => {
      this.answers.push(response);
      this.#dataArrived();
    });
    this.ended = new Promise((resolve) => {
      call.on("error", resolve);
    });
    onTestFinished(() => call.cancel());
  }

  create(request: object): void {
    this.#call.write({ create_request: request });
  }

  send(request: object): void {
    this.#call.write(request);
  }

  halfClose(): void {
    this.#call.end();
  }

  cancel(): void {
    this.#call.cancel();
  }

  /** Resolves with the first responses. */
  async first(count: number): Promise<readonly Answer[]> {
    while (this.answers.length < count) {
      await new Promise<void>((resolve) => {
        this.#dataArrived = resolve;
      });
    }
    return this.answers.slice(0, count);
  }

  async answer(at: number): Promise<Answer> {
    return (await this.first(at + 1))[at];
  }
}

async function openWatch() {
  const edge = await openEdge();
  const client = clientOf(edge.target, "etcdserverpb", "Watch");
  const open = (metadata = new Metadata(), options: CallOptions = {}): OpenStream => {
    const methods = client as unknown as {
      Watch(metadata: Metadata, options: CallOptions): ClientDuplexStream<object, Answer>;
    };
    return new OpenStream(methods.Watch(metadata, options));
  };
  const put = (key: string, value = "") => edge.kv("Put", { key: bytes(key), value: bytes(value) });
  return { ...edge, open, put };
}

const REJECTED = {
  created: true,
  canceled: true,
  watch_id: "-1",
  compact_revision: "0",
  events: [],
};

test("a watch starts after the revision of the store and returns each change with its revision", async () => {
  const { open, put, kv } = await openWatch();
  await put("a", "1");
  const stream = open();
  stream.create({ key: bytes("a") });

  expect(await stream.answer(0)).toMatchObject({
    created: true,
    canceled: false,
    watch_id: "0",
    header: { revision: "2", member_id: "1111222233334", raft_term: "2" },
    events: [],
  });
  await put("b", "1");
  await put("a", "2");
  expect(await stream.answer(1)).toMatchObject({
    created: false,
    watch_id: "0",
    header: { revision: "4" },
    events: [
      {
        type: "PUT",
        kv: { mod_revision: "4", create_revision: "2", version: "2", value: bytes("2") },
        prev_kv: null,
      },
    ],
  });
  await kv("DeleteRange", { key: bytes("a") });
  expect((await stream.answer(2)).events).toEqual([
    {
      type: "DELETE",
      kv: {
        key: bytes("a"),
        mod_revision: "5",
        create_revision: "0",
        version: "0",
        lease: "0",
        value: bytes(""),
      },
      prev_kv: null,
    },
  ]);
});

test("the changes of one transaction are in one response, in order", async () => {
  const { open, kv } = await openWatch();
  const stream = open();
  stream.create({ key: bytes("a"), range_end: bytes("z") });
  await stream.first(1);
  const put = (key: string) => ({ request_put: { key: bytes(key) } });
  await kv("Txn", { success: [put("c"), put("a"), put("b")] });

  const { events } = await stream.answer(1);
  expect(events.map((event: Answer) => event.kv.key.toString())).toEqual(["c", "a", "b"]);
});

test("watch ids are the lowest free ones or the client's, and a used one is rejected", async () => {
  const { open } = await openWatch();
  const stream = open();
  stream.create({ key: bytes("a"), watch_id: "1" });
  stream.create({ key: bytes("a") });
  stream.create({ key: bytes("a") });
  stream.create({ key: bytes("a"), watch_id: "1" });
  stream.create({ key: bytes("a"), watch_id: "9223372036854775807" });

  const responses = await stream.first(5);
  expect(responses.map(({ watch_id }) => watch_id)).toEqual([
    "1",
    "0",
    "2",
    "-1",
    "9223372036854775807",
  ]);
  expect(responses[3]).toMatchObject({
    ...REJECTED,
    cancel_reason: "mvcc: duplicate watch ID provided on the WatchStream",
  });
});

test("a watch of an empty range or a negative revision is rejected", async () => {
  const { open } = await openWatch();
  const stream = open();
  stream.create({ key: bytes("b"), range_end: bytes("a") });
  stream.create({ key: bytes("b"), start_revision: "-1" });

  expect(await stream.answer(0)).toMatchObject({
    ...REJECTED,
    cancel_reason: "mvcc: watcher range is empty",
  });
  expect(await stream.answer(1)).toMatchObject({
    ...REJECTED,
    cancel_reason: "etcdserver: mvcc: required revision has been compacted",
  });
});

test("a watch of a compacted revision is created, then cancelled with the compact revision", async () => {
  const { open, put, kv } = await openWatch();
  for (const value of ["1", "2", "3"]) await put("a", value);
  await kv("Compact", { revision: "3" });
  const stream = open();
  stream.create({ key: bytes("a"), start_revision: "2" });

  const [created, canceled] = await stream.first(2);
  expect(created).toMatchObject({ created: true, canceled: false, watch_id: "0" });
  expect(canceled).toMatchObject({
    created: false,
    canceled: true,
    watch_id: "0",
    compact_revision: "3",
    cancel_reason: "",
    header: { revision: "0" },
  });
});

test("a watch returns the history from a revision, with previous pairs that still exist", async () => {
  const { open, put, kv } = await openWatch();
  for (const value of ["1", "2", "3"]) await put("a", value);
  await kv("Compact", { revision: "3" });
  const stream = open();
  stream.create({ key: bytes("a"), start_revision: "3", prev_kv: true });

  const { events } = await stream.answer(1);
  expect(events).toMatchObject([
    { kv: { mod_revision: "3", value: bytes("2") }, prev_kv: null },
    {
      kv: { mod_revision: "4", value: bytes("3") },
      prev_kv: { mod_revision: "3", value: bytes("2") },
    },
  ]);
});

test("the previous pair is from before the revision, even if the revision changes a key twice", async () => {
  const { kv, open, put } = await openWatch();
  await put("a", "1");
  const [live, late] = [open(), open()];
  live.create({ key: bytes("a"), prev_kv: true });
  await live.first(1);

  // etcd accepts this, because it checks for repeated keys only within one branch.
  const putting = { success: [{ request_put: { key: bytes("a"), value: bytes("2") } }] };
  const deleting = { success: [{ request_delete_range: { key: bytes("a") } }] };
  await kv("Txn", { success: [{ request_txn: putting }, { request_txn: deleting }] });
  late.create({ key: bytes("a"), prev_kv: true, start_revision: "3" });

  const before = { prev_kv: { mod_revision: "2", value: bytes("1") } };
  for (const stream of [live, late])
    expect((await stream.answer(1)).events).toMatchObject([
      { type: "PUT", ...before },
      { type: "DELETE", ...before },
    ]);
});

test("a watch of a future revision returns nothing before it", async () => {
  const { open, put } = await openWatch();
  const stream = open();
  stream.create({ key: bytes("a"), start_revision: "4" });
  stream.send({ progress_request: {} });
  await stream.first(1);
  for (const value of ["1", "2", "3"]) await put("a", value);

  const [, ...received] = await stream.first(2);
  expect(received).toMatchObject([{ watch_id: "0", events: [{ kv: { mod_revision: "4" } }] }]);
});

test("filters exclude puts or deletions", async () => {
  const { open, put, kv } = await openWatch();
  const stream = open();
  stream.create({ key: bytes("a"), filters: ["NOPUT"] });
  stream.create({ key: bytes("a"), filters: ["NODELETE"] });
  await stream.first(2);
  await put("a");
  await kv("DeleteRange", { key: bytes("a") });

  const received = (await stream.first(4)).slice(2);
  expect(received.map(({ watch_id, events }) => [watch_id, events[0].type])).toEqual([
    ["1", "PUT"],
    ["0", "DELETE"],
  ]);
});

test("a cancellation has a response without a reason, and none for an unknown id", async () => {
  const { open, put } = await openWatch();
  const stream = open();
  stream.create({ key: bytes("a") });
  stream.send({ cancel_request: { watch_id: "7" } });
  stream.send({ cancel_request: { watch_id: "0" } });
  const [, canceled] = await stream.first(2);
  await put("a");
  stream.create({ key: bytes("b") });

  expect(canceled).toMatchObject({
    canceled: true,
    watch_id: "0",
    cancel_reason: "",
    compact_revision: "0",
  });
  expect(await stream.answer(2)).toMatchObject({ created: true, watch_id: "1" });
});

test("a progress response for the whole stream has the id -1 and follows all events up to its revision", async () => {
  const { open, put } = await openWatch();
  for (let at = 0; at < 20; at++) await put(`k${at}`);
  const stream = open();
  stream.create({ key: bytes("k"), range_end: bytes("l"), start_revision: "1" });
  stream.send({ progress_request: {} });

  const responses = await stream.first(3);
  expect(responses[1].events).toHaveLength(20);
  expect(responses[2]).toMatchObject({ watch_id: "-1", events: [], header: { revision: "21" } });
});

test("a watch without a key starts at the first key", async () => {
  const { open, put } = await openWatch();
  const stream = open();
  stream.create({ range_end: bytes("\0") });
  stream.create({ range_end: bytes("b") });
  await stream.first(2);
  await put("z");
  await put("a");

  const received = (await stream.first(5)).slice(2);
  expect(received.map(({ watch_id, events }) => `${watch_id} ${events[0].kv.key}`)).toEqual([
    "0 z",
    "0 a",
    "1 a",
  ]);
});

test("large responses are divided between events if the client requests fragments", async () => {
  const { open, put, kv } = await openWatch();
  const keys = Array.from({ length: 8 }, (_, at) => `k${at}`);
  for (const key of keys) await put(key, "x".repeat(600_000));
  const stream = open();
  const all = { key: bytes("k"), range_end: bytes("l") };
  stream.create({ ...all, fragment: true, prev_kv: true });
  await stream.first(1);
  // One revision whose events have 4.8 MB of previous values.
  await kv("DeleteRange", all);
  const parts: Answer[] = [];
  while (parts.at(-1)?.fragment ?? true) parts.push(await stream.answer(1 + parts.length));

  expect(parts.length).toBeGreaterThan(1);
  for (const part of parts) expect(part.events.length).toBeLessThanOrEqual(3);
  expect(parts.slice(0, -1).every((part) => part.fragment)).toBe(true);
  const received = parts.flatMap((part) =>
    part.events.map((event: Answer) => event.kv.key.toString()),
  );
  expect(received).toEqual(keys);
});

test("a client that has closed its half of the stream still receives events", async () => {
  const { open, put } = await openWatch();
  const stream = open();
  stream.create({ key: bytes("a") });
  stream.halfClose();
  await stream.first(1);
  await put("a");

  expect(await stream.answer(1)).toMatchObject({ events: [{ type: "PUT" }] });
});

test("a call that the client cancels ends as cancelled, and its watches are removed", async () => {
  const { open, url } = await openWatch();
  const watches = async (): Promise<string | undefined> =>
    /^etcd_debugging_mvcc_watcher_total (\d+)$/m.exec(
      await (await fetch(`${url}/metrics`)).text(),
    )?.[1];
  const stream = open();
  stream.create({ key: bytes("a") });
  await stream.first(1);
  expect(await watches()).toBe("1");
  stream.cancel();

  expect(await stream.ended).toMatchObject({ code: status.CANCELLED });
  await expect.poll(watches).toBe("0");
});

test("a stream that requires a leader may be opened during an election, and continues after it", async () => {
  const { open, replica } = await openWatch();
  const metadata = new Metadata();
  metadata.set("hasleader", "true");
  replica.loseLeader();
  const stream = open(metadata);
  stream.create({ key: bytes("a") });
  expect(await stream.answer(0)).toMatchObject({ created: true });

  replica.regainLeader();
  stream.create({ key: bytes("b") });

  expect(await stream.answer(1)).toMatchObject({ created: true });
});

test("a stream that requires a leader is rejected without a quorum, and ends after a long time without a leader", async () => {
  const { open, replica } = await openWatch();
  const metadata = new Metadata();
  metadata.set("hasleader", "true");
  const stream = open(metadata);
  const indifferent = open();
  for (const one of [stream, indifferent]) one.create({ key: bytes("a") });
  await Promise.all([stream.first(1), indifferent.first(1)]);
  replica.lacksQuorum = true;
  replica.loseLeader();

  const lost = { code: status.UNAVAILABLE, details: "etcdserver: no leader" };
  expect(await stream.ended).toMatchObject(lost);
  expect(await open(metadata).ended).toMatchObject(lost);
  indifferent.create({ key: bytes("b") });
  expect(await indifferent.answer(1)).toMatchObject({ created: true });
});

test("a stopping node ends its streams, so that the clients use other nodes", async () => {
  const { open, edge } = await openWatch();
  const stream = open();
  stream.create({ key: bytes("a") });
  await stream.first(1);
  await edge.drain(1000);

  expect(await stream.ended).toMatchObject({
    code: status.UNAVAILABLE,
    details: "etcdserver: server stopped",
  });
});

test("a grpc-js client gets the progress of all its quiet watches before a node stops", async () => {
  const { open, put, edge } = await openWatch();
  const stream = open();
  for (let count = 0; count < 10; count++) stream.create({ key: bytes("quiet") });
  await stream.first(10);
  await put("other", "1");

  await edge.drain(1000);
  await stream.ended;

  expect(stream.answers.slice(10).map(({ header }) => header.revision)).toEqual(
    Array(10).fill("2"),
  );
});

test("a watch with a deadline in 30 days lasts longer than one with a deadline in 20 ms", async () => {
  const { open, put } = await openWatch();
  const stream = open(new Metadata(), { deadline: Date.now() + 30 * 86_400_000 });
  stream.create({ key: bytes("a") });
  await stream.answer(0);
  const short = open(new Metadata(), { deadline: Date.now() + 20 });
  expect(await short.ended).toMatchObject({ code: status.DEADLINE_EXCEEDED });

  await put("a", "1");

  const received = stream.answer(1).then(({ events }) => events.length);
  expect(await Promise.race([received, stream.ended])).toBe(1);
});

test("a stream that creates more watches than the node handles in one iteration gets all of them in order", async () => {
  const stream = (await openWatch()).open();
  const ids = Array.from({ length: 1_000 }, (_, at) => String(at + 1));

  for (const watch_id of ids) stream.create({ key: bytes("a"), watch_id });

  expect((await stream.first(ids.length)).map(({ watch_id }) => watch_id)).toEqual(ids);
});
