import type { Row } from "@holdfast/base";
import { MemoryEngine } from "@holdfast/storage";
import { expect, test } from "vitest";
import { RowBatches } from "../src/row-batches.ts";

const rowOf = (key: string): Row => ({ key, value: new Uint8Array(10) });

test("a batch that fails in the background fails all later calls, and no later batch is written", async () => {
  const engine = new MemoryEngine();
  const failure = new Error("the disk is full");
  const batches = new RowBatches(
    {
      writeDurably: (rows) =>
        [...rows][0]?.key === "b" ? Promise.reject(failure) : engine.writeDurably(rows),
    },
    10,
  );

  await batches.write([rowOf("a")]);
  await batches.write([rowOf("b")]);
  await batches.idle();

  await expect(batches.write([rowOf("c")])).rejects.toBe(failure);
  await expect(batches.flush()).rejects.toBe(failure);
  expect(["a", "b", "c"].filter((key) => engine.getSync(key))).toEqual(["a"]);
});
