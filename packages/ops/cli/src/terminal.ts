import { createInterface } from "node:readline";
import { Writable } from "node:stream";
import { escapeControls } from "@holdfast/base/node";
import picocolors from "picocolors";
import { UsageError } from "./usage-error.ts";

type Colours = ReturnType<typeof picocolors.createColors>;

/** What this process has inherited, and a program that it runs for the user inherits in turn. */
export interface Caller {
  readonly env: NodeJS.ProcessEnv;
  readonly umask?: number;
}

/** The input and output of a command. The log of a node bypasses it. */
export interface Terminal {
  readonly out: NodeJS.WritableStream;
  readonly err: NodeJS.WritableStream;
  readonly input: NodeJS.ReadableStream & { readonly isTTY?: boolean };
  readonly env: NodeJS.ProcessEnv;
  /** Default: `env`, and the present umask. */
  readonly caller?: Caller;
  /** Whether `out` is a terminal. */
  readonly isInteractive: boolean;
  readonly colours: Colours;
}

/**
 * Returns the input and output of this process. With `NO_COLOR` or without a terminal there are no
 * colours.
 */
export function processTerminal(): Terminal {
  const isInteractive = process.stdout.isTTY === true;
  const noColour = process.env["NO_COLOR"] !== undefined && process.env["NO_COLOR"] !== "";
  return {
    out: process.stdout,
    err: process.stderr,
    input: process.stdin,
    env: process.env,
    isInteractive,
    colours: picocolors.createColors(isInteractive && !noColour),
  };
}

/** The sequences with which `colours` makes text bold, dim or colored. */
// biome-ignore lint/suspicious/noControlCharactersInRegex: these sequences start with ESC
const COLOUR = /(\u001b\[(?:1|2|22|3\d)m)/;

/**
 * Writes bytes unchanged, and text without control characters other than colors, because any text
 * may quote a user's data. Resolves after the write, so that the process does not end before a pipe
 * has all data.
 */
export function write(stream: NodeJS.WritableStream, content: string | Uint8Array): Promise<void> {
  const safe =
    typeof content === "string"
      ? content
          .split(COLOUR)
          .map((part, at) => (at % 2 === 0 ? escapeControls(part) : part))
          .join("")
      : content;
  return new Promise((resolve) => {
    // A closed pipe, such as after `head`, is not an error.
    stream.write(safe, () => resolve());
  });
}

/** Reads the standard input to its end. @throws UsageError if it exceeds `bytesMax` */
export async function readAll(input: NodeJS.ReadableStream, bytesMax: number): Promise<Uint8Array> {
  const pieces: Buffer[] = [];
  let size = 0;
  for await (const piece of input) {
    const bytes = typeof piece === "string" ? Buffer.from(piece) : piece;
    size += bytes.length;
    if (size > bytesMax) throw new UsageError(`more than ${bytesMax} bytes on standard input`);
    pieces.push(bytes);
  }
  return Buffer.concat(pieces);
}

/**
 * Asks for a new password. On a terminal it asks twice, because a typing error could lock the user
 * out.
 */
export async function promptNewPassword(terminal: Terminal, question: string): Promise<string> {
  const password = await promptPassword(terminal, question);
  const isTerminal = terminal.input.isTTY === true;
  if (isTerminal && (await promptPassword(terminal, "Retype password")) !== password) {
    throw new UsageError("the passwords do not match: nothing was changed");
  }
  return password;
}

/**
 * Asks for a password, which the terminal does not show. Without a terminal it is the first line of
 * the standard input.
 */
export async function promptPassword({ input, err }: Terminal, question: string): Promise<string> {
  const isTerminal = input.isTTY === true;
  if (isTerminal) err.write(`${question}: `);
  const silent = new Writable({ write: (_bytes, _encoding, done) => done() });
  const lines = createInterface({ input, output: silent, terminal: isTerminal });
  try {
    for await (const line of lines) return line;
    throw new UsageError("no password on standard input");
  } finally {
    lines.close();
    if (isTerminal) err.write("\n");
  }
}

/** Asks for one line. Returns `undefined` at the end of the input. */
export async function promptLine(
  { input, err }: Terminal,
  question: string,
): Promise<string | undefined> {
  err.write(`${question}: `);
  const lines = createInterface({ input });
  try {
    for await (const line of lines) return line;
    return undefined;
  } finally {
    lines.close();
  }
}
