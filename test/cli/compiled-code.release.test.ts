import { execFileSync } from "node:child_process";
import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { temporaryDirectory } from "@holdfast/testkit";
import { expect, test } from "vitest";
import { untilLogged } from "../support/process-log.ts";
import { RunningCommand } from "../support/run-command.ts";
import { writeClusterFile } from "./cluster-file.ts";

const BUNDLE = fileURLToPath(new URL("../../packages/holdfast/bundle", import.meta.url));
const LOADER = new URL("../../packages/holdfast/bin/load-bundle.mjs", import.meta.url);
const WITHIN = { within: 60_000 };

/**
 * Prints the bytes of bytecode after a statement, and whether the statement has left V8's flags
 * unchanged.
 */
const measuring = (statement: string): string => `
  import("${LOADER}").then(({ loadBundle }) => {
    const flags = v8.cachedDataVersionTag();
    ${statement};
    const bytes = v8.getHeapCodeStatistics().bytecode_and_metadata_size;
    console.log(JSON.stringify({ bytes, hasSameFlags: v8.cachedDataVersionTag() === flags }));
  })`;

/**
 * After the signal, allocates until V8 has run 16 full collections. Forced collections would not
 * age the bytecode.
 */
const COLLECTING = `
  import { constants } from "node:perf_hooks";
  import { getHeapCodeStatistics } from "node:v8";
  process.on("SIGUSR2", () => {
    const bytes = () => getHeapCodeStatistics().bytecode_and_metadata_size;
    const before = bytes();
    let kept = [];
    const allocating = setInterval(() => (kept = [...kept.slice(-7), Array(1e6).fill(0)]));
    let collections = 0;
    new PerformanceObserver((list) => {
      const isFull = ({ detail }) => detail.kind === constants.NODE_PERFORMANCE_GC_MAJOR;
      collections += list.getEntries().filter(isFull).length;
      if (collections < 16) return;
      clearInterval(allocating);
      console.log(bytes() > 0.9 * before ? "bytecode: kept" : "bytecode: discarded");
    }).observe({ entryTypes: ["gc"] });
  })`;

test("the loader compiles the code for elections before its first call", () => {
  const file = readdirSync(BUNDLE)
    .filter((name) => name.endsWith(".js"))
    .map((name) => join(BUNDLE, name))
    .find((path) => readFileSync(path, "latin1").includes("function becomeLeader("));
  const loadWith = (load: string): { bytes: number; hasSameFlags: boolean } => {
    const program = measuring(`${load}(${JSON.stringify(file)})`);
    return JSON.parse(execFileSync(process.execPath, ["--eval", program], { encoding: "utf8" }));
  };

  const lazy = loadWith("require");
  const eager = loadWith("loadBundle");

  expect(eager.bytes - lazy.bytes).toBeGreaterThan(300_000);
  expect(eager.hasSameFlags).toBe(true);
});

test("a node keeps the bytecode of functions that it has not called for long", async () => {
  await using directory = await temporaryDirectory();
  const { path } = await writeClusterFile(directory.path, { nodes: 1 });
  await using node = new RunningCommand(["serve", "--config", path, "--node", "n1"], {
    env: { NODE_OPTIONS: `--import=data:text/javascript,${encodeURIComponent(COLLECTING)}` },
  });
  await untilLogged(node, { event: "leader" });

  node.signal("SIGUSR2");

  await node.prints(/bytecode: \w+\n/, WITHIN);
  expect(node.stdout).toContain("bytecode: kept");
});
