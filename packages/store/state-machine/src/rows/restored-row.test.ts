import { FIRST_GROUP } from "@holdfast/base";
import { encodeMessage } from "@holdfast/protocol/commands";
import { expect, test } from "vitest";
import { decodeMeta, encodeMeta, FRESH_STATE } from "./meta-row.ts";
import { restoredRow } from "./restored-row.ts";
import { RowEncoder } from "./row-encoder.ts";
import { currentKey, resultsKey, rowLayout, sessionKey } from "./row-layout.ts";

const LAYOUT = rowLayout(FIRST_GROUP);
const VALUE = new Uint8Array([1]);
const META = {
  key: LAYOUT.metaKey,
  value: encodeMeta(new RowEncoder(), { ...FRESH_STATE, appliedIndex: 9, revision: 5 }),
};

test("a bump puts the revision above those of the old cluster and compacts them", () => {
  const row = restoredRow(META, LAYOUT, { bumpRevision: 1000 });

  expect(decodeMeta(row?.value ?? VALUE)).toEqual({
    ...FRESH_STATE,
    appliedIndex: 9,
    revision: 1005,
    compactRevision: 1005,
  });
});

test("without a bump all rows stay the same", () => {
  expect(restoredRow(META, LAYOUT, { bumpRevision: 0 })).toBe(META);
});

test("drops sessions, their results and alarms, and keeps all other rows", () => {
  const session = "s".repeat(16);
  const kept = [
    { key: currentKey(LAYOUT, "a"), value: VALUE },
    { key: LAYOUT.collectionKey, value: VALUE },
  ];
  const dropped = [
    { key: sessionKey(LAYOUT, session), value: VALUE },
    { key: resultsKey(LAYOUT, { session, first: 1, count: 2 }), value: VALUE },
    { key: `${LAYOUT.alarmPrefix}member`, value: VALUE },
  ];

  const restored = [...kept, ...dropped].map((row) =>
    restoredRow(row, LAYOUT, { bumpRevision: 1 }),
  );

  expect(restored).toEqual([...kept, undefined, undefined, undefined]);
});

test("a new secret replaces the one that signs tokens, and keeps the users", () => {
  const state = (secret: Uint8Array) => ({
    key: `${LAYOUT.authPrefix}\0`,
    value: encodeMessage([true, 7, secret]),
  });
  const user = { key: `${LAYOUT.authPrefix}\x01root`, value: VALUE };
  const secret = Uint8Array.of(2, 3);

  const restored = [state(VALUE), user].map((row) =>
    restoredRow(row, LAYOUT, { bumpRevision: 0, secret }),
  );

  expect(restored).toEqual([state(secret), user]);
});
