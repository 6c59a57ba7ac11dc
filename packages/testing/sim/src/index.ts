export { Bank } from "./invariants/bank.ts";
export { MUTANTS } from "./mutants/catalogue.ts";
export { MUTANT_FAULTS_MS, type Mutant, type MutantResult, mutated } from "./mutants/mutant.ts";
export { describeCluster, FAULT_KINDS, focused, machinesIn, type Plan } from "./plan/plan.ts";
export {
  addRunStats,
  countRun,
  emptyRunStats,
  missedSituations,
  type RunStats,
  replayOf,
  summaryLine,
  violationReport,
} from "./report.ts";
export { planOf, type RunResult, runSeed } from "./run-seed.ts";
export { type Settle, settling } from "./settling.ts";
export { type Candidate, PlanFileError, parsePlanFile, planFile } from "./shrink/plan-file.ts";
export { type Shrunk, shrinkRun } from "./shrink/shrink-run.ts";
