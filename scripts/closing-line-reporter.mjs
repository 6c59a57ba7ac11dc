// A vitest reporter: names the skipped and the failed tests with their reasons, and ends the run
// with one plain line: `N passed, N failed`, and `, N skipped` if tests were skipped.
import { writeSync } from "node:fs";

/**
 * The closing line is written as the process exits, so that no output of vitest can follow it. A
 * file that could not be loaded and an error outside every test count as failed.
 */
export default class ClosingLineReporter {
  #closingLine;
  #misses = [];

  onInit() {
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
    const skipped = inState("skipped");
    const failed = [...inState("failed"), ...brokenGroups(modules)];

    for (const miss of this.#misses) console.log(miss);
    if (this.#misses.length > 0 && process.env.TESTS === "bench") process.exitCode = 1;
    for (const test of skipped) console.log(skippedLine(test));
    for (const group of failed) console.log(failedLine(group));
    for (const error of unhandledErrors)
      console.log(`failed: error outside of tests: ${firstLine(error)}`);
    if (reason === "interrupted")
      console.log("interrupted: the counts below cover only a part of the tests");
    this.#closingLine = [
      `${inState("passed").length} passed`,
      `${failed.length + unhandledErrors.length} failed`,
      ...(skipped.length > 0 ? [`${skipped.length} skipped`] : []),
    ].join(", ");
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

function skippedLine(test) {
  const note = test.result().note;
  return `skipped: ${test.module.relativeModuleId}: ${test.fullName}${note ? `: ${note}` : ""}`;
}
