import { endpointsOf, type GlobalOptions, wholeNumber } from "../global-options.ts";
import { watchStopSignals } from "../stop-signals.ts";
import type { Terminal } from "../terminal.ts";

export interface ResilienceOptions extends GlobalOptions {
  readonly only?: string | undefined;
  readonly page: string;
}

export interface ChaosRunOptions extends GlobalOptions {
  readonly dryRun?: boolean | undefined;
  readonly maxNodes?: string | undefined;
  readonly page: string;
}

const NODES_MAX = 31;
const INTERRUPTED = 130;

/**
 * Runs `work`, which starts nodes. A stop signal ends this process and kills them, also those that
 * are paused.
 */
async function withNodes(work: () => Promise<number>): Promise<number> {
  const exit = (): never => process.exit(INTERRUPTED);
  const stopListening = watchStopSignals({ stop: exit, force: exit });
  try {
    return await work();
  } finally {
    stopListening();
  }
}

export async function resilience(terminal: Terminal, options: ResilienceOptions): Promise<number> {
  const { resilienceCommand } = await import("@holdfast/chaos");
  const { only, page, output } = options;
  const json = output === "json";
  const { isInteractive } = terminal;
  return withNodes(() => resilienceCommand({ only, page, json, isInteractive }));
}

/** Runs one scenario: on the nodes of `--endpoints`, or else on a new cluster on this machine. */
export async function chaosRun(
  terminal: Terminal,
  scenario: string,
  options: ChaosRunOptions,
): Promise<number> {
  const { dryRun = false, maxNodes, page } = options;
  const endpoints = options.endpoints === undefined ? undefined : endpointsOf(options, terminal);
  const nodesMax =
    maxNodes === undefined ? undefined : wholeNumber("--max-nodes", maxNodes, 1, NODES_MAX);
  const chaos = await import("@holdfast/chaos");
  return withNodes(() => chaos.chaosRun({ scenario, dryRun, page, endpoints, nodesMax }));
}

/** Lists the scenarios that come with Holdfast. */
export async function chaosList(): Promise<number> {
  const chaos = await import("@holdfast/chaos");
  return chaos.chaosList();
}
