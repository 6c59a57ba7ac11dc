import { InvariantViolation, type MemberId } from "@holdfast/base";
import { expect, test } from "vitest";
import { NO_MEMBERSHIP, Raft, resolveRaftOptions } from "../../src/index.ts";
import { Disk, membershipCodec } from "../harness/disk.ts";

test("a core that is called while it runs throws, and so does every later call (docs/design/raft.md G9)", () => {
  const id = 1 as MemberId;
  // While the core runs, it calls its random source.
  let callBack = () => {};
  const raft = new Raft({
    id,
    options: resolveRaftOptions(),
    random: {
      uint32: () => {
        callBack();
        return 0;
      },
    },
    membershipCodec,
    restored: new Disk({ ...NO_MEMBERSHIP, voters: [id] }).restore(),
    now: 0,
  });
  raft.step(0, { kind: "propose", proposals: [] });
  callBack = () => raft.step(1, { kind: "propose", proposals: [] });

  expect(() => raft.step(1, { kind: "tick" })).toThrow(InvariantViolation);

  callBack = () => {};
  expect(() => raft.step(1, { kind: "tick" })).toThrowErrorMatchingInlineSnapshot(
    `[InvariantViolation: an earlier call has broken an invariant]`,
  );
});
