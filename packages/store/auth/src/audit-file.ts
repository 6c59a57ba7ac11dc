import { type FileHandle, open, stat } from "node:fs/promises";
import { type Logger, messageOf } from "@holdfast/base";
import { ConfigError } from "@holdfast/config";
import { spaceLimitOf } from "@holdfast/storage";

/** Lines that wait for the disk, in characters. */
const WAITING_MAX = 16 * 1024 * 1024;
/** Lines gather for this time before the node writes them, in ms. */
const WRITE_DELAY_MS = 100;

/**
 * The file of the audit log. It writes in the background, and discards lines while too many wait
 * for the disk.
 *
 * pino could do the same, but its writer may close a file of the store
 * (test/upstream/sonic-boom-closes-a-file-twice.sh), and copes badly with a full disk.
 */
export class AuditFile {
  readonly #path: string;
  readonly #logger: Logger;
  readonly #describeLost: (lines: number) => string;
  #file: FileHandle | undefined;
  #waiting = "";
  /** What remains of the last write. */
  #unwritten: Buffer = Buffer.alloc(0);
  #lost = 0;
  #reported = 0;
  #hasFailed = false;
  #isClosed = false;
  #writing: Promise<void> | undefined;
  #writeNow: () => void = () => undefined;

  /** `describeLost` returns a line that says how many lines are missing. */
  constructor(path: string, logger: Logger, describeLost: (lines: number) => string) {
    this.#path = path;
    this.#logger = logger;
    this.#describeLost = describeLost;
  }

  /**
   * Opens the file. The node starts nevertheless if the disk is full.
   *
   * @throws ConfigError
   */
  async open(): Promise<void> {
    try {
      await this.#current();
    } catch (error) {
      if (spaceLimitOf(error) !== undefined) return;
      const expected = "a file writable by the node";
      const problem = { path: "audit.file", line: undefined, expected, found: messageOf(error) };
      throw new ConfigError("cluster file", [problem]);
    }
  }

  /** The number of lines that were discarded. */
  get lost(): number {
    return this.#lost;
  }

  /** Whether the last write has failed. */
  get isFailing(): boolean {
    return this.#hasFailed;
  }

  add(line: string): void {
    const characters = this.#waiting.length + this.#unwritten.length + line.length;
    if (characters > WAITING_MAX) this.#lost++;
    else this.#waiting += line;
    this.#writing ??= this.#writeSoon();
  }

  /** Tries once to write the waiting lines, then closes the file. */
  async close(): Promise<void> {
    this.#isClosed = true;
    this.#writeNow();
    await this.#writing;
    if (!this.#isDone) await this.#write();
    await this.#file?.close();
  }

  async #writeSoon(): Promise<void> {
    await new Promise<void>((resolve) => {
      const timer = setTimeout(resolve, WRITE_DELAY_MS);
      this.#writeNow = () => {
        clearTimeout(timer);
        resolve();
      };
    });
    await this.#write();
    this.#writing = this.#isDone || this.#isClosed ? undefined : this.#writeSoon();
  }

  get #isDone(): boolean {
    return this.#waiting === "" && this.#unwritten.length === 0 && this.#lost === this.#reported;
  }

  async #write(): Promise<void> {
    try {
      const file = await this.#current();
      if (this.#unwritten.length === 0) this.#unwritten = this.#takeWaiting();
      while (this.#unwritten.length > 0) {
        const { bytesWritten } = await file.write(this.#unwritten);
        this.#unwritten = this.#unwritten.subarray(bytesWritten);
      }
      if (this.#hasFailed) this.#logger.info({ path: this.#path }, "audit log writable again");
      this.#hasFailed = false;
    } catch (error) {
      if (this.#hasFailed) return;
      this.#hasFailed = true;
      const why = messageOf(error);
      this.#logger.error({ path: this.#path, why }, "failed to write the audit log");
    }
  }

  #takeWaiting(): Buffer {
    const lost = this.#lost - this.#reported;
    const lines = lost === 0 ? this.#waiting : this.#waiting + this.#describeLost(lost);
    this.#waiting = "";
    this.#reported = this.#lost;
    return Buffer.from(lines);
  }

  /**
   * Returns the file at the path. Opens it again if it was moved or deleted, for example by
   * logrotate.
   */
  async #current(): Promise<FileHandle> {
    if (this.#file !== undefined) {
      const [own, found] = await Promise.all([
        this.#file.stat(),
        stat(this.#path).catch(() => undefined),
      ]);
      if (own.ino === found?.ino && own.dev === found.dev) return this.#file;
    }
    const next = await open(this.#path, "a", 0o600);
    await this.#file?.close();
    this.#file = next;
    return next;
  }
}
