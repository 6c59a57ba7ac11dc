import { setTimeout as pause } from "node:timers/promises";
import { countOf, HoldfastError } from "@holdfast/base";
import type { Keyspaces } from "@holdfast/client";
import { NODES_WAIT_MS, NodesNotReadyError } from "./safe-to-stop.ts";
import type { TransferMonitor } from "./transfer-monitor.ts";

const POLL_MS = 250;

/**
 * Drains a node, and shows the progress until it has no replica of a named keyspace.
 *
 * @throws NodesNotReadyError if no replica moves for {@link NODES_WAIT_MS}. The node stays drained.
 */
export async function drainReplicas(
  keyspaces: Keyspaces,
  name: string,
  show: (line: string) => unknown,
  transfers: TransferMonitor,
): Promise<void> {
  await keyspaces.drain(name).catch((failure: unknown) => {
    if (
      failure instanceof HoldfastError &&
      ["TOO_FEW_NODES", "TOO_MANY_REPLICAS"].includes(failure.code)
    )
      failure.message += `\nto keep the replicas in place for a restart, run holdfast member drain ${name} --keep-replicas`;
    throw failure;
  });
  let fewest = Number.POSITIVE_INFINITY;
  let progressAt = performance.now();
  for (;;) {
    const all = await keyspaces.list();
    const left = all.filter(({ members }) => members.some(({ node }) => node === name));
    if (left.length === 0) break;
    const line = `${name} still hosts ${countOf(left.length, "replica")}: ${left.map((keyspace) => keyspace.name).join(", ")}`;
    // The copy of a large keyspace may take long.
    const isCopying = all.some(
      ({ leader, members }) =>
        leader !== undefined && members.some(({ role }) => role === "learner"),
    );
    const hasMoved = await transfers.poll();
    if (hasMoved || isCopying || left.length < fewest) progressAt = performance.now();
    if (left.length < fewest) await show(line);
    fewest = Math.min(fewest, left.length);
    if (performance.now() - progressAt >= NODES_WAIT_MS) {
      throw new NodesNotReadyError(
        `${line}\nnone has moved for ${NODES_WAIT_MS / 1000} s; run holdfast cluster heal explain to see why; the drain continues until you run holdfast member drain ${name} --undo`,
      );
    }
    await pause(POLL_MS);
  }
  await show(
    `${name} hosts no named-keyspace replicas, and will accept none until you run holdfast member drain ${name} --undo`,
  );
}
