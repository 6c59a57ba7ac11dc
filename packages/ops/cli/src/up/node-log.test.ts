import { existsSync, mkdtempSync, readFileSync, rmSync, statSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, onTestFinished, test } from "vitest";
import { NodeLog, terminalLogLine } from "./node-log.ts";

function temporaryDirectory(): string {
  const directory = mkdtempSync(join(tmpdir(), "holdfast-log-"));
  onTestFinished(() => rmSync(directory, { recursive: true, force: true }));
  return directory;
}

test("lines are complete however they arrive, and the file has all of them", () => {
  const path = join(temporaryDirectory(), "deep/n1.log");
  const lines: string[] = [];
  const log = new NodeLog(path, (line) => lines.push(line));

  for (const piece of ["one\ntw", "o\n", "three"]) log.write(piece);
  log.close();

  expect(lines).toEqual(["one", "two", "three"]);
  expect(readFileSync(path, "utf8")).toBe("one\ntwo\nthree");
});

test("the log of an earlier run is kept", () => {
  const path = join(temporaryDirectory(), "n1.log");
  for (const run of ["first\n", "second\n"]) {
    const log = new NodeLog(path, () => {});
    log.write(run);
    log.close();
  }

  expect(readFileSync(path, "utf8")).toBe("first\nsecond\n");
});

test("a full file becomes the previous one", () => {
  const path = join(temporaryDirectory(), "n1.log");
  writeFileSync(path, Buffer.alloc(16 * 1024 * 1024 - 1, "x"));
  const log = new NodeLog(path, () => {});

  log.write("the last of this file\n");
  log.write("the first of the next\n");
  log.close();

  expect(readFileSync(path, "utf8")).toBe("the first of the next\n");
  expect(statSync(`${path}.1`).size).toBeGreaterThan(16 * 1024 * 1024);
});

test("a file that cannot be written is reported once, and lines are still shown", () => {
  const directory = temporaryDirectory();
  writeFileSync(join(directory, "file"), "");
  const lines: string[] = [];
  const log = new NodeLog(join(directory, "file/n1.log"), (line) => lines.push(line));

  log.write("one\n");
  log.write("two\n");

  expect(lines[0]).toContain(join(directory, "file/n1.log"));
  expect(lines.slice(1)).toEqual(["one", "two"]);
  expect(existsSync(join(directory, "file/n1.log"))).toBe(false);
});

test("an endless line is passed on in pieces", () => {
  const lines: string[] = [];
  const log = new NodeLog(join(temporaryDirectory(), "n1.log"), (line) => lines.push(line));

  log.write("x".repeat(70_000));
  log.write("y\n");
  log.close();

  expect(lines.map(({ length }) => length)).toEqual([70_000, 1]);
});

test.each([
  {
    what: "an error, with its fields",
    line: '{"level":"error","time":"2026-01-01T00:00:00Z","node":"n1","peer":"n2","waitedMs":12,"msg":"peer is slow"}',
    shows: "ERROR peer is slow peer=n2 waitedMs=12",
  },
  {
    what: "a fatal error",
    line: '{"level":"fatal","msg":"disk failed"}',
    shows: "FATAL disk failed",
  },
  { what: "the output of a crash", line: "RangeError: no", shows: "RangeError: no" },
  { what: "malformed JSON, unchanged", line: '{"level":', shows: '{"level":' },
])("the terminal shows $what", ({ line, shows }) => {
  expect(terminalLogLine(line)).toBe(shows);
});

test.each([
  '{"level":"warn","msg":"peer is not connected"}',
  '{"level":"info","msg":"leader elected"}',
  '{"msg":"x"}',
  "",
  "  ",
])("the terminal does not show %j", (line) => {
  expect(terminalLogLine(line)).toBeUndefined();
});

test("a long line is truncated", () => {
  expect(terminalLogLine("x".repeat(10_000))?.length).toBe(401);
});
