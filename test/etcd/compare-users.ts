import { isDeepStrictEqual } from "node:util";
import { below, type Random, SeededRandom } from "@holdfast/base";
import { chance, drawKey, drawRangeEnd, pick } from "./requests/draw-fields.ts";
import { drawRequest } from "./requests/draw-request.ts";
import { StoreState } from "./requests/store-state.ts";
import { comparable } from "./responses/comparable.ts";
import { type Exchange, excuseOf } from "./responses/known-differences.ts";
import { type Comparable, plainOf } from "./responses/plain-value.ts";
import type { StorePair } from "./stores/store-pair.ts";
import type { WireRequest, WireResponse } from "./stores/wire-method.ts";

const USERS = ["alice", "bob", "carol"] as const;
const ROLES = ["r0", "r1", "r2", "root"] as const;
const ROOT = "root";
const EVERYBODY = [...USERS, ROOT] as const;
const PASSWORD = "password";
/** Requests that change nothing, so that all users can make them at the same time. */
const READS =
  /^(Range|LeaseKeepAlive|LeaseTimeToLive|LeaseLeases|AuthStatus|(User|Role)(Get|List))$/;
/**
 * Methods whose requests are not drawn here. Other comparisons cover them, without authentication.
 */
const SKIPPED = /^(Auth|Member|Status|HashKV|MoveLeader|Compact|Alarm)/;

interface UserExchange extends Exchange {
  readonly user: string;
}

export interface UserComparison {
  readonly requests: number;
  readonly rejected: number;
  readonly differences: readonly Comparable[];
}

/** Both stores, with the tokens of all users. */
class UserPair {
  readonly #pair: StorePair;
  readonly #tokens = new Map<string, readonly string[]>();

  constructor(pair: StorePair) {
    this.#pair = pair;
  }

  async ask(asked: WireRequest, user: string): Promise<UserExchange> {
    const [first, second] = this.#tokens.get(user) ?? [];
    const [etcd, holdfast] = await Promise.all([
      this.#pair.etcd.call(asked, 0, first),
      this.#pair.holdfast.call(asked, 0, second),
    ]);
    // These requests create a user, or end the user's tokens.
    if (/^User(Add|ChangePassword)$/.test(asked.method) && etcd.code === "OK")
      await this.logIn(String(asked.request["name"]));
    return { user, asked, etcd, holdfast };
  }

  async logIn(name: string): Promise<void> {
    const asked = { method: "Authenticate", request: { name, password: PASSWORD } } as const;
    const { etcd, holdfast } = await this.ask(asked, "");
    this.#tokens.set(name, [etcd, holdfast].map(tokenOf));
  }
}

/**
 * Sends the same requests of random users with random permissions to both stores, and compares the
 * responses.
 */
export async function compareUsers(
  stores: StorePair,
  { seed, requests }: { readonly seed: number; readonly requests: number },
): Promise<UserComparison> {
  const random = new SeededRandom(seed);
  const pair = new UserPair(stores);
  for (const step of preparation()) await pair.ask(step, ROOT);
  for (const user of EVERYBODY) await pair.logIn(user);
  const differences: Comparable[] = [];
  let rejected = 0;
  const state = new StoreState(1);
  let at = 0;
  while (at < requests && differences.length === 0) {
    const isChange = chance(random, 25);
    const user = isChange && chance(random, 90) ? ROOT : pick(random, EVERYBODY);
    const asked = isChange ? drawChange(random) : drawDataRequest(random, state);
    const users = READS.test(asked.method) ? EVERYBODY : [user];
    const exchanges = await Promise.all(users.map((one) => pair.ask(asked, one)));
    at += exchanges.length;
    rejected += exchanges.filter(({ etcd }) => etcd.code === "PERMISSION_DENIED").length;
    differences.push(...exchanges.flatMap(differencesOf));
    for (const { etcd } of exchanges) state.record(asked, etcd);
  }
  return { requests: at, rejected, differences };
}

function differencesOf(exchange: UserExchange): readonly Comparable[] {
  const { user, asked } = exchange;
  const etcd = comparable(exchange.etcd, asked);
  const holdfast = comparable(exchange.holdfast, asked);
  // Holdfast checks the token before the request.
  const isUserUnknown = /invalid auth token|user name is empty/.test(exchange.holdfast.details);
  // etcd runs an empty transaction for everybody.
  const isNothing = asked.method === "Txn" && Object.values(asked.request).every(isEmptyList);
  const isExcused = isUserUnknown && (exchange.etcd.code !== "OK" || isNothing);
  const isSame = isDeepStrictEqual(sorted(etcd), sorted(holdfast));
  if (isSame || isExcused || excuseOf(exchange) || hasEmptyRange(asked.request)) return [];
  return [{ user, asked: { [asked.method]: plainOf(asked.request) }, etcd, holdfast }];
}

const PERMISSION = /\{"permType[^}]*\}/g;

/** Orders the permissions of a role. etcd returns those for the same key in any order. */
function sorted(answer: Comparable): string {
  const text = JSON.stringify(answer);
  return [text.replace(PERMISSION, ""), ...(text.match(PERMISSION) ?? []).sort()].join();
}

function isEmptyList(field: unknown): boolean {
  return Array.isArray(field) && field.length === 0;
}

/**
 * Whether a request names a range that ends before its first key. etcd permits it to some users.
 */
function hasEmptyRange(part: unknown): boolean {
  if (typeof part !== "object" || part === null || Buffer.isBuffer(part)) return false;
  const { key, range_end: end } = part as { readonly key?: Buffer; readonly range_end?: Buffer };
  const isOpen = end?.length === 1 && end[0] === 0;
  const isEmpty = key && end && end.length > 0 && !isOpen && Buffer.compare(end, key) <= 0;
  return isEmpty === true || Object.values(part).some(hasEmptyRange);
}

function preparation(): readonly WireRequest[] {
  return [
    ...[ROOT, ...USERS].map(
      (name) => ({ method: "UserAdd", request: { name, password: PASSWORD } }) as const,
    ),
    ...ROLES.map((name) => ({ method: "RoleAdd", request: { name } }) as const),
    { method: "UserGrantRole", request: { user: ROOT, role: ROOT } },
    { method: "AuthEnable", request: {} },
  ];
}

function drawDataRequest(random: Random, state: StoreState): WireRequest {
  while (true) {
    const asked = drawRequest(random, state);
    if (!SKIPPED.test(asked.method) && !/^(User|Role)/.test(asked.method)) return asked;
  }
}

/**
 * Returns a request for users or roles. Few of them have a password, because each password takes as
 * long as many other requests.
 */
function drawChange(random: Random): WireRequest {
  const user = pick(random, [...USERS, "nobody", ROOT]);
  if (chance(random, 10)) return drawAccountChange(random, user);
  const role = pick(random, [...ROLES, "none"]);
  const key = drawKey(random);
  const range_end = drawRangeEnd(random, key, 30);
  switch (below(random, 12)) {
    case 0:
      return { method: "UserRevokeRole", request: { name: user, role } };
    case 1:
      return { method: "UserGet", request: { name: user } };
    case 2:
      return { method: "RoleGet", request: { role } };
    case 3:
      return { method: pick(random, ["UserList", "RoleList", "AuthStatus"]), request: {} };
    case 4:
      return { method: "RoleAdd", request: { name: role } };
    case 5:
      return { method: "RoleDelete", request: { role } };
    case 6:
      return { method: "RoleRevokePermission", request: { role, key, range_end } };
    case 7:
    case 8:
      return { method: "UserGrantRole", request: { user, role } };
    default: {
      const permType = pick(random, ["READ", "WRITE", "READWRITE"]);
      const perm = { permType, key, range_end };
      return { method: "RoleGrantPermission", request: { name: role, perm } };
    }
  }
}

function drawAccountChange(random: Random, name: string): WireRequest {
  if (chance(random, 25)) return { method: "UserDelete", request: { name: pick(random, USERS) } };
  const method = chance(random, 70) ? "UserAdd" : "UserChangePassword";
  return { method, request: { name, password: PASSWORD } };
}

function tokenOf({ response }: WireResponse): string {
  return (response as { readonly token?: string } | undefined)?.token ?? "";
}
