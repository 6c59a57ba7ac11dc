import type { ScryptOptions } from "node:crypto";
import { once } from "node:events";
import { Worker } from "node:worker_threads";
import { Semaphore } from "@holdfast/base";

/** As text, so that the bundled command needs no further file. */
const CODE = `
const { parentPort } = require("node:worker_threads");
const { scryptSync } = require("node:crypto");
parentPort.on("message", (job) => parentPort.postMessage(scryptSync(...job)));
`;

const jobs = new Semaphore(1);
let worker: Worker | undefined;

/**
 * Like Node's `scrypt`, but always in the same thread. The allocator of glibc keeps the 16 MiB of a hash for each thread that has
 * computed one, so wrong passwords would cost that much for each thread of Node's pool.
 */
export function scryptInThread(
  ...job: [password: string, salt: Uint8Array, keyBytes: number, options: ScryptOptions]
): Promise<Buffer> {
  return jobs.run(async () => {
    worker ??= new Worker(CODE, { eval: true, execArgv: [] });
    worker.ref();
    worker.postMessage(job);
    try {
      const [key] = await once(worker, "message");
      worker.unref();
      return Buffer.from(key);
    } catch (failure) {
      // An error ends the thread.
      worker = undefined;
      throw failure;
    }
  });
}
