import { expect, test } from "vitest";
import { ClientLog, type Endpoints, type Store } from "./client-log.ts";
import { type Library, librariesNamed } from "./libraries.ts";
import { regressionsOf } from "./verdict.ts";

const GOAL = {
  start: 10,
  end: 30,
  healed: 20,
  versions: { busy: 3, quiet: 2, lock: 1, observer: 2 },
};
/** The lines of each work, as `TIME KIND DETAIL`. */
type Lines = Readonly<Record<string, readonly string[]>>;
const UNHARMED: Lines = {
  busy: ["1 ok 1", "15 ok 2", "31 ok 3"],
  quiet: ["1 ok 1", "31 ok 2"],
  lease: ["1 ok 7", "21 ok 7"],
  lock: ["31 ok 1"],
  observer: ["1 ok 1", "31 ok 2"],
};

function compare(holdfast: Lines, etcd: Lines = {}, endpoints: Endpoints = "one") {
  const outcome = (store: Store, changes: Lines) => {
    const log = new ClientLog(store, librariesNamed(["rust"])[0] as Library, endpoints);
    for (const [work, lines] of Object.entries({ ...UNHARMED, ...changes })) {
      for (const [at, kind = "", ...detail] of lines.map((line) => line.split(" ")))
        log.add(work, { at: Number(at), kind, detail: detail.join(" ") });
    }
    return log.outcome(GOAL);
  };
  return regressionsOf({ holdfast: outcome("holdfast", holdfast), etcd: outcome("etcd", etcd) });
}

const failedPuts = (count: number, at = 15): Lines => ({
  put: Array.from({ length: count }, (_, n) => [`${at} sent ${n}`, `${at} error ${n} late`]).flat(),
});

test.each<[string, Lines]>([
  ["busy: version 3 after 1", { busy: ["1 ok 1", "31 ok 3"] }],
  ["quiet: version 1 after 1", { quiet: ["1 ok 1", "15 ok 1", "31 ok 2"] }],
  ["quiet: Holdfast: no event", { quiet: ["1 ok 1"] }],
  ["lease: Holdfast: no renewal", { lease: ["1 ok 7", "19 ok 7"] }],
  ["lease: Holdfast: closed", { lease: ["21 ok 7", "22 ended closed"] }],
  ["lock: Holdfast: did not get the lock", { lock: [] }],
  ["3 of 3 failed (3 × late)", failedPuts(3)],
  ["3 × no response", { put: ["15 sent 0", "15 sent 1", "15 sent 2"] }],
])("reports %s", (text, lines) => {
  expect(compare(lines)).toEqual([expect.stringContaining(text)]);
});

test("accepts what also happens on etcd, a resumed stream, and puts outside the fault", () => {
  expect(compare({ lock: ["15 ended no leader"] }, { lock: [] })).toEqual([]);
  expect(compare(failedPuts(7), failedPuts(5))).toEqual([]);
  expect(compare({ quiet: ["1 ok 1", "15 error reset", "31 ok 2"] })).toEqual([]);
  expect(compare(failedPuts(9, 5))).toEqual([]);
});

test("a random balancer gets more noise only with all endpoints, and if puts fail on etcd", () => {
  expect(compare(failedPuts(20), failedPuts(12), "all")).toEqual([]);
  expect(compare(failedPuts(20), failedPuts(12), "one")).toHaveLength(1);
  expect(compare(failedPuts(3), {}, "all")).toHaveLength(1);
});
