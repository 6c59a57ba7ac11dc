import type { MemberId } from "@holdfast/base";
import { type Membership, NO_MEMBERSHIP } from "@holdfast/raft";
import { expect, test } from "vitest";
import { isCritical } from "./critical-node.ts";

const [a, b, c, d] = [1, 2, 3, 4] as unknown as [MemberId, MemberId, MemberId, MemberId];

test.each<{
  readonly what: string;
  readonly membership: Partial<Membership>;
  readonly connected: readonly MemberId[];
  readonly critical: boolean;
}>([
  { what: "the only voter", membership: { voters: [a] }, connected: [a], critical: true },
  {
    what: "one of three",
    membership: { voters: [a, b, c] },
    connected: [a, b, c],
    critical: false,
  },
  { what: "one of two left", membership: { voters: [a, b, c] }, connected: [a, b], critical: true },
  {
    what: "a learner",
    membership: { voters: [b, c, d], learners: [a] },
    connected: [a, b, c],
    critical: false,
  },
  {
    what: "one of the old voters during a joint change",
    membership: { voters: [b, c, d], outgoing: [a, b] },
    connected: [a, b, c, d],
    critical: true,
  },
])("$what is critical: $critical", ({ membership, connected, critical }) => {
  const isConnected = (id: MemberId): boolean => connected.includes(id);

  expect(isCritical(a, { ...NO_MEMBERSHIP, ...membership }, isConnected)).toBe(critical);
});
