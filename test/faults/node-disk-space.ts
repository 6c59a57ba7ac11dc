import { eventually, type NodeProcess } from "@holdfast/testkit";

const WITHIN_MS = 15_000;

/** Returns what a node reports about its disk space: its metric, health, status and log. */
export async function diskSpaceOf(node: NodeProcess): Promise<{
  readonly isShort: boolean;
  readonly health: string;
  readonly errors: readonly string[];
  readonly timesLogged: number;
}> {
  const [metrics, health, status, log] = await Promise.all([
    node.metrics(),
    fetch(`http://${node.client}/health`).then((response) => response.text()),
    node.status(),
    node.logs(),
  ]);
  return {
    isShort: metrics.get("holdfast_disk_short") === 1,
    health,
    errors: status.kind === "up" ? status.errors : [status.reason],
    timesLogged: log.split('"msg":"disk nearly full').length - 1,
  };
}

/** Resolves when the node reports the given state of its disk space. */
export async function untilDiskSpaceIs(node: NodeProcess, is: "short" | "enough"): Promise<void> {
  await eventually(
    async () => (await node.metrics()).get("holdfast_disk_short") === Number(is === "short"),
    { within: WITHIN_MS, what: `disk space of ${node.id}: ${is}` },
  );
}
