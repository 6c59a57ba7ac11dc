import { randomBytes } from "node:crypto";
import { join } from "node:path";
import type { Holdfast } from "@holdfast/client";
import { OPERATION_OVERHEAD_BYTES } from "@holdfast/protocol/commands";
import { freePorts, temporaryDirectory } from "@holdfast/testkit";
import * as fc from "fast-check";
import { type MemberConfig, type OpenOptions, open } from "holdfast";
import { describe, expect, test } from "vitest";

const MIB = 1024 * 1024;
const CLIENT = { limits: { operationBytesMax: 16 * MIB }, callTimeoutMs: 30_000 };
const RUNS = process.env["TESTS"] === "release" ? 60 : 4;

interface Settings {
  readonly requestBytesMax: number;
  readonly limits: NonNullable<MemberConfig["limits"]>;
}

const around = (...sizes: readonly number[]): fc.Arbitrary<number> =>
  fc.tuple(fc.constantFrom(...sizes), fc.integer({ min: -1, max: 1 })).map(([a, b]) => a + b);

const SETTINGS: fc.Arbitrary<Settings> = fc.record({
  requestBytesMax: fc.oneof(
    around(OPERATION_OVERHEAD_BYTES, 256, 2 * MIB, 4 * MIB, 6 * MIB, 8 * MIB, 10 * MIB),
    fc.integer({ min: 1, max: 10 * 1024 }).map((kib) => kib * 1024),
  ),
  limits: fc.record(
    {
      memoryBytes: fc.constantFrom(0, 256 * MIB, 512 * MIB, 768 * MIB),
      rangeBytesMax: around(2 * MIB, 6 * MIB, 10 * MIB, 64 * MIB),
      keyIndexBytes: fc.constantFrom(0, 1, MIB),
      diskReserveBytes: fc.constantFrom(0, MIB),
      snapshotBytesPerSecond: fc.constantFrom(0, 64 * MIB),
    },
    { requiredKeys: [] },
  ),
});

/** The tightest settings that must work. */
const WORKING: readonly Settings[] = [
  { requestBytesMax: 256, limits: {} },
  { requestBytesMax: 2 * MIB, limits: { memoryBytes: 256 * MIB, rangeBytesMax: 2 * MIB } },
  { requestBytesMax: 10 * MIB, limits: { memoryBytes: 768 * MIB, rangeBytesMax: 10 * MIB } },
];

/** Settings with which a request within the limit could never be written, or never be read. */
const UNWORKABLE: readonly Settings[] = [
  { requestBytesMax: 100, limits: {} },
  { requestBytesMax: 3 * MIB, limits: { rangeBytesMax: 2 * MIB } },
  { requestBytesMax: 10 * MIB, limits: { memoryBytes: 256 * MIB } },
];

interface Place {
  readonly data: string;
  readonly client: string;
  readonly peer: string;
}

const KINDS = {
  "in memory": (config, { client }) => ({ config, listen: client }),
  "in a directory": (config, { data, client }) => ({ config, data, listen: client }),
  "of a cluster": (config, node) => ({
    config: { ...config, nodes: [{ id: "n1", ...node }] },
    node: "n1",
  }),
} satisfies Record<string, (config: MemberConfig, place: Place) => OpenOptions>;

/**
 * Sends the largest puts that `requestBytesMax` allows, through the SDK and the JSON gateway at
 * `address`. Reads and a watch must return them, and one more byte must be rejected.
 */
async function expectLargestRequests(
  store: Holdfast,
  address: string,
  requestBytesMax: number,
): Promise<void> {
  const bytes = requestBytesMax - OPERATION_OVERHEAD_BYTES;
  // Random bytes do not shrink on the disk.
  const [first, second] = [randomBytes(bytes - 1), randomBytes(bytes - 1)];
  const has = (value: Buffer, entry: { readonly value: Uint8Array } | undefined): boolean =>
    entry !== undefined && value.equals(entry.value);

  const { revision } = await store.put("k", first);
  await expect(store.put("kk", first)).rejects.toMatchObject({ code: "REQUEST_TOO_LARGE" });
  const response = await fetch(`http://${address}/v3/kv/put`, {
    method: "POST",
    body: JSON.stringify({ key: btoa("k"), value: second.toString("base64") }),
  });
  expect(await response.json()).toHaveProperty("header");

  expect(has(second, await store.get("k"))).toBe(true);
  await using watch = store.watch("k", { from: revision });
  expect(has(first, (await watch.next()).value?.entry)).toBe(true);
  expect(has(second, (await watch.next()).value?.entry)).toBe(true);
}

test("an in-memory store accepts 2 MiB after its limit was raised", async () => {
  await using store = await open({ ...CLIENT, config: { clients: { requestBytesMax: 4 * MIB } } });

  await store.put("large", new Uint8Array(2 * MIB));

  expect((await store.get("large"))?.value.length).toBe(2 * MIB);
});

describe.for(Object.entries(KINDS))("a member %s", ([, optionsOf]) => {
  async function withPlace(use: (place: Place) => Promise<void>): Promise<void> {
    const directory = await temporaryDirectory();
    const [client, peer] = await freePorts(2);
    const data = join(directory.path, "data");
    await use({ data, client: `127.0.0.1:${client}`, peer: `127.0.0.1:${peer}` }).finally(() =>
      directory.remove(),
    );
  }

  const openWith = ({ requestBytesMax, limits }: Settings, place: Place) =>
    open({ ...CLIENT, ...optionsOf({ clients: { requestBytesMax }, limits }, place) });

  test.for(UNWORKABLE)("rejects $requestBytesMax bytes with $limits", (settings) =>
    withPlace(async (place) => {
      await expect(
        openWith(settings, place).then((store) => store.close()),
      ).rejects.toThrowErrorMatchingSnapshot();
    }),
  );

  test("rejects its settings, or serves the largest request", {
    timeout: 600_000,
  }, async () => {
    const property = fc.property(SETTINGS, (settings) =>
      withPlace(async (place) => {
        const opening = openWith(settings, place);
        const [result] = await Promise.allSettled([opening]);
        if (result.status === "rejected" && !WORKING.includes(settings)) {
          expect(["CONFIG_INVALID", "TOO_LITTLE_MEMORY"]).toContain(result.reason.code);
          return;
        }
        await using store = await opening;
        await expectLargestRequests(store, place.client, settings.requestBytesMax);
        // This comes last, because such a key can exhaust the budget for long keys.
        const longKey = randomBytes(settings.requestBytesMax - OPERATION_OVERHEAD_BYTES);
        await store.put(longKey, "");
        expect((await store.get(longKey))?.version).toBe(1);
      }),
    );

    const examples = WORKING.map((settings): [Settings] => [settings]);
    await fc.assert(property, { examples, numRuns: examples.length + RUNS, endOnFailure: true });
  });
});

test("a store keeps its large values after a restart or a restore with a lower limit", async () => {
  const directory = await temporaryDirectory();
  try {
    const [data, snapshot] = [join(directory.path, "data"), join(directory.path, "snapshot")];
    const value = randomBytes(10 * MIB - OPERATION_OVERHEAD_BYTES - 1);
    {
      const config = { clients: { requestBytesMax: 10 * MIB } };
      await using store = await open({ ...CLIENT, data, config });
      await store.put("k", value);
      await store.saveSnapshot(snapshot);
    }

    const config = { clients: { requestBytesMax: 256 }, limits: { memoryBytes: 512 * MIB } };
    for (const place of [{ data }, { data: `${data}-2`, restoreFrom: snapshot }]) {
      await using store = await open({ ...CLIENT, ...place, config });
      expect(value.equals((await store.get("k"))?.value ?? Buffer.of())).toBe(true);
      await store.delete("k");
    }
  } finally {
    await directory.remove();
  }
});
