import { type ClusterId, HoldfastError, isWireId, type StoreId } from "@holdfast/base";
import type { Membership } from "@holdfast/raft";
import { bootstrapMembership, COUNT } from "@holdfast/replica";
import { z } from "zod";

/** The keyspace of clients that choose none. Its group is the system group. */
export const DEFAULT_KEYSPACE = "default";
/** The maximum number of replicas on a node, including that of `default`. */
export const NODE_REPLICAS_MAX = 32;

/**
 * The settings that an operator can change later. In an update, 0, `""` and `[]` clear a setting.
 */
export interface KeyspaceUpdate {
  /** The maximum size on each node's disk. Default: `limits.quotaBytes` of the cluster file. */
  readonly quotaBytes?: number | undefined;
  /** The zone in which the leader should be. */
  readonly leaderZone?: string | undefined;
  /** The rate limit. Default: none. */
  readonly requestsPerSecond?: number | undefined;
  /** The users who get this keyspace without choosing it. */
  readonly users?: readonly string[] | undefined;
}

export interface KeyspaceSettings extends KeyspaceUpdate {
  readonly name: string;
  /** 3 or 5. */
  readonly replicas: number;
}

/** A store that belongs to the first membership of a keyspace. */
export interface Founder {
  readonly name: string;
  readonly storeId: StoreId;
}

/** An entry of the catalogue. */
export interface Keyspace extends KeyspaceSettings {
  /**
   * The cluster id of its group. It is random, so a name that is created again gets another one.
   */
  readonly id: ClusterId;
  /** The nodes that should have a voter. The group's own membership says which have one. */
  readonly nodes: readonly string[];
  /**
   * The further nodes that should have a replica without a vote (decision 74). Absent if there are
   * none, and below cluster version 2.
   */
  readonly standbys?: readonly string[] | undefined;
  /**
   * Absent until each of `nodes` has reported an empty store. It never changes, so the group begins
   * only once.
   */
  readonly founders?: readonly Founder[] | undefined;
  /** The feature level of the first membership. */
  readonly level: number;
  /**
   * Set until restored data has reached all replicas. Clients cannot use the keyspace in that time.
   */
  readonly isRestoring?: boolean | undefined;
  /** The history or the keyspace from which the restore of a cluster took the data. */
  readonly restoredFrom?: string | undefined;
}

/**
 * A name without data. Its users stay bound, so that they never get `default` instead. The next
 * keyspace of this name gets the settings (decision 75).
 */
export interface AbsentKeyspace extends KeyspaceSettings {
  /**
   * `not-restored`: the restore of the cluster left it out. `unnamed`: the same, and the snapshot
   * had neither its name nor its settings.
   */
  readonly reason: "dropped" | "not-restored" | "unnamed";
}

/** The named keyspaces of a cluster (decision 70). */
export interface Catalogue {
  /** Grows by one with each change. */
  readonly version: number;
  readonly keyspaces: readonly Keyspace[];
  /**
   * The ids of the last dropped keyspaces. A node deletes no keyspace merely because `keyspaces`
   * lacks it.
   */
  readonly dropped: readonly ClusterId[];
  /** The nodes that should have no replicas. */
  readonly drained: readonly string[];
  readonly absent?: readonly AbsentKeyspace[] | undefined;
}

export const NO_CATALOGUE: Catalogue = { version: 0, keyspaces: [], dropped: [], drained: [] };

export const KEYSPACE_ID: z.ZodType<ClusterId> = z.custom<ClusterId>(
  (value) => typeof value === "number" && isWireId(value),
);
export const STORE_ID: z.ZodType<StoreId> = z.custom<StoreId>(
  (value) => typeof value === "string" && /^[0-9a-f]{32}$/.test(value),
);
export const FOUNDER: z.ZodType<Founder> = z.object({ name: z.string(), storeId: STORE_ID });

const update = z.object({
  quotaBytes: COUNT.optional(),
  leaderZone: z.string().optional(),
  requestsPerSecond: COUNT.optional(),
  users: z.array(z.string()).optional(),
});
const settings = update.extend({ name: z.string(), replicas: COUNT });
export const UPDATE: z.ZodType<KeyspaceUpdate> = update;
export const SETTINGS: z.ZodType<KeyspaceSettings> = settings;
export const ABSENT: z.ZodType<AbsentKeyspace> = settings.extend({
  reason: z.enum(["dropped", "not-restored", "unnamed"]),
});

const CATALOGUE: z.ZodType<Catalogue> = z.object({
  version: COUNT,
  keyspaces: z.array(
    settings.extend({
      id: KEYSPACE_ID,
      nodes: z.array(z.string()),
      standbys: z.array(z.string()).optional(),
      founders: z.array(FOUNDER).optional(),
      level: COUNT,
      isRestoring: z.boolean().optional(),
      restoredFrom: z.string().optional(),
    }),
  ),
  dropped: z.array(KEYSPACE_ID),
  drained: z.array(z.string()),
  absent: z.array(ABSENT).optional(),
});

/** Encodes a catalogue as JSON in ASCII, so that each character is one byte. */
export function encodeCatalogue(catalogue: Catalogue): string {
  const escaped = (unit: string): string =>
    `\\u${unit.charCodeAt(0).toString(16).padStart(4, "0")}`;
  return JSON.stringify(catalogue).replace(/[^ -~]/g, escaped);
}

/** Returns `undefined` if the text is no catalogue. */
export function decodeCatalogue(text: string): Catalogue | undefined {
  try {
    return CATALOGUE.parse(JSON.parse(text));
  } catch {
    return undefined;
  }
}

/** Whether a node should have a replica of a keyspace, with or without a vote. */
export function isPlacedOn({ nodes, standbys }: Keyspace, node: string): boolean {
  return nodes.includes(node) || standbys?.includes(node) === true;
}

/** Replaces the keyspace that has the id of `changed`. */
export function withKeyspace(catalogue: Catalogue, changed: Keyspace): Catalogue {
  const keyspaces = catalogue.keyspaces.map((each) => (each.id === changed.id ? changed : each));
  return { ...catalogue, keyspaces };
}

/**
 * The first membership of a keyspace. All founders compute the same one, and announce their client
 * addresses later.
 */
export function firstMembership({
  id,
  founders = [],
  level,
}: Pick<Keyspace, "id" | "founders" | "level">): Membership {
  return bootstrapMembership(
    id,
    founders.map((founder) => ({
      ...founder,
      peerAddress: founder.name,
      clientAddress: "",
      readsLevel: level,
    })),
  );
}

/** A request about keyspaces was rejected. Nothing has changed. */
export class KeyspaceError extends HoldfastError {
  readonly code:
    | "KEYSPACE_NOT_FOUND"
    | "KEYSPACE_EXISTS"
    | "INVALID_KEYSPACE"
    | "TOO_FEW_NODES"
    | "TOO_MANY_REPLICAS"
    | "MEMBER_NOT_FOUND";
  readonly outcome = "not-applied";

  constructor(code: KeyspaceError["code"], message: string) {
    super(message);
    this.code = code;
  }
}
