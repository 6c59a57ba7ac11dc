import {
  backoffMs,
  type Clock,
  FIRST_GROUP,
  type Millis,
  messageOf,
  RepeatedTask,
} from "@holdfast/base";
import { KeyspaceFiles, type KeyspaceHost, type SurveyedReplica } from "@holdfast/keyspaces";
import { type ForcedQuorum, forceQuorum, type ReplicaOptions } from "@holdfast/replica";
import type { PeerNetwork } from "@holdfast/transport/interface";
import type { OpenReplica } from "./open-replica.ts";
import { nextStoreState, type StoreEvent, type StoreState, USABLE } from "./store-state.ts";

/** The interval at which a node checks a replica that waits for its group, in ms. */
const CHECK_MS: Millis = 500;
/** The pause before a node opens a failed replica again doubles up to this time, in ms. */
const RETRY_MS_MAX = 30_000;
/** A replica has recovered from its failures when it has run for this time, in ms. */
const RECOVERED_MS = 10_000;

/**
 * The lifecycle of one keyspace on a node (decision 71). A failure here stops no other keyspace.
 *
 * ```
 * closed ──▶ open ──▶ failed ──▶ closed again, and opened after a growing pause
 *                       └──▶ corrupted ──▶ set aside once peers have a quorum ──▶ an empty store
 * ```
 *
 * The subclasses know where the stores are, and how to reach the other replicas.
 */
export abstract class HostedKeyspace<Network extends PeerNetwork = PeerNetwork> {
  open: OpenReplica<Network> | undefined;
  #state: StoreState = USABLE;
  protected isStopped = false;
  protected readonly steps: RepeatedTask;
  readonly #clock: Clock;
  readonly #host: KeyspaceHost;
  readonly #files: KeyspaceFiles;
  /** Exists while the corrupted store is one that a recovery has left out. */
  readonly #leftOut: `left-out-${string}`;
  #leavingOut: Promise<void> | undefined;
  /** Set until the next step has forced the replica. */
  #forced: ForcedQuorum | undefined;
  /** The first of the failures since the replica last worked. */
  #failingSince: Millis | undefined;
  #failedAt: Millis = Number.NEGATIVE_INFINITY;
  #retries = 0;
  #retryMs: Millis = 0;
  #closing: Promise<readonly unknown[]> = Promise.resolve([]);

  /** @param id `default`, or the id of a named keyspace in hexadecimal digits */
  constructor(id: string, clock: Clock, host: KeyspaceHost) {
    this.#files = new KeyspaceFiles(host.storage.files);
    this.#leftOut = `left-out-${id}`;
    this.#host = host;
    this.#clock = clock;
    this.steps = new RepeatedTask(clock, () => this.#step());
  }

  /** Returns the current options for the replica. */
  protected abstract options(): ReplicaOptions;
  /** Sets a corrupted store aside if the other replicas prove a quorum. Returns whether it did. */
  protected abstract setAside(cause: unknown): Promise<boolean>;
  /** Deletes the stores that are no longer needed. Returns whether it must look again later. */
  protected abstract deleteUnusedStores(): Promise<boolean>;
  /** Opens the log of the current store. Returns `undefined` if no store should run now. */
  protected abstract openStore(): Promise<OpenReplica<Network> | undefined>;
  /** Called after each failure. `isNew` is false if it only repeats the last one. */
  protected abstract reportFailure(cause: unknown, isNew: boolean): void;
  /** Called when the replica has changed its status, failed or closed. */
  protected abstract changed(): void;

  /** Call this when the catalogue or the node's settings have changed. */
  review(): void {
    if (this.open !== undefined) {
      const { snapshotBytesPerSecond, hashCheckMs, quotaBytes, compaction, healing } =
        this.options();
      this.open.replica.adjust({
        snapshotBytesPerSecond,
        hashCheckMs,
        quotaBytes,
        compaction,
        healing,
      });
    }
    this.steps.wake();
  }

  /** Whether the node has a store that should run. */
  protected abstract hasStore(): Promise<boolean>;

  /** Describes the replica for a recovery. `isConfirmed` is false while that is only planned. */
  async survey(isConfirmed: boolean): Promise<SurveyedReplica> {
    const hasStore = this.open !== undefined || (await this.hasStore());
    const { open, failure } = this;
    if (failure !== undefined) {
      if (isConfirmed && this.isCorrupt) await this.#leaveOut();
      return { [this.isCorrupt ? "damage" : "delay"]: messageOf(failure.cause) };
    }
    const member = this.#forced ? undefined : open?.survey(this.#host.membershipCodec);
    if (member !== undefined) return { member };
    const isEmpty =
      open === undefined ? !hasStore : open.log.head(FIRST_GROUP).clusterId === undefined;
    return isEmpty || this.#state.kind === "removed" ? {} : { delay: "it is not open yet" };
  }

  /** Stops the running replica, and opens it again as the only voter of its group. */
  force(forced: ForcedQuorum): void {
    if (this.open?.survey(this.#host.membershipCodec) === undefined) return;
    this.#forced = forced;
    this.transition({ kind: "joined" });
    // `close` reports a failure of this stop.
    this.open.replica.stop("a recovery is restarting this replica").catch(() => undefined);
    this.steps.wake();
  }

  /** Closes the replica permanently. Returns the failures of the parts that did not close. */
  async stop(): Promise<readonly unknown[]> {
    this.isStopped = true;
    // The log must stay open for the write of a recovery.
    if (this.#forced !== undefined) await this.steps.stop();
    const wasRunning = this.open !== undefined && this.failure === undefined;
    const [failures] = await Promise.all([this.close(), this.steps.stop()]);
    await this.close();
    return wasRunning ? failures : [];
  }

  /**
   * Whether a recovery has left out the corrupted store, which may then have the only copy of
   * writes.
   */
  protected async isLeftOut(): Promise<boolean> {
    return this.#leavingOut !== undefined || (await this.#files.read(this.#leftOut)) !== undefined;
  }

  /** A disk that fails must not block the recovery. This process then still knows. */
  #leaveOut(): Promise<void> {
    this.#leavingOut ??= this.#files.write(this.#leftOut, "").catch(() => undefined);
    return this.#leavingOut;
  }

  async #replaceCorrupt(): Promise<void> {
    if (!(await this.setAside(this.failure?.cause))) return;
    this.transition({ kind: "reset" });
    if (!(await this.isLeftOut())) return;
    await this.#leavingOut;
    this.#leavingOut = undefined;
    await this.#files.erase(this.#leftOut);
  }

  /** For how long the replica has failed again and again, in ms. */
  protected get failingMs(): Millis {
    const now = this.#clock.now();
    return now - (this.#failingSince ?? now);
  }

  protected get isCorrupt(): boolean {
    return this.#state.kind === "corrupt";
  }

  /** Why the current store does not run. */
  protected get failure(): { readonly cause: unknown } | undefined {
    return "cause" in this.#state ? this.#state : undefined;
  }

  protected transition(event: StoreEvent): void {
    this.#state = nextStoreState(this.#state, event);
  }

  /** Resolves when the replica has opened its state, or has failed. */
  protected run(open: OpenReplica<Network>): Promise<void> {
    const failed = (failure: unknown): void => {
      if (this.open !== open) return;
      this.fail(failure);
      this.steps.wake();
    };
    this.transition({ kind: "reset" });
    open.replica.onFailure(failed);
    open.replica.onChange(({ role, leader }) => {
      if (role === "stopped") this.#pauseOpening();
      if (role === "stopped" && this.#forced === undefined) this.transition({ kind: "stopped" });
      else if (leader !== undefined) this.transition({ kind: "joined" });
      if (leader === undefined) this.steps.wake();
      this.changed();
    });
    return open.start().catch(failed);
  }

  protected fail(cause: unknown): void {
    const isNew = this.failure === undefined || messageOf(this.failure.cause) !== messageOf(cause);
    this.transition({ kind: "failed", cause });
    // A replica that could not start has not stopped itself. `close` reports a failure of this
    // stop.
    this.open?.replica.stop(`stopped by a failure: ${messageOf(cause)}`).catch(() => undefined);
    const now = this.#clock.now();
    // A replica that fails again soon after each start has not recovered.
    if (now - this.#failedAt > this.#retryMs + RECOVERED_MS) this.#failingSince = now;
    this.#pauseOpening();
    this.#failingSince ??= now;
    this.reportFailure(cause, isNew);
    this.changed();
  }

  protected close(): Promise<readonly unknown[]> {
    const { open } = this;
    this.open = undefined;
    if (open !== undefined) this.#closing = open.close().finally(() => this.changed());
    return this.#closing;
  }

  async #force(forced: ForcedQuorum): Promise<void> {
    const { open } = this;
    try {
      if (open === undefined) return;
      await open.replica.stop();
      await forceQuorum(forced, open.replica.status(), { ...this.#host, log: open.log });
      open.services.logger.warn(
        { code: "quorum-forced", event: "recovery", revision: forced.revision },
        "a recovery forced a new quorum on this replica: writes that existed only on the lost nodes are missing",
      );
    } finally {
      await this.close();
      this.#forced = undefined;
    }
  }

  async #step(): Promise<Millis | undefined> {
    try {
      if (this.#forced !== undefined) await this.#force(this.#forced);
      if (this.open?.replica.status().role === "stopped") await this.close();
      if (this.isCorrupt) await this.#replaceCorrupt();
      const isUnfinished = await this.deleteUnusedStores();
      const isDue = this.#clock.now() >= this.#failedAt + this.#retryMs;
      if (this.open === undefined && isDue && !this.isCorrupt && !this.isStopped) {
        this.open = await this.openStore();
        if (this.open !== undefined && !this.isStopped) void this.run(this.open);
      }
      return isUnfinished || (this.open === undefined && !isDue) ? CHECK_MS : undefined;
    } catch (error) {
      // A running replica reports its own failures.
      if (this.open === undefined) this.fail(error);
      return CHECK_MS;
    }
  }

  #pauseOpening(): void {
    const now = this.#clock.now();
    const sinceMs = now - this.#failedAt;
    if (sinceMs < this.#retryMs) return;
    if (sinceMs > 2 * RETRY_MS_MAX) this.#retries = 0;
    this.#retryMs = backoffMs(this.#retries++, CHECK_MS, RETRY_MS_MAX);
    this.#failedAt = now;
  }
}
