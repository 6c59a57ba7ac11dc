// Benchmarks that compare Holdfast with fixed limits, not with a baseline.
import { execFileSync } from "node:child_process";
import { Subprocess } from "@holdfast/testkit";
import { KINDS, MAIN_KINDS } from "../security/hostile/misbehaviours.ts";
import { GROWTH_MIB_MAX, ObservedNode, P99_MS_MAX } from "../security/hostile/observed-node.ts";
import { THIS_CHECKOUT } from "./load-process.ts";
import { type BenchFlags, UsageError } from "./options.ts";
import { type Row, show } from "./report.ts";

const IN_CHECKOUT = { cwd: THIS_CHECKOUT, encoding: "utf8" } as const;

export async function measureCore(): Promise<readonly Row[]> {
  const output = execFileSync(process.execPath, ["packages/raft/bench/main.ts"], IN_CHECKOUT);
  const measured = [JSON.parse(output).medianPerSecond];
  return [{ title: "commits/s of entries of 128 bytes", measured, target: { atLeast: 300_000 } }];
}

/** Runs one misbehaving connection of each kind against a new node, all at once. */
export async function measureHostileClients(given: BenchFlags): Promise<readonly Row[]> {
  const { only = Object.keys(MAIN_KINDS), seconds = 20, tls = false } = given;
  const names = only.includes("all") ? Object.keys(KINDS) : only;
  if (!names.every((name) => Object.hasOwn(KINDS, name)))
    throw new UsageError(`--only takes all, ${Object.keys(KINDS).join(", ")}`);
  await using node = await ObservedNode.start({ hasAuth: !given["without-auth"], hasTls: tls });
  const kinds = names.flatMap((name) => KINDS[name] ?? []);
  const { growthMiB, p99Ms, badLine } = await node.endure(kinds, Number(seconds) * 1000);
  if (badLine !== undefined) show(`the node logged ${badLine.slice(0, 300)}`);
  return [
    { title: "memory growth: MiB", measured: [growthMiB], target: { atMost: GROWTH_MIB_MAX } },
    { title: "bystander p99: ms", measured: [p99Ms], target: { atMost: P99_MS_MAX } },
    { title: "bad lines in the log", measured: [badLine ? 1 : 0], target: { atMost: 0 } },
  ];
}

/** @param only parts of the files' paths. Default: all files. */
export async function measureLimits(only: readonly string[] = [""]): Promise<readonly Row[]> {
  const files = execFileSync("git", ["grep", "-l", "reportFigure(", "*.test.ts"], IN_CHECKOUT)
    .split("\n")
    .filter((file) => file !== "" && only.some((part) => file.includes(part)));
  if (files.length === 0) throw new UsageError(`no file with figures matches ${only.join(", ")}`);
  const rows: Row[] = [];
  for (const file of files) {
    show(file);
    const vitest = new Subprocess({
      command: ["node_modules/.bin/vitest", "run", "--config", "test/vitest.config.ts", file],
      cwd: THIS_CHECKOUT,
    });
    if ((await vitest.exited) !== 0) throw new Error(`${file} has failed\n${vitest.lastLines}`);
    const lines = new Set(vitest.stdout.match(/^(PASS|MISS) .+/gm));
    for (const line of lines) {
      const [, title = "", figure, sign, bound] =
        /^\w+ (.+): (\S+) \(([<>]) (\S+)\)$/.exec(line) ?? [];
      const target = sign === "<" ? { atMost: Number(bound) } : { atLeast: Number(bound) };
      rows.push({ title, measured: [Number(figure)], target });
    }
  }
  return rows;
}
