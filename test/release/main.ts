import { readFileSync } from "node:fs";
import { join } from "node:path";
import { cached } from "../support/cache.ts";
import { installTools } from "../support/install-tools.ts";
import {
  CONTINUOUS,
  commandOf,
  GATE,
  git,
  PARTS,
  type Part,
  ROOT,
  releaseFiles,
  VITEST,
} from "./parts.ts";
import { BUILD, PACK, ReleaseRun, shell } from "./release-run.ts";
import { Results } from "./results.ts";
import { chooseSample } from "./sample.ts";

const RESULTS = cached("release-results");
const USAGE = `npm run test:release                   runs the gate's parts that have no result for this commit
npm run test:release -- --continuous   does the same for the continuous parts, which take many hours
npm run test:release -- PART...        runs these parts, even if they have a result
npm run test:release -- --status       prints all results; exits with 0 if the gate has passed
npm run test:release -- --tag          tags this commit as a release, if the gate has passed
npm run test:release -- --sample       runs a few files, chosen by the changed paths, as CI does
npm run test:release -- --list         prints all parts as JSON

Installs the tools of each part, so it needs root on Debian, Go and micromamba. A skipped test fails.
Results are kept in ${RESULTS}, and only for a working tree without changes.

The gate: ${namesOf(GATE).join(", ")}

Continuous parts: ${namesOf(CONTINUOUS).join(", ")}`;

const SAMPLE_SECONDS_MAX = 100;
/** CI does not know the last commit that it has checked. So it counts these commits as changes. */
const RECENT_SECONDS = 6 * 3600;

/** Runs `npm run test:release`. Resolves with the exit status. */
async function main(args: readonly string[]): Promise<number> {
  const results = new Results(ROOT, RESULTS);
  const release = new ReleaseRun({ results, build: BUILD, print });
  switch (args.join(" ")) {
    case "":
      return exitStatus(await release.resume("gate", GATE));
    case "--continuous":
      return exitStatus(await release.resume("continuous parts", CONTINUOUS));
    case "--status":
      release.showStatus("continuous parts", CONTINUOUS);
      return exitStatus(release.showStatus("gate", GATE));
    case "--tag":
      return exitStatus(release.tag(GATE));
    case "--sample":
      return exitStatus(await runSample());
    case "--list":
      print(JSON.stringify(namesOf(PARTS)));
      return 0;
  }
  if (args.every((arg) => namesOf(PARTS).includes(arg)))
    return exitStatus(await release.run(PARTS.filter(({ name }) => args.includes(name))));
  print(USAGE);
  return args.includes("--help") ? 0 : 64;
}

/** Records no result, because it tests the build that it finds. */
async function runSample(): Promise<boolean> {
  const { release: recorded } = JSON.parse(readFileSync(join(ROOT, "test/seconds.json"), "utf8"));
  const candidates = [...releaseFiles()]
    .filter(([file, part]) => part.command === undefined && file in recorded)
    .map(([file, part]) => ({ file, part, seconds: recorded[file] }));
  // The date keeps the sample the same while a contributor amends a change.
  const [time = "", seed = ""] = git("log", "-1", "--format=%ct%n%cs");
  const since = `--since=@${Number(time) - RECENT_SECONDS}`;
  const changedPaths = git("log", since, "--name-only", "--format=");
  const sample = chooseSample(candidates, { changedPaths, seed, secondsMax: SAMPLE_SECONDS_MAX });
  const files = sample.map(({ file }) => file);
  print(`the sample of the release run:\n  ${files.join("\n  ")}`);
  const hasPassed = await runWithTools(
    sample.map(({ part }) => part),
    `${VITEST} ${files.join(" ")}`,
  );
  const whole = PARTS.filter(
    ({ command, watches }) => command && changedPaths.some((path) => watches?.test(path)),
  );
  const commands = [PACK, ...whole.map(commandOf)];
  return (whole.length === 0 || (await runWithTools(whole, commands.join(" && ")))) && hasPassed;
}

async function runWithTools(parts: readonly Part[], command: string): Promise<boolean> {
  const tools = parts.flatMap(({ tools = [] }) => tools);
  return (await installTools(tools)) && shell(command, ROOT).status === 0;
}

function namesOf(parts: readonly Part[]): readonly string[] {
  return parts.map(({ name }) => name);
}

function exitStatus(hasSucceeded: boolean): number {
  return hasSucceeded ? 0 : 1;
}

function print(text: string): void {
  process.stdout.write(`${text}\n`);
}

if (import.meta.main) process.exit(await main(process.argv.slice(2)));
