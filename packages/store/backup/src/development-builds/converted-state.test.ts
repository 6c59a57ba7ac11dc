import { fromByteString, type Row } from "@holdfast/base";
import { encodeBatch, type Operation } from "@holdfast/protocol/commands";
import type { Entry } from "@holdfast/raft";
import { expect, test } from "vitest";
import { withConvertedState } from "./converted-state.ts";

type Unnumbered = Pick<Entry, "kind" | "payload">;

const PLAIN_MEMBERSHIP: Unnumbered = { kind: "membership", payload: Uint8Array.of(1) };
const VERSIONED_MEMBERSHIP: Unnumbered = { kind: "membership", payload: Uint8Array.of(3) };
const open = (appliedIndex: number): Operation => ({ kind: "session-open", appliedIndex });

function put(key: string, value: Uint8Array, ignoreValue = false) {
  const flags = { lease: 0n, prevKv: false, ignoreValue, ignoreLease: false };
  return { kind: "put", key: fromByteString(key), value, ...flags } as const;
}

/** A batch in version 5 of the command format. */
function batch(firstSequence: number, ...operations: Operation[]): Unnumbered {
  const session = new Uint8Array(16).fill(7);
  const payload = encodeBatch({ session, firstSequence, ackedBelow: 0, operations });
  payload[0] = 5;
  return { kind: "commands", payload };
}

function revisionAfter(entries: readonly Unnumbered[], rows: readonly Row[] = []) {
  return withConvertedState(
    {},
    (converter, write) => write(converter.convert(rows)),
    async (state, log) => {
      for (const [at, entry] of entries.entries())
        await log.apply({ ...entry, index: at + 1, term: 1 }, undefined);
      return state.point.revision;
    },
  );
}

const PUT = put("key", Uint8Array.of(1));

test.for([
  { of: "before a cluster version", before: VERSIONED_MEMBERSHIP, appliedIndex: 0, revision: 1 },
  { of: "after a cluster version", before: VERSIONED_MEMBERSHIP, appliedIndex: 1, revision: 3 },
  { of: "before a plain membership", before: PLAIN_MEMBERSHIP, appliedIndex: 0, revision: 3 },
])("a session that was proposed $of ends at revision $revision", async (given) => {
  const entries = [given.before, batch(0, open(given.appliedIndex), PUT), batch(2, PUT)];

  expect(await revisionAfter(entries)).toBe(given.revision);
});

test("a late opening of an open session does not reject its batch", async () => {
  const entries = [batch(0, open(0)), VERSIONED_MEMBERSHIP, batch(0, open(0), PUT)];

  expect(await revisionAfter(entries)).toBe(2);
});

test("the row with the end of sessions rejects earlier openings, and is no user", async () => {
  const sessionsEnd = { key: "\0\x01\x08", value: Uint8Array.of(1, 9) };

  expect(await revisionAfter([batch(0, open(8), PUT)], [sessionsEnd])).toBe(1);
  expect(await revisionAfter([batch(0, open(9), PUT)], [sessionsEnd])).toBe(2);
});

test("a write that this build would reject stops the conversion", async () => {
  const keys = Array.from({ length: 65 }, (_, at) => `key-${at}`);
  const puts = keys.map((key, at) => batch(at + 1, put(key, new Uint8Array(2 ** 20))));
  const success = keys.map((key) => put(key, new Uint8Array(), true));
  const copy = batch(keys.length + 1, { kind: "txn", compares: [], success, failure: [] });

  await expect(revisionAfter([batch(0, open(0)), ...puts, copy])).rejects.toMatchObject({
    code: "EARLIER_BUILD",
  });
});
