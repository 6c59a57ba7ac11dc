import { createHash } from "node:crypto";
import { globSync, mkdirSync, readFileSync, renameSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { git } from "./parts.ts";

/** One run of a part, from its start to its end. */
export interface Run {
  readonly part: string;
  readonly commit: string;
  readonly hasPassed: boolean;
  readonly seconds: number;
}

interface StoredRun extends Run {
  /** Equal for two commits that differ only in docs and figures. */
  readonly codeHash: string;
  readonly endedAt: string;
}

const DOCS_AND_FIGURES = /^docs\/|\.md$|^test\/(seconds|performance\/publish\/figures)\.json$/;

/** The results of a repository's parts. Each run is a file in the folder of its commit. */
export class Results {
  readonly repository: string;
  readonly #directory: string;

  constructor(repository: string, directory: string) {
    this.repository = repository;
    this.#directory = directory;
  }

  /** The commit that is checked out. */
  head(): string {
    return this.#git("rev-parse", "HEAD").join();
  }

  /** The changed and the untracked files, as lines of `git status`. */
  changes(): readonly string[] {
    return this.#git("status", "--porcelain", "--untracked-files=normal");
  }

  /** Returns false, and records nothing, unless the working tree still equals the run's commit. */
  record(run: Run): boolean {
    if (this.head() !== run.commit || this.changes().length > 0) return false;
    const now = new Date();
    const stored: StoredRun = { ...run, codeHash: this.#codeHash(), endedAt: now.toISOString() };
    const folder = join(this.#directory, run.commit);
    const path = join(folder, `${run.part}-${now.getTime()}`);
    mkdirSync(folder, { recursive: true });
    // An interruption must not leave half a result.
    writeFileSync(`${path}.tmp`, `${JSON.stringify(stored)}\n`, { flush: true });
    renameSync(`${path}.tmp`, `${path}.json`);
    return true;
  }

  /**
   * The runs that count for the current commit, by part. The last run of a part is its result: the
   * commit's own runs follow the inherited ones, and newer runs follow older ones.
   */
  runs(): ReadonlyMap<string, readonly Run[]> {
    const [head, codeHash] = [this.head(), this.#codeHash()];
    const isOwn = ({ commit }: Run): number => Number(commit === head);
    const runs = globSync("*/*.json", { cwd: this.#directory })
      .map((file): StoredRun => JSON.parse(readFileSync(join(this.#directory, file), "utf8")))
      .filter((run) => run.codeHash === codeHash)
      .sort((a, b) => isOwn(a) - isOwn(b) || a.endedAt.localeCompare(b.endedAt));
    return Map.groupBy(runs, ({ part }) => part);
  }

  #codeHash(): string {
    const code = this.#git("ls-tree", "-r", "HEAD").filter(
      (line) => !DOCS_AND_FIGURES.test(line.slice(line.indexOf("\t") + 1)),
    );
    return createHash("sha256").update(code.join("\n")).digest("hex");
  }

  #git(...args: readonly string[]): readonly string[] {
    return git("-C", this.repository, ...args);
  }
}
