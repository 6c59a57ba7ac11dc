import type {
  KeyspacesClient,
  WireKeyspaceList,
  WireKeyspaceRead,
  WireKeyspaceSettings,
  WireRecoveryPlan,
} from "@holdfast/protocol";
import { SystemClock } from "@holdfast/protocol/runtime";
import { onAbort } from "../core/base/abort-signals.ts";
import { BOOLEAN, COUNT, checkFields, type Fields, rule, TEXT } from "../core/base/fields.ts";
import { hasCode, invalidArgument, RequestError, rejected } from "../core/base/request-error.ts";
import { TIMEOUT } from "../core/calls/call.ts";
import { combinedError, retryTransient } from "../core/cluster/cluster-admin.ts";
import {
  checkKeyspaceName,
  type KeyspaceCall,
  type KeyspaceDescription,
  type KeyspaceSettings,
  type Keyspaces,
} from "../core/cluster/keyspaces.ts";
import { adminErrorOf } from "./admin-endpoint.ts";
import { loadProtocol } from "./client-protocol.ts";
import type { NodeAccess } from "./node-access.ts";
import { type RestoredKeyspace, sendSnapshot } from "./send-snapshot.ts";
import { type ReplyOf, type RequestOf, UnaryCalls } from "./unary-calls.ts";

/** The nodes that {@link GrpcKeyspaces} may ask. */
export interface KeyspaceNodes {
  addresses(): readonly string[];
  /**
   * Whether a node belongs to the right cluster. `ids` are those of all its keyspaces. Default:
   * each node does.
   */
  accepts?(address: string, ids: readonly number[]): boolean;
}

/** The keyspaces of a cluster, and the drained nodes. */
export interface Placement {
  readonly keyspaces: readonly KeyspaceDescription[];
  readonly drainedNodes: readonly string[];
  /** The names without data whose settings and bound users the cluster keeps. Default: none. */
  readonly absent?: readonly (KeyspaceSettings & {
    readonly name: string;
    readonly replicas: number;
    /** `unnamed`: not restored, and the snapshot had neither its name nor its settings. */
    readonly reason: "dropped" | "not-restored" | "unnamed";
  })[];
}

/**
 * The settings of a restored keyspace. `RestoreStart` in keyspaces.proto explains the other fields.
 */
export interface RestoreOptions extends KeyspaceSettings {
  readonly replicas: number;
  readonly bumpRevision: number | undefined;
  readonly highestRevision: number;
  readonly history: string;
  readonly replace?: boolean | undefined;
}

interface NodeList extends WireKeyspaceList {
  readonly address: string;
}

const CALL_FIELDS: Fields<KeyspaceCall> = { timeoutMs: TIMEOUT };
const UPDATE_FIELDS: Fields<KeyspaceSettings & KeyspaceCall> = {
  quotaBytes: COUNT,
  leaderZone: TEXT,
  requestsPerSecond: COUNT,
  users: rule("an array of names", (value) => Array.isArray(value) && value.every(TEXT.accepts)),
  ...CALL_FIELDS,
};

/** How long the client waits for a confirmed list after one that may be stale, in ms. */
const CONFIRMATION_MS = 1000;
/** The minimum default timeout for `create`, once a node has responded, in ms. */
const CREATE_MS = 30_000;

/** The recovery timeout, in ms. The node gives up before it, and says why. */
const RECOVERY_MS = 150_000;

const clock = new SystemClock();

/** Calls the service `holdfast.v1.Keyspaces`. It keeps no connection between calls. */
export class GrpcKeyspaces implements Keyspaces {
  readonly #nodes: KeyspaceNodes;
  readonly #timeoutMs: number;
  readonly #access: NodeAccess;

  /** @param access It must choose no keyspace, because the service needs a token of `default`. */
  constructor(nodes: KeyspaceNodes, timeoutMs: number, access: NodeAccess) {
    this.#nodes = nodes;
    this.#timeoutMs = timeoutMs;
    this.#access = access;
  }

  async create(
    name: string,
    options: Parameters<Keyspaces["create"]>[1] = {},
  ): Promise<KeyspaceDescription> {
    checkKeyspaceName(name);
    checkFields("the create options", options, { replicas: COUNT, ...UPDATE_FIELDS });
    const request = { name, replicas: options.replicas ?? 3, settings: wireSettings(options) };
    return descriptionOf(
      await this.#send(
        "CreateKeyspace",
        request,
        options,
        options.timeoutMs === undefined ? CREATE_MS : 0,
      ),
    );
  }

  /**
   * Creates a keyspace from the bytes of a snapshot file, in parts of up to 256 KiB. Resolves when
   * all replicas have the data.
   *
   * @throws RequestError like {@link create}, or `SNAPSHOT_DAMAGED`
   */
  async restore(
    name: string,
    content: AsyncIterable<Uint8Array>,
    options: RestoreOptions,
  ): Promise<RestoredKeyspace> {
    checkKeyspaceName(name);
    const { replicas, bumpRevision, highestRevision, history } = options;
    const start = {
      keyspace: { name, replicas, settings: wireSettings(options) },
      ...(bumpRevision !== undefined && { bump_revision: bumpRevision }),
      highest_revision: highestRevision,
      history,
      replace: options.replace === true,
    };
    let hasSent = false;
    const read = (): AsyncIterable<Uint8Array> => {
      hasSent = true;
      return content;
    };
    const best = await retryTransient(clock, this.#timeoutMs, (leftMs) => this.#bestList(leftMs()));
    const { user } = this.#access.logIn;
    let rejection: unknown;
    for (const address of new Set([best.address, ...this.#nodes.addresses()])) {
      using node = this.#connect(address);
      try {
        return await sendSnapshot(node.client, { address, user }, start, read);
      } catch (error) {
        rejection ??= error;
        // The node keeps the first replica. So one that is drained or full rejects, and another may
        // accept.
        if (hasSent || !hasCode(rejection, "INVALID_KEYSPACE")) throw error;
      }
    }
    throw rejection;
  }

  async list(options: KeyspaceCall = {}): Promise<readonly KeyspaceDescription[]> {
    return (await this.placement(options)).keyspaces;
  }

  async placement(options: KeyspaceCall = {}): Promise<Placement> {
    checkFields("the list options", options, CALL_FIELDS);
    const { timeoutMs = this.#timeoutMs } = options;
    const list = await retryTransient(clock, timeoutMs, (leftMs) => this.#bestList(leftMs()));
    const absent = list.absent.map(({ name, replicas, settings, reason }) => ({
      name,
      replicas,
      ...settingsOf(settings),
      reason: reason as NonNullable<Placement["absent"]>[number]["reason"],
    }));
    return {
      keyspaces: list.keyspaces.map(descriptionOf),
      drainedNodes: list.drained_nodes,
      ...(absent.length > 0 && { absent }),
    };
  }

  async describe(name: string, options: KeyspaceCall = {}): Promise<KeyspaceDescription> {
    checkKeyspaceName(name);
    checkFields("the describe options", options, CALL_FIELDS);
    return descriptionOf(await this.#send("DescribeKeyspace", { name }, options));
  }

  async update(
    name: string,
    settings: KeyspaceSettings & KeyspaceCall,
  ): Promise<KeyspaceDescription> {
    checkKeyspaceName(name);
    checkFields("the update settings", settings, UPDATE_FIELDS);
    const request = { name, settings: wireSettings(settings) };
    return descriptionOf(await this.#send("UpdateKeyspace", request, settings));
  }

  async drop(name: string, options: KeyspaceCall = {}): Promise<void> {
    checkKeyspaceName(name);
    checkFields("the drop options", options, CALL_FIELDS);
    await this.#send("DropKeyspace", { name }, options);
  }

  /**
   * Releases the bound users and the settings of an absent keyspace.
   *
   * @throws RequestError `KEYSPACE_NOT_FOUND` unless the keyspace is absent
   */
  async forget(name: string): Promise<void> {
    checkKeyspaceName(name);
    await this.#send("ForgetKeyspace", { name }, {});
  }

  async drain(name: string, options: Parameters<Keyspaces["drain"]>[1] = {}): Promise<void> {
    if (!TEXT.accepts(name)) throw invalidArgument('drain requires a node name, such as "n1"');
    checkFields("the drain options", options, { undo: BOOLEAN, ...CALL_FIELDS });
    const { undo = false } = options;
    await this.#send("DrainNode", { name, undo }, options);
  }

  /** See `Recover` in keyspaces.proto. Without `planId`, it only returns the plan. */
  recover(lost: readonly string[], planId = ""): Promise<WireRecoveryPlan> {
    const request = { lost: [...lost], plan_id: planId };
    return this.#send("Recover", request, {}, RECOVERY_MS);
  }

  /**
   * Sends a request to a node that has just responded. At a dead node, its outcome would be
   * unknown.
   */
  #send<Name extends keyof KeyspacesClient>(
    name: Name,
    request: RequestOf<KeyspacesClient[Name]>,
    { timeoutMs = this.#timeoutMs }: KeyspaceCall,
    responseMsMin = 0,
  ): Promise<ReplyOf<KeyspacesClient[Name]>> {
    return retryTransient(clock, timeoutMs, async (leftMs) => {
      const { address } = await this.#bestList(leftMs());
      using node = this.#connect(address);
      return await node.call(name, request, { timeoutMs: Math.max(leftMs(), responseMsMin) });
    });
  }

  /**
   * Asks all nodes in parallel. Returns the first confirmed list, or else that of the node which
   * sees the most leaders.
   */
  async #bestList(timeoutMs: number): Promise<NodeList> {
    const calls = new AbortController();
    const cancelAll = (): void => calls.abort();
    const unconfirmed: NodeList[] = [];
    const asked = this.#nodes.addresses().map(async (address) => {
      using node = this.#connect(address);
      const list = await node.call("ListKeyspaces", {}, { timeoutMs }, calls);
      const ids = [list.cluster_id, ...list.keyspaces.map(({ id }) => id)].map(Number);
      if (this.#nodes.accepts?.(address, ids) === false)
        throw unusable(`${address}: the node belongs to another cluster`);
      if (list.confirmed) return { ...list, address };
      unconfirmed.push({ ...list, address });
      if (!calls.signal.aborted)
        onAbort(calls.signal, clock.timer(Math.min(CONFIRMATION_MS, timeoutMs / 4), cancelAll));
      throw unusable(`${address}: the node has no quorum`);
    });
    try {
      return await Promise.any(asked);
    } catch (error) {
      const leaders = ({ keyspaces }: NodeList) =>
        keyspaces.filter(({ leader }) => leader !== "").length;
      const [best] = unconfirmed.sort((a, b) => leaders(b) - leaders(a));
      if (best === undefined) throw combinedError((error as AggregateError).errors);
      return best;
    } finally {
      cancelAll();
    }
  }

  #connect(address: string): UnaryCalls<KeyspacesClient> {
    const client = new (loadProtocol().holdfast.v1.Keyspaces)(...this.#access.to(address));
    return new UnaryCalls(client, (error) => adminErrorOf(address, error, this.#access.logIn.user));
  }
}

function unusable(message: string): RequestError {
  return new RequestError({ ...rejected("UNAVAILABLE", message), retryable: true });
}

function wireSettings(settings: KeyspaceSettings): WireKeyspaceSettings {
  const { quotaBytes, leaderZone, requestsPerSecond, users } = settings;
  return {
    ...(quotaBytes !== undefined && { quota_bytes: quotaBytes }),
    ...(leaderZone !== undefined && { leader_zone: leaderZone }),
    ...(requestsPerSecond !== undefined && { requests_per_second: requestsPerSecond }),
    ...(users !== undefined && { users: { names: [...users] } }),
  };
}

function settingsOf(wire: WireKeyspaceRead["settings"]): KeyspaceSettings {
  return {
    quotaBytes: Number(wire?.quota_bytes) || undefined,
    leaderZone: wire?.leader_zone || undefined,
    requestsPerSecond: Number(wire?.requests_per_second) || undefined,
    users: wire?.users?.names ?? [],
  };
}

function descriptionOf({ settings, ...wire }: WireKeyspaceRead): KeyspaceDescription {
  return {
    name: wire.name,
    id: Number(wire.id),
    replicas: wire.replicas,
    ...settingsOf(settings),
    health: wire.health as KeyspaceDescription["health"],
    leader: wire.leader || undefined,
    revision: Number(wire.revision),
    stateBytes: Number(wire.state_bytes),
    alarms: wire.alarms,
    quorum: wire.quorum || (wire.replicas >> 1) + 1,
    nodes: wire.nodes,
    standbys: wire.standbys,
    members: wire.members.map(({ node, zone, role, problem, behind }) => ({
      isBehind: behind,
      node,
      zone: zone || undefined,
      role: role as KeyspaceDescription["members"][number]["role"],
      problem: problem || undefined,
    })),
  };
}
