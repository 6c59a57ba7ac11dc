import type { Row } from "./report.ts";

/** The figures of one run, or of some part of it. */
export interface Figures {
  /** Requests per second; for watches, delivered events per second; for lists, keys per second. */
  readonly answered?: number;
  readonly p50Ms?: number;
  readonly p99Ms?: number;
  /** The CPU time of all nodes in each second. */
  readonly cpuMs?: number;
  /** The resident memory of a node, on average. */
  readonly residentMiB?: number;
  readonly failed: number;
}

/** The figures of one case, which were measured together. */
export interface Pair {
  /** Those of etcd, unless the title of the case names another baseline. */
  readonly baseline: Figures;
  /** Those of Holdfast. */
  readonly candidate: Figures;
}

/** The keys that a new cluster gets first: objects like those of Kubernetes, or small keys. */
export interface Fill {
  readonly kind: "objects" | "fill";
  /** A multiple of 10. */
  readonly keys: number;
}

export interface Case {
  readonly title: string;
  /** For `--only`, if the load does not identify the case. */
  readonly name?: string;
  /** The cases with the same fill share their clusters. */
  readonly fill?: Fill;
  /** For the load program: the kind of request, and how many are in flight. */
  readonly load: string;
  /** Whether Holdfast gets this load from its SDK instead of etcd's client. */
  readonly usesSdk?: true;
  /** What is compared. A higher rate is better, and less of everything else. */
  readonly figure: Exclude<keyof Figures, "failed">;
  /** The worst accepted ratio of Holdfast's figure to etcd's. */
  readonly target?: number;
}

export const FAILOVER: Case = {
  title: "failover after `kill -9` of the leader: median ms",
  load: "failover",
  figure: "p50Ms",
  target: 0.1,
};

export const EXPIRY: Case = {
  title: "10,000 leases expire in one second: ms to delete all keys",
  load: "expire:10000",
  figure: "p50Ms",
  target: 0.25,
};

export const IDLE: Case = {
  title: "idle cluster: CPU ms/s",
  load: "idle",
  figure: "cpuMs",
  target: 1.5,
};

const OBJECTS: Fill = { kind: "objects", keys: 100_000 };
const FEWER_OBJECTS: Fill = { kind: "objects", keys: 30_000 };
const SMALL_KEYS: Fill = { kind: "fill", keys: 10_000 };

/** What programs do besides single puts and gets. */
const PATTERNS: readonly Case[] = [
  {
    title: "paged list of 100,000 objects: keys/s",
    load: "list:1",
    fill: OBJECTS,
    figure: "answered",
    target: 2,
  },
  {
    title: "RSS per node after that list: MiB",
    name: "list-memory",
    load: "list:1",
    fill: OBJECTS,
    figure: "residentMiB",
    target: 1,
  },
  {
    title: "count of 100,000 objects: calls/s",
    load: "count:1",
    fill: OBJECTS,
    figure: "answered",
    target: 10,
  },
  {
    title: "updates/s (get, put if unchanged), 64 in flight",
    load: "update:64",
    fill: OBJECTS,
    figure: "answered",
    target: 1.2,
  },
  {
    title: "keys-only paged list of 30,000 objects: keys/s",
    load: "keylist:1",
    fill: FEWER_OBJECTS,
    figure: "answered",
    target: 1.5,
  },
  {
    title: "1,000 puts/s during lists of 6,000 objects: p99 ms",
    load: "beside:1000/s",
    fill: FEWER_OBJECTS,
    figure: "p99Ms",
    target: 1,
  },
  {
    title: "10-key prefix reads/s, 64 in flight",
    load: "prefix:64",
    fill: SMALL_KEYS,
    figure: "answered",
    target: 1.2,
  },
  {
    title: "queue rounds/s (put 20, get the first, delete all)",
    load: "queue:1",
    fill: SMALL_KEYS,
    figure: "answered",
    target: 1,
  },
  {
    title: "lock handovers/s among 16 sessions",
    load: "mutex:16",
    fill: SMALL_KEYS,
    figure: "answered",
    target: 1,
  },
  {
    title: "1 MB puts/s, 4 in flight",
    load: "large:4",
    fill: SMALL_KEYS,
    figure: "answered",
    target: 0.9,
  },
];

export const CASES: readonly Case[] = [
  { title: "put, 1 in flight: median ms", load: "put:1", figure: "p50Ms", target: 1.2 },
  { title: "puts/s, 32 in flight", load: "put:32", figure: "answered", target: 1 },
  { title: "puts/s, 256 in flight", load: "put:256", figure: "answered", target: 1.3 },
  { title: "puts/s, 1024 in flight", load: "put:1024", figure: "answered", target: 1.3 },
  {
    title: "puts/s, 1024 in flight, Holdfast's SDK",
    load: "put:1024",
    usesSdk: true,
    figure: "answered",
    target: 4,
  },
  { title: "linearizable get, 1 in flight: median ms", load: "get:1", figure: "p50Ms" },
  {
    title: "linearizable gets/s, 128 in flight",
    load: "get:128",
    figure: "answered",
    target: 1.5,
  },
  { title: "linearizable gets/s, 1024 in flight", load: "get:1024", figure: "answered" },
  {
    title: "linearizable gets/s, 1024 in flight, Holdfast's SDK",
    load: "get:1024",
    usesSdk: true,
    figure: "answered",
    target: 10,
  },
  {
    title: "serializable gets/s, 128 in flight",
    load: "serializable:128",
    figure: "answered",
    target: 1.2,
  },
  {
    title: "events/s to 1000 watchers on one key",
    load: "watch:1000",
    figure: "answered",
    target: 1.5,
  },
  { title: "lease renewals/s, 1024 in flight", load: "renew:1024", figure: "answered" },
  { title: "lease renewals/s, 1 in flight", load: "renew:1", figure: "answered", target: 0.25 },
  FAILOVER,
  ...PATTERNS,
  EXPIRY,
  IDLE,
];

export const MEMORY: Case = {
  title: "RSS per node with 1 M keys: MiB",
  name: "memory",
  load: "fill",
  figure: "residentMiB",
  target: 1,
};

export const MANY_KEYS: Case = {
  title: "Holdfast's puts/s, 256 in flight, with 10 k keys (first figure) and 10 M keys",
  name: "many-keys",
  load: "put:256",
  figure: "answered",
  target: 0.6,
};

export const LONG_LIST: Case = {
  title: "Holdfast's keys/s of a paged list of 100 k objects (first figure) and 1 M, of 256 B",
  name: "long-list",
  load: "list:1",
  figure: "answered",
  target: 0.5,
};

/** The cases of `--large`. */
export const LARGE_CASES: readonly Case[] = [MEMORY, MANY_KEYS, LONG_LIST];

/** For each case, the figures of all rounds. */
export type Measured = ReadonlyMap<Case, readonly Pair[]>;

/** The name of a case for `--only`, such as `go:put:256` or `sdk:get:1024`. */
export function nameOf({ usesSdk, name, load }: Case): string {
  return `${usesSdk ? "sdk" : "go"}:${name ?? load}`;
}

/** One row for each case. */
export function rowsOf(measured: Measured, hasTargets = true): readonly Row[] {
  return [...measured].map(([{ title, figure, target }, rounds]) => {
    const figures = (side: keyof Pair) => rounds.map((round) => round[side][figure] ?? Number.NaN);
    const failed = (side: keyof Pair) => rounds.reduce((sum, round) => sum + round[side].failed, 0);
    return {
      title,
      measured: figures("candidate"),
      against: figures("baseline"),
      failed: { measured: failed("candidate"), against: failed("baseline") },
      ...(hasTargets &&
        target !== undefined && {
          target: figure === "answered" ? { atLeast: target } : { atMost: target },
        }),
    };
  });
}

/** For each rate, the CPU time that all nodes together spend on one operation. */
export function cpuRows(measured: Measured): readonly Row[] {
  return [...measured]
    .filter(([{ figure }]) => figure === "answered")
    .map(([{ title }, rounds]) => {
      const microseconds = (side: keyof Pair) =>
        rounds.map(({ [side]: { cpuMs = 0, answered = 0 } }) => (1000 * cpuMs) / answered);
      return {
        title: `${title}: CPU µs/op`,
        measured: microseconds("candidate"),
        against: microseconds("baseline"),
      };
    });
}
