import type { Cancel, Clock } from "@holdfast/base";
import type { DiskFault } from "@holdfast/config";
import { DiskFullError, explainIfUnusable, type Files, type StoreFile } from "@holdfast/storage";

/** Injects disk faults into the writes of a node. Reads have no faults. */
export class DiskFaults {
  readonly #clock: Clock;
  #fault: DiskFault = {};
  readonly #waiting = new Set<() => void>();

  constructor(clock: Clock) {
    this.#clock = clock;
  }

  /** Replaces the fault. Waiting writes continue under the new one. */
  set(fault: DiskFault): void {
    this.#fault = fault;
    for (const resume of this.#waiting) resume();
  }

  /**
   * Call this before a write that needs further disk space.
   *
   * @throws the error of the system for a full or failing disk
   */
  async beforeGrowth(): Promise<void> {
    await this.#beforeWrite();
    if (this.#fault.full) throw systemError("ENOSPC", "no space left on device");
  }

  /** Returns the same files with the faults. */
  wrap(files: Files): Files {
    const grow = (path: string) => this.#explained(path, this.beforeGrowth());
    return {
      durability: files.durability,
      list: (directory) => files.list(directory),
      rename: (from, to) => files.rename(from, to),
      unlink: (path) => files.unlink(path),
      removeDirectory: (directory) => files.removeDirectory(directory),
      syncDirectory: (directory) => files.syncDirectory(directory),
      makeDirectory: async (directory) => {
        await grow(directory);
        await files.makeDirectory(directory);
      },
      open: async (path, options) => {
        if (options.create) await grow(path);
        return this.#wrapFile(await files.open(path, options));
      },
      freeBytes: async () => (this.#fault.full ? 0 : files.freeBytes()),
    };
  }

  #wrapFile(file: StoreFile): StoreFile {
    const write = () => this.#explained(file.name, this.#beforeWrite());
    return {
      name: file.name,
      size: () => file.size(),
      readAt: (offset, length) => file.readAt(offset, length),
      readAtSync: (offset, length, scratch) => file.readAtSync(offset, length, scratch),
      writeAt: async (offset, bytes) => {
        await write();
        // A full disk still accepts writes to space that the file has.
        if (this.#fault.full && offset + bytes.length > (await file.size())) {
          await this.#explained(file.name, this.beforeGrowth());
        }
        await file.writeAt(offset, bytes);
      },
      truncate: async (size) => {
        await write();
        await file.truncate(size);
      },
      sync: async () => {
        await write();
        await file.sync();
      },
      close: () => file.close(),
    };
  }

  async #beforeWrite(): Promise<void> {
    const { delayMs } = this.#fault;
    if (delayMs !== undefined) await this.#pause(delayMs);
    while (this.#fault.stalled) await this.#pause();
    if (this.#fault.failing) throw systemError("EIO", "i/o error");
  }

  /** Resolves after the time, if it is given, or when the fault changes. */
  #pause(ms?: number): Promise<void> {
    return new Promise((resolve) => {
      let cancel: Cancel = () => undefined;
      const resume = (): void => {
        cancel();
        this.#waiting.delete(resume);
        resolve();
      };
      this.#waiting.add(resume);
      if (ms !== undefined) cancel = this.#clock.timer(ms, resume);
    });
  }

  /** Converts errors like {@link Files} of the system. */
  #explained(path: string, work: Promise<void>): Promise<void> {
    return work.catch((cause: unknown) => {
      throw this.#fault.full ? new DiskFullError(path, { cause }) : explainIfUnusable(cause, path);
    });
  }
}

function systemError(code: string, text: string): Error {
  return Object.assign(new Error(`${code}: ${text}, write (injected fault)`), { code });
}
