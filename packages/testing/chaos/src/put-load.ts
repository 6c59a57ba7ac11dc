import { connect, RequestError } from "@holdfast/client";
import { percentile } from "./percentiles.ts";

export interface PutLoadOptions {
  readonly endpoints: readonly string[];
  readonly timeoutMs: number;
  readonly seconds: number;
  /** The number of writes that wait for their response at any time. */
  readonly inFlight: number;
  readonly valueBytes: number;
  /** The prefix of the written keys. */
  readonly prefix: string;
}

/** The number of keys that the load writes again and again. */
const KEYS = 10_000;

/**
 * `holdfast cluster bench put`: writes as fast as one SDK client can, and prints rate and latency.
 *
 * Returns whether a write succeeded.
 */
export async function putLoadCommand(options: PutLoadOptions): Promise<boolean> {
  const { endpoints, timeoutMs, seconds, inFlight, valueBytes, prefix } = options;
  await using client = await connect(endpoints, { timeoutMs, callTimeoutMs: timeoutMs });
  const value = "x".repeat(valueBytes);
  const times: number[] = [];
  let [rejected, next] = [0, 0];
  const startedAt = performance.now();
  const endsAt = startedAt + seconds * 1000;
  const write = async (): Promise<void> => {
    while (performance.now() < endsAt) {
      const since = performance.now();
      next += 1;
      try {
        await client.put(`${prefix}${next % KEYS}`, value);
        times.push(performance.now() - since);
      } catch (error) {
        if (!(error instanceof RequestError)) throw error;
        rejected += 1;
      }
    }
  };
  await Promise.all(Array.from({ length: inFlight }, write));
  const took = (performance.now() - startedAt) / 1000;
  const rate = Math.round(times.length / took).toLocaleString("en");
  const latency =
    times.length === 0
      ? ""
      : `, p50 ${percentile(times, 50).toFixed(1)} ms, p99 ${percentile(times, 99).toFixed(1)} ms`;
  process.stdout.write(`${rate} writes per second${latency}; ${rejected} rejected\n`);
  return times.length > 0;
}
