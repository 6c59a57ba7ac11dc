import {
  type CallContext,
  WATCH_LIMITS,
  type WatchedEvent,
  type WatchOutput,
  type WatchSink,
} from "@holdfast/api";
import {
  fromByteString,
  type Millis,
  messageOf,
  type Revision,
  toByteString,
} from "@holdfast/base";
import type { KeyspaceServices } from "@holdfast/replica-host";
import type { Machine, Process } from "../machine/machine.ts";
import type { SimulatedCluster } from "../simulated-cluster.ts";
import { ensure, Violation } from "../violation.ts";

const CALL: CallContext = { timeoutMs: Number.POSITIVE_INFINITY, requireLeader: false };
const QUEUE = fromByteString("waiting-calls");
const QUIET = { key: fromByteString("quiet"), rangeEnd: new Uint8Array() };
const ALL_KEYS = { key: Uint8Array.of(0), rangeEnd: Uint8Array.of(0) };
const TTL_SECONDS = 600;
/** The time in which a call that the fault does not affect completes. */
const PROMPT_MS: Millis = 1_000;
const PATIENT_MS: Millis = 30_000;

/**
 * The long-running calls of an etcd client on one node: a busy and a quiet watch, a lease, three
 * candidates and an observer. The client never retries. No change of the serving mode may end a
 * call or reorder the queue (I67), and the busy watch must stay complete (I23).
 */
export class WaitingCalls {
  readonly #cluster: SimulatedCluster;
  readonly #process: Process;
  readonly #services: KeyspaceServices;
  readonly #stop = new AbortController();
  readonly #leases: bigint[] = [];
  /** The leases of the candidates that have won, and of the leaders that the observer has seen. */
  readonly #winners: bigint[] = [];
  readonly #observed: bigint[] = [];
  /** The last revision of each key that the busy watch has seen. */
  readonly #versions = new Map<string, Revision>();
  /** The last revision of the busy watch; `undefined` after a real compaction. */
  #revision: Revision | undefined;

  constructor(cluster: SimulatedCluster, { process }: Machine) {
    this.#cluster = cluster;
    this.#process = process as Process;
    this.#services = process?.services as KeyspaceServices;
  }

  /** Call this before the fault. The first of three candidates leads. */
  async start(): Promise<void> {
    const { lease, elections, watches } = this.#services;
    const waiting = { ...CALL, signal: this.#stop.signal };
    this.#revision = watches.hub.currentRevision();
    this.#watch(ALL_KEYS);
    this.#watch(QUIET);
    for (let count = 0; count < 3; count++) {
      const granted = await this.#call(async () =>
        lease.grant({ id: 0n, ttlSeconds: TTL_SECONDS }, CALL),
      );
      const { id } = granted as { readonly id: bigint };
      this.#leases.push(id);
      elections.campaign({ name: QUEUE, lease: id, value: QUEUE }, waiting).then(
        () => this.#winners.push(id),
        (error: unknown) => this.#ended("a campaign", error),
      );
      await this.#cluster.run(100);
    }
    void (async () => {
      for await (const { kv } of elections.observe(QUEUE, waiting)) this.#observed.push(kv.lease);
    })().catch((error: unknown) => this.#ended("an observer", error));
    await this.#cluster.run(100);
  }

  /** A peer that has no watches keeps too few events to bridge a compaction. */
  watchOn({ process }: Machine): void {
    const ignore = (): undefined => undefined;
    this.#watch(QUIET, process?.services, { send: ignore, fail: ignore });
  }

  /** Ends the leader's lease through another node, so that the next candidate wins. */
  async handOver(on: Machine): Promise<void> {
    const services = on.process?.services as KeyspaceServices;
    const id = this.#leases.shift() as bigint;
    await this.#call(() => services.lease.revoke(id, CALL));
  }

  /** Requires that the calls have seen all that `peer` has applied, now or after the fault. */
  async requireCurrent(peer: Machine, when: "promptly" | "eventually"): Promise<void> {
    const [leader = 0n] = this.#leases;
    const revision = peer.process?.replica?.status().revision ?? 0;
    let ttlSeconds = 0;
    this.#process.time.run(() =>
      this.#services.lease.renew(leader, CALL).then(
        (ttl) => (ttlSeconds = ttl),
        (error: unknown) => this.#ended("a renewal", error),
      ),
    );
    const isPrompt = when === "promptly";
    const late = (): string[] =>
      Object.entries({
        watch: (this.#revision ?? revision) >= revision || (isPrompt && this.#isFeedLost(peer)),
        renewal: ttlSeconds > 0,
        candidate: this.#winners.at(-1) === leader,
        observer: this.#observed.at(-1) === leader,
      }).flatMap(([call, isCurrent]) => (isCurrent ? [] : call));
    await this.#cluster.run(isPrompt ? PROMPT_MS : PATIENT_MS, () => late().length === 0);
    ensure(late().length === 0, isPrompt ? "I65" : "I67", () => `still waiting: ${late()}`);
    if (isPrompt && this.#isFeedLost(peer))
      this.#cluster.marks.hit("watch feed blocked by a compaction");
    else if (this.#services.watches.hub.revision > this.#services.calls.floor.applied)
      this.#cluster.marks.hit("watch fed by a peer");
  }

  /** Cancels the calls, and revokes their leases. */
  async stop(): Promise<void> {
    this.#stop.abort();
    for (const id of this.#leases) await this.#call(() => this.#services.lease.revoke(id, CALL));
  }

  /**
   * Whether a compaction has blocked the feed, in a plan whose peers keep too few events to bridge
   * it. The watch then waits for the local replica, but the other calls do not (decision 86).
   */
  #isFeedLost({ process }: Machine): boolean {
    const { hub, feed } = this.#services.watches;
    return (
      this.#cluster.plan.watchLimits.recentEventsMax < WATCH_LIMITS.recentEventsMax &&
      feed.isBlocked &&
      hub.revision < (process?.replica?.status().compactRevision ?? 0)
    );
  }

  #watch(
    keys: { readonly key: Uint8Array; readonly rangeEnd: Uint8Array },
    { watches }: KeyspaceServices = this.#services,
    sink: Omit<WatchSink, "outboxBytes"> = {
      send: (output) => this.#guarded(() => this.#received(output)),
      fail: (failure) => this.#ended("a watch", failure),
    },
  ): void {
    const stream = watches.open({ ...sink, outboxBytes: 0 }, CALL);
    this.#stop.signal.addEventListener("abort", () => stream.close());
    void stream.create({
      ...{ ...keys, watchId: 0n, startRevision: 0, prevKv: true },
      ...{ progressNotify: false, noPut: false, noDelete: false, fragment: false },
    });
  }

  #received(output: WatchOutput): void {
    if (output.kind === "events") this.#check(output.events);
    if (output.kind !== "compacted") return;
    // Only a snapshot, or a backlog too large for memory, makes a node skip revisions.
    const { compactRevision } = output;
    ensure((this.#revision ?? 0) < compactRevision, "I67", () => {
      return `a watch ended at compaction ${compactRevision}, although it had ${this.#revision}`;
    });
    this.#revision = undefined;
  }

  #check(events: readonly WatchedEvent[]): void {
    for (const [at, { event, previous }] of events.entries()) {
      const [before = 0, { modRevision }] = [this.#revision, event];
      ensure(modRevision === before + 1 || (at > 0 && modRevision === before), "I23", () => {
        return `a watch received revision ${modRevision} after revision ${before}`;
      });
      this.#revision = modRevision;
      const key = toByteString(event.key);
      const seen = this.#versions.get(key) ?? previous?.modRevision;
      ensure(
        previous === undefined || [previous.modRevision, modRevision].includes(seen ?? 0),
        "I24",
        () => {
          return `the previous version of ${key} at ${modRevision} is ${previous?.modRevision}, not ${seen}`;
        },
      );
      this.#versions.set(key, modRevision);
    }
  }

  #call<Result>(call: () => Promise<Result>): Promise<Result> {
    return this.#cluster.runUntilResolved(call(), PATIENT_MS);
  }

  #ended(call: string, failure: unknown): void {
    if (!this.#stop.signal.aborted)
      this.#cluster.fail(new Violation("I67", `${call} ended: ${messageOf(failure)}`));
  }

  #guarded(check: () => void): void {
    try {
      check();
    } catch (error) {
      this.#cluster.fail(error);
    }
  }
}
