// Preloaded into the test processes if STALLS is set. It blocks them at random, as a busy machine
// would, mostly right after they have started or signalled another process. A test that then fails
// depends on being faster than that process.
import { ChildProcess } from "node:child_process";

const STALL_MS_MAX = 150;
const INTERVAL_MS = 1_500;
const cell = new Int32Array(new SharedArrayBuffer(4));

function stall() {
  Atomics.wait(cell, 0, 0, Math.random() * STALL_MS_MAX);
}

for (const name of ["spawn", "kill"]) {
  const original = ChildProcess.prototype[name];
  ChildProcess.prototype[name] = function (...args) {
    const result = original.apply(this, args);
    // Before or after the caller has written the input of the process, or not at all.
    const choice = Math.random();
    if (choice < 0.25) stall();
    else if (choice < 0.5) queueMicrotask(stall);
    return result;
  };
}
setInterval(stall, INTERVAL_MS).unref();
