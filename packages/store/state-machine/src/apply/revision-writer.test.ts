import { fromByteString, InvariantViolation } from "@holdfast/base";
import { plain, put } from "@holdfast/protocol/samples";
import { expect, test } from "vitest";
import { TestStore } from "../../test/test-store.ts";
import { LeaseTable } from "../leases/lease-table.ts";
import { LimitsTable } from "../limits/limits-table.ts";
import { QueueTable } from "../queues/queue-table.ts";
import { RevisionWriter } from "./revision-writer.ts";

/** The key `a` exists, and its value is only in a block. */
function writerWith(loaded: readonly string[]) {
  const store = TestStore.withSession({ inlineBytesMax: 0 });
  store.do(put("a", "value"));
  const { rows, machine } = store;
  const limits = new LimitsTable(rows, machine.layout);
  const leases = new LeaseTable(rows, machine.layout, limits);
  const writer = new RevisionWriter(rows, {
    ...machine.point,
    layout: machine.layout,
    leases,
    queues: new QueueTable(rows, machine.layout, limits, leases.deadlines),
    limits,
  });
  rows.drive(writer.begin(loaded));
  rows.drive(writer.fetch());
  return { rows, writer };
}

test("a key that was not loaded does not count as missing", () => {
  const { rows, writer } = writerWith(["b"]);

  expect(writer.find("b")).toBeUndefined();
  expect(() => writer.find("a")).toThrow(InvariantViolation);
  expect(() => rows.drive(writer.read("a"))).toThrow(InvariantViolation);
  expect(() => writer.put("a", { ...put("a", ""), copiedBytes: 0 })).toThrow(InvariantViolation);
  expect(() => writer.remove("a")).toThrow(InvariantViolation);
});

test("reads a value that the record lacks", () => {
  const { rows, writer } = writerWith(["a"]);

  expect(plain(rows.drive(writer.read("a"))?.value)).toEqual(plain(fromByteString("value")));
});

test("an operation cannot fail after it has changed a key", () => {
  const { writer } = writerWith(["a"]);
  writer.remove("a");

  expect(() => writer.failed({ reason: "key-not-found" })).toThrow(InvariantViolation);
});
