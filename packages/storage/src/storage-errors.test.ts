import { expect, test } from "vitest";
import { DiskFullError, spaceLimitOf } from "./storage-errors.ts";

function systemError(code: string): Error {
  return Object.assign(new Error(`${code}: write`), { code });
}

test.each([
  { cause: systemError("ENOSPC"), limit: "disk" },
  { cause: systemError("EDQUOT"), limit: "quota" },
  { cause: systemError("EFBIG"), limit: "file-size" },
  {
    cause: new Error("IO error: state.1/000005.log: File too large"),
    limit: "file-size",
  },
  {
    cause: new Error("write failed", { cause: new Error("IO error: No space left on device") }),
    limit: "disk",
  },
])("$cause.message is recognised as a lack of space", ({ cause, limit }) => {
  expect(spaceLimitOf(cause)).toBe(limit);
  expect(new DiskFullError("state.1", { cause }).limit).toBe(limit);
});

test("each limit has its own explanation", () => {
  const explain = (code: string) =>
    new DiskFullError("state.1", { cause: systemError(code) }).message;

  expect(["ENOSPC", "EDQUOT", "EFBIG"].map(explain)).toMatchInlineSnapshot(`
    [
      "no space left on device to write state.1: free disk space",
      "the disk quota is exhausted, so state.1 cannot be written: free disk space or raise the quota",
      "state.1 would exceed the file size limit: raise it (ulimit -f, or prlimit while the node runs)",
    ]
  `);
});

test("a DiskFullError without a cause is a lack of space too", () => {
  expect(spaceLimitOf(new DiskFullError("state.1", { cause: undefined }))).toBe("disk");
});

test("other errors are not classified as out of space", () => {
  expect(spaceLimitOf(systemError("EIO"))).toBeUndefined();
});
