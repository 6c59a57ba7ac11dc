import { expect, test } from "vitest";
import { chooseHistory } from "../src/archive/choose-history.ts";
import { type Activity, History, type Origin } from "../src/archive/history.ts";
import { objectFor } from "./archive-fixture.ts";

function written(id: string, from: number, to: number, origin: Partial<Origin> = {}): History {
  return new History(id, [{ ...objectFor("snapshots", 1, 2), time: to }], {
    clusterName: "shop",
    time: from,
    ...origin,
  });
}

const FIRST = written("a.0", 0, 10);
const RESTORED = written("b.0", 11, 20, {
  restoredFrom: "a.0",
  sourceAgesNumbers: { "a.12345678": 5_000, "a.0": 7 },
});
const idle = (activity: Activity) =>
  new History(FIRST.id, FIRST.objects, FIRST.origin, [], activity);
const WENT_BACK = written("a.12345678", 11, 20);

test.each([
  [
    "was restored from the other one",
    [idle({ rivals: [], agesNumber: 7, ranAt: 10 }), RESTORED],
    undefined,
  ],
  [
    "ends a line of restores",
    [FIRST, RESTORED, written("c.0", 21, 30, { restoredFrom: "b" })],
    undefined,
  ],
  ["follows an outage", [FIRST, written("a.12345678", 11, 20, { follows: "a.0" })], undefined],
  ["has the given name", [FIRST, written("b.0", 5, 6, { clusterName: "test" })], "test"],
  ["has the given cluster id", [RESTORED, FIRST], "A"],
  ["has the given id", [WENT_BACK, FIRST], "a.0"],
])("a restore takes the history that %s", (_, histories, wanted) => {
  expect(chooseHistory(histories, wanted)).toBe(histories.at(-1));
});

test.each([
  ["a cluster was founded again", [FIRST, written("b.0", 11, 20)], "shop"],
  ["a cluster went back in time", [FIRST, WENT_BACK], "a"],
  [
    "the original cluster still wrote after the restore",
    [written("a.0", 0, 15), RESTORED],
    undefined,
  ],
  [
    "the original cluster was idle, and has objected to the restore",
    [idle({ rivals: [RESTORED.id], agesNumber: 7, ranAt: 10 }), RESTORED],
    undefined,
  ],
  [
    "the original cluster was idle, and has recorded its ages after the restore",
    [idle({ rivals: [], agesNumber: 7, ranAt: 12 }), RESTORED],
    undefined,
  ],
  [
    "it has done so by a clock that is behind",
    [idle({ rivals: [], agesNumber: 8, ranAt: 10 }), RESTORED],
    undefined,
  ],
  [
    "the original cluster was idle, and has passed a drill after the restore",
    [
      new History(
        FIRST.id,
        [...FIRST.objects, { ...objectFor("drills", 1, 2), time: 12 }],
        FIRST.origin,
      ),
      RESTORED,
    ],
    undefined,
  ],
  [
    "a backup was restored twice",
    [FIRST, RESTORED, written("c.0", 21, 30, { restoredFrom: "a.0" })],
    undefined,
  ],
  [
    "a rehearsal under another name has used the target",
    [FIRST, written("b.0", 11, 20, { clusterName: "test", restoredFrom: "a.0" })],
    undefined,
  ],
  ["the id is mistyped", [FIRST], "f"],
])("a restore lists the histories if %s", (_, histories, wanted) => {
  for (const { id, title } of histories)
    expect(() => chooseHistory(histories, wanted)).toThrow(
      expect.objectContaining({
        code: "CLUSTER_NOT_CHOSEN",
        message: expect.stringContaining(`--cluster ${id} (${title})`),
      }),
    );
});

test("the list of histories says what each can restore", () => {
  expect(() => chooseHistory([FIRST, WENT_BACK])).toThrowErrorMatchingInlineSnapshot(`
    [ClusterNotChosenError: the target contains 2 backups with different data:
      --cluster a.0 (shop): revisions 6 to 6, from 1970-01-01T00:00:00.010Z to 1970-01-01T00:00:00.010Z
      --cluster a.12345678 (shop): revisions 6 to 6, from 1970-01-01T00:00:00.020Z to 1970-01-01T00:00:00.020Z]
  `);
});
