import { test } from "vitest";
import { networkedCluster } from "./networked-cluster.ts";
import { partitionFollower, partitionIdleFollower, partitionLeader } from "./partition-checks.ts";

const setup = networkedCluster();

// `test/faults/partitions.release.test.ts` tests the other partitions.
const KINDS = ["is cut from both followers", "sends but receives nothing"] as const;

test.each(process.env["TESTS"] === "release" ? KINDS : KINDS.slice(0, 1))(
  "a leader that %s is replaced, and returns no outdated value",
  async (kind) => {
    await partitionLeader(setup(), kind);
  },
);

test("a follower that sends but receives nothing causes no election, and writes continue", {
  tags: "release",
}, async () => {
  await partitionFollower(setup(), "sends but receives nothing");
});

test("without writes, a follower that is cut from the leader but not from the other follower causes no election", {
  tags: "release",
}, async () => {
  await partitionIdleFollower(setup(), "is cut from the leader, and the other sees both");
});
