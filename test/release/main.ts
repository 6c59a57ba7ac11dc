import { spawnSync } from "node:child_process";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { installTools } from "../support/install-tools.ts";
import { git, PARTS, type Part, ROOT, releaseFiles, VITEST } from "./parts.ts";
import { chooseSample } from "./sample.ts";

const USAGE = `npm run test:release -- [PART...]   runs these parts; default: all, which takes hours
npm run test:release -- --sample    runs a few files, chosen by the changed paths, as CI does
npm run test:release -- --list      prints the parts as JSON

Installs the tools of each part, so it needs root on Debian, Go and micromamba. A skipped test fails.

Parts: ${PARTS.map(({ name }) => name).join(", ")}`;

const PART_MINUTES_MAX = 30;
const SAMPLE_SECONDS_MAX = 100;
/** CI does not know the last commit that it has checked. So it counts these commits as changes. */
const RECENT_SECONDS = 6 * 3600;

/** Runs `npm run test:release`. Resolves with the exit status. */
export async function main(args: readonly string[]): Promise<number> {
  if (args.join() === "--sample") return (await runSample()) ? 0 : 1;
  if (args.join() === "--list") return show(JSON.stringify(PARTS.map(({ name }) => name)), 0);
  if (!args.every((arg) => PARTS.some(({ name }) => name === arg)))
    return show(USAGE, args.includes("--help") ? 0 : 64);
  const chosen = PARTS.filter(({ name }) => args.length === 0 || args.includes(name));
  return run("npm run pack") && (await runParts(chosen)) ? 0 : 1;
}

async function runParts(parts: readonly Part[]): Promise<boolean> {
  const files = [...releaseFiles()];
  const results: string[] = [];
  for (const part of parts) {
    show(`\n== ${part.name}`);
    const since = performance.now();
    const own = files.filter(([, owner]) => owner === part).map(([file]) => file);
    const hasPassed = await runWithTools(
      [part],
      part.command ?? `${VITEST} ${[...own, ...(part.repeats ?? [])].join(" ")}`,
    );
    const minutes = (performance.now() - since) / 60_000;
    const advice = minutes > PART_MINUTES_MAX ? "; split this part" : "";
    results.push(
      `${hasPassed ? "passed" : "failed"}: ${part.name}, ${minutes.toFixed(1)} min${advice}`,
    );
  }
  show(`\n${results.join("\n")}`);
  return results.every((line) => line.startsWith("passed"));
}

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
  show(`the sample of the release run:\n  ${files.join("\n  ")}`);
  const hasPassed = await runWithTools(
    sample.map(({ part }) => part),
    `${VITEST} ${files.join(" ")}`,
  );
  const whole = PARTS.filter(
    ({ command, watches }) => command && changedPaths.some((path) => watches?.test(path)),
  );
  return (
    (whole.length === 0 || (run("node scripts/release/pack.mjs") && (await runParts(whole)))) &&
    hasPassed
  );
}

async function runWithTools(parts: readonly Part[], command: string): Promise<boolean> {
  return (await installTools(parts.flatMap(({ tools = [] }) => tools))) && run(command);
}

function run(command: string): boolean {
  const env = { ...process.env, CI: "true", TESTS: "release" };
  return spawnSync(command, { shell: true, cwd: ROOT, env, stdio: "inherit" }).status === 0;
}

/** Returns `status`. */
function show(text: string, status = 0): number {
  process.stdout.write(`${text}\n`);
  return status;
}
