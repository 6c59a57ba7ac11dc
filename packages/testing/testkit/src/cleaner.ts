import { type ChildProcess, spawn } from "node:child_process";
import type { Socket } from "node:net";
import { PLATFORM } from "@holdfast/base/node";

/**
 * Each line of the input replaces the list of processes. A dying process may still create a file,
 * so `rm` gets two attempts.
 */
const SCRIPT = `
while read -r line; do pids=$line; done
[ -z "$pids" ] || kill -9 $pids
[ -z "$1" ] || rm -rf -- "$1" || { sleep 1; rm -rf -- "$1"; }`;

/**
 * A shell that kills processes and deletes a directory when this process exits for any reason: the
 * system then closes the shell's input. The processes cannot do this themselves, because they may
 * be paused. Windows needs no shell: it kills child processes itself, but leaves the
 * directory.
 */
export class Cleaner {
  readonly #directory: string;
  readonly #pids = new Set<number>();
  #shell: ChildProcess | undefined;
  #closed: Promise<unknown> | undefined;

  constructor(directory = "") {
    this.#directory = directory;
  }

  /** Starts the shell unless it is running. */
  start(): void {
    if (this.#shell !== undefined || !PLATFORM.isPosix) return;
    // In its own process group, it survives a signal to the group of the test.
    const shell = spawn("/bin/sh", ["-c", SCRIPT, "holdfast-cleaner", this.#directory], {
      detached: true,
      stdio: ["pipe", "ignore", "ignore"],
      env: { PATH: process.env["PATH"] },
    });
    // Without a shell, a cluster still cleans up when it stops and when this process exits.
    this.#closed = new Promise((resolve) => shell.on("exit", resolve).on("error", resolve));
    // Bun's pipe has no `unref`, and needs none.
    (shell.stdin.on("error", () => undefined) as Partial<Socket>).unref?.();
    shell.unref();
    this.#shell = shell;
  }

  add(pid: number): void {
    this.start();
    this.#pids.add(pid);
    this.#sendPids();
  }

  /** Call this when the process has exited, because the system may reuse its pid. */
  delete(pid: number): void {
    this.#pids.delete(pid);
    this.#sendPids();
  }

  /** Cleans up now, and waits for the shell to exit. */
  async close(): Promise<void> {
    this.#shell?.ref();
    this.#shell?.stdin?.end();
    this.#shell = undefined;
    await this.#closed;
  }

  #sendPids(): void {
    this.#shell?.stdin?.write(`${[...this.#pids].join(" ")}\n`);
  }
}
