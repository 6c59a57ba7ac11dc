import { type ChildProcess, spawn } from "node:child_process";
import type { Socket } from "node:net";

/**
 * Each line of the input replaces the list of processes. A dying process may still create a file,
 * so `rm` gets two attempts.
 */
const SCRIPT = `
while read -r line; do pids=$line; done
[ -z "$pids" ] || kill -9 $pids
[ -z "$1" ] || rm -rf -- "$1" || { sleep 1; rm -rf -- "$1"; }`;

/**
 * A shell that kills a cluster's processes and deletes its directory when this process ends,
 * however it ends: the system then closes the shell's input. The nodes cannot do this themselves,
 * because they may be paused.
 */
export class Cleaner {
  readonly #shell: ChildProcess;
  readonly #closed: Promise<unknown>;

  constructor(directory = "") {
    // In its own process group, it survives a signal to the group of the test.
    this.#shell = spawn("/bin/sh", ["-c", SCRIPT, "holdfast-cleaner", directory], {
      detached: true,
      stdio: ["pipe", "ignore", "ignore"],
      env: { PATH: process.env["PATH"] },
    });
    // Without a shell, a cluster still cleans up when it stops and when this process exits.
    this.#closed = new Promise((resolve) => this.#shell.on("exit", resolve).on("error", resolve));
    (this.#shell.stdin as Socket).on("error", () => undefined).unref();
    this.#shell.unref();
  }

  setProcesses(pids: readonly number[]): void {
    this.#shell.stdin?.write(`${pids.join(" ")}\n`);
  }

  /** Cleans up now, and waits for the end of the shell. */
  async close(): Promise<void> {
    this.#shell.ref();
    this.#shell.stdin?.end();
    await this.#closed;
  }
}
