import { equal, rejects } from "node:assert/strict";
import type { Holdfast } from "@holdfast/client";

/**
 * Writes a bounded addition, an append and a numeric comparison. A later build must replay the
 * rejected ones with the same outcome too.
 */
export async function writeSixthLevel(store: Holdfast, name: string): Promise<void> {
  const stock = `${name}/stock`;
  await store.put(stock, "30");
  await store.transaction(async (tx) => {
    tx.add(stock, -25, { min: 0 });
    tx.append(`${name}/orders/`, "25 items");
  });
  await rejects(store.add(stock, -25, { min: 0 }), { code: "OUT_OF_BOUNDS" });
  // As text, "5" would be greater than "29".
  for (const value of [29, 4]) {
    const { succeeded } = await store.txn({
      compare: [{ key: stock, is: "greater", value }],
      then: [{ kind: "put", key: `${name}/above ${value}`, value: "yes" }],
    });
    equal(succeeded, value < 5);
  }
}
