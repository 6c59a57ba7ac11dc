import type { Clock, Millis } from "@holdfast/protocol/runtime";
import {
  ARRAY,
  BOOLEAN,
  COUNT,
  checkFields,
  checkKind,
  type Fields,
  type FieldsByKind,
  TEXT,
} from "../base/fields.ts";
import { detailsOf, invalidArgument, RequestError, timeoutError } from "../base/request-error.ts";
import { TIMEOUT } from "../calls/call.ts";
import { MEASURE_FIELDS, type MeasureOptions, type PrefixSizes } from "./prefix-sizes.ts";

/** A member of a cluster. IDs are as shown by `holdfast status`. */
export interface ClusterMember {
  readonly id: number;
  /** Empty until the node joins, unless the name was given when the member was added. */
  readonly name: string;
  /** `host:port` for the other nodes. */
  readonly peerAddress: string;
  /**
   * `host:port` for clients; empty until the node joins, unless it was given when the member was
   * added.
   */
  readonly clientAddress: string;
  /** Whether its node has joined. */
  readonly isStarted: boolean;
  /** Does not vote until it replaces a failed voter, or an operator promotes it. */
  readonly isLearner: boolean;
  /** Becomes a voter automatically when it has caught up. */
  readonly becomesVoter: boolean;
  /**
   * Set if a node joined again with a new data directory: the id of its old member, which this one
   * will replace.
   */
  readonly replaces: number | undefined;
  /** Whether the responding node is connected to the member's node. */
  readonly isConnected: boolean;
  /** The member's zone in the cluster file, or empty. */
  readonly zone: string;
  /** The member's region in the cluster file, if it has one. */
  readonly region?: string | undefined;
  /** Whether it must never vote. False if the responding node was never connected to it. */
  readonly isReadReplica?: boolean | undefined;
  /**
   * Set during a joint change if the member votes in only one half: with the new or the old voters.
   */
  readonly jointHalf?: "new" | "old" | undefined;
  /** The addresses as URLs; `undefined` without an address. */
  readonly peerUrl?: string | undefined;
  readonly clientUrl?: string | undefined;
}

/** A membership change. Addresses are `host:port`. */
export type MembershipChange =
  | {
      readonly kind: "add";
      /** Unique among the members. */
      readonly name: string;
      readonly peerAddress: string;
      /** Default: the node reports it when it joins. */
      readonly clientAddress?: string | undefined;
      /** Keeps the member a learner. Otherwise it becomes a voter automatically. */
      readonly learner?: boolean | undefined;
    }
  | { readonly kind: "remove"; readonly id: number }
  | { readonly kind: "promote"; readonly id: number }
  | {
      readonly kind: "update";
      readonly id: number;
      /** Default: unchanged. */
      readonly peerAddress?: string | undefined;
      /** Default: unchanged. */
      readonly clientAddress?: string | undefined;
    }
  /** Makes exactly these members voters, in one change. The others become learners. */
  | { readonly kind: "set-voters"; readonly ids: readonly number[] }
  /** Pauses or resumes the replacement of failed voters. */
  | { readonly kind: "set-healing"; readonly paused: boolean };

/** A committed change. */
export interface MembershipChanged {
  /** The member that was added, changed or removed; any voter if the change concerns no member. */
  readonly id: number;
  /** All members after the change. */
  readonly members: readonly ClusterMember[];
}

/** A connection to one node for administration. */
export interface AdminNode {
  readonly address: string;
  members(call: {
    readonly timeoutMs: number;
    readonly serializable?: boolean;
  }): Promise<readonly ClusterMember[]>;
  change(
    change: MembershipChange,
    call: { readonly timeoutMs: number },
  ): Promise<MembershipChanged>;
  moveLeader(target: number | undefined, call: { readonly timeoutMs: number }): Promise<number>;
  measurePrefixes(options: MeasureOptions): Promise<PrefixSizes>;
  close(): void;
}

export interface AdminCall {
  /** The overall timeout, including retries on other nodes, in ms. */
  readonly timeoutMs: number;
}

const CALL_FIELDS: Fields<AdminCall> = { timeoutMs: TIMEOUT };
const CHANGE_FIELDS: FieldsByKind<MembershipChange> = {
  add: { kind: TEXT, name: TEXT, peerAddress: TEXT, clientAddress: TEXT, learner: BOOLEAN },
  remove: { kind: TEXT, id: COUNT },
  promote: { kind: TEXT, id: COUNT },
  update: { kind: TEXT, id: COUNT, peerAddress: TEXT, clientAddress: TEXT },
  "set-voters": { kind: TEXT, ids: ARRAY },
  "set-healing": { kind: TEXT, paused: BOOLEAN },
};

/** Transient errors, such as those during an election. */
const TRANSIENT_ERRORS: ReadonlySet<string> = new Set([
  "NO_LEADER",
  "LEADER_CHANGED",
  "STOPPED",
  "UNAVAILABLE",
  "WRONG_CLUSTER",
]);
/** The backoff between rounds over the nodes, in ms. */
const ROUND_MS = 100;

/**
 * Administers a cluster through any of the given nodes that replies.
 *
 * Retries a request until the timeout if the error is transient and the request was definitely not
 * applied. Never retries one that may have been applied: the error's `outcome` is then `unknown`.
 */
export class ClusterAdmin implements Disposable {
  readonly #nodes: readonly AdminNode[];
  readonly #clock: Clock;
  /** The node that replied last. */
  #lastResponding: AdminNode | undefined;

  constructor(nodes: readonly AdminNode[], { clock }: { readonly clock: Clock }) {
    this.#nodes = nodes;
    this.#clock = clock;
  }

  /** The address of the node that replied last; `undefined` before the first reply. */
  get endpoint(): string | undefined {
    return this.#lastResponding?.address;
  }

  /**
   * Returns all members. With `serializable` any node replies, and the list may be stale. Otherwise
   * there must be a leader.
   *
   * @throws RequestError with the messages of all nodes, if none returned the list.
   */
  async members(
    call: AdminCall & { readonly serializable?: boolean },
  ): Promise<readonly ClusterMember[]> {
    checkFields("the members options", call, { serializable: BOOLEAN, ...CALL_FIELDS });
    const { serializable = false } = call;
    return this.#retry(call, (leftMs) => this.#list({ timeoutMs: leftMs(), serializable }));
  }

  /**
   * Resolves when the change is committed.
   *
   * @throws RequestError with the leader's rejection.
   */
  async change(change: MembershipChange, call: AdminCall): Promise<MembershipChanged> {
    checkKind("a membership change", change, CHANGE_FIELDS);
    checkFields("the change options", call, CALL_FIELDS);
    if (change.kind === "set-voters" && !change.ids?.every(COUNT.accepts))
      throw invalidArgument("set-voters requires `ids`, an array of member IDs");
    if (change.kind === "set-healing" && change.paused === undefined)
      throw invalidArgument("set-healing needs `paused`");
    return this.#retry(call, async (leftMs) =>
      (await this.#respondingNode(leftMs())).change(change, { timeoutMs: leftMs() }),
    );
  }

  /**
   * Transfers leadership to `target`, or to the voter with the longest log. Resolves with the
   * new leader's id.
   *
   * @throws RequestError
   */
  async moveLeader(target: number | undefined, call: AdminCall): Promise<number> {
    checkFields("the moveLeader options", call, CALL_FIELDS);
    if (target !== undefined && !COUNT.accepts(target))
      throw invalidArgument("the moveLeader target must be a member ID, or undefined");
    return this.#retry(call, async (leftMs) =>
      (await this.#respondingNode(leftMs())).moveLeader(target, { timeoutMs: leftMs() }),
    );
  }

  /**
   * Returns the number and the size of the keys by prefix, as `holdfast kv du` does. One node reads
   * its replica in the background, at roughly 200,000 keys per second, and needs no leader.
   * Concurrent writes may or may not count. Only keys that the user may read count.
   *
   * @throws RequestError `PERMISSION_DENIED` if the user may read no key with the prefix;
   * `OVERLOADED` if the node is running too many of these calls; `UNIMPLEMENTED` from etcd;
   * `INVALID_ARGUMENT`; `ABORTED`; `TIMEOUT`.
   */
  async measurePrefixes(options: MeasureOptions): Promise<PrefixSizes> {
    checkFields("the measurePrefixes options", options, MEASURE_FIELDS);
    return this.#retry(options, async (leftMs) => {
      const node = await this.#measuringNode(leftMs());
      return node.measurePrefixes({ ...options, timeoutMs: leftMs() });
    });
  }

  close(): void {
    for (const node of this.#nodes) node.close();
  }

  [Symbol.dispose](): void {
    this.close();
  }

  /** Returns a node that has replied. It forwards requests to the leader. */
  async #respondingNode(timeoutMs: number): Promise<AdminNode> {
    if (this.#lastResponding === undefined) await this.#list({ timeoutMs, serializable: false });
    const node = this.#lastResponding ?? this.#nodes[0];
    if (node === undefined) throw invalidArgument("no address given");
    return node;
  }

  /** Like {@link #respondingNode}, but needs no leader. */
  async #measuringNode(timeoutMs: number): Promise<AdminNode> {
    // If no node lists the members, the first one still gets the call: its error says more.
    if (this.#lastResponding === undefined)
      await this.#list({ timeoutMs, serializable: true }).catch(() => undefined);
    const node = this.#lastResponding ?? this.#nodes[0];
    if (node === undefined) throw invalidArgument("no address given");
    return node;
  }

  /**
   * Asks the nodes in parallel and uses the first reply, because a connection to a dead node may
   * hang.
   */
  async #list(call: Parameters<AdminNode["members"]>[0]): Promise<readonly ClusterMember[]> {
    const asked = this.#nodes.map(async (node) => ({ node, members: await membersOf(node, call) }));
    try {
      const first = await Promise.any(asked);
      this.#lastResponding = first.node;
      return first.members;
    } catch (error) {
      throw error instanceof AggregateError ? combinedError(error.errors) : error;
    }
  }

  #retry<Answer>(
    { timeoutMs }: AdminCall,
    attempt: (leftMs: () => number) => Promise<Answer>,
  ): Promise<Answer> {
    if (timeoutMs === undefined) throw invalidArgument("the call requires timeoutMs");
    return retryTransient(this.#clock, timeoutMs, attempt, () => {
      this.#lastResponding = undefined;
    });
  }
}

/**
 * Retries `attempt` until the timeout while it fails with a transient error and was definitely not
 * applied.
 */
export async function retryTransient<Answer>(
  clock: Clock,
  timeoutMs: Millis,
  attempt: (leftMs: () => number) => Promise<Answer>,
  beforeRetry?: () => void,
): Promise<Answer> {
  const deadline = clock.now() + timeoutMs;
  const leftMs = (): number => Math.max(1, deadline - clock.now());
  let reason: RequestError | undefined;
  do {
    if (reason !== undefined) await new Promise<void>((resume) => clock.timer(ROUND_MS, resume));
    try {
      return await attempt(leftMs);
    } catch (error) {
      if (!(error instanceof RequestError)) throw error;
      // The last attempt may have too little time to learn the reason again.
      if (error.code === "TIMEOUT" && reason !== undefined)
        throw timeoutError(timeoutMs, error.outcome, reason);
      if (!isTransient(error)) throw error;
      reason = error;
      beforeRetry?.();
    }
  } while (leftMs() > ROUND_MS);
  throw timeoutError(timeoutMs, reason.outcome, reason);
}

function isTransient({ code, outcome, retryable }: RequestError): boolean {
  return outcome === "not-applied" && retryable && TRANSIENT_ERRORS.has(code);
}

/** Asks one node for the members. The error names the node. */
async function membersOf(
  node: AdminNode,
  call: Parameters<AdminNode["members"]>[0],
): Promise<readonly ClusterMember[]> {
  const members = await node.members(call).catch((failure: unknown) => {
    if (!(failure instanceof RequestError)) throw failure;
    throw withAddress(node.address, failure);
  });
  if (members.length > 0) return members;
  const details = { code: "NO_LEADER", outcome: "not-applied", retryable: true } as const;
  throw new RequestError({
    ...details,
    message: `${node.address}: the node has not joined a cluster yet`,
  });
}

function withAddress(address: string, failure: RequestError): RequestError {
  const { message } = failure;
  // biome-ignore lint/plugin: it only avoids repeating the address, whatever the wording is.
  if (message.startsWith(address)) return failure;
  return new RequestError({ ...detailsOf(failure), message: `${address}: ${message}` });
}

/**
 * Combines the errors of all nodes. A list request changes nothing, so the outcome is
 * `not-applied`.
 */
export function combinedError(failures: readonly unknown[]): unknown {
  const known = failures.filter((failure) => failure instanceof RequestError);
  // A responding node's error is more informative than an unreachable node's. A timeout means
  // that the deadline has passed.
  const first =
    known.find(({ code }) => code !== "UNAVAILABLE" && code !== "TIMEOUT") ??
    known.find(({ code }) => code === "TIMEOUT") ??
    known[0];
  if (first === undefined) return failures[0] ?? invalidArgument("no address given");
  const message = [...new Set(known.map((failure) => failure.message))].join("; ");
  return new RequestError({ ...detailsOf(first), message, outcome: "not-applied" });
}
