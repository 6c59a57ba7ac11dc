import { execFileSync } from "node:child_process";
import { randomBytes } from "node:crypto";
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect, onTestFinished, test } from "vitest";
import { DiskWaits } from "./disk-waits.ts";

const BYTES = 16 * 1024 * 1024;

function cachedFile(): string {
  // Unlike the temporary directory, this one is rarely in memory.
  const directory = mkdtempSync(join(import.meta.dirname, "../node_modules/.waits-"));
  onTestFinished(() => rmSync(directory, { recursive: true }));
  const path = join(directory, "file");
  writeFileSync(path, randomBytes(BYTES), { flush: true });
  return path;
}

test("a long read of a cached file is not a disk wait", ({ skip }) => {
  skip(process.platform !== "linux", "needs Linux: other systems count disk reads differently");
  const path = cachedFile();
  const before = process.resourceUsage();
  const waits = new DiskWaits();

  expect(waits.timed(() => readFileSync(path))).toHaveLength(BYTES);

  // Another thread may have loaded code meanwhile.
  expect(waits.waitedMs > 0).toBe(process.resourceUsage().fsRead > before.fsRead);
});

test("an uncached read is a disk wait", ({ skip }) => {
  skip(process.platform !== "linux", "needs Linux: GNU dd evicts the page cache");
  const path = cachedFile();
  execFileSync("dd", [`if=${path}`, "iflag=nocache", "count=0", "status=none"]);
  const waits = new DiskWaits();

  waits.timed(() => readFileSync(path));

  expect(waits.waitedMs).toBeGreaterThan(0);
});
