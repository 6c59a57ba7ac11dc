import { type ChildProcess, spawn } from "node:child_process";
import { once } from "node:events";
import { fileURLToPath } from "node:url";
import { eventually } from "@holdfast/testkit";

/** The result of a finished command. */
export interface CommandResult {
  readonly code: number | undefined;
  readonly stdout: string;
  readonly stderr: string;
}

export interface CommandOptions {
  /** Changes to the environment. `undefined` removes a variable. */
  readonly env?: Readonly<Record<string, string | undefined>>;
  readonly input?: string;
  readonly cwd?: string;
  /** Another installation of the command. */
  readonly program?: string;
  /** An executable file to run in place of Node.js and the command. */
  readonly binary?: string;
  /** A command prefix that runs Node.js with `exec`, such as in another namespace. */
  readonly enter?: readonly string[];
}

export const COMMAND_PATH: string = fileURLToPath(
  new URL("../../packages/holdfast/bin/holdfast.mjs", import.meta.url),
);
/**
 * The limit of a wait that includes the start of a process, in ms. A start needs about a second of
 * CPU time, which can take 20 s while other test files share the cores.
 */
export const STARTS_WITHIN_MS = 60_000;
const ENDS_WITHIN_MS = 10_000;

/** Runs `holdfast` and waits until it ends. */
export async function holdfast(
  args: readonly string[],
  options: CommandOptions = {},
): Promise<CommandResult> {
  await using command = new RunningCommand(args, options);
  const code = await command.exited;
  return { code, stdout: command.stdout, stderr: command.stderr };
}

/** A running `holdfast` command. Disposal ends it and the nodes that it has started. */
export class RunningCommand implements AsyncDisposable {
  readonly exited: Promise<number | undefined>;
  readonly #child: ChildProcess;
  #stdout = "";
  #stderr = "";
  #isOver = false;

  constructor(
    args: readonly string[],
    { env, input, cwd, binary, program = COMMAND_PATH, enter = [] }: CommandOptions = {},
  ) {
    const [file = "", ...rest] = [
      ...enter,
      ...(binary ? [binary] : [process.execPath, program]),
      ...args,
    ];
    this.#child = spawn(file, rest, {
      env: { ...process.env, HOLDFAST_ENDPOINTS: undefined, ...env },
      stdio: ["pipe", "pipe", "pipe"],
      ...(cwd === undefined ? {} : { cwd }),
    });
    this.#child.stdout?.setEncoding("utf8").on("data", (text: string) => {
      this.#stdout += text;
    });
    this.#child.stderr?.setEncoding("utf8").on("data", (text: string) => {
      this.#stderr += text;
    });
    // The command may have ended without reading its input.
    this.#child.stdin?.on("error", () => undefined).end(input ?? "");
    this.exited = once(this.#child, "close").then(([code]) => {
      this.#isOver = true;
      return typeof code === "number" ? code : undefined;
    });
  }

  get pid(): number {
    if (this.#child.pid === undefined) throw new Error("the command was not started");
    return this.#child.pid;
  }

  get stdout(): string {
    return this.#stdout;
  }

  get stderr(): string {
    return this.#stderr;
  }

  signal(signal: NodeJS.Signals): void {
    this.#child.kill(signal);
  }

  /** Waits until the standard output matches, and resolves with the match. */
  async prints(pattern: RegExp, { within = STARTS_WITHIN_MS } = {}): Promise<RegExpExecArray> {
    const look = (): RegExpExecArray | undefined => {
      const match = pattern.exec(this.#stdout);
      if (match !== null) return match;
      if (this.#isOver) throw new Error(`the command ended\n${this.#stdout}${this.#stderr}`);
      return undefined;
    };
    return eventually(look, { within, what: `${pattern} on standard output` });
  }

  async [Symbol.asyncDispose](): Promise<void> {
    if (this.#isOver) return;
    this.signal("SIGTERM");
    const killTimer = setTimeout(() => this.signal("SIGKILL"), ENDS_WITHIN_MS);
    await this.exited;
    clearTimeout(killTimer);
  }
}
