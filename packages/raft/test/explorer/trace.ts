import { isDeepStrictEqual } from "node:util";
import type { Message } from "../../src/index.ts";
import { nameOf } from "../harness/describe.ts";
import { newCommandRunner } from "../scenarios/commands.ts";
import { ScenarioCluster } from "../scenarios/scenario-cluster.ts";
import { parseScenario, reprintScenario } from "../scenarios/scenario-text.ts";
import type { Step } from "./member-states.ts";

/** A step of one member. A duplicated message stays in flight. */
export interface Move {
  readonly step: Step;
  readonly isDuplicate: boolean;
}

/** The text of a scenario file that makes these moves, and then fails at `check-safety`. */
export function scenarioOf(setup: readonly string[], moves: readonly Move[]): string {
  const cluster = new ScenarioCluster();
  // This checker could end the run before its last move.
  cluster.checker = undefined;
  const run = newCommandRunner(cluster);
  const block = (commands: readonly string[]) =>
    reprintScenario(parseScenario(commands.join("\n")), run);
  const blocks = [block(setup)];
  for (const { step, isDuplicate } of moves) {
    if ("commands" in step) {
      blocks.push(block(step.commands));
      continue;
    }
    const pattern = patternOf(step.message, cluster.network);
    blocks.push(block([...(isDuplicate ? [`duplicate ${pattern}`] : []), `deliver ${pattern}`]));
  }
  return [...blocks, "check-safety\n"].join("\n");
}

/** The words that select exactly this message in flight. */
function patternOf(message: Message, network: readonly Message[]): string {
  const { kind, from, to } = message;
  const similar = network.filter((one) => one.kind === kind && one.from === from && one.to === to);
  const nth = similar.findIndex((one) => isDeepStrictEqual(one, message)) + 1;
  return `${kind} ${nameOf(from)}->${nameOf(to)} ${nth}`;
}
