import { expect, test } from "vitest";
import type { Outlier } from "./find-outliers.ts";
import { CONFIRM_MS, RECOVERY_MS, Verdicts } from "./verdicts.ts";

/** Returns a function that reports outliers for some time, and returns the degraded nodes. */
function observer(all = "abc", voters = all) {
  const verdicts = new Verdicts();
  let now = 0;
  return (names: string, forMs: number, worst = ""): string => {
    const outliers = [...names].map(
      (name) =>
        ({ name, cause: "disk", detail: "", severityMs: name === worst ? 900 : 30 }) as const,
    );
    const nodes = { all: [...all], voters: [...voters], leaders: [] };
    verdicts.update(outliers, nodes, now);
    now += forMs;
    return verdicts
      .update(outliers, nodes, now)
      .map(({ name }) => name)
      .join("");
  };
}

test("a brief outlier is not degraded", () => {
  const observe = observer();

  expect([observe("a", CONFIRM_MS - 1), observe("", 1), observe("a", CONFIRM_MS - 1)]).toEqual([
    "",
    "",
    "",
  ]);
});

test("a relapse doubles the recovery time", () => {
  const observe = observer();

  expect(observe("a", CONFIRM_MS)).toBe("a");
  expect(observe("", RECOVERY_MS.first)).toBe("");
  expect(observe("a", CONFIRM_MS)).toBe("a");
  expect(observe("", RECOVERY_MS.first)).toBe("a");
  expect(observe("", RECOVERY_MS.first)).toBe("");
});

test("only a minority of the nodes and of the voters is degraded", () => {
  expect(observer("ab")("a", CONFIRM_MS)).toBe("");
  expect(observer("abcde")("abc", CONFIRM_MS)).toBe("ab");
  expect(observer("abcdefg", "abc")("abg", CONFIRM_MS)).toBe("ag");
});

test("a current outlier displaces a recovering node", () => {
  const observe = observer();
  observe("a", CONFIRM_MS);

  expect(observe("b", CONFIRM_MS)).toBe("b");
});

test("a lasting mild fault does not hide a severe one on another node", () => {
  const observe = observer();
  observe("b", CONFIRM_MS);

  expect(observe("ab", CONFIRM_MS)).toBe("b");
  expect(observe("bc", CONFIRM_MS, "c")).toBe("c");
});

const CUT = { cause: "link", detail: "", severityMs: Number.POSITIVE_INFINITY } as const;
const SLOW = { cause: "disk", detail: "", severityMs: 30 } as const;
/** From the least to the most harmful. Node `a` leads. */
const FAULTS: readonly Outlier[] = [
  { ...CUT, name: "d", peer: "c" },
  { ...SLOW, name: "b" },
  { ...CUT, name: "c", peer: "a" },
  { ...SLOW, name: "a" },
];

test.for(FAULTS.flatMap((worse, at) => FAULTS.slice(0, at).map((milder) => ({ worse, milder }))))(
  "the $worse.cause of $worse.name displaces the $milder.cause of $milder.name",
  ({ worse, milder }) => {
    const verdicts = new Verdicts();
    const nodes = { all: [..."abcd"], voters: [..."abc"], leaders: ["a"] };
    const degradedAt = (now: number, ...outliers: Outlier[]) =>
      verdicts.update(outliers, nodes, now).map(({ name }) => name);
    degradedAt(0, milder);
    expect(degradedAt(5_000, milder, worse)).toEqual([milder.name]);

    expect(degradedAt(10_000, milder, worse)).toEqual([worse.name]);
  },
);
