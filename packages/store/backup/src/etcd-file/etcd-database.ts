import { randomBytes } from "node:crypto";
import {
  type ByteString,
  emptyBytes,
  HoldfastError,
  messageOf,
  type Revision,
  TooLittleMemoryError,
  toByteString,
} from "@holdfast/base";
import {
  decodeStoredLease,
  decodeStoredPair,
  decodeStoredPermissions,
  decodeStoredUser,
} from "@holdfast/protocol";
import {
  AUTH_NAME_BYTES_MAX,
  AUTH_NAMES_MAX,
  type AuthChange,
  BCRYPT_COST_MAX,
  type KeyEvent,
  LEASE_TTL_SECONDS_MAX,
  PERMISSIONS_MAX,
  type Permission,
  RAISED_REVISION_MAX,
} from "@holdfast/protocol/commands";
import { type ImportedPart, ITEM_BYTES, LEASES_MAX, ROOT } from "@holdfast/state-machine";
import { SnapshotFileCorruptError } from "../snapshot-file/snapshot-format.ts";
import { type BoltReader, checkIntact } from "./bolt-reader.ts";

/** A part ends after the revision with which its keys and values reach this size, in bytes. */
const PART_BYTES = 256 * 1024;
/** A revision, `_` and a position. The key of a deletion has one more byte. */
const REVISION_KEY_BYTES = 17;
const SECRET_BYTES = 32;
const BCRYPT_HASH = /^\$2[aby]\$(0[4-9]|[12]\d|3[01])\$[./A-Za-z\d]{53}$/;

/** An intact snapshot of etcd has something that Holdfast cannot store. */
export class SnapshotUnsupportedError extends HoldfastError {
  readonly code = "SNAPSHOT_UNSUPPORTED";
  readonly outcome = "not-applied";
}

/**
 * Yields the users, roles, leases and history in etcd's database. Members and alarms end with the
 * old cluster.
 *
 * @param heldBytesMax The memory for the changes of one revision, and that for the leases.
 * @throws SnapshotFileCorruptError, SnapshotUnsupportedError, TooLittleMemoryError
 */
export function* importedParts(
  database: BoltReader,
  heldBytesMax: number,
): Generator<ImportedPart> {
  checkIntact(database.has("key") && database.has("meta"), "it is not an etcd database");
  const compactRevision = compactRevisionOf(database);
  const itemsMax = Math.floor(heldBytesMax / ITEM_BYTES);
  const leases = leasesOf(database, itemsMax);
  yield { leases, auth: [...authChanges(database)] };
  let events: KeyEvent[] = [];
  let bytes = 0;
  for (const changes of revisionsOf(database, new Set(leases.map(({ id }) => id)), itemsMax)) {
    const isOldest = changes[0]?.modRevision === compactRevision;
    if (bytes >= PART_BYTES && !isOldest) {
      yield { events };
      [events, bytes] = [[], 0];
    }
    for (const event of isOldest ? [...compactedPuts(changes), ...changes] : changes) {
      events.push(event);
      bytes += event.key.length + event.value.length;
    }
  }
  yield compactRevision > 0 ? { events, compactRevision } : { events };
}

/**
 * A watch from the compact revision receives its deletions, but etcd has removed the deleted
 * versions. The state machine deletes only keys that exist, so these puts create them one revision
 * earlier, which no client can read.
 */
function compactedPuts(changes: readonly KeyEvent[]): readonly KeyEvent[] {
  return changes
    .filter(({ kind, modRevision }) => kind === "delete" && modRevision > 2)
    .map((deletion) => {
      const modRevision = deletion.modRevision - 1;
      return { ...deletion, kind: "put", createRevision: modRevision, modRevision, version: 1 };
    });
}

/** 0 without a compaction. etcd finishes a scheduled compaction when it starts. */
function compactRevisionOf(database: BoltReader): Revision {
  const compactions = [...database.entries("meta")].filter(([name]) =>
    ["scheduledCompactRev", "finishedCompactRev"].includes(name.toString()),
  );
  return Math.max(0, ...compactions.map(([, value]) => revisionIn(value)));
}

function revisionIn(key: Buffer): Revision {
  checkIntact(key.length >= REVISION_KEY_BYTES, "a revision is malformed");
  const revision = Number(key.readBigUInt64BE());
  checkSupported(revision <= RAISED_REVISION_MAX, `a revision above ${RAISED_REVISION_MAX}`);
  return revision;
}

function leasesOf(database: BoltReader, leasesMax: number): NonNullable<ImportedPart["leases"]> {
  return Array.from(database.entries("lease"), ([key, value], at) => {
    checkSupported(at < LEASES_MAX, `more than ${LEASES_MAX} leases`);
    checkFits(at + 1, leasesMax, "leases");
    const lease = decoded(decodeStoredLease, value);
    const { id, ttlSeconds } = lease;
    const hasId = id !== 0n && key.length === 8 && key.readBigInt64BE() === id;
    checkIntact(
      hasId && ttlSeconds > 0 && ttlSeconds <= LEASE_TTL_SECONDS_MAX,
      "a lease is malformed",
    );
    return lease;
  });
}

/** Yields the changes of each revision. */
function* revisionsOf(
  database: BoltReader,
  leases: ReadonlySet<bigint>,
  changesMax: number,
): Generator<readonly KeyEvent[]> {
  const withEndedLease = new Set<ByteString>();
  let changes: KeyEvent[] = [];
  for (const [place, value] of database.entries("key")) {
    // `etcdutl snapshot restore --bump-revision` leaves an empty record, whose revision it marks as
    // compacted.
    if (value.length === 0) continue;
    const event = eventOf(place, value);
    if (changes.length > 0 && changes[0]?.modRevision !== event.modRevision) {
      yield changes;
      changes = [];
    }
    checkFits(changes.push(event), changesMax, "changes in a revision");
    if (event.lease === 0n || leases.has(event.lease))
      withEndedLease.delete(toByteString(event.key));
    else withEndedLease.add(toByteString(event.key));
  }
  const [key] = withEndedLease;
  checkSupported(key === undefined, `the key ${JSON.stringify(key)}, whose lease does not exist`);
  yield changes;
}

function eventOf(place: Buffer, value: Buffer): KeyEvent {
  const modRevision = revisionIn(place);
  const pair = decoded(decodeStoredPair, value);
  const { key, createRevision, version } = pair;
  const problem = `a change of revision ${modRevision} is malformed`;
  checkIntact(modRevision > 1 && key.length > 0, problem);
  if (place.length > REVISION_KEY_BYTES) {
    return {
      kind: "delete",
      key,
      value: emptyBytes(),
      createRevision: 0,
      modRevision,
      version: 0,
      lease: 0n,
    };
  }
  checkIntact(pair.modRevision === modRevision && version > 0, problem);
  checkIntact(createRevision > 0 && createRevision <= modRevision, problem);
  return { kind: "put", ...pair };
}

function* authChanges(database: BoltReader): Generator<AuthChange> {
  const roles = byName(database, "authRoles", decodeStoredPermissions);
  const users = byName(database, "authUsers", decodeStoredUser);
  checkSupported(
    roles.size + users.size <= AUTH_NAMES_MAX,
    `more than ${AUTH_NAMES_MAX} users and roles`,
  );
  for (const [role, permissions] of roles) {
    const problem = `more than ${PERMISSIONS_MAX} permissions in the role ${JSON.stringify(role)}`;
    checkSupported(permissions.length <= PERMISSIONS_MAX, problem);
    yield { action: "role-add", role };
    for (const permission of oneForEachRange(permissions))
      yield { action: "role-grant", role, permission };
  }
  for (const [user, { password, roles: granted }] of users) {
    const cost = password.length === 0 ? 0 : BCRYPT_HASH.exec(toByteString(password))?.[1];
    checkSupported(
      cost !== undefined,
      `an unknown password hash type for the user ${JSON.stringify(user)}`,
    );
    checkSupported(
      Number(cost) <= BCRYPT_COST_MAX,
      `a password with a bcrypt cost above ${BCRYPT_COST_MAX} for the user ${JSON.stringify(user)}`,
    );
    yield { action: "user-add", user, password };
    for (const role of granted) {
      checkIntact(role === ROOT || roles.has(role), "a user has a role that does not exist");
      yield { action: "user-grant", user, role };
    }
  }
  if (byName(database, "auth", ([first]) => first).get("authEnabled") !== 1) return;
  checkIntact(
    users.get(ROOT)?.roles.includes(ROOT) === true,
    "authentication is enabled, but there is no root user",
  );
  yield { action: "enable", secret: randomBytes(SECRET_BYTES) };
}

/**
 * A role of etcd may have several permissions for one range. It then permits what any of them
 * permits.
 */
function oneForEachRange(permissions: readonly Permission[]): Iterable<Permission> {
  const byRange = new Map<string, Permission>();
  for (const permission of permissions) {
    const range = JSON.stringify(
      [permission.key, permission.rangeEnd].map((end) => toByteString(end)),
    );
    const { type } = byRange.get(range) ?? permission;
    byRange.set(
      range,
      type === permission.type ? permission : { ...permission, type: "readwrite" },
    );
  }
  return byRange.values();
}

function byName<Value>(
  database: BoltReader,
  bucket: string,
  decode: (bytes: Uint8Array) => Value,
): ReadonlyMap<ByteString, Value> {
  const entries = Array.from(database.entries(bucket), ([name, value]) => {
    checkIntact(name.length > 0, "a name is empty");
    const problem = `a user or role name longer than ${AUTH_NAME_BYTES_MAX} bytes`;
    checkSupported(name.length <= AUTH_NAME_BYTES_MAX, problem);
    return [toByteString(name), decoded(decode, value)] as const;
  });
  return new Map(entries);
}

function decoded<Value>(decode: (bytes: Uint8Array) => Value, bytes: Uint8Array): Value {
  try {
    return decode(bytes);
  } catch (cause) {
    throw new SnapshotFileCorruptError(`a record is malformed: ${messageOf(cause)}`, { cause });
  }
}

function checkSupported(condition: boolean, found: string): void {
  if (condition) return;
  throw new SnapshotUnsupportedError(
    `the snapshot contains ${found}, which Holdfast cannot store: change it in etcd, and save a new snapshot`,
  );
}

/** The state machine counts too, but only after it has got the whole part. */
function checkFits(count: number, max: number, what: string): void {
  if (count <= max) return;
  throw TooLittleMemoryError.beyond(`${max} ${what}, but the snapshot has more`).ofRestore();
}
