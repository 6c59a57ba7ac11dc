import { plain, put } from "@holdfast/protocol/samples";
import { expect, test } from "vitest";
import { TestStore } from "../test/test-store.ts";
import { PUTS_PER_FETCH } from "./applied-entry.ts";

// Keys repeat within a fetch and across fetches. Every fifth value is only in its block.
test.each([7, PUTS_PER_FETCH + 1])(
  "a long batch of puts of %i keys has the same results and history as single puts",
  (keys) => {
    const puts = Array.from({ length: 3 * PUTS_PER_FETCH + 1 }, (_, at) =>
      put(`key ${at % keys}`, `${at}`.repeat(at % 5 === 0 ? 300 : 1), { prevKv: at % 2 === 0 }),
    );
    const [batched, single] = [TestStore.withSession(), TestStore.withSession()];

    const results = batched.send(puts);

    expect(plain(results)).toEqual(plain(puts.map((operation) => single.do(operation))));
    for (let revision = 2; revision <= batched.machine.revision; revision++) {
      const query = { from: "key", to: "kez", revision };
      expect(plain(batched.range(query))).toEqual(plain(single.range(query)));
    }
  },
);
