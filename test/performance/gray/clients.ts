import { fileURLToPath } from "node:url";
import { Subprocess } from "@holdfast/testkit";
import type { GoProgram } from "../load-process.ts";

/** `rate` is in requests/s for each of the four kinds of client: half puts, half gets. */
const LOAD = { rate: 40, keys: 200, valueBytes: 2048, deadlineMs: 3000, ttlSeconds: 10 } as const;
const SDK_CLIENTS = fileURLToPath(new URL("./sdk-clients.mjs", import.meta.url));
const READY = /^ready\n/;

/** A request or a watch event. An event fails if it does not arrive within the deadline. */
export interface Sample {
  /** The start, in ms since the epoch. */
  readonly at: number;
  readonly ms: number;
  readonly error?: string;
}

export interface GoRecording {
  readonly requests: readonly Sample[];
  readonly watches: readonly (readonly Sample[])[];
  readonly lostSessions: number;
}

/** `clientv3` by its endpoints, and the SDK unless the store is etcd. */
export interface Recording extends Record<"healthy" | "all" | "sick", GoRecording> {
  readonly sdk?: Record<"puts" | "gets" | "events", readonly Sample[]> & {
    readonly isLeaseLost: boolean;
  };
}

/** Runs all clients for as long as `during` takes. The SDK starts on the sick node. */
export async function recordClients(
  program: GoProgram,
  { endpoints, sick, withSdk }: { endpoints: readonly string[]; sick: string; withSdk: boolean },
  during: () => Promise<void>,
): Promise<Recording> {
  const groups = [
    { name: "healthy", endpoints: endpoints.filter((one) => one !== sick), sessions: 0 },
    { name: "all", endpoints, sessions: 12 },
    { name: "sick", endpoints: [sick], sessions: 3 },
  ];
  const go = [program.path, `-gray=${JSON.stringify({ ...LOAD, groups })}`];
  const sdk = [process.execPath, SDK_CLIENTS, JSON.stringify({ ...LOAD, endpoint: sick })];
  const clients = (withSdk ? [go, sdk] : [go]).map((command) => new Subprocess({ command }));
  try {
    await Promise.all(clients.map((client) => client.prints(READY)));
    await during();
  } finally {
    await Promise.all(clients.map((client) => client[Symbol.asyncDispose]()));
  }
  for (const { exited, name, stderr } of clients)
    if ((await exited) !== 0) throw new Error(`${name} failed\n${stderr}`);
  return Object.assign({}, ...clients.map(({ stdout }) => JSON.parse(stdout.replace(READY, ""))));
}

/** A failure counts as at least the deadline, so that failing fast does not lower a percentile. */
export function percentile(samples: readonly Sample[], share: number): number {
  const sorted = samples
    .map(({ ms, error }) => (error === undefined ? ms : Math.max(ms, LOAD.deadlineMs)))
    .sort((a, b) => a - b);
  return sorted[Math.ceil(share * sorted.length) - 1] ?? Number.NaN;
}

export function failures(samples: readonly Sample[]): readonly Sample[] {
  return samples.filter(({ error }) => error !== undefined);
}
