import type { ScryptOptions } from "node:crypto";
import { once } from "node:events";
import { createRequire } from "node:module";
import { Worker } from "node:worker_threads";
import { Semaphore } from "@holdfast/base";

/** As text, so that the bundled command needs no further file. */
const CODE = `
const { parentPort } = require("node:worker_threads");
parentPort.on("message", ([path, name, args]) => parentPort.postMessage(require(path)[name](...args)));
`;

const jobs = new Semaphore(1);
let worker: Worker | undefined;

/**
 * Like Node's `scrypt`, but always in the same thread. The allocator of glibc keeps the 16 MiB of a
 * hash for each thread that has computed one, so wrong passwords would cost that much for each
 * thread of Node's pool.
 */
export function scryptInThread(
  ...args: [password: string, salt: Uint8Array, keyBytes: number, options: ScryptOptions]
): Promise<Buffer> {
  return inThread("node:crypto", "scryptSync", args);
}

/** Returns the bcrypt hash of a password, with the cost and salt of another hash. */
export function bcryptInThread(password: string, other: string): Promise<Buffer> {
  // scripts/build/bundle-command.mjs replaces this name by the path of its copy.
  const path = createRequire(import.meta.url).resolve("bcryptjs");
  return inThread(path, "hashSync", [password, other]);
}

function inThread(...job: [path: string, name: string, args: readonly unknown[]]): Promise<Buffer> {
  return jobs.run(async () => {
    worker ??= new Worker(CODE, { eval: true, execArgv: [] });
    worker.ref();
    worker.postMessage(job);
    try {
      const [key] = await once(worker, "message");
      worker.unref();
      return Buffer.from(key);
    } catch (error) {
      // An error ends the thread.
      worker = undefined;
      throw error;
    }
  });
}
