import { expect, test } from "vitest";
import { WatchFixture, watch } from "./watch-fixture.ts";

test("the keys of watches have their own size limit, and ended watches do not count", () => {
  const fixture = new WatchFixture({ keyBytesMax: 1_000 });
  const { client, stream } = fixture.open();
  const other = fixture.open();
  const last = (): object | undefined => client.answers.at(-1);
  const key = "k".repeat(200); // Counts 401 bytes: the start and the end of its range.

  stream.create(watch(key));
  other.stream.create(watch(key));
  stream.create(watch(key));
  expect(last()).toMatchObject({ kind: "full", reason: expect.stringContaining("1000") });
  stream.create(watch("k"));
  expect(last()).toMatchObject({ kind: "created" });

  stream.cancel(0n);
  stream.cancel(0n);
  stream.create(watch(key));
  expect(last()).toMatchObject({ kind: "created" });
  other.stream.close();
  other.stream.close();
  stream.create(watch(key));
  expect(last()).toMatchObject({ kind: "created" });
  stream.create(watch(key));
  expect(last()).toMatchObject({ kind: "full" });
});

test("a keyspace uses the watch memory that the others leave idle, and each keeps a minimum", () => {
  const memory = { bytes: 0, replicaCount: () => 4 };
  const limits = { nodeBytesMax: 64 * 640 };

  const created = [1, 2, 3, 4].map(() => {
    const fixture = new WatchFixture(limits, undefined, undefined, memory);
    const { stream } = fixture.open();
    for (let at = 0; at < 64; at++) stream.create(watch("k"));
    return fixture.watches.hub.watchers;
  });

  expect(created).toEqual([56, 7, 2, 2]);
});
