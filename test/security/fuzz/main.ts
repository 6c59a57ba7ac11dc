import { mkdirSync, readdirSync, readFileSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { basename, join } from "node:path";
import { fileURLToPath } from "node:url";
import { parseArgs } from "node:util";
import { FuzzFailure, type FuzzTarget, runFuzz } from "@holdfast/base/fuzz";
import { CLIENT_PORT_TARGETS } from "./client-port.ts";

const USAGE = `npm run fuzz -- [--minutes N] [--target NAME] [--seed S] [--list]
npm run fuzz -- --target NAME --replay FILE

  --minutes N    time for all targets together (default 1)
  --target NAME  only this target; may be repeated
  --seed S       seed of all inputs (default: from the clock, and printed)
  --replay FILE  the saved input of a failure
  --list         print the names of the targets

The targets client-port* start a node. They need Linux and the built command (npm run build).`;

const USAGE_ERROR = 64;
const PACKAGES = fileURLToPath(new URL("../../../packages/", import.meta.url));
const GROUPS = ["ops", "shared", "store", "testing"];
const FAILURES = join(tmpdir(), "holdfast-fuzz");
const RUN_INPUTS = 200;

/** Runs `npm run fuzz`. Resolves with the exit status. */
async function main(args: readonly string[]): Promise<number> {
  const { values: given } = parseArgs({
    args: [...args],
    options: {
      minutes: { type: "string", default: "1" },
      target: { type: "string", multiple: true, default: [] },
      seed: { type: "string", default: String(Date.now() % 2 ** 31) },
      replay: { type: "string" },
      list: { type: "boolean", default: false },
      help: { type: "boolean", default: false },
    },
  });
  const [minutes, seed] = [Number(given.minutes), Number(given.seed)];
  const isUsable = minutes > 0 && Number.isSafeInteger(seed) && seed >= 0;
  if (given.help || !isUsable) {
    print(USAGE);
    return given.help ? 0 : USAGE_ERROR;
  }
  const all = [...(await packageTargets()), ...CLIENT_PORT_TARGETS];
  if (given.list) {
    for (const { name } of all) print(name);
    return 0;
  }
  const unknown = given.target.filter((wanted) => all.every(({ name }) => name !== wanted));
  if (unknown.length > 0) {
    print(`there is no target ${unknown.join(" or ")}; --list prints all`);
    return USAGE_ERROR;
  }
  const chosen = all.filter(({ name }) => given.target.length === 0 || given.target.includes(name));
  if (given.replay !== undefined) return replay(chosen, given.replay);
  return fuzz(chosen, { seed, msEach: (minutes * 60_000) / chosen.length });
}

/** The targets in the arrays that the packages' `*.fuzz.ts` files export. */
async function packageTargets(): Promise<readonly FuzzTarget[]> {
  const names = readdirSync(PACKAGES).flatMap((name) =>
    GROUPS.includes(name) ? filesIn(join(PACKAGES, name)).map((one) => join(name, one)) : name,
  );
  const files = names.flatMap((name) => {
    const directory = join(PACKAGES, name, "test/fuzz");
    return filesIn(directory).map((file) => join(directory, file));
  });
  const modules: readonly object[] = await Promise.all(
    files.filter((file) => file.endsWith(".fuzz.ts")).map((file) => import(file)),
  );
  return modules.flatMap((module) => Object.values(module).filter(Array.isArray).flat());
}

function filesIn(directory: string): readonly string[] {
  try {
    return readdirSync(directory);
  } catch {
    return [];
  }
}

async function replay(chosen: readonly FuzzTarget[], path: string): Promise<number> {
  const [target, ...others] = chosen;
  if (target === undefined || others.length > 0) {
    print("--replay needs one --target");
    return USAGE_ERROR;
  }
  await using _opened = await target.open?.();
  await target.check(Uint8Array.from(Buffer.from(readFileSync(path, "latin1").trim(), "hex")));
  print(`${target.name}: ${basename(path)} passes`);
  return 0;
}

async function fuzz(
  chosen: readonly FuzzTarget[],
  { seed, msEach }: { readonly seed: number; readonly msEach: number },
): Promise<number> {
  print(`seed ${seed}, ${chosen.length} targets, ${(msEach / 1000).toFixed(1)} s each`);
  let failed = 0;
  for (const target of chosen) {
    await using _opened = await target.open?.();
    const began = performance.now();
    try {
      const inputs = await runUntil(target, seed, began + msEach);
      const perSecond = Math.round((inputs * 1000) / (performance.now() - began));
      print(
        `${target.name.padEnd(24)} ${String(inputs).padStart(9)} inputs ${String(perSecond).padStart(7)}/s`,
      );
    } catch (error) {
      if (!(error instanceof FuzzFailure)) throw error;
      failed++;
      print(`${target.name.padEnd(24)} FAILED\n${error.message}`);
      print(error.cause instanceof Error ? `${error.cause.stack}` : `${error.stack}`);
      print(save(target, error.input));
    }
  }
  return failed === 0 ? 0 : 1;
}

/** Runs inputs until the time `until`, {@link RUN_INPUTS} with each seed. Returns their number. */
async function runUntil(target: FuzzTarget, seed: number, until: number): Promise<number> {
  const now = () => performance.now();
  const peakBytes = () => process.resourceUsage().maxRSS * 1024;
  const limits = { inputCount: RUN_INPUTS, until, now, peakBytes };
  let inputs = 0;
  for (let run = 0; now() < until; run++) {
    inputs += await runFuzz(target, { ...limits, seed: seed + run });
  }
  return inputs;
}

function save(target: FuzzTarget, input: Uint8Array): string {
  mkdirSync(FAILURES, { recursive: true });
  const path = join(FAILURES, `${target.name}-${Date.now()}.hex`);
  writeFileSync(path, `${Buffer.from(input).toString("hex")}\n`);
  return `saved; to repeat it: npm run fuzz -- --target ${target.name} --replay ${path}`;
}

function print(line: string): void {
  process.stdout.write(`${line}\n`);
}

if (import.meta.main) process.exit(await main(process.argv.slice(2)));
