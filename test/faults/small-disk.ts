import { spawnSync } from "node:child_process";
import { mkdir, open, rm, stat, statfs } from "node:fs/promises";
import { join } from "node:path";
import { RESERVED_SPACE_BYTES } from "@holdfast/storage";
import { eventually } from "@holdfast/testkit";

const MIB = 1024 * 1024;
const FILLER = "filler";

/** A small file system for a node's directory. Tests fill it with a file of their own. */
export class SmallDisk implements AsyncDisposable {
  readonly path: string;
  #isMounted = true;

  private constructor(path: string) {
    this.path = path;
  }

  static async mount(path: string, bytes: number): Promise<SmallDisk> {
    await mkdir(path, { recursive: true });
    run("mount", "-t", "tmpfs", "-o", `size=${bytes}`, "holdfast-test", path);
    return new SmallDisk(path);
  }

  /**
   * Mounts ext4 from a file beside `path`. Unlike tmpfs, it does not count as memory of a cgroup.
   */
  static async mountImage(path: string, bytes: number): Promise<SmallDisk> {
    await mkdir(path, { recursive: true });
    run("mkfs.ext4", "-q", "-m", "0", `${path}.img`, `${bytes / MIB}M`);
    run("mount", "-o", "loop", `${path}.img`, path);
    return new SmallDisk(path);
  }

  /** Blocks all writes to an image until the result is disposed. */
  freeze(): Disposable {
    run("fsfreeze", "--freeze", this.path);
    return { [Symbol.dispose]: () => run("fsfreeze", "--unfreeze", this.path) };
  }

  async freeBytes(): Promise<number> {
    const { bavail, bsize } = await statfs(this.path);
    return bavail * bsize;
  }

  /** Whether the node has written all of its reserved space. */
  async hasBallast(): Promise<boolean> {
    const file = await stat(join(this.path, "ballast")).catch(() => undefined);
    return file?.size === RESERVED_SPACE_BYTES;
  }

  /**
   * Fills the disk until only `leaving` bytes are free. Can be called again after the node has
   * freed space.
   */
  async fill({ leaving }: { readonly leaving: number }): Promise<void> {
    await this.#take((await this.freeBytes()) - leaving);
  }

  /**
   * Keeps the disk full until the node has deleted its reserved space, which then stays free. One
   * `fill` may not suffice, because the node also deletes other files.
   */
  async fillUntilBallastIsDeleted({ within }: { readonly within: number }): Promise<void> {
    const isDeleted = async (): Promise<boolean> => {
      // In this order, `free` never includes the reserved space.
      const free = await this.freeBytes();
      if (!(await this.hasBallast())) return true;
      await this.#take(free);
      return false;
    };
    await eventually(isDeleted, { within, what: "the node deletes its reserved space" });
  }

  async #take(bytes: number): Promise<void> {
    const piece = new Uint8Array(MIB);
    const file = await open(join(this.path, FILLER), "a");
    try {
      for (let left = bytes; left > 0; left -= MIB) {
        await file.write(piece, 0, Math.min(MIB, left));
      }
    } catch (error) {
      // The node has used the rest in the meantime.
      if (!(error instanceof Error && "code" in error && error.code === "ENOSPC")) throw error;
    } finally {
      await file.close();
    }
  }

  /** Deletes the test's own file. */
  async free(): Promise<void> {
    await rm(join(this.path, FILLER), { force: true });
  }

  /** Unmounts the file system. No process may have a file open on it. */
  async [Symbol.asyncDispose](): Promise<void> {
    if (!this.#isMounted) return;
    this.#isMounted = false;
    run("umount", this.path);
  }
}

function run(command: string, ...args: readonly string[]): void {
  const { status, stderr } = spawnSync(command, args, { encoding: "utf8" });
  if (status !== 0) throw new Error(`${command} ${args.join(" ")}: ${stderr}`);
}
