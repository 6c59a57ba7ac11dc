import { FIRST_GROUP, fromByteString, type Row } from "@holdfast/base";
import { type CommandBatch, datedEntry, encodeBatch } from "@holdfast/protocol/commands";
import { readGolden } from "@holdfast/protocol/samples";
import { expect, test } from "vitest";
import { StateMachine } from "../src/index.ts";
import { decodeLease, encodeLease } from "../src/rows/lease-row.ts";
import { decodeLimits, encodeLimits } from "../src/rows/limits-row.ts";
import { RowEncoder } from "../src/rows/row-encoder.ts";
import { decodeTtlClock, encodeTtlClock } from "../src/rows/ttl-clock-row.ts";
import {
  ALARM_LOG,
  COMPACTION,
  DEADLINE_LOG,
  LEASE_LOG,
  LISTS_LOG,
  LOG,
  NONCE_LOG,
  QUEUE_LOG,
  QUEUE_LOG_MS,
  TTL_LOG,
  USER_LOG,
} from "./golden-samples.ts";
import { MemoryRows } from "./memory-rows.ts";
import type { TestStoreOptions } from "./test-store.ts";

const goldenRows = (file: string) => [...readGolden(new URL(`golden/${file}`, import.meta.url))];

function applied(log: readonly CommandBatch[], options: TestStoreOptions = {}, timeMs?: number) {
  const rows = new MemoryRows();
  const machine = new StateMachine({ group: FIRST_GROUP, writer: rows, ...options });
  rows.drive(machine.open());
  for (const [at, batch] of log.entries()) {
    const bytes = encodeBatch(batch);
    const payload = timeMs === undefined ? bytes : datedEntry(bytes, { timeMs, offsetMs: 0 });
    rows.drive(machine.apply({ index: at + 1, term: 3, payload }));
  }
  const collect = (): boolean => {
    const part = rows.read(machine.planCollection());
    if (part !== undefined) machine.writeCollection(part);
    return part !== undefined;
  };
  return { rows, collect };
}

function inHex(rows: readonly Row[]): readonly (readonly string[])[] {
  return rows.map(({ key, value }) => [fromByteString(key).toHex(), value.toHex()]);
}

test("the rows of a log never change", () => {
  expect(inHex(applied(LOG).rows.published.all())).toEqual(goldenRows("rows.hex"));
});

test("the rows of a log with leases never change", () => {
  expect(inHex(applied(LEASE_LOG).rows.published.all())).toEqual(goldenRows("lease-rows.hex"));
});

test("the row of a lease with a date never changes", () => {
  const lease = {
    ttlSeconds: 60,
    remainingSeconds: 59,
    renewedIndex: 2,
    keys: 1,
    isOpen: true,
    writtenAtMs: 1_800_000_000_000,
  } as const;
  const row = Buffer.from("013c3b02010380a0f1c2b134", "hex");

  expect(Buffer.from(encodeLease(new RowEncoder(), lease))).toEqual(row);
  expect(decodeLease(row)).toEqual(lease);
});

test("the rows of a lease with an owner and of limits with shares never change", () => {
  const lease = {
    ttlSeconds: 60,
    remainingSeconds: 59,
    renewedIndex: 2,
    keys: 1,
    isReserved: true,
    owner: "app",
  } as const;
  const limits = { revisionBytes: 3, items: 4, shares: { poolBytes: 5, leases: 6, sessions: 7 } };
  const leaseRow = Buffer.from("013c3b020130617070", "hex");
  const limitsRow = Buffer.from("020304050607", "hex");

  expect(Buffer.from(encodeLease(new RowEncoder(), lease))).toEqual(leaseRow);
  expect(Buffer.from(encodeLimits(limits))).toEqual(limitsRow);
  expect([decodeLease(leaseRow), decodeLimits(limitsRow)]).toEqual([lease, limits]);
});

test("the rows of a log with TTLs never change", () => {
  expect(inHex(applied(TTL_LOG).rows.published.all())).toEqual(goldenRows("ttl-rows.hex"));
});

test("the rows of a log with deadlines never change", () => {
  const rows = inHex(applied(DEADLINE_LOG).rows.published.all());

  expect(rows).toEqual(goldenRows("deadline-rows.hex"));
});

test("the row of the time from an entry never changes", () => {
  const time = { timeMs: 1_800_000_000_000, offsetMs: -300, isFromEntry: true } as const;

  expect(encodeTtlClock(time).toHex()).toBe("0180a0f1c2b13401ac0201");
  expect(decodeTtlClock(encodeTtlClock(time))).toEqual(time);
});

test("the rows of a log with alarms never change", () => {
  expect(inHex(applied(ALARM_LOG).rows.published.all())).toEqual(goldenRows("alarm-rows.hex"));
});

test("the rows of a log with users and roles never change", () => {
  expect(inHex(applied(USER_LOG).rows.published.all())).toEqual(goldenRows("user-rows.hex"));
});

test("the rows of a log with lists of versions never change", () => {
  const { rows } = applied(LISTS_LOG, { earlierBytesMax: 8 });

  expect(inHex(rows.published.all())).toEqual(goldenRows("list-rows.hex"));
});

test("the rows of a log with a nonce never change", () => {
  expect(inHex(applied(NONCE_LOG).rows.published.all())).toEqual(goldenRows("nonce-rows.hex"));
});

test("the rows of a log with a queue never change", () => {
  const { rows } = applied(QUEUE_LOG, {}, QUEUE_LOG_MS);

  expect(inHex(rows.published.all())).toEqual(goldenRows("queue-rows.hex"));
});

test("the rows of marked garbage never change", () => {
  const { rows, collect } = applied([...LOG, COMPACTION]);

  collect();

  expect(inHex(rows.published.all())).toEqual(goldenRows("collecting-rows.hex"));
});

test("the rows of a collected log never change", () => {
  const { rows, collect } = applied([...LOG, COMPACTION]);

  while (collect());

  expect(inHex(rows.published.all())).toEqual(goldenRows("collected-rows.hex"));
});
