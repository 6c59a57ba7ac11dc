// What differs between operating systems and JavaScript runtimes. README.md has the support matrix.
import type { ChildProcess } from "node:child_process";
import { constants } from "node:fs";
import { uptime } from "node:os";
import zlib from "node:zlib";
import { accelerateCrc32c, type Crc32c } from "../crc32c.ts";
import { codeOf, HoldfastError } from "../error.ts";

const { platform } = process;

export const PLATFORM: {
  /** Bun and Deno emulate Node's API, but not its control over V8's garbage collector. */
  readonly isNode: boolean;
  /**
   * Windows has no `sh`, file modes or signals: `kill` terminates a process, and nothing pauses it.
   */
  readonly isPosix: boolean;
  /** Windows cannot fsync a directory (nodejs/node#3879). NTFS journals directory changes. */
  readonly syncsDirectories: boolean;
  /** The `open` flag that makes each write durable; 0 if an fsync must follow (decision 14). */
  readonly writeThroughFlag: number;
  /** On macOS only `fsync` uses F_FULLFSYNC; `fdatasync` leaves data in the drive's cache. */
  readonly needsFullFsync: boolean;
  /** How a process claims a data directory besides LevelDB's lock (decision 65). */
  readonly directoryClaim: "abstract-socket" | "flock" | "none";
  /** What to do about EACCES and EPERM. */
  readonly permissionRemedy: string;
} = Object.freeze({
  isNode: !("bun" in process.versions || "deno" in process.versions),
  isPosix: platform !== "win32",
  syncsDirectories: platform !== "win32",
  writeThroughFlag: platform === "linux" ? constants.O_DSYNC : 0,
  needsFullFsync: platform === "darwin",
  directoryClaim:
    platform === "linux" ? "abstract-socket" : /darwin|bsd/.test(platform) ? "flock" : "none",
  permissionRemedy:
    platform === "win32"
      ? "check its permissions, and whether another program such as a virus scanner has it open"
      : "this user needs read and write access (chown -R)",
});

/** This operating system or runtime lacks a feature. */
export class UnsupportedPlatformError extends HoldfastError {
  readonly code = "UNSUPPORTED_PLATFORM";
  readonly outcome = "not-applied";
}

/** @throws UnsupportedPlatformError on Windows */
export function assertCanPauseProcesses(): void {
  if (PLATFORM.isPosix) return;
  throw new UnsupportedPlatformError(
    "Windows cannot pause a process: kill or partition the node instead, or use WSL",
  );
}

/** @throws UnsupportedPlatformError for a runtime that can run the SDK, but not a node */
export function assertRuntimeRunsNodes(versions: NodeJS.Dict<string> = process.versions): void {
  const { bun } = versions;
  if (bun === undefined || bun.localeCompare("1.4", "en", { numeric: true }) >= 0) return;
  throw new UnsupportedPlatformError(
    `Bun ${bun} cannot run a Holdfast node: upgrade to Bun 1.4 or later, or use Node.js. connect() works on this version`,
  );
}

/** Whether Node runs with `--permission` or `--permission-audit`. */
export function hasPermissionModel(): boolean {
  return "permission" in process;
}

/**
 * Node's permission model rejects every fsync, whichever paths it allows (`fsync` in lib/fs.js).
 *
 * @throws UnsupportedPlatformError
 */
export function assertCanSyncFiles(): void {
  if (!hasPermissionModel()) return;
  throw new UnsupportedPlatformError(
    "a node with a data directory cannot run with --permission or --permission-audit, because Node's permission model disables fsync: " +
      "run holdfast serve in a process without that flag, and use connect()",
  );
}

/**
 * Node 26 reports a denied `listen` as an uncaught exception, which no caller can handle.
 *
 * @throws UnsupportedPlatformError
 */
export function assertCanListen(): void {
  if (!hasPermissionModel() || process.permission.has("net")) return;
  throw new UnsupportedPlatformError(
    "Node's permission model does not let this process open a port: add --allow-net, or omit listen",
  );
}

/**
 * Rises when any thread of this process reads from a disk instead of the page cache. `undefined` on
 * Deno, which lacks `process.resourceUsage`.
 */
export function diskReadCount(): number | undefined {
  const usage = (process as Partial<NodeJS.Process>).resourceUsage?.();
  return usage && usage.fsRead + usage.majorPageFault;
}

/**
 * The time since the machine's start in ms, with its suspensions. `undefined` where it is not
 * needed, and on Bun and Deno, which do not read it through libuv.
 *
 * On Linux, libuv's `uv__hrtime` reads CLOCK_MONOTONIC, which omits suspensions, and `uv_uptime`
 * reads /proc/uptime or CLOCK_BOOTTIME (src/unix/linux.c). Elsewhere `uv__hrtime` counts them
 * itself: it reads `mach_continuous_time` on macOS (src/unix/darwin.c, libuv/libuv#2894), and
 * `QueryPerformanceCounter` on Windows (src/win/util.c; Microsoft, "Acquiring high-resolution time
 * stamps").
 */
export function bootTimeMs(): number | undefined {
  return platform === "linux" && PLATFORM.isNode ? uptime() * 1000 : undefined;
}

/**
 * Lets `crc32c` use the CPU's instruction. Bun and Deno lack `zlib.crc32c`, and so does
 * `@types/node`.
 */
export function useNativeCrc32c(): void {
  accelerateCrc32c((zlib as { crc32c?: Crc32c }).crc32c);
}

/**
 * Like `child.kill`, which on Deno works only once and replaces the exit code
 * (test/upstream/deno-signals-a-child-only-once.sh). Does nothing after the child's exit.
 */
export function signalChild(child: ChildProcess | undefined, signal: NodeJS.Signals): void {
  if (child?.pid === undefined || child.exitCode !== null || child.signalCode !== null) return;
  if (!("deno" in process.versions)) return void child.kill(signal);
  try {
    process.kill(child.pid, signal);
  } catch (error) {
    if (codeOf(error) !== "ESRCH") throw error;
  }
}

/** Takes the place of SIGTERM on Windows. */
export const STOP_MESSAGE = "holdfast:stop";

/** Asks a node to stop gracefully. On Windows, a child without an IPC channel is terminated. */
export function requestStop(child: ChildProcess): void {
  if (PLATFORM.isPosix || !child.connected) signalChild(child, "SIGTERM");
  else child.send(STOP_MESSAGE, () => undefined);
}
