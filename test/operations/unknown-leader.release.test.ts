import { eventually } from "@holdfast/testkit";
import { expect, test } from "vitest";
import { sharedCluster, untilAllCaughtUp } from "../support/shared-cluster.ts";
import { join, operate } from "./operator.ts";

const FOLLOWS_WITHIN_MS = 10_000;
// Four nodes, because a member can only be added while enough members run.
const cluster = sharedCluster({ nodes: 4 });

test("a member that was down follows a leader that was added in the meantime", async () => {
  const leader = await cluster().leader();
  const [away] = cluster().others(leader);
  if (away === undefined) throw new Error("there are no others");
  await away.kill();
  const added = await join(cluster());
  await operate(cluster(), "member", "move-leader", added.id);
  const { memberId } = await statusOf(added);

  await away.start();
  await eventually(() => statusOf(away), { what: `${away.id} has started` });

  const followed = await eventually(
    async () => {
      const { leaderId: known } = await statusOf(away);
      return known === 0 ? undefined : known;
    },
    { within: FOLLOWS_WITHIN_MS, what: `${away.id} knows a leader` },
  );
  expect(followed).toBe(memberId);
  await untilAllCaughtUp(cluster());
});

async function statusOf(node: Awaited<ReturnType<typeof join>>) {
  const status = await node.status();
  if (status.kind === "down") throw new Error(`${node.id} is down: ${status.reason}`);
  return status;
}
