import { cluster } from "../cluster-poller.ts";
import type { SeenNode } from "../cluster-state.ts";
import { RequestFailure } from "../request-failure.ts";
import { get, send } from "../requests.ts";

/**
 * Every fault ends by itself after this time, in ms, so that nobody has to repair a forgotten one.
 */
export const FAULT_MS = 60_000;
const RESPONSE_MS = 1_000;

/** The faults that a node injects into itself (docs/guides/resilience.md#inject-faults). */
export interface OwnFaults {
  readonly isCutOff: boolean;
  readonly isSlow: boolean;
}

interface Faults {
  readonly links?: object;
  readonly disk?: object;
}

const BLOCKED = { "*": { send: { blocked: true }, receive: { blocked: true } } };
const SLOW = { delayMs: 200 };

export async function readFaults({ url }: SeenNode): Promise<OwnFaults> {
  return ownFaults(await get<Faults>("/faults", { node: url, timeoutMs: RESPONSE_MS }));
}

export async function replaceFaults(
  { url }: SeenNode,
  { isCutOff, isSlow }: OwnFaults,
): Promise<OwnFaults> {
  const faults = {
    ...(isCutOff && { links: BLOCKED }),
    ...(isSlow && { disk: SLOW }),
    ...((isCutOff || isSlow) && { forMs: FAULT_MS }),
  };
  const init = { method: "PUT", body: JSON.stringify(faults) };
  const response = await send("/faults", init, { node: url, timeoutMs: RESPONSE_MS });
  return ownFaults((await response.json()) as Faults);
}

function ownFaults({ links, disk }: Faults): OwnFaults {
  return { isCutOff: links !== undefined, isSlow: disk !== undefined };
}

/** The nodes whose processes can be killed: those that `holdfast up` runs. */
export async function supervisedNodes(signal: AbortSignal): Promise<readonly string[]> {
  return (await get<{ readonly nodes: readonly string[] }>("/faults/processes", { signal })).nodes;
}

/**
 * Kills or pauses the process of a node, or brings it back with `undefined`. Another node passes
 * this on to the supervisor, if there is one that responds.
 *
 * @throws {RequestFailure} if no node responds
 */
export async function replaceProcessFault(
  name: string,
  fault: { readonly state: "killed" | "paused"; readonly forMs: number } | undefined,
): Promise<void> {
  const up = cluster.value.nodes.filter(({ isUp }) => isUp);
  const nodes = [
    ...up.filter((node) => node.name !== name),
    ...up.filter((node) => node.name === name),
  ];
  const init =
    fault === undefined ? { method: "DELETE" } : { method: "PUT", body: JSON.stringify(fault) };
  let last = new RequestFailure("no remaining node can do this");
  for (const node of nodes) {
    try {
      await send(`/faults/processes/${name}`, init, { node: node.url, timeoutMs: RESPONSE_MS });
      return;
    } catch (error) {
      if (!(error instanceof RequestFailure)) throw error;
      // A node that is killed by its own request cannot respond.
      if (error.status === undefined && node.name === name) return;
      last = error;
    }
  }
  throw last;
}
