import type { ClusterMember } from "@holdfast/client";
import { expect, test } from "vitest";
import { membersJson, roleOf } from "./show-members.ts";

const VOTER: ClusterMember = {
  id: 0xa1,
  name: "n1",
  peerAddress: "10.0.0.1:2380",
  clientAddress: "10.0.0.1:2379",
  isStarted: true,
  isLearner: false,
  becomesVoter: false,
  replaces: undefined,
  isConnected: true,
  zone: "",
};

test.each<Partial<ClusterMember>>([
  {},
  { isConnected: false },
  { isLearner: true },
  { isLearner: true, isStarted: false },
  { becomesVoter: true },
  { becomesVoter: true, isStarted: false },
  { becomesVoter: true, replaces: 0xff },
])("the role of %j", (member) => {
  expect(roleOf({ ...VOTER, ...member }, [VOTER])).toMatchSnapshot();
});

test("a voter that is being replaced is shown as such", () => {
  const next = { ...VOTER, id: 0xa2, becomesVoter: true, replaces: VOTER.id };

  expect(roleOf(VOTER, [VOTER, next])).toMatchInlineSnapshot(`"voter, being replaced"`);
});

test("the JSON of members has etcd's field names and decimal ids", () => {
  const added = { ...VOTER, id: 7, name: "n2", clientAddress: "", isStarted: false };

  expect(membersJson([{ ...added, becomesVoter: true, replaces: 161 }], 161)).toEqual({
    leader: "161",
    members: [
      {
        ID: "7",
        name: "n2",
        peerURLs: ["http://10.0.0.1:2380"],
        clientURLs: [],
        isLearner: false,
        started: false,
        promoting: true,
        replaces: "161",
      },
    ],
  });
});
