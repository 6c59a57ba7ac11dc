import { type ChildProcess, spawn } from "node:child_process";
import { channel } from "node:diagnostics_channel";
import { closeSync, fstatSync, openSync, readSync } from "node:fs";
import { assertCanPauseProcesses, PLATFORM, requestStop, signalChild } from "@holdfast/base/node";
import { Cleaner } from "./cleaner.ts";
import { eventually } from "./eventually.ts";

/** How to start a process. */
export interface Launch {
  /** The program and its arguments. */
  readonly command: readonly string[];
  /** Changes to the environment. `undefined` removes a variable. */
  readonly env?: Readonly<Record<string, string | undefined>> | undefined;
  readonly cwd?: string | undefined;
}

export interface SubprocessOptions extends Launch {
  /** Identifies the process in the report of a failed test. Default: the command. */
  readonly name?: string;
  /** The whole standard input. Default: none. */
  readonly input?: string | undefined;
  /** Appends all output to this file. Default: `stdout` and `stderr` collect it. */
  readonly logPath?: string;
  /** Whether the program is `holdfast`, which can stop gracefully on Windows too. */
  readonly isHoldfast?: boolean;
  /** Default: the cleaner of all processes that belong to no cluster. */
  readonly cleaner?: Cleaner;
}

/**
 * The timeout for a wait that includes process startup, in ms. A start needs about a second of
 * CPU time, which can take 20 s while other test files share the cores.
 */
export const STARTS_WITHIN_MS = 60_000;
const ENDS_WITHIN_MS = 10_000;
const LAST_LINES = 15;
const LAST_BYTES_MAX = 16 * 1024;

/** Publishes each new {@link Subprocess}, so that a test runner can show its output. */
const started = channel("holdfast:subprocess");
const defaultCleaner = new Cleaner();

/**
 * One run of a program: a node, etcd, an application or a command. It dies with this process, even
 * after `kill -9`.
 */
export class Subprocess implements AsyncDisposable {
  readonly name: string;
  readonly pid: number;
  /** Resolves with the exit status when all output has arrived; `undefined` after a signal. */
  readonly exited: Promise<number | undefined>;
  stdout = "";
  stderr = "";
  readonly #child: ChildProcess;
  /** Stays open while the process runs, because a test may delete the file. */
  #log: number | undefined;
  #endOfLog = "";
  #isRunning = true;

  /** @throws Error if the program does not exist or is not executable. */
  constructor(options: SubprocessOptions) {
    const { command, env, cwd, input, logPath, cleaner = defaultCleaner } = options;
    const [program = "", ...args] = command;
    this.name = options.name ?? command.join(" ");
    this.#log = logPath === undefined ? undefined : openSync(logPath, "a+");
    const output = this.#log ?? "pipe";
    const ipc = options.isHoldfast === true && !PLATFORM.isPosix ? (["ipc"] as const) : [];
    const child = spawn(program, args, {
      cwd,
      env: { ...process.env, ...env },
      stdio: [input === undefined ? "ignore" : "pipe", output, output, ...ipc],
      windowsHide: true,
    }).on("error", () => undefined);
    if (child.pid === undefined) {
      this.#closeLog();
      throw new Error(`cannot start ${program}: check that it is installed and executable`);
    }
    this.#child = child;
    this.pid = child.pid;
    cleaner.add(this.pid);
    child.once("exit", () => cleaner.delete(this.pid));
    for (const stream of ["stdout", "stderr"] as const) {
      child[stream]?.setEncoding("utf8").on("data", (text: string) => {
        this[stream] += text;
      });
    }
    // The program may exit without reading its input.
    child.stdin?.on("error", () => undefined).end(input);
    this.exited = new Promise((resolve) => {
      child.once("close", (code) => {
        this.#isRunning = false;
        this.#closeLog();
        resolve(code ?? undefined);
      });
    });
    started.publish(this);
  }

  get isRunning(): boolean {
    return this.#isRunning;
  }

  /** The signal that terminated the process. */
  get endedBy(): string | undefined {
    return this.#child.signalCode ?? undefined;
  }

  /** The tail of the output so far. */
  get lastLines(): string {
    const outputs = [this.#readEndOfLog(), this.stdout, this.stderr];
    return outputs
      .filter((text) => text !== "")
      .flatMap((text) => text.slice(-LAST_BYTES_MAX).trimEnd().split("\n").slice(-LAST_LINES))
      .join("\n");
  }

  /** @throws UnsupportedPlatformError for SIGSTOP and SIGCONT on Windows */
  signal(signal: NodeJS.Signals): void {
    if (signal === "SIGSTOP" || signal === "SIGCONT") assertCanPauseProcesses();
    if (signal === "SIGTERM") requestStop(this.#child);
    else signalChild(this.#child, signal);
  }

  /** Sends SIGKILL and waits for the exit. */
  async kill(): Promise<void> {
    this.signal("SIGKILL");
    await this.exited;
  }

  /**
   * Waits until the standard output matches, and resolves with the match.
   *
   * @throws Error with the output, if the process exits first or `within` ms pass.
   */
  async prints(
    pattern: RegExp,
    { within = STARTS_WITHIN_MS }: { readonly within?: number } = {},
  ): Promise<RegExpExecArray> {
    const what = `${pattern} on standard output`;
    await eventually(() => !this.#isRunning || pattern.test(this.stdout), { within, what });
    const match = pattern.exec(this.stdout);
    if (match !== null) return match;
    throw new Error(`the process exited without ${what}\n${this.stdout}${this.stderr}`);
  }

  /** Sends SIGTERM, so that the process can stop its own children, and SIGKILL after 10 s. */
  async [Symbol.asyncDispose](): Promise<void> {
    this.signal("SIGTERM");
    const killTimer = setTimeout(() => this.signal("SIGKILL"), ENDS_WITHIN_MS);
    await this.exited;
    clearTimeout(killTimer);
  }

  #readEndOfLog(): string {
    if (this.#log === undefined) return this.#endOfLog;
    const { size } = fstatSync(this.#log);
    const bytes = Buffer.alloc(Math.min(size, LAST_BYTES_MAX));
    readSync(this.#log, bytes, { position: size - bytes.length });
    return bytes.toString();
  }

  #closeLog(): void {
    if (this.#log === undefined) return;
    this.#endOfLog = this.#readEndOfLog();
    closeSync(this.#log);
    this.#log = undefined;
  }
}
