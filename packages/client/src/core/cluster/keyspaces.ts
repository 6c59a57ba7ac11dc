import { keyspaceNameProblem } from "@holdfast/protocol/runtime";
import type { ErrorCode } from "../base/error-codes.ts";
import { RequestError, rejected } from "../base/request-error.ts";

/** A keyspace's mutable settings. In an update, 0, `""` and `[]` clear a setting. */
export interface KeyspaceSettings {
  /** The maximum size on each node's disk. Default: `limits.quotaBytes` of the cluster file. */
  readonly quotaBytes?: number | undefined;
  /** The leader's preferred zone. Default: any. */
  readonly leaderZone?: string | undefined;
  /** The rate limit. Default: none. */
  readonly requestsPerSecond?: number | undefined;
  /** The users who use this keyspace by default. A user can be bound to only one. */
  readonly users?: readonly string[] | undefined;
}

/** A keyspace as one node sees it. The figures may be two seconds old. */
export interface KeyspaceDescription extends KeyspaceSettings {
  readonly name: string;
  /** A recreated keyspace gets a new id. */
  readonly id: number;
  readonly replicas: number;
  /** `degraded`: a voter is missing. `unavailable`: there is no leader. */
  readonly health: "creating" | "healthy" | "moving" | "degraded" | "unavailable";
  /** The name of the leader's node. */
  readonly leader: string | undefined;
  readonly revision: number;
  readonly stateBytes: number;
  /** Such as `NOSPACE`. */
  readonly alarms: readonly string[];
  /** The number of voters that a write needs. */
  readonly quorum: number;
  /** The names of the nodes that should have a voter. */
  readonly nodes: readonly string[];
  /** The nodes in another region that should have a non-voting replica. */
  readonly standbys?: readonly string[] | undefined;
  /** The nodes that have or should have a replica. */
  readonly members: readonly {
    readonly node: string;
    readonly zone: string | undefined;
    readonly role:
      | "leader"
      | "follower"
      | "standby"
      | "learner"
      | "joining"
      | "failed"
      | "unreachable";
    /** Why the replica is not running. */
    readonly problem: string | undefined;
    /** Whether the replica has not caught up since its node started. */
    readonly isBehind?: boolean | undefined;
  }[];
}

export interface KeyspaceCall {
  /** The timeout in ms. Default: the client's `callTimeoutMs`, and at least 30 s for `create`. */
  readonly timeoutMs?: number | undefined;
}

/**
 * Manages the named keyspaces of a cluster. With authentication, this needs the `root` role in the
 * `default` keyspace. Changes need a quorum of `default`. The client never retries a change that
 * may have been applied: the error's `outcome` is then `unknown`.
 */
export interface Keyspaces {
  /**
   * Resolves when the new keyspace has a leader. `name` has 1 to 63 lowercase letters, digits, `-`
   * and `_`. `replicas` is 3, the default, or 5.
   *
   * @throws RequestError `INVALID_KEYSPACE`, `KEYSPACE_EXISTS`, `TOO_FEW_NODES`,
   * `TOO_MANY_REPLICAS`
   */
  create(
    name: string,
    options?: KeyspaceSettings & KeyspaceCall & { readonly replicas?: number | undefined },
  ): Promise<KeyspaceDescription>;
  /**
   * Lists the keyspaces by name, without `default`. While `default` has no quorum, the list may be
   * stale.
   */
  list(options?: KeyspaceCall): Promise<readonly KeyspaceDescription[]>;
  /** @throws RequestError `KEYSPACE_NOT_FOUND` */
  describe(name: string, options?: KeyspaceCall): Promise<KeyspaceDescription>;
  /**
   * Changes the given settings, and keeps the others.
   *
   * @throws RequestError `KEYSPACE_NOT_FOUND`, `INVALID_KEYSPACE`
   */
  update(name: string, settings: KeyspaceSettings & KeyspaceCall): Promise<KeyspaceDescription>;
  /**
   * Deletes a keyspace with all its data.
   *
   * @throws RequestError `KEYSPACE_NOT_FOUND`
   */
  drop(name: string, options?: KeyspaceCall): Promise<void>;
  /**
   * Starts moving all named-keyspace replicas off a node, and resolves before
   * they have moved. With `undo`, the node accepts replicas again.
   *
   * @throws RequestError `MEMBER_NOT_FOUND`; `TOO_FEW_NODES` or `TOO_MANY_REPLICAS` if the others
   * lack room
   */
  drain(node: string, options?: KeyspaceCall & { readonly undo?: boolean }): Promise<void>;
}

/** @throws RequestError `INVALID_KEYSPACE` */
export function checkKeyspaceName(name: string): void {
  const problem = keyspaceNameProblem(name);
  if (problem !== undefined) throw new RequestError(rejected("INVALID_KEYSPACE", problem));
}

/** The keyspaces of a store without a cluster. */
export const NO_KEYSPACES: Keyspaces = {
  create: () => Promise.reject(noClusterError("TOO_FEW_NODES")),
  list: () => Promise.resolve([]),
  describe: () => Promise.reject(noClusterError("KEYSPACE_NOT_FOUND")),
  update: () => Promise.reject(noClusterError("KEYSPACE_NOT_FOUND")),
  drop: () => Promise.reject(noClusterError("KEYSPACE_NOT_FOUND")),
  drain: () => Promise.reject(noClusterError("TOO_FEW_NODES")),
};

export function noClusterError(code: ErrorCode): RequestError {
  const message =
    "named keyspaces require 3 nodes, but this store is standalone: open it with a cluster file, or use namespace()";
  return new RequestError(rejected(code, message));
}
