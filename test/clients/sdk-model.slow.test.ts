import type {
  Entry,
  Holder,
  KeySelector,
  Namespace,
  PageOptions,
  TxnBranchResponse,
  TxnRequestOperation,
} from "@holdfast/client";
import * as fc from "fast-check";
import { expect, test } from "vitest";
import { sharedCluster } from "../support/shared-cluster.ts";
import { type Answer, hexOf, type Row, StoreModel, selects } from "./store-model.ts";

const cluster = sharedCluster({ nodes: 1 });

/**
 * Few letters, so that keys often are prefixes of each other. `c3a9` is "é", and `ff` has no
 * successor.
 */
const letters = fc.constantFrom("00", "61", "62", "c3a9", "ff");

/** Text, a Buffer, a Uint8Array, or a view into the middle of a larger array. */
function bytes(minLength: number, repeats: fc.Arbitrary<number> = fc.constant(1)) {
  const forms = fc.constantFrom("text", "buffer", "array", "view");
  const words = fc.array(letters, { minLength, maxLength: 2 });
  return fc.tuple(words, forms, repeats).map(([word, form, times]): string | Uint8Array => {
    const buffer = Buffer.from(word.join("").repeat(times), "hex");
    if (form === "text" && !word.includes("ff")) return buffer.toString();
    if (form === "array") return Uint8Array.from(buffer);
    return form === "view" ? Uint8Array.of(7, ...buffer, 7).subarray(1, -1) : buffer;
  });
}

const key = bytes(1);
const value = bytes(0, fc.constantFrom(1, 1, 1, 1500));
const keys: fc.Arbitrary<KeySelector> = fc.oneof(
  key,
  fc.record({ prefix: bytes(0) }),
  fc.record({ from: bytes(0) }),
  fc
    .record({ from: bytes(0), to: key })
    .filter(({ from, to }) => (hexOf(from) || "00") < hexOf(to)),
);
const previous = fc.boolean();
const put = fc.record({ kind: fc.constant("put"), key, value, previous });
const add = fc.record({ kind: fc.constant("add"), key: fc.constant("an"), amount: fc.integer() });
const deleted = keys.map((selector) =>
  ["00", "ff".repeat(9)].every((key) => selects(selector, key))
    ? ({ all: true } as const)
    : selector,
);
const deletion = fc.record({ kind: fc.constant("delete"), keys: deleted, previous });
const get = fc.record({ kind: fc.constant("get"), key });
const range = fc.record(
  {
    kind: fc.constant("range"),
    keys,
    limit: fc.nat(3),
    order: fc.constantFrom("ascend", "descend"),
    sortBy: fc.constantFrom("key", "create", "mod"),
    keysOnly: fc.boolean(),
  },
  { requiredKeys: ["kind", "keys"] },
);
const revision = fc.constantFrom(0, 1_000_000);
const operand = fc.oneof(
  fc.record({ value }),
  fc.record({ version: fc.nat(2) }),
  fc.record({ createRevision: revision }),
  fc.record({ modRevision: revision }),
  fc.record({ lease: fc.constantFrom(0n, 1n) }),
);
const comparison = fc
  .tuple(keys, fc.constantFrom("equal", "not-equal", "less", "greater"), operand, operand)
  .map(([key, is, first, second]) => ({ key, is, ...first, ...second }));

/** A branch has one write at most, because it may not change a key twice. */
function txnOf<Write>(write: fc.Arbitrary<Write>) {
  const branch = fc.tuple(write, fc.oneof(get, range));
  const compare = fc.array(comparison, { maxLength: 2 });
  return fc.record({ kind: fc.constant("txn"), compare, then: branch, else: branch });
}
/** The SDK rejects a `txn` that adds to a key and also orders its value as text. */
const txn = txnOf(fc.oneof(put, add, deletion, txnOf(put))).filter(({ compare, ...branches }) => {
  const writes = [branches.then[0], branches.else[0]];
  const nested = writes.flatMap((write) => ("compare" in write ? write.compare : []));
  const ordersText = [...compare, ...nested].some(
    (one) => "value" in one && (one.is === "less" || one.is === "greater"),
  );
  return !(ordersText && writes.some(({ kind }) => kind === "add"));
});
const calls = fc.array(fc.oneof(put, put, put, add, deletion, get, range, txn, txn), {
  maxLength: 25,
  size: "max",
});

test.each([
  { prefixes: [], outside: [] },
  { prefixes: ["61", "ff"], outside: ["00", "61", "61fe", "61ff", "62", "6200", "ff"] },
  { prefixes: ["ff"], outside: ["00", "61", "feff", "ff"] },
])(
  "generated calls and a watch in the namespace $prefixes give the results of a model, although the caller reuses its buffers",
  async ({ prefixes, outside }) => {
    await using client = await cluster().connect();
    await client.delete({ all: true });
    for (const hex of outside) await client.put(Buffer.from(hex, "hex"), "outside");
    const others = (await client.range({ prefix: "" })).entries.flatMap(rowsOf);
    let store: Namespace = client;
    for (const hex of prefixes)
      store = lend(Buffer.from(hex, "hex"), (lent) => store.namespace(lent));
    const property = fc.property(calls, keys, async (sequence, watched) => {
      const model = new StoreModel((await store.delete({ all: true })).revision);
      await using watch = lend(watched, (lent) => store.watch(lent));

      // The last put shows that the watch has reported everything.
      for (const call of [
        ...sequence,
        { kind: "put", key: firstOf(watched), value: "" } as const,
      ]) {
        expect(await lend(call, (lent) => run(store, lent))).toEqual(model.call(call));
      }

      for (const expected of model.changes.filter(({ key }) => selects(watched, key))) {
        const { value: change } = await watch.next();
        const { keyBytes = "", revision, entry } = change ?? {};
        expect({ key: hexOf(keyBytes), revision, rows: rowsOf(entry) }).toEqual(expected);
      }
    });

    await fc.assert(property, { numRuns: prefixes.length === 0 ? 80 : 30 });

    await store.delete({ all: true });
    expect((await client.range({ prefix: "" })).entries.flatMap(rowsOf)).toEqual(others);
  },
);

test("fenced calls, pages and expiries give the results of the model", async () => {
  await using client = await cluster().connect();
  const paging = fc.record({ limit: fc.integer({ min: 1, max: 3 }), reverse: fc.boolean() });
  const check = ({ store: fenced }: Holder) =>
    fc.assert(
      fc.property(calls, keys, paging, key, async (sequence, paged, options, expiring) => {
        const store = fenced.namespace("fenced/");
        const model = new StoreModel((await store.delete({ all: true })).revision);
        for (const call of sequence)
          expect(await lend(call, (lent) => run(store, lent))).toEqual(model.call(call));
        const order = options.reverse ? "descend" : "ascend";
        expect(model.call({ kind: "range", keys: paged, order })).toMatchObject({
          rows: await allPages(store, paged, options),
        });

        const before = await store.get(expiring);
        expect(await lend(expiring, (lent) => store.expire(lent, { ttlSeconds: 600 }))).toBe(
          before !== undefined,
        );
        expect((await store.get(expiring))?.value).toEqual(before?.value);
        expect(await lend(expiring, (lent) => store.timeToLive(lent))).toEqual(
          before && expect.closeTo(600, -2),
        );
        expect(await client.tryLock("model")).toBeUndefined();
      }),
      { numRuns: 25 },
    );

  await client.withLock("model", check, { ttlSeconds: 600 });
  await client.lead("model", check, { ttlSeconds: 600 });
});

async function allPages(
  store: Namespace,
  selector: KeySelector,
  options: PageOptions,
): Promise<readonly Row[]> {
  const { entries, cursor } = await lend(selector, (lent) => store.page(lent, options));
  const later = cursor === undefined ? [] : await allPages(store, selector, { ...options, cursor });
  return [...entries.flatMap(rowsOf), ...later];
}

test("an unknown field at any depth of a generated call is rejected", async () => {
  await using store = await cluster().connect();
  const anyCall = fc.oneof(put, add, deletion, get, range, txn, txn);
  const property = fc.property(anyCall, fc.nat(), async (call, at) => {
    const copy = structuredClone(call);
    const objects = partsOf(copy).filter((part) => !(Symbol.iterator in part));
    Object.assign(objects[at % objects.length] ?? {}, { surplus: true });

    await expect(run(store, copy)).rejects.toMatchObject({ code: "INVALID_ARGUMENT" });
  });

  await fc.assert(property, { numRuns: 300 });
});

/** Checks that `use` leaves the bytes unchanged, and overwrites them as soon as it returns. */
function lend<Given, Result>(given: Given, use: (lent: Given) => Result): Result {
  const lent = copyOf(given) as Given;
  const result = use(lent);
  expect(JSON.stringify(partsOf(lent).filter(isBytes))).toBe(
    JSON.stringify(partsOf(given).filter(isBytes)),
  );
  for (const part of partsOf(lent).filter(isBytes)) part.fill(0x78);
  return result;
}

/** Unlike `structuredClone`, this keeps a Buffer a Buffer. */
function copyOf(given: unknown): unknown {
  if (Buffer.isBuffer(given)) return Buffer.from(given);
  if (typeof given !== "object" || given === null || isBytes(given)) return structuredClone(given);
  if (Array.isArray(given)) return Object.freeze(given.map(copyOf));
  const fields = Object.entries(given).map(([name, field]) => [name, copyOf(field)]);
  return Object.freeze(Object.fromEntries(fields));
}

function partsOf(given: unknown): readonly object[] {
  if (typeof given !== "object" || given === null) return [];
  return isBytes(given) ? [given] : [given, ...Object.values(given).flatMap(partsOf)];
}

function isBytes(given: unknown): given is Uint8Array {
  return given instanceof Uint8Array;
}

function firstOf(selector: KeySelector): string | Uint8Array {
  if (typeof selector === "string" || isBytes(selector)) return selector;
  const first = selector.prefix ?? selector.from;
  return first.length === 0 ? "\0" : first;
}

async function run(store: Namespace, call: TxnRequestOperation): Promise<Answer> {
  switch (call.kind) {
    case "put": {
      const { kind: _, key, value, ...options } = call;
      return answerOf(await store.put(key, value, options));
    }
    case "add": {
      const { kind: _, key, amount, ...options } = call;
      return answerOf(await store.add(key, amount, options));
    }
    case "get": {
      const { kind: _, key, ...options } = call;
      const rows = rowsOf(await store.get(key, options));
      return { rows, count: rows.length, more: false };
    }
    case "txn": {
      const { kind: _, ...request } = call;
      return answerOf(await store.txn(request));
    }
    case "delete": {
      const { kind: _, keys, ...options } = call;
      return answerOf(await store.delete(keys, options));
    }
    case "range": {
      const { kind: _, keys, ...options } = call;
      return answerOf(await store.range(keys, options));
    }
    default:
      throw new Error(`the model has no ${call.kind}`);
  }
}

function answerOf(response: TxnBranchResponse): Answer {
  switch (response.kind) {
    case "put":
      return { rows: rowsOf(response.previous) };
    case "add":
      return { sum: response.value };
    case "delete":
      return { rows: response.previous.flatMap(rowsOf), count: response.deleted };
    case "range":
      return { rows: response.entries.flatMap(rowsOf), count: response.count, more: response.more };
    case "txn":
      return { succeeded: response.succeeded, answers: response.answers.map(answerOf) };
  }
}

function rowsOf(entry: Entry | undefined): readonly Row[] {
  if (entry === undefined) return [];
  const { version, createRevision, modRevision, lease } = entry;
  const [key, value] = [hexOf(entry.keyBytes), hexOf(entry.value)];
  return [{ key, value, version, createRevision, modRevision, lease }];
}
