import { execFile, spawnSync } from "node:child_process";
import { mkdtemp, realpath, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { promisify } from "node:util";
import { expect, onTestFinished, test } from "vitest";

const STORAGE = new URL("../../src/index.ts", import.meta.url).href;
/** Each batch fills the memtable, so that the next one begins a log. */
const WRITER = `
  import { accessSync } from "node:fs";
  import { openLevelEngine } from "${STORAGE}";
  const engine = await openLevelEngine(process.argv[1], { writeBufferSize: 65_536 });
  for (let batch = 0; batch < 20; batch++) {
    await engine.writeDurably([{ key: "a", value: new Uint8Array(70_000) }]);
    accessSync(process.argv[1]);
  }
  await engine.close();`;

// Only a power cut would reveal a missing sync, so the test reads the system calls.
test("a batch in a new log of LevelDB is durable only after a sync of the directory", async (context) => {
  context.skip(spawnSync("strace", ["--version"]).status !== 0, "needs strace");
  const path = await realpath(await mkdtemp(join(tmpdir(), "holdfast-new-log-")));
  onTestFinished(() => rm(path, { recursive: true }));

  const { stderr } = await promisify(execFile)("strace", [
    ...["--follow-forks", "--seccomp-bpf", "--decode-fds", "--trace=/^(openat|fsync|f?access)"],
    ...[process.execPath, "--input-type=module", "--eval", WRITER, path],
  ]);

  const events = stderr.split("\n").map((call) => {
    if (/openat\(.*\.log", .*O_CREAT/.test(call)) return "log ";
    if (call.includes("fsync(") && call.includes(`<${path}>`)) return "sync ";
    return call.includes("access") && call.includes(`"${path}"`) ? "durable " : "";
  });
  expect(events.filter((event) => event === "log ").length).toBeGreaterThan(10);
  expect(events.filter((event) => event === "durable ")).toHaveLength(20);
  expect(events.join("")).not.toContain("log durable");
});
