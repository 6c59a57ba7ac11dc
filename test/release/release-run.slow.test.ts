import { mkdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { temporaryDirectory } from "@holdfast/testkit";
import { beforeEach, expect, onTestFinished, test, vi } from "vitest";
import { git, type Part } from "./parts.ts";
import { BUILD, ReleaseRun } from "./release-run.ts";
import { Results } from "./results.ts";

let repository: string;
let results: Results;
let release: ReleaseRun;
let printed: string[];

beforeEach(async () => {
  const directory = await temporaryDirectory();
  repository = join(directory.path, "repository");
  git("init", "--quiet", repository);
  inRepository("config", "user.name", "Test");
  inRepository("config", "user.email", "test@example.com");
  for (const kind of ["commit", "tag"]) inRepository("config", `${kind}.gpgSign`, "false");
  commit({ "package.json": '{ "version": "1.2.3" }' });
  results = new Results(repository, join(directory.path, "results"));
  printed = [];
  release = new ReleaseRun({ results, build: "true", print: (text) => printed.push(text) });
  return () => directory.remove();
});

const inRepository = (...args: readonly string[]) => git("-C", repository, ...args);

function write(files: Readonly<Record<string, string>>): void {
  for (const [path, text] of Object.entries(files)) {
    mkdirSync(dirname(join(repository, path)), { recursive: true });
    writeFileSync(join(repository, path), text);
  }
}

function commit(files: Readonly<Record<string, string>>): void {
  write(files);
  inRepository("add", "--all");
  inRepository("commit", "--quiet", "--message=Change");
}

/** A part that notes its start outside the repository, and then runs `command`. */
function part(name: string, command = "true"): Part {
  return { name, command: `echo ${name} >>../started; ${command}` };
}

/** The parts that have started since the last call. */
function started(): readonly string[] {
  const path = join(repository, "../started");
  const names = readFileSync(path, { encoding: "utf8", flag: "a+" }).split("\n").filter(Boolean);
  rmSync(path);
  return names;
}

function status(parts: readonly Part[]): string {
  printed.length = 0;
  release.showStatus("gate", parts);
  return printed
    .join("\n")
    .replace(/\b[0-9a-f]{12}\b/g, "COMMIT")
    .replace(/\d+\.\d min/g, "N min");
}

test("the status names the parts that have passed, have failed and are missing", async () => {
  const gate = [part("a", "false"), part("b"), { ...part("c"), estimatedMinutes: 7 }];

  expect(await release.run(gate.slice(0, 2))).toBe(false);

  expect(status(gate)).toMatchInlineSnapshot(`
    "gate at COMMIT: 1 passed, 1 failed, 1 missing; N min recorded
      failed: a, N min
      passed: b, N min
      missing: c, estimated at 7 min"
  `);
});

test("the status adds up the recorded durations", () => {
  for (const [part, seconds] of Object.entries({ a: 90, b: 1_860 }))
    results.record({ part, commit: results.head(), hasPassed: true, seconds });

  expect(release.showStatus("gate", [part("a"), part("b")])).toBe(true);

  expect(printed.join().replace(/ at \w+/, "")).toMatchInlineSnapshot(`
    "gate: 2 passed, 0 failed, 0 missing; 32.5 min recorded
      passed: a, 1.5 min
      passed: b, 31.0 min; split this part"
  `);
});

test.for(["kill -TERM $$", "exit 130"])("the gate resumes after `%s`", async (interrupt) => {
  expect(await release.resume("gate", [part("a"), part("b", interrupt), part("c")])).toBe(false);
  expect(started()).toEqual(["a", "b"]);

  expect(await release.resume("gate", [part("a"), part("b"), part("c")])).toBe(true);
  expect(started()).toEqual(["b", "c"]);
});

test("a failed part runs again only by its name, and its failure stays visible", async () => {
  await release.resume("gate", [part("a", "false")]);
  started();

  expect(await release.resume("gate", [part("a")])).toBe(false);
  expect(started()).toEqual([]);

  expect(await release.run([part("a")])).toBe(true);
  expect(status([part("a")])).toMatchInlineSnapshot(`
    "gate at COMMIT: 1 passed, 0 failed, 0 missing; N min recorded
      passed: a, N min; other failed runs: 1"
  `);
});

test("a later failure replaces a pass", async () => {
  await release.run([part("a")]);
  await release.run([part("a", "false")]);

  expect(release.showStatus("gate", [part("a")])).toBe(false);
});

test("a failed build starts no part", async () => {
  const broken = new ReleaseRun({ results, build: "false", print: (text) => printed.push(text) });

  expect(await broken.resume("gate", [part("a")])).toBe(false);
  expect(started()).toEqual([]);
});

test.for(["false", "true"])(
  "the parts find the packages of a new build, with ignore-scripts=%s",
  async (ignoresScripts) => {
    const scripts = { prepack: "echo new >built", pack: "node scripts/release/pack.mjs" };
    commit({
      ".gitignore": "built\npacked",
      ".npmrc": `ignore-scripts=${ignoresScripts}`,
      "package.json": JSON.stringify({ scripts }),
      "scripts/release/pack.mjs": `(await import("node:fs")).cpSync("built", "packed/1.2.3.tgz");`,
    });
    write({ built: "old" });

    await new ReleaseRun({ results, build: BUILD, print: (text) => printed.push(text) }).run([]);

    expect(readFileSync(join(repository, "packed/1.2.3.tgz"), "utf8")).toBe("new\n");
  },
);

test.for(["package.json", "untracked.ts"])(
  "nothing is recorded beside a changed %s",
  async (path) => {
    write({ [path]: "changed" });

    expect(await release.resume("gate", [part("a")])).toBe(false);
    expect(started()).toEqual([]);

    // Even a part that removes the change has tested a build with it.
    expect(await release.run([part("a", "git stash --quiet --include-untracked")])).toBe(true);
    expect(results.runs().size).toBe(0);
  },
);

test.for(["TEST_KUBECONFIG", "MATRIX_CHECKOUT", "MATRIX_CELLS", "MATRIX_CLIENTS", "LOAD_MINUTES"])(
  "nothing is recorded with %s, which makes a part test other code or less",
  async (name) => {
    vi.stubEnv(name, "1");
    onTestFinished(() => void vi.unstubAllEnvs());

    expect(await release.resume("gate", [part("a")])).toBe(false);
    expect(started()).toEqual([]);
    expect(printed.join()).toContain(name);

    expect(await release.run([part("a")])).toBe(true);
    expect(results.runs().size).toBe(0);
  },
);

test.for(["touch new.ts", "git commit --quiet --allow-empty --message=Other"])(
  "`%s` during a part ends the run without a result",
  async (change) => {
    expect(await release.resume("gate", [part("a", change), part("b")])).toBe(false);

    expect(started()).toEqual(["a"]);
    expect(results.runs().size).toBe(0);
  },
);

test("a commit that changes only docs and figures inherits the results", async () => {
  await release.run([part("a"), part("b", "false")]);

  commit({ "README.md": "new", "docs/chart.svg": "new", "packages/raft/README.md": "new" });
  commit({ "test/seconds.json": "{}", "test/performance/publish/figures.json": "{}" });

  expect(status([part("a"), part("b")])).toMatchInlineSnapshot(`
    "gate at COMMIT: 1 passed, 1 failed, 0 missing; N min recorded
      passed: a, N min; inherited from COMMIT
      failed: b, N min; inherited from COMMIT"
  `);
});

test.for(["packages/docs/page.ts", "test/markdown.mdx", "pnpm-lock.yaml"])(
  "a commit that changes %s inherits nothing",
  async (path) => {
    await release.run([part("a")]);

    commit({ "README.md": "new", [path]: "new" });

    expect(results.runs().size).toBe(0);
  },
);

test("a commit's own result counts before a newer inherited one", async () => {
  await release.run([part("a", "false")]);
  commit({ "README.md": "with a correct example" });
  await release.run([part("a")]);

  inRepository("checkout", "--quiet", "HEAD~");

  expect(release.showStatus("gate", [part("a")])).toBe(false);
});

test("only a clean commit whose whole gate has passed gets a tag", async () => {
  const gate = [part("a"), part("b")];
  await release.run([part("a")]);
  expect(release.tag(gate)).toBe(false);
  await release.run([part("b", "false")]);
  expect(release.tag(gate)).toBe(false);
  await release.run([part("b"), part("continuous", "false")]);
  write({ "README.md": "new" });
  expect(release.tag(gate)).toBe(false);
  expect(inRepository("tag")).toEqual([]);
  commit({});

  expect(release.tag(gate)).toBe(true);

  expect(inRepository("tag", "--points-at=HEAD")).toEqual(["v1.2.3"]);
});
