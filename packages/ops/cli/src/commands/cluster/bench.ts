import { EXIT } from "../../exit-codes.ts";
import { endpointsOf, type GlobalOptions, timeoutOf, wholeNumber } from "../../global-options.ts";
import type { Terminal } from "../../terminal.ts";

export interface BenchFailoverOptions extends GlobalOptions {
  readonly rounds: string;
}

const ROUNDS_MAX = 10_000;

/** Starts a cluster, kills its leader repeatedly, and measures how long writes fail. */
export async function benchFailover(
  _terminal: Terminal,
  options: BenchFailoverOptions,
): Promise<number> {
  const rounds = wholeNumber("--rounds", options.rounds, 1, ROUNDS_MAX);
  const { failoverCommand } = await import("@holdfast/chaos");
  return failoverCommand({ rounds, json: options.output === "json" });
}

export interface BenchPutOptions extends GlobalOptions {
  readonly seconds: string;
  readonly inFlight: string;
  readonly valueBytes: string;
}

const SECONDS_MAX = 3600;
const IN_FLIGHT_MAX = 10_000;
const VALUE_BYTES_MAX = 1024 * 1024;
const KEY_PREFIX = "bench/put/";

/** Writes to a running cluster as fast as one client can. */
export async function benchPut(terminal: Terminal, options: BenchPutOptions): Promise<number> {
  const load = {
    endpoints: endpointsOf(options, terminal),
    timeoutMs: timeoutOf(options),
    seconds: wholeNumber("--seconds", options.seconds, 1, SECONDS_MAX),
    inFlight: wholeNumber("--in-flight", options.inFlight, 1, IN_FLIGHT_MAX),
    valueBytes: wholeNumber("--value-bytes", options.valueBytes, 0, VALUE_BYTES_MAX),
    prefix: KEY_PREFIX,
  };
  const { putLoadCommand } = await import("@holdfast/chaos");
  return (await putLoadCommand(load)) ? EXIT.ok : EXIT.unavailable;
}
