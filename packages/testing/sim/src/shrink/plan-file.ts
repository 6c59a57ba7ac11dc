import { messageOf } from "@holdfast/base";
import { resolveRaftOptions } from "@holdfast/raft";
import { VALUE_LIMITS } from "@holdfast/storage";
import { RandomStreams } from "../dice.ts";
import { drawPlan, FAULT_KINDS, machinesIn, type Plan } from "../plan/plan.ts";

/** Identifies a run: its options, and the seed that determines everything else. */
export interface Candidate {
  readonly seed: number;
  readonly plan: Plan;
}

/** The file is not a plan, or a plan of another version. */
export class PlanFileError extends Error {}

const FORMAT = "holdfast-sim-plan-10";
const MACHINES_MAX = 20;
/** All plans have the same fields, except for the optional `values` and `queueWorkers`. */
const EXAMPLE = drawPlan(new RandomStreams(0).stream("plan"), 0);
/** Mean times between events. If one is missing, there are no such events. */
const INTERVALS = new Set([
  ...FAULT_KINDS.map((kind) => `plan.faults.${kind}`),
  "plan.workload.compactMs",
]);
/** With shorter intervals the simulated time would hardly advance. */
const INTERVAL_MS_LEAST = 1;

/** A file that repeats the run exactly, with the same code. */
export function planFile({ seed, plan }: Candidate): string {
  return `${JSON.stringify({ format: FORMAT, seed, plan }, undefined, 2)}\n`;
}

/** @throws {PlanFileError} if the file is invalid. */
export function parsePlanFile(text: string): Candidate {
  const { format, seed, plan: found } = objectOf(parsed(text), "the file");
  if (format !== FORMAT) fail(`its format is ${JSON.stringify(format)}, not "${FORMAT}"`);
  if (typeof seed !== "number" || !Number.isSafeInteger(seed))
    return fail("seed is not an integer");
  const fields = objectOf(found, "plan");
  const hasQueues = "queueWorkers" in Object(fields["workload"]);
  const workload = { ...EXAMPLE.workload, ...(hasQueues && { queueWorkers: 0 }) };
  const example = { ...EXAMPLE, workload, ...("values" in fields && { values: VALUE_LIMITS }) };
  checkFields(fields, example, "plan");
  const plan = found as Plan;
  const machines = machinesIn(plan);
  if (plan.nodes < 1) fail("it has no nodes");
  if (machines > MACHINES_MAX) fail(`it has ${machines} machines, more than ${MACHINES_MAX}`);
  if (plan.workload.thinkMs < INTERVAL_MS_LEAST) fail("plan.workload.thinkMs is too short");
  try {
    resolveRaftOptions(plan.raft);
  } catch (rejected) {
    fail(`plan.raft: ${messageOf(rejected)}`);
  }
  return { seed, plan };
}

function checkFields(given: Record<string, unknown>, example: object, name: string): void {
  const fields = new Map<string, unknown>(Object.entries(example));
  for (const key of Object.keys(given)) {
    if (!fields.has(key)) fail(`${name}.${key} is unknown`);
  }
  for (const [key, value] of fields) checkValue(given[key], value, `${name}.${key}`);
}

function checkValue(given: unknown, example: unknown, name: string): void {
  if (INTERVALS.has(name)) {
    if (given === undefined) return;
    checkNumber(given, name);
    if (Number(given) < INTERVAL_MS_LEAST) fail(`${name} is too short`);
  } else if (typeof example === "object" && example !== null) {
    checkFields(objectOf(given, name), example, name);
  } else if (typeof example === "number") {
    checkNumber(given, name);
    if (Number(given) < 0) fail(`${name} is negative`);
  } else if (typeof given !== typeof example) fail(`${name} is not a ${typeof example}`);
}

function parsed(text: string): unknown {
  try {
    return JSON.parse(text);
  } catch {
    return fail("it is not JSON");
  }
}

function objectOf(given: unknown, name: string): Record<string, unknown> {
  if (typeof given !== "object" || given === null || Array.isArray(given)) {
    return fail(`${name} is not an object`);
  }
  return given as Record<string, unknown>;
}

function checkNumber(given: unknown, name: string): void {
  if (typeof given !== "number" || !Number.isFinite(given)) fail(`${name} is not a number`);
}

function fail(problem: string): never {
  throw new PlanFileError(`invalid plan: ${problem}`);
}
