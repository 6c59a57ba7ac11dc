import { execFileSync } from "node:child_process";
import { mkdirSync, statSync, truncateSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { type NodeProcess, type TemporaryDirectory, temporaryDirectory } from "@holdfast/testkit";

/** The image is sparse. */
const IMAGE_BYTES = 4 * 1024 ** 3;

/**
 * A file system on a loop device. A power cut discards its page cache and its uncommitted journal.
 * It does not model a drive's volatile cache or torn sectors, as `CrashDisk` does.
 */
export class PowerCutDisk implements AsyncDisposable {
  readonly path: string;
  readonly #image: string;
  readonly #parent: TemporaryDirectory;

  private constructor(parent: TemporaryDirectory) {
    this.#parent = parent;
    this.#image = join(parent.path, "image");
    this.path = join(parent.path, "mounted");
  }

  static async create(fileSystem: string): Promise<PowerCutDisk> {
    const disk = new PowerCutDisk(await temporaryDirectory());
    mkdirSync(disk.path);
    writeFileSync(disk.#image, "");
    truncateSync(disk.#image, IMAGE_BYTES);
    execFileSync(`mkfs.${fileSystem}`, ["-q", disk.#image]);
    disk.#mount();
    return disk;
  }

  /** Persists file names without file contents, as any other process's fsync may do. */
  commitJournal(): void {
    writeFileSync(join(this.path, "unrelated"), "x", { flag: "a", flush: true });
  }

  /** Cuts power to the disk and to the processes that use it, then mounts it again. */
  async cut(processes: readonly Pick<NodeProcess, "signal" | "kill">[] = []): Promise<void> {
    // The ioctl would otherwise shut down the host's file system.
    if (!this.#isMounted) throw new Error(`${this.path} is not mounted`);
    // A machine without power cannot react to I/O errors.
    for (const one of processes) one.signal("SIGSTOP");
    // FS_IOC_SHUTDOWN without a log flush, which ext4 also implements.
    execFileSync("xfs_io", ["-x", "-c", "shutdown", this.path]);
    await Promise.all(processes.map((one) => one.kill()));
    execFileSync("umount", [this.path]);
    this.#mount();
  }

  async [Symbol.asyncDispose](): Promise<void> {
    if (this.#isMounted) execFileSync("umount", ["--lazy", this.path]);
    await this.#parent[Symbol.asyncDispose]();
  }

  get #isMounted(): boolean {
    return statSync(this.path).dev !== statSync(this.#parent.path).dev;
  }

  #mount(): void {
    execFileSync("mount", ["-o", "loop", this.#image, this.path]);
  }
}
