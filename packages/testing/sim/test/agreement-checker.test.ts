import type { MemberId } from "@holdfast/base";
import type { ReplicaStatus } from "@holdfast/replica";
import { expect, test } from "vitest";
import { AgreementChecker } from "../src/invariants/agreement-checker.ts";

function status(role: ReplicaStatus["role"], term: number, member: number): ReplicaStatus {
  return { role, term, memberId: member as MemberId } as ReplicaStatus;
}

test("two leaders of one term violate I1, even if one steps down at once", () => {
  const agreement = new AgreementChecker();
  agreement.checkStatus("n1", status("leader", 3, 1));
  agreement.checkStatus("n1", status("follower", 3, 1));
  agreement.checkStatus("n2", status("leader", 4, 2));
  agreement.checkStatus("n1", status("leader", 3, 1));

  expect(agreement.elections).toBe(2);
  expect(() =>
    agreement.checkStatus("n2", status("leader", 3, 2)),
  ).toThrowErrorMatchingInlineSnapshot(
    `[Violation: I1: n2 (member 2) leads term 3, which member 1 led before]`,
  );
});
