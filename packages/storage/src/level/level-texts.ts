// LevelDB reports its status and the system's error only as text. No other file reads that text.
import { codeOf } from "@holdfast/base";

const STATUS = /^(Corruption|IO error|Invalid argument|NotFound): /;

/** The texts of `strerror` in glibc, musl and macOS. */
const SYSTEM_ERRORS: readonly (readonly [code: string, text: RegExp])[] = [
  ["ENOSPC", /no space left/i],
  ["EDQUOT", /quota exceeded/i],
  ["EFBIG", /file too large/i],
  ["ENFILE", /too many open files in system$/i],
  ["EMFILE", /(too many open files|no file descriptors available)$/i],
  ["ENOMEM", /cannot allocate memory$/i],
];

/** Like `codeOf`, but it also finds the system's error code in an error of LevelDB. */
export function systemCodeOf(error: unknown): string {
  if (!(error instanceof Error && STATUS.test(error.message))) return codeOf(error);
  return SYSTEM_ERRORS.find(([, text]) => text.test(error.message))?.[0] ?? codeOf(error);
}

/** The code of an error of LevelDB. Its binding sets one only for some operations. */
export function levelCodeOf(error: Error): string {
  const status = STATUS.exec(error.message)?.[1];
  if (codeOf(error) === "LEVEL_LOCKED") return "LEVEL_LOCKED";
  if (status === "Corruption") return "LEVEL_CORRUPTION";
  return status === "IO error" ? "LEVEL_IO_ERROR" : codeOf(error);
}
