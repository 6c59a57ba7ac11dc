import { LINKS, NODE_COUNT } from "./actions.ts";
import type { Simulation } from "./simulation.ts";

export interface Verdict {
  readonly isServing: boolean;
  readonly headline: string;
  readonly detail: string;
}

const MAJORITY = Math.floor(NODE_COUNT / 2) + 1;

/** Says in two sentences how the cluster is, and what it can still survive. */
export function verdictOf(simulation: Simulation): Verdict {
  const running = simulation.nodes.filter(({ status }) => status !== undefined).map(({ id }) => id);
  if (running.length < MAJORITY) {
    return {
      isServing: false,
      headline: "No majority: writes wait",
      detail: `${running.length} of ${NODE_COUNT} nodes are running. Start ${MAJORITY - running.length} more, and writes resume.`,
    };
  }
  const { leader } = simulation;
  if (leader === undefined || reachable(simulation, leader.id, running) < MAJORITY) {
    const canElect = running.some((id) => reachable(simulation, id, running) >= MAJORITY);
    return canElect
      ? {
          isServing: false,
          headline: "Electing a leader",
          detail: "The first node to time out asks the others for their votes.",
        }
      : {
          isServing: false,
          headline: "No majority: writes wait",
          detail: `No node reaches ${MAJORITY - 1} others. Restore some links, and writes resume.`,
        };
  }
  const spare = reachable(simulation, leader.id, running) - MAJORITY;
  return {
    isServing: true,
    headline: `n${leader.id} leads`,
    detail:
      spare === 0
        ? "Cannot tolerate another failure."
        : `Tolerates ${spare} more node ${spare === 1 ? "failure" : "failures"}.`,
  };
}

/** The number of running nodes that a node reaches directly, with itself. */
function reachable(simulation: Simulation, id: number, running: readonly number[]): number {
  const cutOff = LINKS.filter((link) => simulation.isCut(link) && link.includes(id)).flat();
  return running.filter((other) => other === id || !cutOff.includes(other)).length;
}
