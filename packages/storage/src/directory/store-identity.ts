import {
  type ClusterId,
  fromByteString,
  type LogIndex,
  type Random,
  randomBytes,
  type StoreId,
  toByteString,
} from "@holdfast/base";
import type { Engine } from "../engine.ts";

/**
 * The state of a rebuild, kept until the node may vote with its new store. The names of these
 * fields are part of the format.
 */
export interface Rebuild {
  /** Why the old store is replaced. */
  readonly why: string;
  /**
   * The last entry that the old store knew to be committed. If the cluster no longer has it, the
   * node keeps the old store.
   */
  readonly committed: LogIndex;
  /**
   * Whether the node keeps the old store after the rebuild, because its files were intact and only
   * its data differed from the other members.
   */
  readonly isKept: boolean;
  /** Whether all files of the old store have been moved away. */
  readonly isReady: boolean;
}

/**
 * The identity of a store, as in the only row of `store/`. The names of these fields are part of
 * the format.
 */
export interface StoreIdentity {
  /** The node's name in the cluster file. */
  readonly name: string;
  readonly storeId: StoreId;
  /** The cluster's name in the cluster file. */
  readonly cluster: string;
  /** Whether the store has been a member of a cluster. */
  readonly born?: boolean;
  readonly clusterId?: ClusterId | undefined;
  readonly rebuild?: Rebuild | undefined;
  /** The backup history's id, or of the cluster, from which this store was restored. */
  readonly restoredFrom?: string | undefined;
  /** Identifies the arguments of that restore, if it runs before each start of the node. */
  readonly restoreId?: string | undefined;
  /** The backup directory that this node has used. The node does not create it again. */
  readonly backupDirectory?: { readonly target: string; readonly isMountPoint: boolean };
  /** The peer addresses from which all nodes have moved at once. The node does not dial them. */
  readonly formerAddresses?: readonly string[];
  /** Whether the node has found the same store running at its former address. */
  readonly isCopy?: boolean;
}

/** A directory, and the node whose store belongs there. */
export interface NodePlace {
  readonly path: string;
  /** The names in the cluster file. */
  readonly name: string;
  readonly cluster: string;
}

const KEY = "identity";
const IDENTITY_VERSION = 1;

export function newStoreId(random: Random): StoreId {
  return randomBytes(random, 16).toHex() as StoreId;
}

/**
 * Returns `undefined` if there is no identity, and `"unreadable"` if it is malformed or has an
 * unknown version.
 */
export function readIdentity(store: Engine): StoreIdentity | "unreadable" | undefined {
  const row = store.getSync(KEY);
  if (row === undefined) return undefined;
  const found = parsed(toByteString(row));
  return isIdentity(found) ? found : "unreadable";
}

/** Resolves when the identity is durable. */
export async function writeIdentity(store: Engine, identity: StoreIdentity): Promise<void> {
  const text = asciiJson({ version: IDENTITY_VERSION, ...identity });
  await store.writeDurably([{ key: KEY, value: fromByteString(text) }]);
}

/**
 * Escapes all characters above ASCII, because rows are read as Latin-1 and {@link Rebuild.why} may
 * contain any path.
 */
function asciiJson(value: unknown): string {
  return JSON.stringify(value).replace(
    /[^ -~]/g,
    (character) => `\\u${character.charCodeAt(0).toString(16).padStart(4, "0")}`,
  );
}

/** Returns `undefined` for malformed JSON. */
function parsed(text: string): unknown {
  try {
    return JSON.parse(text);
  } catch {
    return undefined;
  }
}

function isIdentity(value: unknown): value is StoreIdentity {
  if (typeof value !== "object" || value === null) return false;
  const { version, name, storeId } = value as Record<string, unknown>;
  return version === IDENTITY_VERSION && typeof name === "string" && typeof storeId === "string";
}
