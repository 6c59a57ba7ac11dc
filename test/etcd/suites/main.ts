import { appendFile, mkdir, mkdtemp, readFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join, resolve } from "node:path";
import { parseArgs } from "node:util";
import { Semaphore } from "@holdfast/base";
import { buildEtcdTools } from "../etcd-tools.ts";
import { EXPECTED_FAILURES, OUT_OF_SCOPE } from "./expected-failures.ts";
import {
  includes,
  isInconclusive,
  isListed,
  type Outcome,
  outcomesIn,
  surprisesIn,
} from "./outcomes.ts";
import { HOLDFAST_ETCD, hasNamespaces, SuiteRunner } from "./suite-runner.ts";

const SUITES = ["common", "e2e", "robustness"];
/**
 * These tests measure latencies or rates under their own load, so no other test runs beside them.
 */
const TIMED = /^e2e\/(TestWatchDelay|TestCtlV3ConsistentMemberList)/;
/** Runs of a test that stays inconclusive. After the last one, it counts as failed. */
const ATTEMPTS_MAX = 6;
const USAGE = `Runs etcd's own test suites against holdfast-etcd. Needs Go and curl.

npm run test:etcd-suites -- [OPTIONS] [TESTS...]

  TESTS            such as common, robustness, e2e/TestCtlV3Lock or 'e2e/TestCurl*' (default: all)
  --results DIR    keeps the logs there; a second run repeats only what was unexpected
  --jobs N         tests at a time; more than 1 needs network namespaces, and so root (default: 1)
  --shard N/M      only the Nth of every M tests
  --server FILE    another program to test, such as etcd itself; not for robustness
  --min-rate N     robustness fails with fewer requests per second before a fault (default: 100)
`;
const OPTIONS = {
  results: { type: "string" },
  jobs: { type: "string", default: "1" },
  shard: { type: "string", default: "1/1" },
  server: { type: "string", default: HOLDFAST_ETCD },
  "min-rate": { type: "string", default: "" },
  help: { type: "boolean" },
} as const;

interface Settings {
  readonly results: string;
  readonly server: string;
  readonly minRate: string;
  readonly jobs: Semaphore;
}

/** The cases of one test that are in scope, by their full names. */
type Cases = ReadonlyMap<string, Outcome>;

/** Resolves with the exit status: 1 after an unexpected failure or pass, 2 for wrong arguments. */
async function main(args: readonly string[]): Promise<number> {
  const { values, positionals } = parseArgs({
    args: [...args],
    options: OPTIONS,
    allowPositionals: true,
  });
  const jobs = Number(values.jobs);
  const [shard = 0, shards = 0] = values.shard.split("/").map(Number);
  if (
    values.help ||
    !(shard >= 1 && shard <= shards) ||
    !(jobs === 1 || (jobs > 1 && hasNamespaces()))
  ) {
    print(USAGE);
    return values.help ? 0 : 2;
  }
  if (!(await buildEtcdTools())) throw new Error("the suites need Go: install it");
  const patterns = positionals.length > 0 ? positionals : SUITES;
  const selected = await select(patterns);
  const names = selected.flatMap((suite) => suite.names);
  const unknown = patterns.filter((pattern) => !names.some((name) => includes(pattern, name)));
  if (unknown.length > 0) {
    print(`no test matches ${unknown.join(", ")}; see --help`);
    return 2;
  }
  const results = resolve(values.results ?? (await mkdtemp(join(tmpdir(), "etcd-suites-"))));
  const settings = {
    results,
    server: resolve(values.server),
    minRate: values["min-rate"],
    jobs: new Semaphore(jobs),
  };
  print(`the logs are in ${results}`);
  const reports = [];
  for (const { names: all, ...suite } of selected) {
    const ofShard = all.filter((_, at) => at % shards === shard - 1);
    reports.push(await runSuite({ ...suite, names: ofShard }, settings));
  }
  const surprises = reports.flatMap((report) => report.surprises);
  print(["", ...surprises, ...reports.map(({ counts }) => counts)].join("\n"));
  return surprises.length > 0 ? 1 : 0;
}

interface Selection {
  readonly suite: string;
  readonly runner: SuiteRunner;
  readonly names: readonly string[];
}

/** Builds only the suites that the patterns name. */
async function select(patterns: readonly string[]): Promise<readonly Selection[]> {
  const selected: Selection[] = [];
  for (const suite of SUITES.filter((name) => patterns.some((given) => given.startsWith(name)))) {
    const runner = await SuiteRunner.open(suite);
    const names = (await runner.list())
      .map((test) => `${suite}/${test}`)
      .filter((name) => patterns.some((pattern) => includes(pattern, name)));
    selected.push({ suite, runner, names });
  }
  return selected;
}

async function runSuite({ suite, runner, names }: Selection, settings: Settings) {
  await mkdir(join(settings.results, suite), { recursive: true });
  const inScope = names.filter((name) => !isListed(name, OUT_OF_SCOPE));
  const tests = await Promise.all(
    inScope
      .filter((name) => !TIMED.test(name))
      .map((name) => settings.jobs.run(() => runTest(name, runner, settings))),
  );
  for (const name of inScope)
    if (TIMED.test(name)) tests.push(await runTest(name, runner, settings));
  const cases = tests.flatMap((test) => [...test.values()]);
  return {
    surprises: tests.flatMap((test) => surprisesIn(test, EXPECTED_FAILURES)),
    counts: `${suite}: cases: ${tally(cases)}; whole tests: ${tally(tests.map(outcomeOf))}, ${names.length - inScope.length} out of scope`,
  };
}

async function runTest(name: string, runner: SuiteRunner, settings: Settings): Promise<Cases> {
  const [suite, test = ""] = name.split("/");
  const log = join(settings.results, `${name}.log`);
  const read = async (): Promise<Cases> => {
    const found = [...outcomesIn(await readFile(log, "utf8"), test)];
    const named = found.map(([each, outcome]) => [`${suite}/${each}`, outcome] as const);
    return new Map(named.filter(([each]) => !isListed(each, OUT_OF_SCOPE)));
  };
  const kept = await read().catch((): Cases => new Map());
  if (kept.size > 0 && isExpected(kept)) return kept;
  const done = [...kept]
    .filter((each) => each[1] !== "FAIL" && isExpected([each]))
    .map(([each]) => each.slice(`${suite}/`.length));
  const start = performance.now();
  for (let attempt = 1; attempt <= ATTEMPTS_MAX; attempt++) {
    const output = await runner.run(test, settings, done);
    await appendFile(log, output);
    if (!isInconclusive(output)) break;
    print(`INCONCLUSIVE ${name}, attempt ${attempt} of ${ATTEMPTS_MAX}`);
  }
  const cases = await read();
  const seconds = Math.round((performance.now() - start) / 1000);
  print(`${outcomeOf(cases)} ${name}, ${seconds} s${isExpected(cases) ? "" : ": UNEXPECTED"}`);
  return cases;
}

function isExpected(cases: Iterable<readonly [string, Outcome]>): boolean {
  return surprisesIn(new Map(cases), EXPECTED_FAILURES).length === 0;
}

function outcomeOf(cases: Cases): Outcome {
  const outcomes = new Set(cases.values());
  return (["FAIL", "PASS"] as const).find((outcome) => outcomes.has(outcome)) ?? "SKIP";
}

function tally(outcomes: readonly Outcome[]): string {
  const count = (wanted: Outcome): number => outcomes.filter((each) => each === wanted).length;
  const run = outcomes.length - count("SKIP");
  const percent = ((100 * count("PASS")) / Math.max(1, run)).toFixed(1);
  return `${count("PASS")} of ${run} pass (${percent}%), ${count("SKIP")} skip themselves`;
}

function print(text: string): void {
  process.stdout.write(`${text}\n`);
}

if (import.meta.main) process.exit(await main(process.argv.slice(2)));
