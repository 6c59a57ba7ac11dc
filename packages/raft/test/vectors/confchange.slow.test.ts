import type { MemberId } from "@holdfast/base";
import { readGoModule } from "@holdfast/testkit";
import { describe, expect, test } from "vitest";
import { isJoint, leaveJoint, planChange } from "../../src/membership/plan-change.ts";
import {
  type Membership,
  type MembershipTarget,
  NO_MEMBERSHIP,
} from "../../src/types/membership.ts";
import { profileOf } from "../harness/disk.ts";
import { type DatadrivenCase, parseDatadriven } from "./datadriven.ts";

const { files, whyMissing } = readGoModule("go.etcd.io/raft/v3@v3.7.0", "confchange/testdata");
const CASES = 58;

test("the files with etcd's membership changes are complete", ({ skip }) => {
  skip(whyMissing !== undefined, whyMissing);
  expect(files).toHaveLength(9);
  expect(files.flatMap(({ text }) => parseDatadriven(text))).toHaveLength(CASES);
});

// Each case continues with the result of the previous one.
describe.each(files)("$name", ({ text }) => {
  test("matches the published memberships", () => {
    let current: Membership = NO_MEMBERSHIP;
    for (const one of parseDatadriven(text)) {
      const next = follow(current, one);
      expect(next.output, `line ${one.line}`).toBe(published(one));
      current = next.membership;
    }
  });
});

interface Step {
  readonly membership: Membership;
  readonly output: string;
}

function follow(current: Membership, { command, input }: DatadrivenCase): Step {
  const target = targetOf(current, input.join(" ").split(/\s+/));
  switch (command) {
    case "simple":
      return simple(current, target);
    case "enter-joint":
      return enterJoint(current, target);
    case "leave-joint":
      if (!isJoint(current)) return stay(current, "can't leave a non-joint config");
      return reach(leaveJoint(current));
    default:
      throw new Error(`unknown command "${command}"`);
  }
}

/**
 * etcd changes one voter without a joint configuration. Ours goes through one, with the same
 * result.
 */
function simple(current: Membership, target: MembershipTarget): Step {
  if (isJoint(current)) return stay(current, "can't apply simple config change in joint config");
  const from = current.voters.length === 0 ? { ...current, voters: target.voters } : current;
  const planned = planChange(from, target);
  if (planned === undefined) return stay(current, "removed all voters");
  const changed = [...new Set([...current.voters, ...target.voters])].filter(
    (id) => current.voters.includes(id) !== target.voters.includes(id),
  );
  if (changed.length > 1) {
    // etcd rejects this change; we use a joint configuration.
    expect(isJoint(planned)).toBe(true);
    return stay(current, "more than one voter changed without entering joint config");
  }
  expect(isJoint(planned)).toBe(from.voters !== target.voters && changed.length > 0);
  return reach(isJoint(planned) ? leaveJoint(planned) : planned);
}

function enterJoint(current: Membership, target: MembershipTarget): Step {
  if (isJoint(current)) return stay(current, "config is already joint");
  const planned = planChange(current, target);
  if (planned === undefined) return stay(current, "can't make a zero-voter config joint");
  // Without a change of voters we need no joint configuration. etcd creates one with two equal
  // halves.
  return reach(isJoint(planned) ? planned : { ...planned, outgoing: planned.voters });
}

function stay(membership: Membership, output: string): Step {
  return { membership, output };
}

function reach(membership: Membership): Step {
  const { voters, outgoing, learners, learnersNext } = membership;
  const words = [`voters=(${voters.join(" ")})`];
  if (outgoing.length > 0) words[0] += `&&(${outgoing.join(" ")})`;
  if (learners.length > 0) words.push(`learners=(${learners.join(" ")})`);
  if (learnersNext.length > 0) words.push(`learners_next=(${learnersNext.join(" ")})`);
  return { membership, output: words.join(" ") };
}

/**
 * The first line of the output; the others describe replication. Our joint configurations always
 * end automatically.
 */
function published({ expected }: DatadrivenCase): string {
  return (expected[0] ?? "").replace(" autoleave", "");
}

/** `v2 l1 r3 u4`: add a voter, add a learner, remove, keep. Member 0 is ignored. */
function targetOf(current: Membership, words: readonly string[]): MembershipTarget {
  const voters = new Set(current.voters);
  const learners = new Set(current.learners);
  for (const word of words) {
    const id = Number(word.slice(1)) as MemberId;
    if (id === 0 || word === "" || word.startsWith("u")) continue;
    voters.delete(id);
    learners.delete(id);
    if (word.startsWith("v")) voters.add(id);
    if (word.startsWith("l")) learners.add(id);
  }
  const profiles = [...voters, ...learners].map(profileOf);
  return { voters: [...voters], learners: [...learners], promotions: [], profiles };
}
