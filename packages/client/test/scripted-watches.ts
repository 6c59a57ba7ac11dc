import { type Clock, type Revision, SeededRandom } from "@holdfast/base";
import { CLIENT_LIMITS, type ClientLimits } from "../src/core/base/client-limits.ts";
import { Watch, type WatchOptions } from "../src/core/watches/watch.ts";
import { WatchPool } from "../src/core/watches/watch-pool.ts";
import type {
  ReportedChange,
  WatchFailure,
  WatchRequest,
  WatchStream,
  WatchStreamListener,
  WatchTransport,
} from "../src/core/watches/watch-transport.ts";

/** Nodes that record the watch streams of a client, and report only what the test says. */
export class ScriptedNodes implements WatchTransport {
  /** All streams and all requested watches so far, oldest first. */
  readonly streams: ScriptedStream[] = [];
  readonly requested: ScriptedWatch[] = [];

  get openStreams(): readonly ScriptedStream[] {
    return this.streams.filter(({ isOpen }) => isOpen);
  }

  get openWatches(): readonly ScriptedWatch[] {
    return this.requested.filter(({ isOpen }) => isOpen);
  }

  open(address: string, listener: WatchStreamListener): WatchStream {
    const stream = new ScriptedStream(address, listener, this.requested);
    this.streams.push(stream);
    return stream;
  }

  close(): void {
    for (const stream of this.streams) stream.close();
  }
}

export class ScriptedStream implements WatchStream {
  readonly address: string;
  readonly listener: WatchStreamListener;
  /** By id. */
  readonly watches: ScriptedWatch[] = [];
  /** How many of them have an answer. */
  answered = 0;
  progressRequests = 0;
  isOpen = true;
  readonly #requested: ScriptedWatch[];

  constructor(address: string, listener: WatchStreamListener, requested: ScriptedWatch[]) {
    this.address = address;
    this.listener = listener;
    this.#requested = requested;
  }

  create(request: WatchRequest): void {
    const watch = new ScriptedWatch(this, request);
    this.watches.push(watch);
    this.#requested.push(watch);
  }

  cancel(id: number): void {
    (this.watches[id] as ScriptedWatch).isCanceled = true;
  }

  requestProgress(): void {
    this.progressRequests++;
  }

  close(): void {
    this.isOpen = false;
  }

  /** Accepts all watches, including those that the client sends in response. */
  acceptAll(revision: Revision): void {
    while (this.isOpen && this.answered < this.watches.length)
      this.listener.created(this.answered++, revision);
  }

  /** Rejects the oldest unanswered watch. */
  reject(failure: WatchFailure): void {
    (this.watches[this.answered++] as ScriptedWatch).isCanceled = true;
    this.listener.rejected(failure);
  }

  break(): void {
    this.close();
    this.listener.ended("connection lost");
  }
}

export class ScriptedWatch {
  readonly stream: ScriptedStream;
  readonly request: WatchRequest;
  readonly #id: number;
  isCanceled = false;

  constructor(stream: ScriptedStream, request: WatchRequest) {
    this.stream = stream;
    this.request = request;
    this.#id = stream.watches.length;
  }

  get isOpen(): boolean {
    return this.stream.isOpen && !this.isCanceled;
  }

  /** Accepts the watch unless it has an answer. Answers are in order, so earlier ones go first. */
  created(revision: Revision = Math.max(1, this.request.startRevision - 1)): void {
    const { stream } = this;
    while (stream.isOpen && stream.answered <= this.#id)
      stream.listener.created(stream.answered++, revision);
  }

  changed(changes: readonly ReportedChange[], revision: Revision | undefined): void {
    this.created();
    if (this.stream.isOpen) this.stream.listener.changed(this.#id, changes, revision);
  }

  canceled(failure: WatchFailure): void {
    this.created();
    this.isCanceled = true;
    if (this.stream.isOpen) this.stream.listener.canceled(this.#id, failure);
  }

  compacted(compactRevision: Revision): void {
    this.canceled({ kind: "compacted", compactRevision });
  }
}

/** Returns a function that watches all keys without a session. Its watches share streams. */
export function watcherOf(
  deps: { readonly transport: WatchTransport; readonly clock: Clock },
  addresses: readonly string[],
  limits: Partial<ClientLimits> = {},
): (options: WatchOptions) => Watch {
  const pool = new WatchPool(
    { ...deps, random: new SeededRandom(1) },
    { limits: { ...CLIENT_LIMITS, ...limits }, knownAddresses: () => addresses },
  );
  return (options) => new Watch(pool, { prefix: "" }, { options, closed: () => undefined });
}

export function put(key: string, modRevision: Revision, bytes = 0): ReportedChange {
  const fields = { createRevision: modRevision, modRevision, version: 1, lease: 0n };
  const kv = { key: Buffer.from(key), value: new Uint8Array(bytes), ...fields };
  return { kind: "put", kv, previous: undefined };
}
