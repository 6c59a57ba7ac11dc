import { withCode } from "@holdfast/base";
import { eventually, type NodeProcess } from "@holdfast/testkit";

const WITHIN_MS = 15_000;

/** Returns what a node reports about its disk space: its metric, health, status and log. */
export async function diskSpaceOf(node: NodeProcess): Promise<{
  readonly isShort: boolean;
  readonly health: string;
  readonly reason: string | undefined;
  readonly timesLogged: number;
}> {
  const [metrics, health, status, lines] = await Promise.all([
    node.metrics(),
    fetch(`http://${node.client}/health`).then((response) => response.text()),
    node.status(),
    node.logged({ code: "disk-full" }),
  ]);
  return {
    isShort: metrics.get("holdfast_disk_short") === 1,
    health,
    reason: status.kind === "up" ? withCode(status.problems, "disk-full")[0]?.reason : undefined,
    timesLogged: lines.length,
  };
}

/** Resolves when the node reports the given state of its disk space. */
export async function untilDiskSpaceIs(node: NodeProcess, is: "short" | "enough"): Promise<void> {
  await eventually(
    async () => (await node.metrics()).get("holdfast_disk_short") === Number(is === "short"),
    { within: WITHIN_MS, what: `disk space of ${node.id}: ${is}` },
  );
}
