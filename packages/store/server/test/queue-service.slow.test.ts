import { status } from "@grpc/grpc-js";
import { eventually } from "@holdfast/testkit";
import { expect, test } from "vitest";
import { type Answer, bytes, openEdge } from "./open-edge.ts";

const SMS = { queue: "sms" };

async function open() {
  const node = await openEdge({ slowRequestMs: 900 });
  const grant = async (): Promise<string> => (await node.lease("LeaseGrant", { TTL: 60 })).ID;
  const lease = await grant();
  const add = (fields: object = {}) => node.queue("Add", { ...SMS, json: "1", ...fields });
  const take = (fields: object = {}, options?: Parameters<typeof node.queue>[2]) =>
    node.queue("Take", { ...SMS, lease, after: 0, ...fields }, options);
  const state = async (): Promise<Answer> => (await node.queue("ListQueues", SMS)).queues[0];
  const post = async (path: string, body: object | string): Promise<Answer> => {
    const text = typeof body === "string" ? body : JSON.stringify(body);
    const response = await fetch(`${node.url}/v3/holdfast/${path}`, { method: "POST", body: text });
    return { status: response.status, ...((await response.json()) as object) };
  };
  /** Returns a call that waits, with its reply or its failure. */
  const waiting = async (options?: Parameters<typeof take>[1]) => {
    const ended = take({}, options).catch((failure) => failure);
    await eventually(async () => (await state())?.workers === "1");
    return { ended };
  };
  return {
    ...node,
    revoke: () => node.lease("LeaseRevoke", { ID: lease }),
    lease,
    grant,
    add,
    take,
    state,
    post,
    waiting,
  };
}

test("a waiting Take gets a new job, and Finish ends it once", async () => {
  const { queue, add, state, waiting } = await open();
  const { ended } = await waiting();

  const { id } = await add({ json: '{"to":"ü"}', group: "g" });

  const { jobs, after } = await ended;
  expect(jobs).toMatchObject([{ id, group: "g", attempt: 1, token: after }]);
  expect(JSON.parse(jobs[0].payload)).toEqual({ to: "ü" });
  await queue("Finish", { ...SMS, token: after });
  await expect(queue("Finish", { ...SMS, token: after })).rejects.toMatchObject({
    code: status.ABORTED,
  });
  expect(await state()).toMatchObject({ ready: "0", running: "0" });
});

test("only a chosen id suppresses duplicates", async () => {
  const { add, state } = await open();

  expect((await add()).id).not.toBe((await add()).id);
  expect(await add({ id: "a" })).toEqual({ id: "a", duplicate: false });
  expect(await add({ id: "a" })).toEqual({ id: "a", duplicate: true });
  expect((await state()).ready).toBe("3");
});

test("a lost reply is repeated, and idle calls write nothing unless the terms change", async () => {
  const { add, take, replica, state } = await open();
  for (const id of ["a", "b", "c"]) await add({ id });
  const lost = await take({ slots: 2 });
  const { entries } = replica.counts;

  expect(await take({ slots: 2 })).toEqual(lost);
  const { after } = lost;
  expect(await take({ slots: 2, after, wait_ms: 0 })).toMatchObject({ jobs: [], after });
  expect(replica.counts.entries).toBe(entries);
  expect((await take({ slots: 3, after })).jobs).toMatchObject([{ id: "c" }]);
  expect(await state()).toMatchObject({ workers: "1", slots: "3", running: "3" });
});

test("a wrong after strands no job", async () => {
  const { add, take } = await open();
  await add();

  const { jobs } = await take({ after: 9e15 });

  expect(jobs).toHaveLength(1);
  await expect(take({ after: 9e15 })).rejects.toMatchObject({ code: status.INVALID_ARGUMENT });
});

test("a worker with no slots gets no further jobs", async () => {
  const { add, take, queue, state } = await open();
  await Promise.all([add(), add()]);
  const { after } = await take();

  await take({ slots: 0, after, wait_ms: 0 });
  await queue("Finish", { ...SMS, token: after });

  expect((await take({ slots: 0, after })).jobs).toEqual([]);
  expect(await state()).toMatchObject({ ready: "1", running: "0", workers: "0" });
});

test("a wait ends before the call's deadline, and counts as no slow request", async () => {
  const { take, edge } = await open();

  expect((await take({}, { timeoutMs: 2000 })).jobs).toEqual([]);
  const metrics = await edge.metrics.text();
  expect(metrics).toMatch(/grpc_server_handled_total\{.*"Take".*"OK".*\} 1/);
  expect(metrics).toMatch(/^holdfast_slow_requests_total\S* 0$/m);
});

test("a later Take replaces a waiting one", async () => {
  const { add, take, waiting } = await open();
  const { ended } = await waiting();

  const later = take();

  expect(await ended).toMatchObject({ code: status.ABORTED });
  await add({ id: "a" });
  expect((await later).jobs).toMatchObject([{ id: "a" }]);
});

test("a cancelled Take leaves its jobs for the next one", async () => {
  const { add, take, waiting } = await open();
  const cancel = new AbortController();
  const { ended } = await waiting({ signal: cancel.signal });

  cancel.abort();
  await ended;
  await add({ id: "a" });

  expect((await take()).jobs).toMatchObject([{ id: "a", attempt: 1 }]);
});

test("the end of the lease ends a wait, and so does a drain", async () => {
  const [revoked, drained] = [await open(), await open()];
  const calls = [await revoked.waiting(), await drained.waiting()];

  await revoked.revoke();
  await drained.edge.drain(60_000);

  expect(await Promise.all(calls.map(({ ended }) => ended))).toMatchObject([
    { code: status.NOT_FOUND },
    { code: status.UNAVAILABLE },
  ]);
});

test("a transaction commits its writes and its jobs only with a valid claim", async () => {
  const { add, take, ownKv, kv, queue } = await open();
  await add();
  const { after: token } = await take();
  const success = [
    { add: { key: bytes("sent"), amount: 1 } },
    { finish_job: { ...SMS, token } },
    { add_job: { queue: "receipts", json: "1" } },
  ];

  const { results } = await ownKv("Txn", { success });
  await expect(ownKv("Txn", { success })).rejects.toMatchObject({ code: status.ABORTED });

  expect(results).toMatchObject([
    { sum: "1" },
    {},
    { job: { id: expect.stringMatching(/^\w{24}$/) } },
  ]);
  expect(String((await kv("Range", { key: bytes("sent") })).kvs[0].value)).toBe("1");
  expect((await queue("ListQueues", { prefix: "rec" })).queues).toMatchObject([
    { name: "receipts", ready: "1" },
  ]);
});

test("an operator lists, retries and deletes dead jobs, and pauses their queue", async () => {
  const { add, take, queue, state } = await open();
  for (const id of ["a", "b"]) await add({ id });
  const { jobs } = await take({ slots: 2, attempts_max: 2 });
  for (const { token } of jobs)
    await queue("Fail", { ...SMS, token, error: `x${"ü".repeat(2000)}`, unrecoverable: true });

  expect((await queue("ListDeadJobs", SMS)).jobs).toMatchObject(
    ["a", "b"].map((id) => ({ id, attempts: 1, error: `x${"ü".repeat(1023)}` })),
  );
  await queue("Pause", SMS);
  expect((await queue("RetryDeadJobs", { ...SMS, id: "a" })).count).toBe("1");
  expect((await queue("DeleteDeadJobs", { ...SMS, all: true })).count).toBe("1");
  expect(await state()).toMatchObject({ paused: true, ready: "1", running: "0", dead: "0" });
  await queue("Resume", SMS);
  await queue("Fail", { ...SMS, token: (await take({ slots: 2, attempts_max: 2 })).after });
  expect(await state()).toMatchObject({ paused: false, delayed: "1", dead: "0" });
});

test("queues come in pages", async () => {
  const { add, queue } = await open();
  const names = Array.from({ length: 300 }, (_, at) => `q${1000 + at}`);
  await Promise.all([...names, "p", "r"].map((name) => add({ queue: name })));

  const first = await queue("ListQueues", { prefix: "q" });
  const last = await queue("ListQueues", { prefix: "q", cursor: first.cursor });

  expect([...first.queues, ...last.queues].map(({ name }) => name)).toEqual(names);
  expect(last.cursor).toHaveLength(0);
});

test("in JSON, payloads are text on request, and 64-bit numbers stay exact", async () => {
  const { post, lease } = await open();
  const take = `{"queue":"sms","lease":${lease},"after":0,"slots":2,"wait_ms":0,"as_json":true}`;
  expect(await post("queue/take", take)).toEqual({ status: 200, after: "0" });
  await post("queue/add", { ...SMS, json: "[12345678901234567890]" });
  await post("txn", { success: [{ add_job: { ...SMS, payload: "/w==" } }] });

  const { jobs } = await post("queue/take", take);

  expect(jobs).toMatchObject([{ json: "[12345678901234567890]" }, { payload: "/w==" }]);
  const finish = { ...SMS, token: jobs[0].token };
  expect(await post("queue/finish", finish)).toEqual({ status: 200 });
  expect(await post("queue/finish", finish)).toMatchObject({ status: 409 });
});

test("invalid calls say what is wrong, and change nothing", async () => {
  const { post, lease, queue } = await open();
  const [job, worker] = [
    { ...SMS, json: "1" },
    { ...SMS, lease, after: 0 },
  ];
  const calls: readonly (readonly [string, object])[] = [
    ["add", { json: "1" }],
    ["add", SMS],
    ["add", { ...SMS, json: "hello" }],
    ["add", { ...SMS, json: { to: "a" } }],
    ["add", { ...job, queue: "\ufffd" }],
    ["add", { ...job, id: "" }],
    ["add", { ...job, id: "x".repeat(256) }],
    ["add", { ...job, id_ttl_seconds: 5 }],
    ["add", { ...job, delay_ms: -1 }],
    ["add", { ...job, delay: 5 }],
    ["take", { ...SMS, after: 0 }],
    ["take", { ...SMS, lease }],
    ["take", { ...worker, lease: 5 }],
    ["take", { ...worker, slots: 2000 }],
    ["take", { ...worker, attempts_max: 0 }],
    ["finish", SMS],
    ["fail", { ...SMS, token: 5 }],
    ["list", { queue: "" }],
    ["dead/delete", { ...SMS, id: "" }],
    ["dead/retry", { ...SMS, all: false }],
  ];

  const lines: string[] = [];
  for (const [path, body] of calls) {
    const reply = await post(`queue/${path}`, body);
    lines.push(`${path}: ${reply.status} ${reply.message}`);
  }

  expect(lines.join("\n")).toMatchSnapshot();
  expect((await queue("ListQueues", {})).queues).toEqual([]);
});
