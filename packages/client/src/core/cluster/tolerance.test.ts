import * as fc from "fast-check";
import { expect, test } from "vitest";
import type { ClusterMember } from "./cluster-admin.ts";
import {
  faultTolerance,
  type QuorumRole,
  type ToleranceMember,
  toleranceMembers,
} from "./tolerance.ts";

const CLUSTERS = 10_000;

const ANY_MEMBER = fc.record({
  role: fc.constantFrom<QuorumRole>(
    "voter",
    "voter",
    "voter",
    "learner",
    "read-replica",
    "joining",
    "leaving",
    "promoted",
    "replaced",
  ),
  zone: fc.constantFrom("", "a", "b", "c"),
  isWorking: fc.boolean(),
});
const ANY_CLUSTER = fc
  .array(ANY_MEMBER, { minLength: 1, maxLength: 7 })
  .map((members) => members.map((member, at): ToleranceMember => ({ name: `n${at}`, ...member })));

/** Roles that vote in the old half, in the new half, and after all changes in progress. */
const VOTES: Readonly<Record<QuorumRole, readonly [old: boolean, now: boolean, later: boolean]>> = {
  voter: [true, true, true],
  leaving: [true, false, false],
  joining: [false, true, true],
  promoted: [false, false, true],
  replaced: [true, true, false],
  learner: [false, false, false],
  "read-replica": [false, false, false],
};

function hasQuorum(members: readonly ToleranceMember[], failed: ReadonlySet<string>): boolean {
  const ahead = [0, 0];
  for (const { name, role, isWorking } of members) {
    const vote = isWorking && !failed.has(name) ? 1 : -1;
    for (const half of [0, 1] as const) {
      if (VOTES[role][half]) ahead[half] = (ahead[half] ?? 0) + vote;
    }
  }
  return ahead.every((more) => more > 0);
}

function subsets(names: readonly string[]): readonly (readonly string[])[] {
  return Array.from({ length: 2 ** names.length }, (_, bits) =>
    names.filter((_name, at) => (bits & (1 << at)) !== 0),
  );
}

/**
 * How many nodes may fail one after the other, whichever they are. Before each failure, standbys
 * replace failed voters while there are any.
 */
function survivesInTurn(voters: readonly boolean[], standbys: number): number {
  const dead = voters.filter((works) => !works).length;
  const healed = Math.min(dead, standbys);
  const up = voters.length - dead + healed;
  const left = standbys - healed;
  if (2 * (up - 1) <= voters.length) return 0;
  const withFailedVoter = voters.map((_, at) => at < up - 1);
  const next = [survivesInTurn(withFailedVoter, left)];
  if (left > 0) {
    next.push(
      survivesInTurn(
        voters.map((_, at) => at < up),
        left - 1,
      ),
    );
  }
  return 1 + Math.min(...next);
}

test(`the tolerance equals a search over all subsets of failures, for ${CLUSTERS} clusters`, async () => {
  await fc.assert(
    fc.property(ANY_CLUSTER, (members) => {
      const {
        standbys: _,
        failedNodes: _failed,
        warnings: _warnings,
        ...found
      } = faultTolerance(members);
      const working = members.filter(({ isWorking }) => isWorking);
      const names = working.map(({ name }) => name);
      const survives = (failed: readonly string[]): boolean => hasQuorum(members, new Set(failed));
      const fatal = subsets(names).filter((failed) => !survives(failed));
      const zones = working.filter(
        ({ role, zone }) => zone !== "" && (VOTES[role][0] || VOTES[role][1]),
      );
      const later = members.filter(({ role }) => VOTES[role][2]).map(({ isWorking }) => isWorking);
      const standbys = working.filter(({ role }) => role === "learner").length;
      const isQuorate = survives([]);

      expect({ ...found, missing: found.missing > 0 }).toEqual({
        missing: !isQuorate,
        nodes: isQuorate ? Math.min(...fatal.map(({ length }) => length - 1)) : 0,
        criticalNodes: isQuorate ? names.filter((name) => !survives([name])) : [],
        zones: [...new Set(zones.map(({ zone }) => zone))]
          .filter((lost) => survives(members.filter((m) => m.zone === lost).map((m) => m.name)))
          .sort(),
        nodesAfterHealing: isQuorate ? survivesInTurn(later, standbys) : 0,
      });
    }),
    { numRuns: CLUSTERS },
  );
});

function voters(...zones: readonly string[]): readonly ToleranceMember[] {
  return zones.map((zone, at) => ({ name: `n${at + 1}`, zone, role: "voter", isWorking: true }));
}

test.each([
  { what: "three zones", members: voters("a", "b", "c") },
  { what: "no zones", members: voters("", "", "") },
  { what: "one node", members: voters("a") },
])("no warning for $what", ({ members }) => {
  expect(faultTolerance(members).warnings).toEqual([]);
});

test("warnings for an even number of voters, and for two of three in one zone", () => {
  expect(faultTolerance(voters("", "", "", "")).warnings).toMatchInlineSnapshot(`
    [
      "4 voters tolerate no more failures than 3: add a voter, or remove one",
    ]
  `);
  expect(faultTolerance(voters("a", "b", "b")).warnings).toMatchInlineSnapshot(`
    [
      "zone b has 2 of 3 voters, so writes stop if it fails: spread the voters over at least three zones",
    ]
  `);
});

test("the member list shows who votes, even during a joint change", () => {
  const member = (id: number, given: Partial<ClusterMember> = {}): ClusterMember => ({
    id,
    name: `n${id}`,
    peerAddress: `10.0.0.${id}:2380`,
    clientAddress: "",
    isStarted: true,
    isLearner: false,
    becomesVoter: false,
    replaces: undefined,
    isConnected: true,
    zone: "",
    ...given,
  });
  const members = [
    member(1),
    member(2, { isLearner: true }),
    member(3, { jointHalf: "new" }),
    member(4, { jointHalf: "old" }),
    member(5, { becomesVoter: true, replaces: 6 }),
    member(6, { name: "" }),
  ];

  const found = toleranceMembers(members, ({ id }) => id !== 1);

  expect(found.map(({ name, role, isWorking }) => `${name} ${role} ${isWorking}`)).toEqual([
    "n1 voter false",
    "n2 learner true",
    "n3 joining true",
    "n4 leaving true",
    "n5 promoted true",
    "10.0.0.6:2380 replaced true",
  ]);
});
