import type { Priority } from "@holdfast/base";
import type { ReplicaStatus } from "@holdfast/replica";
import { expect, test } from "vitest";
import { degradationLevel } from "./degradation-level.ts";

const HEALTHY = {
  role: "follower",
  lacksQuorum: false,
  alarms: [],
  diskFullReason: undefined,
} as const satisfies Partial<ReplicaStatus>;
const FULL = { diskFullReason: "the disk is nearly full" };
const ALARM = { alarms: [{ member: 1n, kind: "nospace" }] } as const;

test.each<[string, number, Partial<ReplicaStatus>, readonly Priority[]]>([
  ["a node that rejects nothing", 0, {}, []],
  ["rejected background requests", 1, {}, ["background"]],
  ["rejected requests", 2, {}, ["background", "normal"]],
  ["rejected critical requests", 2, {}, ["critical"]],
  ["a leader with a full disk", 3, { role: "leader", ...FULL }, ["normal"]],
  ["a follower with a full disk", 0, FULL, []],
  ["an alarm", 3, ALARM, []],
  ["no quorum", 4, { ...ALARM, lacksQuorum: true }, []],
  ["a node that has not joined", 4, { role: "uninitialized" }, []],
])("%s: level %i", (_, level, status, rejected) => {
  const hasRejected = (...asked: readonly Priority[]) =>
    asked.some((one) => rejected.includes(one));

  expect(degradationLevel({ ...HEALTHY, ...status }, { hasRejected })).toBe(level);
});
