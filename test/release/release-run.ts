import { type SpawnSyncReturns, spawnSync } from "node:child_process";
import { readFileSync } from "node:fs";
import { constants } from "node:os";
import { join } from "node:path";
import { installTools } from "../support/install-tools.ts";
import { commandOf, git, type Part } from "./parts.ts";
import type { Results, Run } from "./results.ts";
import { outcomeOf, statusOf } from "./status.ts";

export const PACK = "node scripts/release/pack.mjs";
/** Builds explicitly, because `npm run pack` skips `prepack` if `ignore-scripts` is set. */
export const BUILD: string = `npm run prepack && ${PACK}`;

const INTERRUPTIONS = ["SIGINT", "SIGTERM", "SIGHUP"] as const;
/** With these, a part tests other code than the commit's, such as older images, or fewer cases. */
const OVERRIDES = [
  "TEST_KUBECONFIG",
  "MATRIX_CHECKOUT",
  "MATRIX_CELLS",
  "MATRIX_CLIENTS",
  "LOAD_MINUTES",
];

export interface ReleaseRunOptions {
  readonly results: Results;
  /** The shell command that builds and packs what the parts test. */
  readonly build: string;
  readonly print: (text: string) => void;
}

/** Runs parts, records their results, and tags a release. Each method returns its success. */
export class ReleaseRun {
  readonly #results: Results;
  readonly #build: string;
  readonly #print: (text: string) => void;

  constructor({ results, build, print }: ReleaseRunOptions) {
    this.#results = results;
    this.#build = build;
    this.#print = print;
  }

  /** Runs the parts that have no result. A failed part needs a diagnosis, so it is not repeated. */
  async resume(title: string, parts: readonly Part[]): Promise<boolean> {
    if (!this.#checkRecordable()) return false;
    const { missing } = statusOf(title, parts, this.#results);
    if (missing.length > 0) await this.run(missing);
    return this.showStatus(title, parts);
  }

  /** Runs the parts, whatever their results. Records nothing beside changed files or overrides. */
  async run(parts: readonly Part[]): Promise<boolean> {
    const commit = this.#results.head();
    const isRecorded = this.#checkRecordable();
    if (shell(this.#build, this.#results.repository).status !== 0) return false;
    const runs: Run[] = [];
    for (const part of parts) {
      this.#print(`\n== ${part.name}`);
      // A missing tool says nothing about the commit, so the part gets no result.
      if (!(await installTools(part.tools ?? []))) continue;
      const run = this.#runPart(part, commit);
      if (run === undefined) break;
      if (isRecorded && !this.#results.record(run)) {
        this.#print(`not recorded, because the working tree has changed: ${outcomeOf(run)}`);
        this.#print(this.#results.changes().join("\n"));
        break;
      }
      runs.push(run);
    }
    this.#print(`\n${runs.map(outcomeOf).join("\n")}\n`);
    return runs.filter(({ hasPassed }) => hasPassed).length === parts.length;
  }

  /** Succeeds if all the parts have passed, and the working tree has no changes. */
  showStatus(title: string, parts: readonly Part[]): boolean {
    const { hasPassed, text } = statusOf(title, parts, this.#results);
    this.#print(text);
    return hasPassed && this.#checkClean();
  }

  /** Tags the commit with its version, if the gate has passed. The message lists the results. */
  tag(gate: readonly Part[]): boolean {
    const { repository } = this.#results;
    const { version } = JSON.parse(readFileSync(join(repository, "package.json"), "utf8"));
    if (!this.showStatus("gate", gate)) {
      this.#print(`v${version} is not tagged: the gate must pass first`);
      return false;
    }
    const message = `Holdfast ${version}\n\n${statusOf("gate", gate, this.#results).text}`;
    git("-C", repository, "tag", "--annotate", `--message=${message}`, `v${version}`);
    this.#print(`tagged v${version}`);
    return true;
  }

  /** Returns nothing after an interruption. */
  #runPart(part: Part, commit: string): Run | undefined {
    const since = performance.now();
    const { status, signal } = shell(commandOf(part), this.#results.repository);
    // A shell, or a program that handles the signal, reports it in the exit status.
    if (INTERRUPTIONS.some((name) => signal === name || status === 128 + constants.signals[name])) {
      this.#print(`interrupted: ${part.name}`);
      return undefined;
    }
    const seconds = Math.round((performance.now() - since) / 1000);
    return { part: part.name, commit, hasPassed: status === 0, seconds };
  }

  #checkRecordable(): boolean {
    const overrides = OVERRIDES.filter((name) => process.env[name]);
    if (overrides.length > 0) this.#print(`no result is recorded with ${overrides.join(", ")}`);
    return this.#checkClean() && overrides.length === 0;
  }

  #checkClean(): boolean {
    const changes = this.#results.changes();
    if (changes.length > 0)
      this.#print(`no result counts while these files are uncommitted:\n${changes.join("\n")}`);
    return changes.length === 0;
  }
}

/** Runs a command at the release level, where a skipped test fails. */
export function shell(command: string, cwd: string): SpawnSyncReturns<unknown> {
  const env = { ...process.env, CI: "true", TESTS: "release" };
  return spawnSync(command, { shell: true, cwd, env, stdio: "inherit" });
}
