import type { MemberId, StoreId } from "@holdfast/base";
import { type Membership, NO_MEMBERSHIP } from "@holdfast/raft";
import { expect, test } from "vitest";
import { describeChange } from "./describe-change.ts";

const [ONE, TWO, NEW] = [1, 2, 9] as unknown as readonly [MemberId, MemberId, MemberId];

/** The members `ONE`, `TWO` and `NEW`, as far as `names` goes. */
function membership(names: readonly string[], given: Partial<Membership>): Membership {
  const profiles = [ONE, TWO, NEW].slice(0, names.length).map((id, at) => ({
    id,
    name: names[at] ?? "",
    storeId: String(id).repeat(32) as StoreId,
    peerAddress: `10.0.0.${id}:2380`,
    clientAddress: `10.0.0.${id}:2379`,
  }));
  return { ...NO_MEMBERSHIP, profiles, ...given };
}

/** The subjects and codes of the changes from each membership to the next. */
function changesOf(...steps: readonly Membership[]): readonly string[] {
  return steps
    .slice(1)
    .flatMap((after, at) =>
      describeChange(steps[at] ?? after, after).map(({ subject, code }) => `${subject} ${code}`),
    );
}

const FIRST = membership(["n1", "n2"], { voters: [ONE, TWO] });

/** The steps in which a learner with this name replaces `TWO`. */
function replacementBy(name: string): readonly [Membership, Membership, Membership] {
  const names = ["n1", "n2", name];
  const promotions = [{ learner: NEW, replaces: TWO }];
  const joint = membership(names, { voters: [ONE, NEW], outgoing: [ONE, TWO] });
  return [
    membership(names, { voters: [ONE, TWO], learners: [NEW], promotions }),
    joint,
    { ...joint, outgoing: [], profiles: joint.profiles.filter(({ id }) => id !== TWO) },
  ];
}

test("a node that returns without its data is not said to be removed", () => {
  expect(changesOf(FIRST, ...replacementBy("n2"))).toEqual([
    "n2 rejoin-started",
    "n2 member-promoted",
    "n2 store-replaced",
  ]);
});

test("a node that replaces another one is added, and the other one is removed", () => {
  expect(changesOf(FIRST, ...replacementBy("n4"))).toEqual([
    "n4 member-added",
    "n2 member-demoted",
    "n4 member-promoted",
    "n2 member-removed",
  ]);
});

test("a returned node that is removed before it votes has replaced nobody", () => {
  const [returned] = replacementBy("n2");

  expect(changesOf(returned, FIRST)).toEqual(["n2 rejoin-abandoned"]);
});

test("a standby that returns without its data is replaced in one step", () => {
  const before = membership(["n1", "n2"], { voters: [ONE], learners: [TWO] });
  const { profiles, ...others } = membership(["n1", "n2", "n2"], {
    voters: [ONE],
    learners: [NEW],
  });

  expect(
    changesOf(before, { ...others, profiles: profiles.filter(({ id }) => id !== TWO) }),
  ).toEqual(["n2 rejoin-started"]);
});
