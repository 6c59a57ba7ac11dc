import {
  type ByteString,
  compareBytes,
  equalBytes,
  fromByteString,
  needScan,
  pause,
  type Row,
  type RowWriter,
  type Steps,
  toByteString,
} from "@holdfast/base";
import {
  AUTH_NAMES_MAX,
  type AuthChange,
  type AuthFailure,
  booleanAt,
  bytesAt,
  countAt,
  decodeMessage,
  encodeMessage,
  type Fields,
  listOf,
  type Operation,
  PERMISSIONS_MAX,
  type Permission,
  permissionFields,
  type RoleName,
  readPermission,
  type UserName,
  wholeNumber,
} from "@holdfast/protocol/commands";
import type { LeaseTable } from "../leases/lease-table.ts";
import { accessOf, needsNoUser } from "../operation-table.ts";
import type { QueueTable } from "../queues/queue-table.ts";
import { attachedPage } from "../rows/lease-row.ts";
import { type KeyRange, keyRange, type RowLayout } from "../rows/row-layout.ts";
import { type Access, KeySet, type Read } from "./access.ts";

export const FIRST_AUTH_REVISION = 1;

/** The user, and the role, that may do everything. */
export const ROOT = "root";

export interface User {
  /** The hash of the password. Empty: the user has none. */
  readonly password: Uint8Array;
  /** The auth revision that created the user or set the password. Older tokens are invalid. */
  readonly since: number;
  /** Ordered by their bytes. */
  readonly roles: readonly RoleName[];
}

/** What the services may know about users and roles. */
export type Auth = Omit<AuthTable, "load" | "apply" | "takeChanged">;

type Failure = { readonly reason: AuthFailure };

type ChangeOf<Kind extends "user" | "role"> = Extract<
  AuthChange,
  { readonly action: `${Kind}-${string}` }
>;

const STATE_ROW = "\0";
const USER_ROW = "\x01";
const ROLE_ROW = "\x02";
const PAGE_ROWS = 1000;
/** Each start of a node adds a key. A running node whose key was dropped adds it again. */
const TOKEN_KEYS_MAX = 128;

interface KeySets {
  readonly reads: KeySet;
  readonly writes: KeySet;
}

/**
 * The users and roles of the cluster, in memory and in rows, and the decision whether a user may do
 * something (decision 41).
 */
export class AuthTable {
  readonly #rows: RowWriter;
  readonly #layout: RowLayout;
  readonly #leases: LeaseTable;
  readonly #queues: Pick<QueueTable, "workersOf">;
  readonly #users = new Map<UserName, User>();
  readonly #roles = new Map<RoleName, readonly Permission[]>();
  /** The keys of each user, until the next change. */
  readonly #keys = new Map<UserName, KeySets>();
  #isChanged = false;
  #isEnabled = false;
  #revision = FIRST_AUTH_REVISION;
  #secret: Uint8Array = new Uint8Array(0);
  #tokenKeys: readonly Uint8Array[] = [];

  constructor(
    rows: RowWriter,
    layout: RowLayout,
    leases: LeaseTable,
    queues: Pick<QueueTable, "workersOf">,
  ) {
    this.#queues = queues;
    this.#rows = rows;
    this.#layout = layout;
    this.#leases = leases;
  }

  get isEnabled(): boolean {
    return this.#isEnabled;
  }

  /** Increases with every change, except turning authentication on and adding a token key. */
  get revision(): number {
    return this.#revision;
  }

  /** Every token's signature covers it, and it changes when authentication is enabled. */
  get secret(): Uint8Array {
    return this.#secret;
  }

  /** Whether a node has announced this public key for its tokens. */
  hasTokenKey(publicKey: Uint8Array): boolean {
    return this.#tokenKeys.some((known) => equalBytes(known, publicKey));
  }

  user(name: UserName): User | undefined {
    return this.#users.get(name);
  }

  isRoot(user: UserName): boolean {
    return this.#users.get(user)?.roles.includes(ROOT) === true;
  }

  users(): readonly UserName[] {
    return [...this.#users.keys()].sort();
  }

  roles(): readonly RoleName[] {
    return [...this.#roles.keys()].sort();
  }

  /** The permissions of a role, ordered by key; `undefined` if it does not exist. */
  permissions(role: RoleName): readonly Permission[] | undefined {
    const found = this.#roles.get(role);
    return role === ROOT && found !== undefined ? ROOT_PERMISSIONS : found;
  }

  *load(): Steps<void> {
    const { authPrefix, authEnd: to } = this.#layout;
    let from = authPrefix;
    while (true) {
      const rows = yield* needScan({ from, to, limit: PAGE_ROWS });
      for (const { key, value } of rows) {
        this.#read(key.slice(authPrefix.length), decodeMessage(value));
      }
      if (rows.length < PAGE_ROWS) return;
      from = `${rows.at(-1)?.key}\0`;
      yield* pause();
    }
  }

  #read(place: ByteString, fields: Fields): void {
    const name = place.slice(1);
    if (place === STATE_ROW) {
      this.#isEnabled = booleanAt(fields, 0, "enabled");
      this.#revision = countAt(fields, 1, "revision");
      this.#secret = bytesAt(fields, 2, "secret");
      const keys = fields.slice(3);
      this.#tokenKeys = keys.map((_, at) => bytesAt(keys, at, "token key"));
    } else if (place.startsWith(USER_ROW)) {
      const roles = listOf(fields[2], "roles");
      this.#users.set(name, {
        password: bytesAt(fields, 0, "password"),
        since: countAt(fields, 1, "since"),
        roles: roles.map((_, at) => toByteString(bytesAt(roles, at, "role"))),
      });
    } else {
      this.#roles.set(
        name,
        fields.map((permission) => readPermission(listOf(permission, "permission"))),
      );
    }
  }

  /** Why a change did nothing; `undefined` if it is done. */
  apply(change: AuthChange): Failure | undefined {
    const reason = this.#apply(change);
    return reason === undefined ? undefined : { reason };
  }

  /** Whether there was a change since the last call. */
  takeChanged(): boolean {
    const isChanged = this.#isChanged;
    this.#isChanged = false;
    return isChanged;
  }

  #apply(change: AuthChange): AuthFailure | undefined {
    switch (change.action) {
      case "enable":
        return this.#enable(change.secret);
      case "disable":
        if (this.#isEnabled) this.#changed(false);
        return undefined;
      case "token-key":
        if (this.hasTokenKey(change.publicKey)) return undefined;
        this.#tokenKeys = [...this.#tokenKeys, change.publicKey.slice()].slice(-TOKEN_KEYS_MAX);
        this.#writeState();
        return undefined;
      case "root-password":
        return this.#resetRoot(change.password);
      case "user-add":
      case "user-password":
      case "user-delete":
      case "user-grant":
      case "user-revoke":
        return this.#changeUser(change);
      default:
        return this.#changeRole(change);
    }
  }

  #enable(secret: Uint8Array): AuthFailure | undefined {
    if (this.#isEnabled) return undefined;
    if (!this.#users.has(ROOT)) return "no-root-user";
    if (!this.isRoot(ROOT)) return "no-root-role";
    this.#isEnabled = true;
    this.#secret = secret.slice();
    this.#writeState();
    return undefined;
  }

  #resetRoot(password: Uint8Array): AuthFailure | undefined {
    const root = this.#users.get(ROOT);
    if (root === undefined) return "no-root-user";
    this.#setUser(ROOT, { ...root, password: password.slice(), since: this.#revision + 1 });
    return undefined;
  }

  #changeUser(change: ChangeOf<"user">): AuthFailure | undefined {
    const { user: name } = change;
    const user = this.#users.get(name);
    if (change.action === "user-add") {
      if (user !== undefined) return "user-exists";
      if (this.#isFull) return "too-many-names";
      const password = change.password.slice();
      this.#setUser(name, { password, since: this.#revision + 1, roles: [] });
      return undefined;
    }
    if (this.#isEnabled && removesRoot(change)) return "invalid-auth-management";
    return user === undefined ? "user-not-found" : this.#changeKnownUser(change, user);
  }

  #changeKnownUser(
    change: Exclude<ChangeOf<"user">, { readonly action: "user-add" }>,
    user: User,
  ): AuthFailure | undefined {
    const { user: name } = change;
    switch (change.action) {
      case "user-password": {
        // As in etcd, a user without a password never gets one.
        const password = user.password.length === 0 ? user.password : change.password.slice();
        this.#setUser(name, { ...user, password, since: this.#revision + 1 });
        return undefined;
      }
      case "user-delete":
        this.#users.delete(name);
        this.#rows.delete(this.#key(USER_ROW, name));
        this.#changed();
        return undefined;
      case "user-grant":
        if (change.role !== ROOT && !this.#roles.has(change.role)) return "role-not-found";
        if (user.roles.includes(change.role)) return undefined;
        this.#setUser(name, { ...user, roles: [...user.roles, change.role].sort() });
        return undefined;
      case "user-revoke":
        if (!user.roles.includes(change.role)) return "role-not-granted";
        this.#setUser(name, { ...user, roles: user.roles.filter((role) => role !== change.role) });
        return undefined;
    }
  }

  #changeRole(change: ChangeOf<"role">): AuthFailure | undefined {
    const { role: name } = change;
    const role = this.#roles.get(name);
    if (change.action === "role-add") {
      if (role !== undefined) return "role-exists";
      if (this.#isFull) return "too-many-names";
      this.#setRole(name, []);
      return undefined;
    }
    if (this.#isEnabled && removesRoot(change)) return "invalid-auth-management";
    if (role === undefined) return "role-not-found";
    switch (change.action) {
      case "role-delete":
        this.#deleteRole(name);
        return undefined;
      case "role-grant": {
        const { type, key, rangeEnd } = change.permission;
        const others = role.filter((permission) => !isSameRange(permission, change.permission));
        if (others.length >= PERMISSIONS_MAX) return "too-many-names";
        const added = { type, key: key.slice(), rangeEnd: rangeEnd.slice() };
        this.#setRole(name, [...others, added].sort(byRange));
        return undefined;
      }
      case "role-revoke": {
        const others = role.filter((permission) => !isSameRange(permission, change.range));
        if (others.length === role.length) return "permission-not-granted";
        this.#setRole(name, others);
        return undefined;
      }
    }
  }

  #deleteRole(name: RoleName): void {
    this.#roles.delete(name);
    this.#rows.delete(this.#key(ROLE_ROW, name));
    for (const [user, { roles, ...rest }] of this.#users) {
      if (!roles.includes(name)) continue;
      this.#writeUser(user, { ...rest, roles: roles.filter((role) => role !== name) });
    }
    this.#changed();
  }

  /**
   * Why a user may not do something; `undefined` if it may. Without a user, the operation must be
   * one of the node itself.
   *
   * @param user the user of a read. An operation that is being applied names its user.
   */
  *rejection(request: Operation | Read, user?: UserName): Steps<Failure | undefined> {
    const name = user ?? ("user" in request ? request.user : undefined);
    if (name === undefined) {
      const isOwn = "kind" in request && needsNoUser(request);
      return isOwn ? undefined : { reason: "user-missing" };
    }
    if (this.isRoot(name)) return undefined;
    if (!this.#users.has(name)) return { reason: "permission-denied" };
    const access = accessOf(request);
    const isPermitted =
      (this.#revokesOwnLease(request, name) ||
        this.#mayWriteQueuesOf(access.writtenLeases, name)) &&
      (yield* this.#permits(name, access, user === undefined));
    return isPermitted ? undefined : { reason: "permission-denied" };
  }

  /** Whether a user may read all keys of a range. */
  mayRead(user: UserName, range: KeyRange): boolean {
    return this.isRoot(user) || this.#keysOf(user).reads.covers(range);
  }

  /** The parts of a range that a user may read, in order. */
  readableParts(user: UserName, range: KeyRange): readonly KeyRange[] {
    return this.isRoot(user) ? [range] : this.#keysOf(user).reads.within(range);
  }

  *#permits(user: UserName, access: Access, isApplied: boolean): Steps<boolean> {
    const { reads, writes } = this.#keysOf(user);
    if (access.isRootOnly) return false;
    if (!access.reads.every((range) => reads.covers(range))) return false;
    if (!access.writes.every((range) => writes.covers(range))) return false;
    for (const id of access.readLeases) {
      if ((yield* this.#foreignKey(id, reads)) !== undefined) return false;
    }
    for (const id of new Set(access.writtenLeases)) {
      if (!(yield* this.#mayWriteKeysOf(id, writes, isApplied))) return false;
    }
    return true;
  }

  /** A worker that has lost its permission can still return its jobs. */
  #revokesOwnLease(request: Operation | Read, user: UserName): boolean {
    const isRevocation = "kind" in request && request.kind === "lease-revoke";
    return isRevocation && this.#leases.find(request.id)?.owner === user;
  }

  /** The claims of workers hang on a lease as its keys do. */
  #mayWriteQueuesOf(leases: readonly bigint[], user: UserName): boolean {
    const { writes } = this.#keysOf(user);
    return leases.every((lease) =>
      this.#queues
        .workersOf(lease)
        .every(({ queue: { name } }) => writes.covers({ from: name, to: `${name}\0` })),
    );
  }

  *#mayWriteKeysOf(lease: bigint, writes: KeySet, isApplied: boolean): Steps<boolean> {
    const { checks, deadlines } = this.#leases;
    // Nothing that a user does with a deadline affects its other keys.
    if (deadlines.isDeadline(lease)) return true;
    const known = checks.find(lease, writes);
    if (known !== undefined) return known.foreignKey === undefined;
    const foreignKey = yield* this.#foreignKey(lease, writes);
    // Entries can be applied while a read scans older rows, so its result may be outdated.
    if (isApplied && this.#leases.find(lease) !== undefined) {
      checks.add(lease, { writes, foreignKey });
    }
    return foreignKey === undefined;
  }

  /** A key that is attached to the lease but not in the set; `undefined` if there is none. */
  *#foreignKey(lease: bigint, keys: KeySet): Steps<ByteString | undefined> {
    if (keys.isEverything) return undefined;
    for (let page = yield* attachedPage(this.#layout, lease); ;) {
      const foreign = page.keys.find((key) => !keys.covers({ from: key, to: `${key}\0` }));
      if (foreign !== undefined || !page.more) return foreign;
      page = yield* attachedPage(this.#layout, lease, page);
      yield* pause();
    }
  }

  #keysOf(user: UserName): KeySets {
    let keys = this.#keys.get(user);
    if (keys === undefined) {
      const roles = this.#users.get(user)?.roles ?? [];
      const permissions = roles.flatMap((role) => this.#roles.get(role) ?? []);
      const without = (type: Permission["type"]): KeySet =>
        new KeySet(permissions.filter((one) => one.type !== type).map((one) => keyRange(one)));
      keys = { reads: without("write"), writes: without("read") };
      this.#keys.set(user, keys);
    }
    return keys;
  }

  get #isFull(): boolean {
    return this.#users.size + this.#roles.size >= AUTH_NAMES_MAX;
  }

  #setUser(name: UserName, user: User): void {
    this.#writeUser(name, user);
    this.#changed();
  }

  #writeUser(name: UserName, user: User): void {
    this.#users.set(name, user);
    const roles = user.roles.map(fromByteString);
    const row = encodeMessage([user.password, wholeNumber(user.since), roles]);
    this.#rows.put(this.#key(USER_ROW, name), row);
  }

  #setRole(name: RoleName, permissions: readonly Permission[]): void {
    this.#roles.set(name, permissions);
    this.#rows.put(this.#key(ROLE_ROW, name), encodeMessage(permissions.map(permissionFields)));
    this.#changed();
  }

  #changed(isEnabled: boolean = this.#isEnabled): void {
    this.#isEnabled = isEnabled;
    this.#revision++;
    this.#keys.clear();
    this.#leases.checks.clear();
    this.#writeState();
  }

  #writeState(): void {
    this.#isChanged = true;
    const state = [this.#isEnabled, wholeNumber(this.#revision), this.#secret];
    const row = encodeMessage([...state, ...this.#tokenKeys]);
    this.#rows.put(this.#layout.authPrefix + STATE_ROW, row);
  }

  #key(kind: ByteString, name: ByteString): ByteString {
    return this.#layout.authPrefix + kind + name;
  }
}

const ROOT_PERMISSIONS: readonly Permission[] = [
  { type: "readwrite", key: new Uint8Array(0), rangeEnd: Uint8Array.of(0) },
];

/** Whether nobody might be able to manage users after this change. */
function removesRoot(change: AuthChange): boolean {
  switch (change.action) {
    case "user-delete":
      return change.user === ROOT;
    case "user-revoke":
      return change.user === ROOT && change.role === ROOT;
    case "role-delete":
      return change.role === ROOT;
    default:
      return false;
  }
}

type Range = Pick<Permission, "key" | "rangeEnd">;

function isSameRange(a: Range, b: Range): boolean {
  return equalBytes(a.key, b.key) && equalBytes(a.rangeEnd, b.rangeEnd);
}

function byRange(a: Range, b: Range): number {
  return compareBytes(a.key, b.key) || compareBytes(a.rangeEnd, b.rangeEnd);
}

/** Replaces the secret and drops the nodes' keys, if this row has them. That ends all tokens. */
export function withSecret(row: Row, layout: RowLayout, secret: Uint8Array): Row {
  if (row.key !== layout.authPrefix + STATE_ROW) return row;
  const fields = decodeMessage(row.value);
  const revision = wholeNumber(countAt(fields, 1, "revision"));
  return { ...row, value: encodeMessage([booleanAt(fields, 0, "enabled"), revision, secret]) };
}
