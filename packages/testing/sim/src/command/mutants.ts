import { type ChildProcess, spawn } from "node:child_process";
import { once } from "node:events";
import { text } from "node:stream/consumers";
import { fileURLToPath } from "node:url";
import {
  focused,
  MUTANT_FAULTS_MS,
  MUTANTS,
  type Mutant,
  type MutantResult,
  type Plan,
  runSeed,
} from "../index.ts";
import type { Patch } from "../mutants/mutant.ts";
import { settle } from "./settle.ts";
import { UsageError } from "./usage.ts";

/** The environment variable with the patch of a process, which `mutant-hooks.ts` inserts. */
const VARIABLE = "HOLDFAST_SIM_MUTANT";
const COMMAND_PATH = fileURLToPath(new URL("main.ts", import.meta.url));
const HOOKS = new URL("mutant-hooks.ts", import.meta.url).href;

/** Selects the `index`th of every `count` mutants. `index` starts at 1. */
export interface Shard {
  readonly index: number;
  readonly count: number;
}

/**
 * Runs the shard's mutants whose names contain `part`, and prints the results.
 *
 * @returns whether the simulator detected all of them.
 */
export async function detectMutants(
  part: string,
  jobs: number,
  { index, count }: Shard = { index: 1, count: 1 },
): Promise<boolean> {
  const matches = MUTANTS.filter(({ name }) => name.includes(part));
  if (matches.length === 0) throw new UsageError(`no mutant has "${part}" in its name`);
  const mutants = matches.filter((_, at) => at % count === index - 1);
  if (mutants.length === 0) throw new UsageError(`shard ${index}/${count} has no mutants`);
  const waiting = [...mutants];
  const width = Math.max(...mutants.map(({ name }) => name.length));
  let detected = 0;
  const work = async (): Promise<void> => {
    for (let mutant = waiting.shift(); mutant !== undefined; mutant = waiting.shift()) {
      const result = await detectInProcess(mutant);
      if (isDetected(mutant, result)) detected++;
      process.stdout.write(
        `${mutant.name.padEnd(width)}  ${isDetected(mutant, result) ? "" : "NOT DETECTED: "}${describe(mutant, result)}\n`,
      );
    }
  };
  await Promise.all(Array.from({ length: jobs }, work));
  process.stdout.write(`${detected} of ${mutants.length} mutants detected\n`);
  return detected === mutants.length;
}

/**
 * A violation of an invariant that is not in `seenBy` of the mutant does not count: it might have
 * another cause.
 */
export function isDetected({ seenBy }: Mutant, result: MutantResult): boolean {
  return result.seenBy !== undefined && seenBy.includes(result.seenBy);
}

/** Runs seeds in a process that has the mutant. */
export async function detectInProcess({ name }: Mutant): Promise<MutantResult> {
  const { stdout } = start(name, ["--detect", name], "pipe");
  if (stdout === null) throw new Error("the output of a process is not piped");
  return JSON.parse(await text(stdout));
}

/**
 * Runs the mutant's seeds in this process until one violates an invariant of `seenBy`. Prints the
 * result as JSON, and always returns true.
 */
export async function detectMutant(name: string): Promise<boolean> {
  const mutant = mutantNamed(name);
  const { seeds, focus, hasKeyspaces, hasLimits, hasValueFiles } = mutant;
  const adjust = focus && ((drawn: Plan) => focused(drawn, focus));
  let result: MutantResult = { name, seenBy: undefined, message: undefined, seeds };
  for (let seed = 1; seed <= seeds; seed++) {
    const { violation } = await runSeed({
      seed,
      faultsMs: MUTANT_FAULTS_MS,
      hasKeyspaces,
      hasLimits,
      hasValueFiles,
      hasOperator: focus?.procedures !== undefined,
      hasBystander: focus?.pressures !== undefined,
      hasGrayFailure: focus?.grayFault !== undefined,
      adjust,
      settle,
    });
    if (violation === undefined) continue;
    result = { name, seenBy: violation.invariant, message: violation.message, seeds: seed };
    if (isDetected(mutant, result)) break;
  }
  process.stdout.write(JSON.stringify(result));
  return true;
}

/** Whether this process has the mutant. */
export function isInjected(name: string): boolean {
  return process.env[VARIABLE] === patchOf(name);
}

/**
 * Runs this command again in a process that has the mutant. Returns whether its exit status
 * is 0.
 */
export async function repeatWithMutant(name: string): Promise<boolean> {
  const [code] = await once(start(name, process.argv.slice(2), "inherit"), "close");
  return code === 0;
}

function start(mutant: string, args: readonly string[], output: "pipe" | "inherit"): ChildProcess {
  return spawn(process.execPath, ["--import", HOOKS, COMMAND_PATH, ...args], {
    stdio: ["ignore", output, "inherit"],
    env: { ...process.env, [VARIABLE]: patchOf(mutant) },
  });
}

function patchOf(name: string): string {
  const { file, code, instead } = mutantNamed(name);
  return JSON.stringify({ name, file, code, instead } satisfies Patch);
}

function mutantNamed(name: string): Mutant {
  const mutant = MUTANTS.find((one) => one.name === name);
  if (mutant !== undefined) return mutant;
  const similar = MUTANTS.filter((one) => one.name.includes(name));
  const names = (similar.length > 0 ? similar : MUTANTS).map((one) => one.name);
  throw new UsageError(`there is no mutant "${name}", only\n${names.join("\n")}`);
}

function describe({ seeds: limit }: Mutant, { seenBy, message, seeds }: MutantResult): string {
  if (seenBy === undefined) return `no violation in ${seeds} seeds`;
  return `${seenBy} fails at seed ${seeds} of ${limit}: ${message}`.split("\n")[0] ?? "";
}
