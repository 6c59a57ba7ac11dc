import { randomUUID } from "node:crypto";
import { existsSync, mkdirSync, readFileSync, rmdirSync, writeFileSync } from "node:fs";
import { join } from "node:path";

const ROOT = "/sys/fs/cgroup";

/**
 * A cgroup with a memory limit and without swap, like that of a container. Needs Linux and root.
 */
export class MemoryGroup implements Disposable {
  readonly #path: string;

  static get isAvailable(): boolean {
    try {
      using _ = new MemoryGroup(2 ** 30);
      return true;
    } catch {
      return false;
    }
  }

  constructor(bytes: number) {
    const own = /^\d+:memory:(.*)$/m.exec(readFileSync("/proc/self/cgroup", "utf8"))?.[1];
    // In version 2, only the root may have both processes and children with limits.
    const [parent, limit, swap, swapBytes] =
      own === undefined
        ? [ROOT, "memory.max", "memory.swap.max", 0]
        : [
            join(ROOT, "memory", own),
            "memory.limit_in_bytes",
            "memory.memsw.limit_in_bytes",
            bytes,
          ];
    this.#path = join(parent, `holdfast-${randomUUID()}`);
    mkdirSync(this.#path);
    try {
      writeFileSync(join(this.#path, limit), String(bytes), { flag: "r+" });
      if (existsSync(join(this.#path, swap)))
        writeFileSync(join(this.#path, swap), String(swapBytes));
    } catch (error) {
      rmdirSync(this.#path);
      throw error;
    }
  }

  /** The words before a command that let it run in this group. */
  get prefix(): readonly string[] {
    return ["sh", "-c", 'echo $$ >"$0" && exec "$@"', join(this.#path, "cgroup.procs")];
  }

  /** Its processes must have ended. */
  [Symbol.dispose](): void {
    rmdirSync(this.#path);
  }
}
