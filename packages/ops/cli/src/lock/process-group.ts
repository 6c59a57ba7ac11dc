import type { ChildProcess } from "node:child_process";
import { once } from "node:events";
import { setTimeout as pause } from "node:timers/promises";
import { codeOf, messageOf } from "@holdfast/base";
import { PLATFORM } from "@holdfast/base/node";
// Unlike Node's own, it starts `.cmd` scripts such as `npm` on Windows.
import { spawn, spawnSync } from "cross-spawn";
import { statusAfterSignal } from "../exit-codes.ts";
import type { Caller } from "../terminal.ts";
import { UsageError } from "../usage-error.ts";

const POLL_MS = 10;
/** A killed process stays in its group until it is reaped, which a container may never do. */
const REAPED_WITHIN_MS = 1_000;
/** Its input ends when this process does, even after SIGKILL. */
const WATCHDOG = 'read line; kill -s KILL -- "-$0"';

/**
 * A command and the processes that it starts. Unless it is disposed first, they are killed when
 * this process ends.
 *
 * Node.js creates a process group only together with a session. So the command keeps its standard
 * streams, but cannot open /dev/tty, and gets no signals from the terminal.
 */
export class ProcessGroup implements Disposable {
  /** Resolves when the command itself has ended, with its exit status as a shell reports it. */
  readonly exited: Promise<number>;
  readonly #command: ChildProcess;
  readonly #watchdog: ChildProcess | undefined;

  /** @throws UsageError */
  static async start(
    [program = "", ...args]: readonly string[],
    { env, umask }: Caller,
  ): Promise<ProcessGroup> {
    const ownUmask = umask === undefined ? undefined : process.umask(umask);
    try {
      const command = spawn(program, args, { stdio: "inherit", env, detached: PLATFORM.isPosix });
      if (command.pid === undefined) await once(command, "spawn");
      return new ProcessGroup(command);
    } catch (error) {
      throw cannotStart(error);
    } finally {
      if (ownUmask !== undefined) process.umask(ownUmask);
    }
  }

  private constructor(command: ChildProcess) {
    this.#command = command;
    this.exited = once(command, "exit").then(
      ([code, signal]) => code ?? statusAfterSignal(signal),
      // On Windows, cross-spawn reports a missing program only now.
      (failure: unknown) => Promise.reject(cannotStart(failure)),
    );
    if (!PLATFORM.isPosix) return;
    this.#watchdog = spawn("/bin/sh", ["-c", WATCHDOG, String(command.pid)], {
      stdio: ["pipe", "ignore", "ignore"],
      env: {},
      detached: true,
    });
    // An image without a shell can still run the command.
    this.#watchdog.on("error", ignore);
    // Ctrl-Z would suspend only this process, and leave the command unsupervised.
    process.on("SIGTSTP", ignore);
  }

  /** Whether the command itself has ended, and not by a signal. */
  get hasFinished(): boolean {
    return this.#command.exitCode !== null;
  }

  /** Sends SIGTERM to all processes, and SIGKILL to those that remain when `isLate` is true. */
  async end(isLate: () => boolean): Promise<void> {
    if (!PLATFORM.isPosix) {
      spawnSync("taskkill", ["/pid", String(this.#command.pid), "/t", "/f"]);
      return void this.#command.kill();
    }
    this.#signal("SIGTERM");
    if (await this.#untilEmpty(isLate)) return;
    this.#signal("SIGKILL");
    const deadline = performance.now() + REAPED_WITHIN_MS;
    await this.#untilEmpty(() => performance.now() >= deadline);
  }

  [Symbol.dispose](): void {
    this.#watchdog?.kill("SIGKILL");
    process.off("SIGTSTP", ignore);
  }

  async #untilEmpty(isLate: () => boolean): Promise<boolean> {
    while (this.#signal(0)) {
      if (isLate()) return false;
      await pause(POLL_MS);
    }
    return true;
  }

  /** Returns whether the group has a process, even if it belongs to another user. */
  #signal(signal: NodeJS.Signals | 0): boolean {
    try {
      return process.kill(-Number(this.#command.pid), signal);
    } catch (error) {
      return codeOf(error) !== "ESRCH";
    }
  }
}

function cannotStart(failure: unknown): UsageError {
  return new UsageError(`cannot start the command: ${messageOf(failure)}`);
}

function ignore(): void {}
