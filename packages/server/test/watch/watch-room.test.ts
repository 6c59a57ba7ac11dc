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
  expect(last()).toMatchObject({ kind: "full", reason: expect.stringContaining("1000 bytes") });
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
