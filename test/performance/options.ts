import { parseArgs } from "node:util";

/** The options of all benchmarks. `value` says what an option takes; `N` is a positive number. */
export const OPTIONS = {
  vs: { type: "string", value: "etcd|DIR", help: "the baseline: etcd, or another built checkout" },
  only: {
    type: "string",
    multiple: true,
    value: "NAME",
    help: "only this row, such as go:put:256",
  },
  store: {
    type: "string",
    multiple: true,
    value: "NAME",
    help: "only this store: holdfast, etcd, or a release such as 0.3.0",
  },
  rounds: { type: "string", value: "N", help: "number of rounds" },
  seconds: { type: "string", value: "N", help: "duration of each measurement" },
  keys: { type: "string", value: "N", help: "the number of keys; other data sets scale with it" },
  megabytes: { type: "string", value: "N", help: "the size of all values (default 10000)" },
  large: { type: "boolean", help: "millions of keys instead of the other rows; needs 20 GB" },
  tls: {
    type: "boolean",
    help: "client TLS; the cases store and large use mutual TLS for clients and peers",
  },
  cold: { type: "boolean", help: "no warm-up" },
  rtt: { type: "string", value: "MS,MS", help: "round-trip time between members, or one per pair" },
  jitter: { type: "string", value: "N", help: "with --rtt: up to N ms more in each direction" },
  mbits: { type: "string", value: "N", help: "with --rtt: link bandwidth, in Mbit/s" },
  nodes: { type: "string", value: "N", help: "the number of members (default 3)" },
  memory: { type: "string", value: "N", help: "run each member in a cgroup of N MiB; needs root" },
  times: {
    type: "string",
    value: "N",
    help: "the load, as a multiple of the capacity (default 5)",
  },
  clients: { type: "string", value: "N", help: "the number of clients (default 200)" },
  node: {
    type: "string",
    value: "FILE",
    help: "the Node.js binary that runs the measured program",
  },
  seed: { type: "string", value: "N", help: "replay an earlier run's random choices" },
  "without-etcd": { type: "boolean", help: "measure only the two checkouts" },
  "without-auth": { type: "boolean", help: "leave authentication off" },
  help: { type: "boolean", help: "print this help" },
} as const;

export type BenchFlags = ReturnType<typeof parse>["values"];

/** The command line is wrong. The message says what to change. */
export class UsageError extends Error {}

export function parse(args: readonly string[]) {
  try {
    return parseArgs({ args: [...args], options: OPTIONS, allowPositionals: true });
  } catch (error) {
    throw new UsageError((error as Error).message);
  }
}

/** @throws UsageError if the value of a numeric option is no positive number. */
export function checkNumbers(given: BenchFlags): void {
  for (const [name, text] of Object.entries(given)) {
    const option = OPTIONS[name as keyof BenchFlags];
    if (!("value" in option) || !["N", "MS,MS"].includes(option.value)) continue;
    const pattern = name === "seconds" ? /^\d*\.?\d+$/ : /^\d+$/;
    const numbers = name === "rtt" ? String(text).split(",") : [String(text)];
    if (!numbers.every((one) => pattern.test(one) && Number(one) > 0))
      throw new UsageError(`--${name} takes a positive number, not "${text}"`);
  }
}
