import { expect, test } from "vitest";
import { settle, WatchFixture, watch } from "./watch-fixture.ts";

const KEYS = 2_500;

/** Returns a store in which one revision deletes all keys. */
async function deleted() {
  const fixture = new WatchFixture({ recentEventsMax: 0, streamBytesMax: 64 * 1024 * 1024 });
  for (let at = 0; at < KEYS; at++) await fixture.put(`a${at}`);
  await fixture.remove("a", "b");
  return fixture;
}

test("a revision that is read from disk is sent in one response, however many changes it has", async () => {
  const fixture = await deleted();
  const open = fixture.open();
  const other = fixture.open();

  open.stream.create(watch("a", { rangeEnd: Buffer.from("b"), startRevision: fixture.revision }));
  other.stream.create(watch("a3", { startRevision: fixture.revision }));
  // The slice with `a3` is not the last one of the page, so the other client receives its event
  // only after the whole page.
  await settle([open]);

  expect(open.client.received(0n).map(({ length }) => length)).toEqual([KEYS]);
  expect(other.client.received(0n)).toEqual([[`${fixture.revision} delete a3  -`]]);
});
