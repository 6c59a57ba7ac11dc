import { write, writeSync } from "node:fs";

/** The maximum size of the lines that wait for the reader of the log, in characters. */
const WAITING_MAX = 16 * 1024 * 1024;
/** The pause before another write to a full pipe, in ms. */
const RETRY_MS = 20;
/** How long an ending process waits for the reader of its last lines, in ms. */
const EXIT_WAIT_MS = 5_000;

/**
 * Writes the lines of the log to a file descriptor in the background. It discards lines that it
 * cannot write, and reports their number when writes succeed again.
 *
 * pino's own destination throws if the disk is full, and then does not let the process exit.
 */
export class LogOutput {
  readonly #descriptor: number;
  #waiting = "";
  /** What remains of the current write. */
  #unwritten: Buffer = Buffer.alloc(0);
  /** Lines that were discarded and not reported yet, and those that the current write reports. */
  #lost = 0;
  #reporting = 0;
  #state: "idle" | "writing" | "pausing" = "idle";

  constructor(descriptor: number) {
    this.#descriptor = descriptor;
  }

  write(line: string): void {
    if (this.#waiting.length + line.length > WAITING_MAX) this.#lost++;
    else this.#waiting += line;
    if (this.#state === "idle") this.#writeNext();
  }

  /** Writes the waiting lines synchronously. Call this when the process exits. */
  flushSync(): void {
    const waiting = Buffer.from(this.#waiting);
    // A write that has begun ends by itself.
    let bytes = this.#state === "pausing" ? Buffer.concat([this.#unwritten, waiting]) : waiting;
    const deadline = performance.now() + EXIT_WAIT_MS;
    while (bytes.length > 0 && performance.now() < deadline) {
      try {
        bytes = bytes.subarray(writeSync(this.#descriptor, bytes));
      } catch (error) {
        if ((error as NodeJS.ErrnoException).code !== "EAGAIN") return;
        Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, RETRY_MS);
      }
    }
  }

  #writeNext(): void {
    if (this.#unwritten.length === 0) this.#takeWaiting();
    this.#state = this.#unwritten.length === 0 ? "idle" : "writing";
    if (this.#state === "idle") return;
    write(this.#descriptor, this.#unwritten, (failure, written) => {
      if (failure?.code === "EAGAIN") {
        this.#state = "pausing";
        setTimeout(() => this.#writeNext(), RETRY_MS).unref();
        return;
      }
      if (failure === null) this.#unwritten = this.#unwritten.subarray(written);
      else this.#discard();
      this.#writeNext();
    });
  }

  #takeWaiting(): void {
    if (this.#waiting === "") return;
    this.#reporting = this.#lost;
    this.#lost = 0;
    const report = this.#reporting === 0 ? "" : lostLine(this.#reporting);
    this.#unwritten = Buffer.from(this.#waiting + report);
    this.#waiting = "";
  }

  #discard(): void {
    const lines = this.#unwritten.toString("latin1").split("\n").length - 1;
    // The report is the last of these lines, and is repeated with the next write.
    this.#lost += this.#reporting === 0 ? lines : lines - 1 + this.#reporting;
    this.#unwritten = Buffer.alloc(0);
  }
}

function lostLine(lines: number): string {
  const msg = "log lines dropped: the disk was full, or the reader too slow";
  return `${JSON.stringify({ level: "warn", time: new Date().toISOString(), lines, msg })}\n`;
}

const outputs = new Map<number, LogOutput>();

/**
 * Returns a writer for file descriptors. All loggers of the process share the output of each
 * descriptor.
 *
 * Using `process.stdout` makes a pipe non-blocking, so that a slow reader does not occupy a thread.
 */
export function logTo(
  descriptors: readonly number[] = [process.stdout.fd ?? 1],
): Pick<LogOutput, "write"> {
  const chosen = descriptors.map((descriptor) => outputs.get(descriptor) ?? openOutput(descriptor));
  return {
    write(line) {
      for (const output of chosen) output.write(line);
    },
  };
}

function openOutput(descriptor: number): LogOutput {
  const output = new LogOutput(descriptor);
  process.once("exit", () => output.flushSync());
  outputs.set(descriptor, output);
  return output;
}
