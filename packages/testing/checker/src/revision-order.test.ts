import { describe, expect, test } from "vitest";
import {
  explainRevisionViolation,
  findRevisionViolation,
  type RevisionObservation,
} from "./revision-order.ts";

function observation(
  kind: "change" | "read",
  revision: number,
  [called, returned]: readonly [number, number],
): RevisionObservation {
  return { kind, revision, client: 1, called, returned, text: kind };
}

describe("accepts revisions that respect real time:", () => {
  test.each<readonly [string, readonly RevisionObservation[]]>([
    ["no observations", []],
    ["sequential changes", [observation("change", 2, [0, 1]), observation("change", 3, [2, 3])]],
    [
      "concurrent changes in any order",
      [observation("change", 3, [0, 5]), observation("change", 2, [1, 4])],
    ],
    [
      "a read at the revision of an earlier change",
      [observation("change", 2, [0, 1]), observation("read", 2, [2, 3])],
    ],
    ["a read during a change", [observation("change", 2, [0, 9]), observation("read", 1, [2, 3])]],
    [
      "reads at the same revision",
      [observation("read", 4, [0, 1]), observation("read", 4, [2, 3])],
    ],
  ])("%s", (_what, observations) => {
    expect(findRevisionViolation(observations)).toBeUndefined();
  });
});

describe("rejects revisions that contradict real time:", () => {
  test.each<readonly [string, readonly RevisionObservation[]]>([
    ["a shared revision", [observation("change", 2, [0, 9]), observation("change", 2, [1, 9])]],
    [
      "a change with a lower revision than an earlier one",
      [observation("change", 3, [0, 1]), observation("change", 2, [2, 3])],
    ],
    [
      "a change at the revision of an earlier read",
      [observation("read", 3, [0, 1]), observation("change", 3, [2, 3])],
    ],
    ["a stale read", [observation("change", 3, [0, 1]), observation("read", 2, [2, 3])]],
    [
      "a read with a lower revision than an earlier one",
      [observation("read", 3, [0, 1]), observation("read", 2, [2, 3])],
    ],
    [
      "a read with a lower revision than one of several overlapping changes",
      [
        observation("change", 5, [0, 3]),
        observation("change", 4, [1, 9]),
        observation("read", 4, [4, 5]),
      ],
    ],
  ])("%s", (_what, observations) => {
    const violation = findRevisionViolation([...observations].reverse());

    expect(violation).toBeDefined();
    expect(violation && explainRevisionViolation(violation)).toMatchSnapshot();
  });
});
