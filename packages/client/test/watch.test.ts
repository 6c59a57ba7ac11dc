import { type Revision, SeededRandom } from "@holdfast/base";
import { expect, test } from "vitest";
import { CLIENT_LIMITS } from "../src/core/client-limits.ts";
import { AddressBook } from "../src/core/session/address-book.ts";
import { Watch } from "../src/core/watch/watch.ts";
import type { WatchListener, WatchTransport } from "../src/core/watch/watch-transport.ts";
import { ManualClock } from "./manual-time.ts";

/** A watch whose node reports what the test says. */
function opened() {
  let listener: WatchListener | undefined;
  const transport: WatchTransport = {
    open: (_address, _request, newListener) => {
      listener = newListener;
      return {
        requestProgress: () => undefined,
        close: () => undefined,
      };
    },
    close: () => undefined,
  };
  const addresses = new AddressBook(["node"], { max: 1, start: 0 });
  const watch = new Watch(
    { transport, clock: new ManualClock(), random: new SeededRandom(1) },
    { prefix: "" },
    {
      options: {},
      addresses,
      limits: CLIENT_LIMITS,
      knownAddresses: () => addresses.all,
      closed: () => undefined,
    },
  );
  listener?.created(1);
  const tell = (revision: Revision, keys: readonly string[] = ["k"]): void =>
    listener?.changed(
      keys.map((key) => put(key, revision)),
      revision,
    );
  return { watch, tell };
}

function put(key: string, modRevision: Revision) {
  const pair = { createRevision: modRevision, modRevision, version: 1, lease: 0n };
  return {
    kind: "put" as const,
    kv: { key: Buffer.from(key), value: new Uint8Array(0), ...pair },
    previous: undefined,
  };
}

test("concurrent next() calls get the changes in order", async () => {
  const { watch, tell } = opened();
  const asked = [watch.next(), watch.next(), watch.next()];

  tell(2);
  const late = watch.next();
  tell(3);
  tell(4);
  tell(5);

  const told = await Promise.all([...asked, late]);
  expect(told.map(({ value }) => value?.revision)).toEqual([2, 3, 4, 5]);
});

test("all pending next() calls resolve when the watch is closed", async () => {
  const { watch, tell } = opened();
  const asked = [watch.next(), watch.next(), watch.next()];
  tell(2);

  watch.close();

  expect((await Promise.all(asked)).map(({ done }) => done)).toEqual([false, true, true]);
});

test("300,000 changes in one revision are consumed in linear time", async () => {
  const { watch, tell } = opened();
  const keys = Array.from({ length: 300_000 }, (_, n) => String(n));
  // A revision that exceeds the budget is kept only for a waiting consumer.
  const first = watch.next();
  tell(2, keys);
  expect((await first).value?.key).toBe("0");

  let next = 1;
  while (next < keys.length) {
    const { value } = await watch.next();
    if (value?.key !== keys[next]) throw new Error(`${value?.key} instead of ${keys[next]}`);
    next += 1;
  }

  tell(3);
  expect((await watch.next()).value?.revision).toBe(3);
});
