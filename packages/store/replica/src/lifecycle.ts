import { assert } from "@holdfast/base";

/**
 * Why a replica has ended: its node has `stopped` it, it has `failed`, its node was `removed` from
 * the cluster, or its keyspace has `moved` it to another node.
 */
export type ReplicaEnd = "stopped" | "failed" | "removed" | "moved";

/**
 * The states of a replica. Only an empty store is `joining`. Each state can lead to an end, which
 * is final.
 *
 * ```
 * starting ──▶ joining ──▶ running ──▶ stopped | failed | removed | moved
 * ```
 */
export type ReplicaState = "starting" | "joining" | "running" | ReplicaEnd;

type Current =
  | { readonly state: "running"; readonly reason: undefined }
  | { readonly state: Exclude<ReplicaState, "running">; readonly reason: string };

/** The state of a replica, and its transitions. */
export class Lifecycle {
  #current: Current = { state: "starting", reason: "starting" };

  get state(): ReplicaState {
    return this.#current.state;
  }

  /** Why the replica does not run, for people. */
  get reason(): string | undefined {
    return this.#current.reason;
  }

  get hasEnded(): boolean {
    const { state } = this.#current;
    return state !== "running" && state !== "starting" && state !== "joining";
  }

  /** The last round of the bootstrap may report after the end, which then stays. */
  waitForCluster(reason: string): void {
    if (!this.hasEnded) this.#current = { state: "joining", reason };
  }

  run(): void {
    assert(!this.hasEnded, "a replica must not run after its end");
    this.#current = { state: "running", reason: undefined };
  }

  end(state: ReplicaEnd, reason: string): void {
    assert(!this.hasEnded, "a replica must end only once");
    this.#current = { state, reason };
  }
}
