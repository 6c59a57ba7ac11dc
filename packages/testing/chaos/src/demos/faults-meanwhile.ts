import { setTimeout as pause } from "node:timers/promises";
import { type Cluster, eventually } from "@holdfast/testkit";
import { withFaults } from "../faults/fault.ts";
import { nodeFault } from "../faults/node-faults.ts";

/** So that the work ends on a slow machine, too. */
const KILLED_MAX = 5;
const PAUSE_MS = 1000;
const DOWN_MS = 1000;
const SETTLED_WITHIN_MS = 60_000;

/**
 * Kills the current leader, up to {@link KILLED_MAX} times, until `work` has ended. Returns its
 * result and the number of killed leaders.
 */
export async function killLeadersDuring<Result>(
  cluster: Cluster,
  work: Promise<Result>,
  print: (line: string) => void,
): Promise<{ readonly result: Result; readonly killed: number }> {
  let isOver = false;
  const end = (): void => {
    isOver = true;
  };
  work.then(end, end);
  let killed = 0;
  while (!isOver && killed < KILLED_MAX) {
    await pause(PAUSE_MS);
    if (isOver) break;
    const leader = await cluster.leader({ within: SETTLED_WITHIN_MS });
    print(`${leader.id} leads: kill it`);
    await withFaults([nodeFault("kill", leader)], () => pause(DOWN_MS));
    killed += 1;
    // Killing the next leader before this node has caught up would cost the quorum.
    await eventually(async () => (await leader.status()).kind === "up", {
      within: SETTLED_WITHIN_MS,
      what: `${leader.id} serves again`,
    });
    await cluster.leader({ within: SETTLED_WITHIN_MS });
  }
  return { result: await work, killed };
}
