/** The figures of one run, or of some part of it. */
export interface Figures {
  /** Requests per second; for watches, delivered events per second. */
  readonly answered?: number;
  readonly p50Ms?: number;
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

export interface Case {
  readonly title: string;
  /** For the load program: the kind of request, and how many are in flight. */
  readonly load: string;
  /** Whether Holdfast gets this load from its SDK instead of etcd's client. */
  readonly usesSdk?: true;
  /** What is compared. A higher rate is better, a lower latency, and less memory. */
  readonly figure: "answered" | "p50Ms" | "residentMiB";
  /** The worst accepted ratio of Holdfast's figure to etcd's. */
  readonly target?: number;
}

export const FAILOVER: Case = {
  title: "`kill -9` of the leader to the next accepted put: median ms",
  load: "failover",
  figure: "p50Ms",
  target: 0.1,
};

/** What programs do besides single puts and gets. These cases have a cluster of their own, with objects of 2 KiB. */
export const PATTERNS: readonly Case[] = [
  { title: "pages/s of a list of all objects, 500 in each", load: "page:1", figure: "answered" },
  { title: "pages/s of that list with keys only", load: "keypage:1", figure: "answered" },
  { title: "counts/s of all objects", load: "count:1", figure: "answered" },
  {
    title: "reads/s of a prefix with 10 keys, 64 in flight",
    load: "prefix:64",
    figure: "answered",
  },
  {
    title: "updates/s (get, put if unchanged), 64 in flight",
    load: "update:64",
    figure: "answered",
  },
  {
    title: "queue rounds/s (put 20, get the first, delete all)",
    load: "queue:1",
    figure: "answered",
  },
  { title: "lock handovers/s among 16 sessions", load: "mutex:16", figure: "answered" },
  { title: "puts/s of 1 MB, 4 in flight", load: "large:4", figure: "answered" },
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
    title: "events/s to 1000 watchers of one key",
    load: "watch:1000",
    figure: "answered",
    target: 1.5,
  },
  { title: "lease renewals/s, 1024 in flight", load: "renew:1024", figure: "answered" },
  { title: "lease renewal, 1 in flight: median ms", load: "renew:1", figure: "p50Ms" },
  FAILOVER,
  ...PATTERNS,
];

export const MEMORY: Case = {
  title: "resident memory of a node with 1 M keys: MiB",
  load: "fill",
  figure: "residentMiB",
  target: 1,
};

export const MANY_KEYS: Case = {
  title: "Holdfast's puts/s, 256 in flight, with 10 k keys (first figure) and 10 M keys",
  load: "put:256",
  figure: "answered",
  target: 0.6,
};

/** The cases of `--large`. */
export const LARGE_CASES: readonly Case[] = [MEMORY, MANY_KEYS];

/** For each case, the figures of all rounds. */
export type Measured = ReadonlyMap<Case, readonly Pair[]>;

export interface Comparison {
  /** A Markdown table. */
  readonly table: string;
  /** The number of cases that miss their target. */
  readonly misses: number;
}

/** The name of a case for `--only`, such as `go:put:256` or `sdk:get:1024`. */
export function nameOf({ usesSdk, load }: Case): string {
  return `${usesSdk ? "sdk" : "go"}:${load}`;
}

/**
 * The ratio of a case is the median of its rounds' ratios, because only the two figures of one round are measured together.
 * The targets apply only if the baseline is etcd.
 */
export function compare(measured: Measured, baseline = "etcd"): Comparison {
  const rows = [...measured].map(([{ target, ...one }, rounds]) =>
    rowOf(one, rounds, baseline === "etcd" ? target : undefined),
  );
  const head = ["case", baseline, "Holdfast", "ratio", "target", ""];
  const lines = [head, head.map(() => "---"), ...rows].map((cells) => `| ${cells.join(" | ")} |`);
  return {
    table: lines.join("\n"),
    misses: rows.filter((cells) => cells.at(-1) === "MISS").length,
  };
}

function rowOf({ title, figure }: Case, rounds: readonly Pair[], target?: number): string[] {
  const figureOf = (figures: Figures): number => figures[figure] ?? Number.NaN;
  const failedOf = (side: keyof Pair): number =>
    rounds.reduce((sum, round) => sum + round[side].failed, 0);
  const cellOf = (side: keyof Pair): string =>
    summary(
      rounds.map((round) => figureOf(round[side])),
      figure === "p50Ms" ? 2 : 0,
      failedOf(side),
    );
  const ratios = rounds.map(({ baseline, candidate }) => figureOf(candidate) / figureOf(baseline));
  const cells = [title, cellOf("baseline"), cellOf("candidate"), summary(ratios, 2)];
  if (target === undefined) return [...cells, "", ""];
  const isRate = figure === "answered";
  const ratio = median(ratios);
  const isReached = failedOf("candidate") === 0 && (isRate ? ratio >= target : ratio <= target);
  return [...cells, `${isRate ? "≥" : "≤"} ${target}`, isReached ? "PASS" : "MISS"];
}

/** The median, the lowest and the highest value, and the number of failed requests. */
function summary(values: readonly number[], digits: number, failed = 0): string {
  const [shown, low, high] = [median(values), Math.min(...values), Math.max(...values)].map(
    (value) => value.toFixed(digits),
  );
  return `${shown} (${low}–${high}${failed === 0 ? "" : `, ${failed} failed`})`;
}

export function median(values: readonly number[]): number {
  const sorted = values.toSorted((a, b) => a - b);
  const middle = (sorted.length - 1) / 2;
  return ((sorted[Math.floor(middle)] ?? 0) + (sorted[Math.ceil(middle)] ?? 0)) / 2;
}
