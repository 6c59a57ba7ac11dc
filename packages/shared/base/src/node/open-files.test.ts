import { expect, test } from "vitest";
import { descriptorShares, openFilesLimit } from "./open-files.ts";

test.each([
  [20_000, { client: 10_000, peer: 256, metrics: 256, tables: 256, valueFiles: 1_250 }],
  [4_096, { client: 2_048, peer: 256, metrics: 128, tables: 128, valueFiles: 256 }],
  [256, { client: 64, peer: 32, metrics: 8, tables: 8, valueFiles: 16 }],
])("with %d open files", (limit, expected) => {
  expect(descriptorShares(limit)).toEqual(expected);
});

test("reads the limit from the format of Linux", () => {
  const limits = [
    "Limit                     Soft Limit           Hard Limit           Units",
    "Max processes             95424                95424                processes",
    "Max open files            1024                 1048576              files",
  ];

  expect(openFilesLimit(limits.join("\n"))).toBe(1_024);
  expect(openFilesLimit("Max open files            unlimited            unlimited  files")).toBe(
    Number.POSITIVE_INFINITY,
  );
  expect(openFilesLimit("")).toBe(Number.POSITIVE_INFINITY);
});

test("reads the limit of this process", ({ skip }) => {
  skip(process.platform !== "linux", "needs Linux");
  expect(openFilesLimit()).toBeGreaterThan(0);
});
