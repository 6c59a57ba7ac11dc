import { getEventListeners, getMaxListeners } from "node:events";
import { eventually } from "@holdfast/testkit";
import { type Namespace, open } from "holdfast";
import { afterAll, expect, test } from "vitest";

const client = await open({ callTimeoutMs: 60_000 });
afterAll(() => client.close());
let namespaces = 0;
const fresh = (): Namespace => client.namespace(`${++namespaces}/`);
const listenersOf = (signal: AbortSignal) => getEventListeners(signal, "abort").length;
const CALLERS = Array.from({ length: 25 }, (_, n) => `${n}`);

type Call = (store: Namespace, key: string, signal: AbortSignal) => Promise<unknown>;

test.for<[string, Call]>([
  ["put", (store, key, signal) => store.put(key, "v", { signal })],
  ["get", (store, key, signal) => store.get(key, { signal })],
  ["lease", (store, _, signal) => store.lease({ signal }).then((lease) => lease.revoke())],
  ["lock", (store, _, signal) => store.lock("l", { signal }).then((lock) => lock.release())],
  ["withLock", (store, _, signal) => store.withLock("l", () => 1, { signal, waitMs: 60_000 })],
  ["lead", (store, key, signal) => store.lead(key, () => 1, { signal })],
  ["mirror", (store, key, signal) => store.mirror(key, { signal }).then((one) => one.close())],
  [
    "transaction",
    (store, key, signal) =>
      store.transaction(async (tx) => tx.put("k", `${await tx.get("k")}${key}`), { signal }),
  ],
  [
    "watch",
    async (store, key, signal) => {
      await using watch = store.watch(key, { signal });
      await watch.startRevision;
    },
  ],
])("concurrent %s calls share one listener of their signal, and remove it", async ([, call]) => {
  const store = fresh();
  const { signal } = new AbortController();
  const limit = getMaxListeners(signal);
  const counts: number[] = [];
  const count = () => counts.push(listenersOf(signal));

  const calls = CALLERS.map((key) => call(store, key, signal).then(count));
  count();
  await Promise.all(calls);

  expect(Math.max(...counts)).toBe(1);
  expect(listenersOf(signal)).toBe(0);
  expect(getMaxListeners(signal)).toBe(limit);
});

test("a shared signal aborts all its calls with its reason", async () => {
  const store = fresh();
  await using _held = await store.lock("l");
  const stop = new AbortController();
  const { signal } = stop;
  await store.get("settled before", { signal });
  const calls = CALLERS.flatMap((key) => [
    store.watch(key, { signal }).next(),
    store.lock("l", { signal, waitMs: 60_000 }),
  ]);
  await eventually(async () =>
    expect((await store.range({ prefix: "l/" })).count).toBe(CALLERS.length + 1),
  );

  stop.abort("shutdown");

  const failures = await Promise.all(calls.map((call) => call.catch((error: unknown) => error)));
  expect(failures).toMatchObject(calls.map(() => ({ code: "ABORTED", cause: "shutdown" })));
  expect(listenersOf(signal)).toBe(0);
});

test("concurrent locks inside a lock print no warning", async () => {
  const warnings: Error[] = [];
  const warned = (warning: Error) => warnings.push(warning);
  process.on("warning", warned);

  await fresh().withLock("outer", ({ store }) =>
    Promise.all(CALLERS.map((key) => store.withLock(key, () => 1))),
  );

  process.off("warning", warned);
  expect(warnings).toEqual([]);
});
