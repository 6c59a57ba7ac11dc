import { codeOf, corruptionIn } from "@holdfast/base";
import { expect, test } from "vitest";
import { CorruptFileError } from "../files/corrupt-file-error.ts";
import { FilesUnusableError } from "../files/files-unusable.ts";
import { toStorageError } from "./level-errors.ts";

const coded = (code: string): Error => Object.assign(new Error("failed"), { code });

test.each([
  [new CorruptFileError("checksum", "rot"), "STATE_DAMAGED"],
  [CorruptFileError.missing("ENOSPC/quota exceeded/000005.ldb"), "STATE_DAMAGED"],
  [new Error("Corruption: bad block contents"), "STATE_DAMAGED"],
  [coded("LEVEL_CORRUPTION"), "STATE_DAMAGED"],
  [new Error("IO error: 000005.log: No space left on device"), "DISK_FULL"],
  [new Error("IO error: 000005.ldb: Invalid argument"), "FILES_UNUSABLE"],
  [coded("LEVEL_IO_ERROR"), "FILES_UNUSABLE"],
  [coded("LEVEL_LOCKED"), "DIRECTORY_LOCKED"],
])("%s becomes %s, also as the cause of another error", (cause, code) => {
  expect(codeOf(toStorageError(cause, "state.1"))).toBe(code);
  expect(codeOf(toStorageError(new Error("failed", { cause }), "state.1"))).toBe(code);
});

test("a directory whose name starts with 'corruption' is not corrupted", () => {
  const failure = new FilesUnusableError("corruption-drill/n1", "why", { cause: coded("EACCES") });

  expect(corruptionIn(toStorageError(failure, "corruption-drill/n1"))).toBeUndefined();
});

test("the message names the directory, the file and the offset", () => {
  const cause = new CorruptFileError("checksum", "rot", { file: "000005.ldb", offset: 7 });

  expect(toStorageError(cause, "state.1")).toMatchInlineSnapshot(
    `[StateCorruptError: state.1 has corrupted files: 000005.ldb is corrupted at offset 7: rot]`,
  );
  expect(toStorageError(CorruptFileError.missing("000005.ldb"), "state.1")).toMatchInlineSnapshot(
    `[StateCorruptError: state.1 has corrupted files: 000005.ldb: the file is missing]`,
  );
});
