import { randomInt } from "node:crypto";
import { createInterface } from "node:readline";
import { type Readable, Writable } from "node:stream";
import { styleText } from "node:util";
import { decodeText, escapeControls, passwordIn } from "@holdfast/base/node";
import { UsageError } from "./usage-error.ts";

type Colours = Readonly<
  Record<"bold" | "dim" | "green" | "red" | "yellow", (text: string) => string>
>;

/** What this process has inherited, and a program that it runs for the user inherits in turn. */
export interface Caller {
  readonly env: NodeJS.ProcessEnv;
  readonly umask?: number;
}

/** The input and output of a command. The log of a node bypasses it. */
export interface Terminal {
  readonly out: NodeJS.WritableStream;
  readonly err: NodeJS.WritableStream;
  readonly input: Readable & { readonly isTTY?: boolean };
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
    colours: markedColours(isInteractive && !noColour),
  };
}

/** Starts this process's own color sequences, so that no user's text can imitate them. */
const OWN_SEQUENCE = `\u001b[${randomInt(2 ** 47)};`;
const SEQUENCE = "\u001b[";

/** Returns colors that only {@link write} can print. */
export function markedColours(isEnabled: boolean): Colours {
  const marked = (name: keyof Colours) => (text: string) => {
    if (!isEnabled) return text;
    const styled = styleText(name, "%", { validateStream: false });
    return styled.replaceAll(SEQUENCE, OWN_SEQUENCE).split("%").join(text);
  };
  return {
    bold: marked("bold"),
    dim: marked("dim"),
    green: marked("green"),
    red: marked("red"),
    yellow: marked("yellow"),
  };
}

/**
 * Writes bytes unchanged, and text without control characters other than our own colors, because
 * any text may quote a user's data. Resolves after the write, so that the process does not end
 * before a pipe has all data.
 */
export function write(stream: NodeJS.WritableStream, content: string | Uint8Array): Promise<void> {
  const safe =
    typeof content === "string"
      ? content.split(OWN_SEQUENCE).map(escapeControls).join(SEQUENCE)
      : content;
  return new Promise((resolve) => {
    // A closed pipe, such as after `head`, is not an error.
    stream.write(safe, () => resolve());
  });
}

/** Writes keys, values or names to standard output. A pipe gets the text unchanged. */
export function writeData({ out, isInteractive }: Terminal, text: string): Promise<void> {
  return write(out, isInteractive ? text : Buffer.from(text));
}

/** Reads an input to its end. @throws UsageError if it exceeds `bytesMax` */
export async function readAll(
  input: NodeJS.ReadableStream,
  bytesMax: number,
  where: string = "on standard input",
): Promise<Uint8Array> {
  const pieces: Buffer[] = [];
  let size = 0;
  for await (const piece of input) {
    const bytes = typeof piece === "string" ? Buffer.from(piece) : piece;
    size += bytes.length;
    if (size > bytesMax) throw new UsageError(`more than ${bytesMax} bytes ${where}`);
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
export async function promptPassword(terminal: Terminal, question: string): Promise<string> {
  const { input } = terminal;
  const line = input.isTTY === true ? await readHidden(terminal, question) : await readLine(input);
  if (line === undefined) throw new UsageError("no password on standard input");
  return passwordIn(line, "the password");
}

async function readHidden({ input, err }: Terminal, question: string): Promise<string | undefined> {
  await write(err, `${question}: `);
  const silent = new Writable({ write: (_bytes, _encoding, done) => done() });
  const lines = createInterface({ input, output: silent, terminal: true });
  try {
    for await (const line of lines) return line;
    return undefined;
  } finally {
    lines.close();
    err.write("\n");
  }
}

const LINE_BYTES_MAX = 64 * 1024;

/** Reads a password's line. Unlike `readline`, it leaves the rest, such as a value, in `input`. */
async function readLine(input: Readable): Promise<string | undefined> {
  let bytes = Buffer.alloc(0);
  for await (const piece of input.iterator({ destroyOnReturn: false })) {
    bytes = Buffer.concat([bytes, piece]);
    const end = bytes.indexOf("\n");
    if (end >= 0) {
      input.unshift(bytes.subarray(end + 1));
      bytes = bytes.subarray(0, end + 1);
      break;
    }
    if (bytes.length > LINE_BYTES_MAX)
      throw new UsageError(`the password on standard input exceeds ${LINE_BYTES_MAX} bytes`);
  }
  return bytes.length === 0 ? undefined : decodeText(bytes, "the password").split(/[\r\n]/)[0];
}

/** Asks for one line. Returns `undefined` at the end of the input. */
export async function promptLine(
  { input, err }: Terminal,
  question: string,
): Promise<string | undefined> {
  await write(err, `${question}: `);
  const lines = createInterface({ input });
  try {
    for await (const line of lines) return line;
    return undefined;
  } finally {
    lines.close();
  }
}
