// A vitest reporter: names the skipped and the failed tests with their reasons, and ends the run
// with one plain line: `N passed, N failed`, and `, N skipped` if tests were skipped.
import { readFileSync, writeFileSync, writeSync } from "node:fs";

const SECONDS = new URL("../../test/seconds.json", import.meta.url);
const { CI, TESTS, RECORD_SECONDS } = process.env;

/**
 * The closing line is written as the process exits, so that no output of vitest can follow it. A
 * file that could not be loaded and an error outside every test count as failed. With the variable
 * CI, a skipped test counts as failed too.
 */
export default class ClosingLineReporter {
  #closingLine;
  #misses = [];
  #hasNameFilter = false;

  onInit({ config }) {
    this.#hasNameFilter = config.testNamePattern !== undefined;
    process.once("exit", () => {
      const closingLine = this.#closingLine ?? "0 passed, 0 failed";
      writeSync(process.stdout.fd, `${closingLine}\n`);
    });
  }

  /** Collects the lines of `reportFigure`. */
  onUserConsoleLog({ content }) {
    this.#misses.push(...(content.match(/^MISS .*/gm) ?? []));
  }

  onTestRunEnd(modules, unhandledErrors, reason) {
    const tests = modules.flatMap((module) => [...module.children.allTests()]);
    const inState = (state) => tests.filter((test) => test.result().state === state);
    const skipped = inState("skipped").filter((test) => !this.#isLeftOut(test));
    const failed = [...inState("failed"), ...brokenGroups(modules)];
    const [failedSkips, plainSkips] = CI ? [skipped.length, 0] : [0, skipped.length];

    for (const miss of this.#misses) console.log(miss);
    for (const line of skippedLines(skipped)) console.log(CI ? `failed: ${line}` : line);
    for (const group of failed) console.log(failedLine(group));
    for (const error of unhandledErrors)
      console.log(`failed: error outside of tests: ${firstLine(error)}`);
    if (reason === "interrupted")
      console.log("interrupted: the counts below cover only a part of the tests");
    if (failedSkips > 0) process.exitCode = 1;
    if (RECORD_SECONDS) recordSeconds(modules);
    this.#closingLine = [
      `${inState("passed").length} passed`,
      `${failed.length + unhandledErrors.length + failedSkips} failed`,
      ...(plainSkips > 0 ? [`${plainSkips} skipped`] : []),
    ].join(", ");
  }

  /** Vitest also reports a test as skipped if the command did not choose it. */
  #isLeftOut(test) {
    if (test.result().note !== undefined) return false;
    return this.#hasNameFilter || (test.tags.includes("release") && TESTS !== "release");
  }
}

/** Files and suites that failed by themselves: a syntax error, or a hook that threw. */
function brokenGroups(modules) {
  const suites = modules.flatMap((module) => [...module.children.allSuites()]);
  return [...modules, ...suites].filter((group) => group.errors().length > 0);
}

/** @param group a test, a suite or a file */
function failedLine(group) {
  const file = (group.module ?? group).relativeModuleId;
  const errors = group.type === "test" ? group.result().errors : group.errors();
  return `failed: ${[file, group.fullName, firstLine(errors[0])].filter(Boolean).join(": ")}`;
}

function firstLine(error) {
  return error?.message?.split("\n", 1)[0] ?? "";
}

/** One line for each file and reason. */
function skippedLines(tests) {
  const names = new Map();
  for (const test of tests) {
    const note = test.result().note?.split("\n", 1)[0] ?? "no reason given";
    const key = `${test.module.relativeModuleId}: ${note}`;
    names.set(key, [...(names.get(key) ?? []), test.fullName]);
  }
  return Array.from(
    names,
    ([key, all]) => `skipped ${all.length === 1 ? `"${all[0]}"` : `${all.length} tests`} in ${key}`,
  );
}

/** Updates the times of the files that passed, if the table has their level. */
function recordSeconds(modules) {
  const all = JSON.parse(readFileSync(SECONDS, "utf8"));
  const times = all[TESTS];
  if (times === undefined) return;
  for (const module of modules.filter((one) => one.state() === "passed"))
    times[module.relativeModuleId] = Math.ceil(module.diagnostic().duration / 1000);
  all[TESTS] = Object.fromEntries(Object.entries(times).sort());
  writeFileSync(SECONDS, `${JSON.stringify(all, undefined, 2)}\n`);
}
