import { readFile } from "node:fs/promises";
import { join } from "node:path";
import { eventually, temporaryDirectory } from "@holdfast/testkit";
import { afterAll, beforeAll, expect, test } from "vitest";
import { untilCounts } from "../support/job-counts.ts";
import { sharedCluster } from "../support/shared-cluster.ts";

const directory = await temporaryDirectory();
afterAll(() => directory.remove());
const file = join(directory.path, "audit.log");
const cluster = sharedCluster({ nodes: 1, audit: { file } });

const password = "secret";
const DENIED = { code: "PERMISSION_DENIED" };
const RANGE = { key: btoa("q/"), range_end: btoa("q0") };
const USERS = { producer: "WRITE", viewer: "READ", worker: "READWRITE", fired: "READWRITE" };

async function post(path: string, body: object, user?: string): Promise<Record<string, unknown>> {
  const { token } = user ? await post("auth/authenticate", { name: user, password }) : {};
  const headers = token ? { authorization: String(token) } : {};
  const request = { method: "POST", headers, body: JSON.stringify(body) };
  const response = await fetch(`http://${cluster().endpoints[0]}/v3/${path}`, request);
  return { status: response.status, ...((await response.json()) as object) };
}
const connectAs = (user: string) => cluster().connect({ user, password });

beforeAll(async () => {
  for (const [name, permType] of Object.entries({ ...USERS, root: "READ" })) {
    await post("auth/user/add", { name, password });
    await post("auth/role/add", { name });
    await post("auth/role/grant", { name, perm: { permType, ...RANGE } });
    await post("auth/user/grant", { user: name, role: name });
  }
  expect(await post("auth/enable", {})).toMatchObject({ status: 200 });
});

test("adding needs write, counts and dead jobs need read, and working needs both", async () => {
  await using producer = await connectAs("producer");
  await using viewer = await connectAs("viewer");

  await producer.queue("q/a").add(1);

  await expect(producer.queue("other").add(1)).rejects.toMatchObject(DENIED);
  await expect(producer.queue("q/a").counts()).rejects.toMatchObject(DENIED);
  await expect(producer.queue("q/a").dead().next()).rejects.toMatchObject(DENIED);
  await expect(viewer.queue("q/a").add(1)).rejects.toMatchObject(DENIED);
  await expect(viewer.transaction((tx) => void tx.queue("q/a").add(1))).rejects.toMatchObject(
    DENIED,
  );
  await expect(viewer.queue("q/a").clear()).rejects.toMatchObject(DENIED);
  await expect(viewer.queues().next()).rejects.toMatchObject(DENIED);
  expect(await Array.fromAsync(viewer.queue("q/a").dead())).toEqual([]);
  for (const store of [producer, viewer]) {
    const { promise, resolve: onError } = Promise.withResolvers();
    await using _worker = store.queue("q/a").work(() => undefined, { onError });
    expect(await promise).toMatchObject(DENIED);
  }
  await untilCounts(viewer.queue("q/a"), { ready: 1 });
});

test("a waiting worker that loses its permission leaves the queue at once", async () => {
  await using fired = await connectAs("fired");
  await using root = await connectAs("root");
  const queue = root.queue("q/b");
  const { promise, resolve: onError } = Promise.withResolvers();
  const seen: unknown[] = [];
  await using _worker = fired
    .queue("q/b")
    .work((job) => seen.push(job), { onError, ttlSeconds: 600 });
  await eventually(async () => (await queue.status()).workers === 1);

  await post("auth/user/revoke", { name: "fired", role: "fired" }, "root");

  expect(await promise).toMatchObject(DENIED);
  await eventually(async () => (await queue.status()).workers === 0);
  await queue.add(1);
  await untilCounts(queue, { ready: 1 });
  expect(seen).toEqual([]);
});

test("only a user who may write the queue can revoke a worker's lease, and the audit log names each step", async () => {
  await using store = await connectAs("worker");
  const queue = store.queue("q/c");
  const started = Promise.withResolvers<void>();
  const release = Promise.withResolvers<void>();
  const worker = queue.work(() => {
    started.resolve();
    return release.promise;
  });
  await eventually(async () => (await queue.status()).workers === 1);
  await queue.add("hidden");
  await started.promise;
  const linesOfQueue = async () =>
    (await readFile(file, "utf8")).split("\n").filter((line) => line.includes('"q/c"'));
  const registration = await eventually(async () =>
    (await linesOfQueue()).find((line) => line.includes("queue-work")),
  );
  const [ID] = JSON.parse(registration).leases;

  expect(await post("lease/revoke", { ID }, "viewer")).toMatchObject({ status: 403 });

  await untilCounts(queue, { running: 1 });
  release.resolve();
  await untilCounts(queue, {});
  // This ends the worker's wait without a job.
  expect(await post("lease/revoke", { ID }, "producer")).toMatchObject({ status: 200 });
  await eventually(async () => (await queue.status()).workers === 1);
  await queue.pause();
  await eventually(async () => (await linesOfQueue()).join().includes("queue-pause"));
  const methods = (await linesOfQueue()).map((line) => JSON.parse(line).method.split("/")[1]);
  expect(methods.filter((name) => name !== "queue-status").sort()).toEqual([
    "job-add",
    "job-finish",
    "job-take",
    "queue-pause",
    "queue-work",
    "queue-work",
  ]);
  expect(await readFile(file, "utf8")).not.toContain("hidden");
  await worker.close();
});
