// Preloaded into a node. Measures the CPU time of the main thread between two runs of a timer,
// which is at least that of the longest event-loop iteration. SIGUSR2 logs the maximum and begins a
// new measurement.
import { readFileSync } from "node:fs";
import { isMainThread } from "node:worker_threads";

let longestMs = 0;
let lastMs = 0;

function measure() {
  // Makes Linux update the time.
  process.cpuUsage();
  const nowMs = Number.parseInt(readFileSync("/proc/thread-self/schedstat", "latin1"), 10) / 1e6;
  longestMs = Math.max(longestMs, nowMs - lastMs);
  lastMs = nowMs;
}

if (isMainThread) {
  setInterval(measure, 1).unref();
  process.on("SIGUSR2", () => {
    measure();
    process.stdout.write(`${JSON.stringify({ level: "info", msg: "CPU time", longestMs })}\n`);
    longestMs = 0;
  });
}
