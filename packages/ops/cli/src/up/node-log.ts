import { closeSync, mkdirSync, openSync, renameSync, statSync, writeSync } from "node:fs";
import { dirname } from "node:path";
import { messageOf } from "@holdfast/base";

/**
 * The size limit of a log file, in bytes. A file that reaches it is renamed to `….1`, and replaces
 * the previous one.
 */
const LOG_BYTES_MAX: number = 16 * 1024 * 1024;
/** A line that is longer than this, in characters, is passed on in pieces. */
const PARTIAL_LENGTH_MAX: number = 64 * 1024;

/**
 * Writes the output of one node to its log file, and passes each line to `onLine`.
 *
 * Writes are synchronous, so that no data can accumulate in memory. If the file cannot be written,
 * `onLine` gets one message and the node continues.
 */
export class NodeLog {
  readonly path: string;
  readonly #onLine: (line: string) => void;
  #descriptor: number | undefined;
  #size = 0;
  #partial = "";

  constructor(path: string, onLine: (line: string) => void) {
    this.path = path;
    this.#onLine = onLine;
  }

  /** Takes a piece of the output, which may end inside a line. */
  write(chunk: string): void {
    this.#store(chunk);
    const lines = (this.#partial + chunk).split("\n");
    this.#partial = lines.pop() ?? "";
    for (const line of lines) this.#onLine(line);
    if (this.#partial.length > PARTIAL_LENGTH_MAX) this.#endLine();
  }

  /** Passes on an incomplete last line and closes the file. The next write opens it again. */
  close(): void {
    this.#endLine();
    if (this.#descriptor !== undefined) closeSync(this.#descriptor);
    this.#descriptor = undefined;
  }

  #endLine(): void {
    if (this.#partial !== "") this.#onLine(this.#partial);
    this.#partial = "";
  }

  #store(chunk: string): void {
    if (this.#size === Number.POSITIVE_INFINITY) return;
    try {
      const descriptor = this.#descriptor ?? this.#open();
      this.#size += writeSync(descriptor, chunk);
      if (this.#size >= LOG_BYTES_MAX) this.#rotate();
    } catch (error) {
      this.#size = Number.POSITIVE_INFINITY;
      this.#onLine(`failed to write the log to ${this.path}: ${messageOf(error)}`);
    }
  }

  #open(): number {
    mkdirSync(dirname(this.path), { recursive: true });
    const descriptor = openSync(this.path, "a");
    this.#descriptor = descriptor;
    this.#size = statSync(this.path).size;
    return descriptor;
  }

  #rotate(): void {
    if (this.#descriptor !== undefined) closeSync(this.#descriptor);
    this.#descriptor = undefined;
    renameSync(this.path, `${this.path}.1`);
    this.#size = 0;
  }
}

/** The log levels that the terminal shows. */
const LEVELS: ReadonlySet<unknown> = new Set(["error", "fatal"]);
const LINE_LENGTH_MAX = 400;
/** Fields that the terminal shows in another form, or not at all. */
const HIDDEN_FIELDS = new Set(["level", "time", "msg", "pid", "hostname", "name", "node"]);

/**
 * Formats a line for the terminal, which shows errors and text that is not JSON, such as a stack
 * trace. `undefined`: not shown.
 */
export function terminalLogLine(line: string): string | undefined {
  const record = parseRecord(line);
  if (record === undefined) return line.trim() === "" ? undefined : cut(line);
  const { level, msg } = record;
  if (!LEVELS.has(level)) return undefined;
  const fields = Object.entries(record)
    .filter(([name]) => !HIDDEN_FIELDS.has(name))
    .map(([name, value]) => `${name}=${typeof value === "string" ? value : JSON.stringify(value)}`);
  const message = typeof msg === "string" ? msg : "";
  return cut([String(level).toUpperCase(), message, ...fields].join(" "));
}

function parseRecord(line: string): Readonly<Record<string, unknown>> | undefined {
  if (!line.startsWith("{")) return undefined;
  try {
    const value: unknown = JSON.parse(line);
    return typeof value === "object" && value !== null ? { ...value } : undefined;
  } catch {
    return undefined;
  }
}

function cut(text: string): string {
  return text.length > LINE_LENGTH_MAX ? `${text.slice(0, LINE_LENGTH_MAX)}…` : text;
}
