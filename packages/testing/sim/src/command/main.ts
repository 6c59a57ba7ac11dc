import { availableParallelism } from "node:os";
import { parseArgs } from "node:util";
import { messageOf } from "@holdfast/base";
import { PlanFileError } from "../index.ts";
import { examineRun } from "./examine-run.ts";
import {
  detectMutant,
  detectMutants,
  isInjected,
  repeatWithMutant,
  type Shard,
} from "./mutants.ts";
import { runSeeds, runWorker } from "./run-seeds.ts";
import { UsageError, wholeNumber } from "./usage.ts";

const HELP = `npm run sim -- [options]

Simulates whole clusters under random faults. The exit status is 0 only if no run violates an invariant
(with --mutants: only if the simulator detects each mutant).

many runs:
  --minutes <m>          new seeds for this time, on all processor cores
  --seeds <a..b>         these seeds. Default: 100 new ones
  --backups              only seeds whose cluster has a continuous backup. Default: a quarter has one
  --jobs <n>             number of processes

one run:
  --seed <n>             the seed determines the whole run
  --verbose              print each event
  --shrink <file>        search for a simpler run that violates the same invariant, and write its plan
  --shrink-seconds <s>   time limit for the search. Default: 120
  --plan <file>          repeat the run of a plan
  --mutant <name>        inject this mutant

  --keyspaces            clusters with named keyspaces. Default: a fifth of new seeds, and no seed that you name
  --operator             an operator replaces disks, scales and recovers. Default: each seventh new seed
  --limits               little memory, small disks and a wrong clock. Default: each sixth new seed
  --bystander            slow snapshot readers, slow learners and filling disks. Default: each eleventh new seed
  --gray                 one slow or half-connected node. Default: each seventeenth new seed
  --values               tiny value files, also with the options above. Default: half of the new seeds
  --queues               producers and workers, except with --bystander and --gray. Default: a quarter of new seeds
  --faults-ms <ms>       how long faults occur, in simulated time. Default: 40000, with a mutant 20000

mutants:
  --mutants [name]       check that the simulator detects all, or those with this text in their name
  --shard <n/m>          only the nth of every m mutants
`;

const SEED_MAX = 2 ** 50;
const FAULTS_MS_MAX = 86_400_000;
const MINUTES_MAX = 10_000;
const JOBS_MAX = 256;
const NEW_SEEDS = 100;
const KEYSPACES_EVERY = 5;
const OPERATOR_EVERY = 7;
const LIMITS_EVERY = 6;
const BYSTANDER_EVERY = 11;
const GRAY_EVERY = 17;

const OPTIONS = {
  minutes: { type: "string" },
  seeds: { type: "string" },
  backups: { type: "boolean" },
  keyspaces: { type: "boolean" },
  operator: { type: "boolean" },
  limits: { type: "boolean" },
  bystander: { type: "boolean" },
  gray: { type: "boolean" },
  values: { type: "boolean" },
  queues: { type: "boolean" },
  jobs: { type: "string" },
  seed: { type: "string" },
  verbose: { type: "boolean" },
  shrink: { type: "string" },
  "shrink-seconds": { type: "string" },
  plan: { type: "string" },
  mutant: { type: "string" },
  "faults-ms": { type: "string" },
  mutants: { type: "boolean" },
  shard: { type: "string" },
  help: { type: "boolean" },
  /** For processes that this command starts. */
  worker: { type: "string" },
  detect: { type: "string" },
} as const;

type Values = ReturnType<typeof parseArgs<{ options: typeof OPTIONS }>>["values"];

async function main(): Promise<boolean> {
  const { values, positionals } = parseArgs({ options: OPTIONS, allowPositionals: true });
  const { seed, plan, mutants, worker, detect } = values;
  if (values.help === true) {
    process.stdout.write(HELP);
    return true;
  }
  if (worker !== undefined) return runWorker(worker);
  if (detect !== undefined) return detectMutant(detect);
  const [part, ...others] = positionals;
  const unexpected = mutants === true ? others[0] : part;
  if (unexpected !== undefined) throw new UsageError(`unexpected argument "${unexpected}"`);
  const jobs = optional(values.jobs, (text) => wholeNumber("--jobs", text, 1, JOBS_MAX));
  const shard = optional(values.shard, parseShard);
  if (mutants === true) return detectMutants(part ?? "", jobs ?? availableParallelism(), shard);
  if (shard !== undefined) throw new UsageError("--shard needs --mutants");
  const isOneRun = seed !== undefined || plan !== undefined;
  return isOneRun ? runOne(values) : runMany(values, jobs);
}

function runOne(values: Values): Promise<boolean> {
  const { seed, plan, mutant, verbose = false, shrink } = values;
  if (seed !== undefined && plan !== undefined)
    throw new UsageError("use --seed or --plan, not both");
  if (mutant !== undefined && !isInjected(mutant)) return repeatWithMutant(mutant);
  return examineRun({
    seed: optional(seed, (text) => wholeNumber("--seed", text, 0, SEED_MAX)),
    faultsMs: faultsMsOf(values),
    hasKeyspaces: values.keyspaces === true,
    hasOperator: values.operator === true,
    hasLimits: values.limits === true,
    hasBystander: values.bystander === true,
    hasGrayFailure: values.gray === true,
    hasValueFiles: values.values === true,
    hasQueues: values.queues === true,
    shrinkSeconds: wholeNumber("--shrink-seconds", values["shrink-seconds"] ?? "120", 0, 86_400),
    ...{ plan, mutant, isVerbose: verbose, shrink },
  });
}

function runMany(values: Values, jobs: number | undefined): Promise<boolean> {
  for (const name of ["verbose", "shrink", "mutant"] as const) {
    if (values[name] !== undefined) throw new UsageError(`--${name} needs --seed or --plan`);
  }
  const minutes = optional(values.minutes, minutesOf);
  return runSeeds({
    ...seedsOf(values.seeds, minutes !== undefined),
    needsBackup: values.backups === true,
    ...kindsOf(values),
    forMs: (minutes ?? Number.POSITIVE_INFINITY) * 60_000,
    jobs: jobs ?? (minutes === undefined ? 1 : availableParallelism()),
    faultsMs: faultsMsOf(values),
  });
}

function kindsOf(given: Values) {
  const { keyspaces, operator, limits, bystander, gray, values, queues, backups, seeds } = given;
  const chosen = [keyspaces, operator, limits, bystander, gray, backups].filter(Boolean).length;
  if (chosen > 1)
    throw new UsageError(
      "use only one of --keyspaces, --operator, --limits, --bystander, --gray and --backups",
    );
  const isMixed = chosen === 0 && seeds === undefined;
  const every = (isChosen: boolean | undefined, mixed: number): number | undefined => {
    if (isMixed) return mixed;
    return isChosen ? 1 : undefined;
  };
  return {
    keyspacesEvery: every(keyspaces, KEYSPACES_EVERY),
    operatorEvery: every(operator, OPERATOR_EVERY),
    limitsEvery: every(limits, LIMITS_EVERY),
    bystanderEvery: every(bystander, BYSTANDER_EVERY),
    grayEvery: every(gray, GRAY_EVERY),
    valueFilesShare: values ? 1 : Number(isMixed) / 2,
    queuesShare: queues ? 1 : Number(isMixed) / 4,
  };
}

function faultsMsOf({ "faults-ms": given }: Values): number | undefined {
  return optional(given, (text) => wholeNumber("--faults-ms", text, 0, FAULTS_MS_MAX));
}

function optional<Value>(
  text: string | undefined,
  parse: (text: string) => Value,
): Value | undefined {
  return text === undefined ? undefined : parse(text);
}

/**
 * The first and the last seed. Without `--seeds` they are new, so that each call tests other runs.
 */
function seedsOf(
  text: string | undefined,
  isEndless: boolean,
): { readonly first: number; readonly last: number } {
  if (text === undefined) {
    const first = Math.floor(Date.now() / 1000) * 1000;
    return { first, last: isEndless ? Number.POSITIVE_INFINITY : first + NEW_SEEDS - 1 };
  }
  const [from = "", to = "", ...rest] = text.split("..");
  if (to === "" || rest.length > 0) throw new UsageError("--seeds expects a range such as 1..200");
  const first = wholeNumber("--seeds", from, 0, SEED_MAX);
  return { first, last: wholeNumber("--seeds", to, first, SEED_MAX) };
}

function parseShard(text: string): Shard {
  const [, index = 0, count = 0] = /^(\d+)\/(\d+)$/.exec(text)?.map(Number) ?? [];
  if (index >= 1 && index <= count) return { index, count };
  throw new UsageError(`--shard expects a value such as 1/3, got "${text}"`);
}

function minutesOf(text: string): number {
  const minutes = /^\d+(\.\d+)?$/.test(text) ? Number(text) : 0;
  if (minutes > 0 && minutes <= MINUTES_MAX) return minutes;
  throw new UsageError(`--minutes expects a number up to ${MINUTES_MAX}, got "${text}"`);
}

try {
  process.exitCode = (await main()) ? 0 : 1;
} catch (error) {
  const isUsage =
    error instanceof UsageError || error instanceof PlanFileError || error instanceof TypeError;
  const text = isUsage ? `${messageOf(error)}\nnext: npm run sim -- --help` : String(error);
  process.stderr.write(`error: ${text}\n`);
  process.exitCode = 2;
}
