import { type Library, STREAMS, type Stream } from "./libraries.ts";

export type Store = "holdfast" | "etcd";
/** The faulty node alone, or all nodes. */
export type Endpoints = "one" | "all";

/** What one client experienced in one cell. */
export interface Outcome {
  readonly store: Store;
  readonly library: string;
  readonly endpoints: Endpoints;
  readonly puts: number;
  /** The error of each failed put. */
  readonly failedPuts: readonly string[];
  /** The streams that ended or stalled, with the reason. */
  readonly lost: Partial<Record<Stream, string>>;
  /** Gaps and duplicates in the watches. */
  readonly disorder: readonly string[];
}

/** The times of a cell, in ms since the epoch, and what the streams must deliver at its end. */
export interface Goal {
  /** Puts count if they were sent from `start` until `end`. */
  readonly start: number;
  readonly end: number;
  /** A lease must be renewed after this time. */
  readonly healed: number;
  readonly versions: Readonly<Record<Exclude<Stream, "lease">, number>>;
}

interface Line {
  readonly at: number;
  readonly kind: string;
  readonly detail: string;
}

const STALLED: Readonly<Record<Stream, string>> = {
  busy: "no event after the fault",
  quiet: "no event after the fault",
  lease: "no renewal after the fault",
  lock: "did not get the lock before a later waiter",
  observer: "no proclamation after the fault",
};

/** The lines that a program has printed for one client. {@link Library} describes them. */
export class ClientLog {
  readonly id: string;
  readonly store: Store;
  readonly library: Library;
  readonly endpoints: Endpoints;
  readonly streams: readonly Stream[];
  readonly #lines = new Map<string, Line[]>();

  constructor(store: Store, library: Library, endpoints: Endpoints) {
    this.id = [store, library.name, endpoints].join(".");
    this.store = store;
    this.library = library;
    this.endpoints = endpoints;
    this.streams = library.streams ?? STREAMS;
  }

  add(work: string, line: Line): void {
    this.#lines
      .set(work, this.#lines.get(work) ?? [])
      .get(work)
      ?.push(line);
  }

  /** The last version that a stream has delivered, or 0. */
  version(stream: Stream): number {
    return Number(this.#of(stream, "ok").at(-1)?.detail ?? 0);
  }

  hasEnded(stream: Stream): boolean {
    return this.#of(stream, "ended").length > 0;
  }

  /** Whether each work but the lock has had a response. */
  get hasStarted(): boolean {
    return ["put", ...this.streams].every(
      (work) => work === "lock" || this.#of(work, "ok").length > 0,
    );
  }

  /** Whether further lines cannot improve the outcome. */
  isSettled(goal: Goal): boolean {
    return (
      this.streams.every((stream) => this.hasEnded(stream) || this.#hasReached(stream, goal)) &&
      this.#puts(goal).every((response) => response !== undefined)
    );
  }

  outcome(goal: Goal): Outcome {
    const puts = this.#puts(goal);
    const lost = this.streams
      .filter((stream) => this.hasEnded(stream) || !this.#hasReached(stream, goal))
      .map((stream) => [stream, this.#whyLost(stream)]);
    return {
      store: this.store,
      library: this.library.name,
      endpoints: this.endpoints,
      puts: puts.length,
      failedPuts: puts
        .filter((response) => response?.kind !== "ok")
        .map((response) => response?.detail.replace(/^\d+ /, "") ?? "no response"),
      lost: Object.fromEntries(lost),
      disorder: (["busy", "quiet"] as const).flatMap((watch) => this.#disorder(watch)),
    };
  }

  #of(work: string, ...kinds: readonly string[]): readonly Line[] {
    return this.#lines.get(work)?.filter(({ kind }) => kinds.includes(kind)) ?? [];
  }

  #hasReached(stream: Stream, { healed, versions }: Goal): boolean {
    return stream === "lease"
      ? this.#of(stream, "ok").some(({ at }) => at > healed)
      : this.version(stream) >= versions[stream];
  }

  #whyLost(stream: Stream): string {
    const texts = this.#of(stream, "error", "ended").map(({ detail }) => detail);
    return [...new Set(this.hasEnded(stream) ? texts : [...texts, STALLED[stream]])].join("; ");
  }

  /** The response to each put that counts. */
  #puts({ start, end }: Goal): readonly (Line | undefined)[] {
    const numberOf = ({ detail }: Line) => Number.parseInt(detail, 10);
    const responses = new Map(this.#of("put", "ok", "error").map((one) => [numberOf(one), one]));
    return this.#of("put", "sent")
      .filter(({ at }) => at >= start && at < end)
      .map((sent) => responses.get(numberOf(sent)));
  }

  #disorder(watch: Stream): readonly string[] {
    const versions = this.#of(watch, "ok").map(({ detail }) => Number(detail));
    return versions.flatMap((version, at) => {
      const previous = versions[at - 1] ?? 0;
      return version === previous + 1 ? [] : [`${watch}: version ${version} after ${previous}`];
    });
  }
}
