import { plain, put, range, txn } from "@holdfast/protocol/samples";
import { expect, test } from "vitest";
import { TestStore } from "../test-store.ts";

/**
 * etcd#21432: members that had removed different amounts of compacted history returned and wrote
 * different results.
 */
test.each([2, 3, 4, 7])(
  "a transaction that reads revision %d has the same result whether or not garbage is collected",
  (revision) => {
    const swept = TestStore.withSession();
    const unswept = TestStore.withSession();
    for (const store of [swept, unswept]) {
      store.send([put("a", "1"), put("a", "2"), put("a", "3"), put("b", "1")]);
      store.do({ kind: "compact", revision: 3 });
    }
    expect(swept.collect()).toBe(false);
    const asks = txn([], [range({ from: "a", revision }), put("c", "seen")], []);

    const responses = [swept.do(asks), unswept.do(asks)].map(plain);

    expect(responses[0]).toEqual(responses[1]);
    const restarted = unswept.restarted();
    expect(restarted.hashKv()).toEqual(swept.hashKv());
    expect(restarted.machine.point).toEqual(swept.machine.point);
  },
);
