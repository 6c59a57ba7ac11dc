import { expect, test } from "vitest";
import { RaftCluster } from "../../test/harness/raft-cluster.ts";

test("the replacement for a voter is needed only once a voter is down", () => {
  const cluster = new RaftCluster({ members: 3 });
  const leader = cluster.elect().id;
  const followers = [1, 2, 3].filter((id) => id !== leader);
  const [leaving = 0] = followers;
  cluster.change(leader, [1, 2, 3], { learners: [4, 5], promotions: [[4, leaving]], token: 1 });
  cluster.settle();
  const needed = () =>
    cluster
      .node(leader)
      .raft.status()
      .peers.flatMap(({ id, isNeeded }) => (isNeeded ? id : []));
  expect(needed()).toEqual(followers);

  cluster.crash(leaving);
  cluster.advance(2_000);

  expect(needed()).toEqual([...followers, 4]);
});
