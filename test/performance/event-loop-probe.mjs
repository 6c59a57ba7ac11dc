// Preloaded into nodes under load. Measures how late their timers are. The time in which a node
// waits for a processor core does not count, because other processes cause it. SIGUSR2 logs the
// 99th percentile and begins a new measurement.
import { existsSync, readFileSync } from "node:fs";

const INTERVAL_MS = 10;
/** Linux only. The second number is how long the main thread has waited for a core, in ns. */
const SCHEDULER = "/proc/self/schedstat";

let delays = [];
let maxMs = 0;
let last = performance.now();
let waited = waitedMs();

function waitedMs() {
  return existsSync(SCHEDULER) ? Number(readFileSync(SCHEDULER, "utf8").split(" ")[1]) / 1e6 : 0;
}

setInterval(() => {
  const [now, waitedNow] = [performance.now(), waitedMs()];
  delays.push(now - last - INTERVAL_MS - (waitedNow - waited));
  maxMs = Math.max(maxMs, now - last - INTERVAL_MS);
  [last, waited] = [now, waitedNow];
}, INTERVAL_MS).unref();

process.on("SIGUSR2", () => {
  const sorted = delays.sort((a, b) => a - b);
  const p99Ms = sorted[Math.floor(sorted.length * 0.99)] ?? 0;
  delays = [];
  const line = { level: "info", msg: "event-loop delay", p99Ms, maxMs, timers: sorted.length };
  maxMs = 0;
  process.stdout.write(`${JSON.stringify(line)}\n`);
});
