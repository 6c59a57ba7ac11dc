import { rename, writeFile } from "node:fs/promises";
import type { NodeHost } from "@holdfast/testkit";

/** The path on Debian. */
const LIBRARY = "/usr/lib/*/faketime/libfaketime.so.1";
const SETTINGS = [
  // Only the wall clock is changed. No system allows setting the monotonic clock.
  "FAKETIME_DONT_FAKE_MONOTONIC=1",
  "FAKETIME_NO_CACHE=1",
  "NO_FAKE_STAT=1",
].join(" ");

/** A wrong wall clock for processes, which can be changed while they run. It uses `libfaketime`. */
export class ShiftedClock {
  readonly #path: string;

  private constructor(path: string) {
    this.#path = path;
  }

  /** Creates a correct clock. Its file is at `path`. */
  static async at(path: string): Promise<ShiftedClock> {
    const clock = new ShiftedClock(path);
    await clock.shift(0);
    return clock;
  }

  /** Sets the difference from the correct time. Processes see the jump immediately. */
  async shift(seconds: number): Promise<void> {
    // Atomic, because processes read the file each time.
    await writeFile(`${this.#path}.next`, `${seconds < 0 ? "" : "+"}${seconds}\n`);
    await rename(`${this.#path}.next`, this.#path);
  }

  /**
   * The same host with this clock, and with its own shared memory, because killed processes leave
   * some behind.
   */
  on({ ip, enter }: NodeHost): NodeHost {
    const preload = `LD_PRELOAD=$(echo ${LIBRARY})`;
    const file = `FAKETIME_TIMESTAMP_FILE='${this.#path}'`;
    const command = `mount -t tmpfs tmpfs /dev/shm && exec env ${preload} ${file} ${SETTINGS} "$@"`;
    return { ip, enter: [...enter, "unshare", "--mount", "sh", "-c", command, "sh"] };
  }
}
