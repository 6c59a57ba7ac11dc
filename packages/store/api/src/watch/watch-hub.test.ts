import { expect, test } from "vitest";
import { withOwnPreviousValues } from "./watch-hub.ts";

test.each([undefined, 3])(
  "a previous version with %s inline bytes keeps no buffer of the store",
  (bytes) => {
    const store = new Uint8Array(1_000).fill(7);
    const numbers = { createRevision: 2, modRevision: 2, version: 1, lease: 0n };
    const before = {
      ...{ ...numbers, blockRevision: 2, blockSub: 0, ordinal: 0 },
      value: bytes === undefined ? undefined : store.subarray(0, bytes),
      earlier: store.subarray(10, 20),
    };
    const [key, value] = [Uint8Array.of(1), Uint8Array.of(2)];
    const event = { kind: "put", key, value, sub: 0, ...numbers, before } as const;
    const published = { revision: 3, compactRevision: -1, events: [event], isAuthChanged: false };

    const kept = withOwnPreviousValues(published).events?.[0]?.before;

    expect(kept).toEqual({ ...before, earlier: undefined });
    expect(kept?.value?.buffer.byteLength).toBe(bytes);
  },
);
