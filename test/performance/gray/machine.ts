import { type ChildProcess, execFile, spawn } from "node:child_process";
import { randomUUID } from "node:crypto";
import { once } from "node:events";
import { existsSync } from "node:fs";
import { mkdir, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { promisify } from "node:util";
import { SmallDisk } from "../../faults/small-disk.ts";

const CGROUPS = "/sys/fs/cgroup";
const IS_V2 = existsSync(join(CGROUPS, "cgroup.controllers"));
const CPU_PERIOD_US = 100_000;
/** The image is sparse. */
const DISK_BYTES = 16 * 1024 ** 3;
const run = promisify(execFile);

/**
 * Runs when its input closes, so also after `kill -9` of the benchmark. It thaws first, because a
 * process that waits for a frozen disk cannot be killed.
 */
const CLEAN_UP = `
read -r _
mountpoint -q "$0" && fsfreeze --unfreeze "$0"
for group; do
  for _ in $(seq 300); do
    [ -d "$group" ] && ! rmdir "$group" || break
    xargs -r kill -9 <"$group/cgroup.procs"
    sleep 0.1
  done
done
umount --lazy "$0"
rm -f "$0.img"
rmdir "$0"`;

/** The disk and the CPU of one node: a loop image, and cgroups of version 1 or 2. Needs root. */
export class Machine implements AsyncDisposable {
  readonly #data: string;
  readonly #cpu: string;
  readonly #io: string;
  readonly #cleaner: ChildProcess;

  /** @param data The mount point of the disk. */
  constructor(data: string) {
    const name = `holdfast-${randomUUID()}`;
    this.#data = data;
    this.#cpu = join(CGROUPS, IS_V2 ? "" : "cpu", name);
    this.#io = join(CGROUPS, IS_V2 ? "" : "blkio", name);
    this.#cleaner = spawn("sh", ["-c", CLEAN_UP, data, this.#cpu, this.#io], {
      detached: true,
      stdio: ["pipe", "ignore", "ignore"],
    });
  }

  /** Resolves with a command prefix that runs the command on this machine. */
  async create(): Promise<readonly string[]> {
    if (IS_V2) await writeFile(join(CGROUPS, "cgroup.subtree_control"), "+cpu +io");
    await SmallDisk.mountImage(this.#data, DISK_BYTES);
    const groups = [this.#cpu, this.#io];
    for (const group of groups) await mkdir(group, { recursive: true });
    return groups.flatMap((group) => [
      "sh",
      "-c",
      'echo $$ >"$0/cgroup.procs" && exec "$@"',
      group,
    ]);
  }

  /** @param share Of one CPU. `undefined` removes the limit. */
  async limitCpu(share: number | undefined): Promise<void> {
    const [file, none] = IS_V2 ? ["cpu.max", "max"] : ["cpu.cfs_quota_us", "-1"];
    const quota = share === undefined ? none : String(Math.round(share * CPU_PERIOD_US));
    await writeFile(join(this.#cpu, file), quota);
  }

  /** @param iops `undefined` removes the limit. */
  async limitWrites(iops: number | undefined): Promise<void> {
    const device = (await run("mountpoint", ["--fs-devno", this.#data])).stdout.trim();
    if (IS_V2) await writeFile(join(this.#io, "io.max"), `${device} wiops=${iops ?? "max"}`);
    else
      await writeFile(join(this.#io, "blkio.throttle.write_iops_device"), `${device} ${iops ?? 0}`);
  }

  async freezeDisk(): Promise<void> {
    // Without the mount, fsfreeze would freeze the host's file system.
    await run("mountpoint", [this.#data]);
    await run("fsfreeze", ["--freeze", this.#data]);
  }

  async thawDisk(): Promise<void> {
    await run("fsfreeze", ["--unfreeze", this.#data]);
  }

  /** Kills the machine's processes, and deletes its disk. */
  async [Symbol.asyncDispose](): Promise<void> {
    this.#cleaner.stdin?.end();
    await once(this.#cleaner, "exit");
  }
}
