import { test } from "vitest";
import { networkedCluster } from "./networked-cluster.ts";
import { partitionFollower, partitionLeader } from "./partition-checks.ts";

const setup = networkedCluster();

// The partitions that `test/faults/partitions.slow.test.ts` does not test.
test("a leader that receives but cannot send is replaced, and returns no outdated value", async () => {
  await partitionLeader(setup(), "receives but cannot send");
});

test.each([
  "is cut from both",
  "is cut from the leader, and the other sees both",
  "receives but cannot send",
] as const)("a follower that %s causes no election, and writes continue", async (kind) => {
  await partitionFollower(setup(), kind);
});
