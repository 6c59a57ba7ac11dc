import { Readable, Writable } from "node:stream";
import { fileURLToPath } from "node:url";
import { Subprocess } from "@holdfast/testkit";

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
  /** A command prefix that runs Node.js with `exec`, such as in another namespace. */
  readonly enter?: readonly string[];
}

export const COMMAND_PATH: string = fileURLToPath(
  new URL("../../packages/holdfast/bin/holdfast.mjs", import.meta.url),
);

/** These commands start nodes or other programs, or report on the bundle. */
const NEEDS_A_PROCESS =
  /^(up|serve|join|etcd|etcdutl|lock|chaos|resilience|bench|drill|-V|--version)$/;
/** The command passes these options to its clients through the variables of its process. */
const SETS_VARIABLES = /^--(keyspace|user|cacert|cert|key)(=|$)/;

/**
 * Runs `holdfast` and waits until it ends. The start of a process costs more than most commands. So
 * the command runs in this process, unless it depends on the state of its process or changes it.
 */
export function holdfast(
  args: readonly string[],
  options: CommandOptions = {},
): Promise<CommandResult> {
  const { input, ...ofProcess } = options;
  const needsProcess =
    Object.keys(ofProcess).length > 0 ||
    args.some((arg) => NEEDS_A_PROCESS.test(arg) || SETS_VARIABLES.test(arg));
  return needsProcess ? holdfastProcess(args, options) : runHere(args, input);
}

/** Like {@link holdfast}, but always runs the built command as a process. */
export async function holdfastProcess(
  args: readonly string[],
  options: CommandOptions = {},
): Promise<CommandResult> {
  const command = new RunningCommand(args, options);
  const code = await command.exited;
  return { code, stdout: command.stdout, stderr: command.stderr };
}

async function runHere(args: readonly string[], input = ""): Promise<CommandResult> {
  const { processTerminal, run } = await import("@holdfast/cli");
  const [out, err] = [new Output(), new Output()];
  try {
    const code = await run(args, {
      ...processTerminal(),
      out,
      err,
      input: Readable.from([Buffer.from(input)]),
      env: { ...process.env, HOLDFAST_ENDPOINTS: undefined },
    });
    return { code, stdout: out.text, stderr: err.text };
  } finally {
    // The command sets this variable, and it would silence the nodes that the test starts later.
    delete process.env["GRPC_VERBOSITY"];
  }
}

class Output extends Writable {
  readonly #pieces: Buffer[] = [];

  get text(): string {
    return Buffer.concat(this.#pieces).toString();
  }

  override _write(piece: Buffer, _encoding: string, done: () => void): void {
    this.#pieces.push(piece);
    done();
  }
}

/** A running `holdfast` command. Disposal ends it and the nodes that it has started. */
export class RunningCommand extends Subprocess {
  constructor(
    args: readonly string[],
    { env, input = "", cwd, program = COMMAND_PATH, enter = [] }: CommandOptions = {},
  ) {
    super({
      name: `holdfast ${args.join(" ")}`,
      command: [...enter, process.execPath, program, ...args],
      env: { HOLDFAST_ENDPOINTS: undefined, ...env },
      input,
      cwd,
      isHoldfast: true,
    });
  }
}
