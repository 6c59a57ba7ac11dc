import type { EndpointStatus, NodeUp } from "@holdfast/client";
import { expect, test } from "vitest";
import { laggingMembers } from "./lagging-members.ts";

function up(memberId: number, raftAppliedIndex: number): NodeUp {
  return {
    kind: "up",
    endpoint: `127.0.0.1:${memberId}`,
    version: "3.7.4",
    clusterId: 9,
    memberId,
    leaderId: 1,
    isLeader: memberId === 1,
    isLearner: false,
    revision: 5,
    raftTerm: 2,
    raftIndex: 20,
    raftAppliedIndex,
    stateBytes: 20_480,
    problems: [],
    errors: [],
  };
}

test("nodes with the same applied index are not asked again", async () => {
  const ask = (): never => {
    throw new Error("no node lags behind");
  };

  expect(await laggingMembers([up(1, 20), up(2, 20)], ask)).toEqual(new Set());
});

test("only a node that does not catch up is behind", async () => {
  const applied = new Map([
    ["127.0.0.1:2", 10],
    ["127.0.0.1:3", 10],
  ]);
  const ask = async (endpoint: string): Promise<EndpointStatus> => {
    const index = (applied.get(endpoint) ?? 0) + (endpoint.endsWith(":2") ? 5 : 0);
    applied.set(endpoint, index);
    return up(Number(endpoint.split(":")[1]), index);
  };

  expect(await laggingMembers([up(1, 20), up(2, 10), up(3, 10)], ask)).toEqual(new Set([3]));
});
