import { Executor, type Identity, LeaseService, ReplicaCalls, WatchService } from "@holdfast/api";
import { below, SeededRandom, silentLogger, toByteString } from "@holdfast/base";
import { SystemClock, SystemEventLoop } from "@holdfast/base/node";
import {
  type AuthChange,
  DEFAULT_OPERATION_LIMITS,
  type PermissionType,
  pointQuery,
  type TxnBranchOperation,
  type TxnOperation,
} from "@holdfast/protocol/commands";
import { rangeSteps } from "@holdfast/state-machine";
import { SingleReplica } from "../single-replica.ts";
import { WatchClient, watch } from "../watch/watch-fixture.ts";

// Each mutant compiles all imports of this file again, so it avoids the helpers that import the
// server.
const bytes = (text: string): Uint8Array => Buffer.from(text, "latin1");

const LETTERS = ["a", "b", "c", "d", "e", "f"] as const;
/**
 * There are keys between the letters too, so that permissions for the keys `a` and `b` do not cover
 * the range from `a` to `c`.
 */
const KEYS: readonly string[] = LETTERS.flatMap((letter) => [letter, `${letter}\0`, `${letter}m`]);
const LEASES = [1n, 2n, 3n] as const;
const CALL = { timeoutMs: 5_000, requireLeader: false, serializable: false };
const clock = new SystemClock();
const eventLoop = new SystemEventLoop();

interface Grant {
  readonly type: PermissionType;
  readonly key: string;
  readonly end: string;
}

/**
 * Something that a request needs: the permission for all keys from `key` to `end`, or for the keys
 * of a lease.
 */
type RequiredPermission = { readonly type: "read" | "write" } & (
  | { readonly key: string; readonly end: string }
  | { readonly lease: bigint }
);

/** What Alice asks, and which permissions that needs by the rules of etcd. */
interface Asked {
  readonly needs: readonly RequiredPermission[];
  run(world: World): Promise<unknown>;
}

/** One cluster. What Alice may neither read nor write has other names and values in each world. */
class World {
  readonly replica = new SingleReplica();
  readonly executor: Executor;
  readonly lease: LeaseService;
  readonly watches: WatchService;
  readonly client = new WatchClient();
  readonly #calls: ReplicaCalls;

  constructor() {
    const { replica } = this;
    const { layout } = replica;
    const random = new SeededRandom(1);
    const calls = new ReplicaCalls({ clock, replica });
    const limits = DEFAULT_OPERATION_LIMITS;
    this.executor = new Executor({ replica, calls, limits, layout });
    this.lease = new LeaseService({ replica, calls, executor: this.executor, random, layout });
    this.watches = new WatchService({
      replica,
      calls,
      clock,
      eventLoop,
      random,
      layout,
      logger: silentLogger,
    });
    this.#calls = calls;
  }

  async change(change: AuthChange): Promise<void> {
    await this.replica.propose(
      { kind: "auth", change },
      this.#calls.call({ ...CALL, identity: ROOT }),
    );
  }

  /** All pairs, by key. */
  async pairs(): Promise<ReadonlyMap<string, string>> {
    const query = { ...pointQuery(bytes("\0")), rangeEnd: bytes("\0") };
    const { layout } = this.replica;
    const call = this.#calls.read(CALL, false, undefined);
    const found = await this.replica.read((point) => rangeSteps(query, point, layout), call);
    if ("kind" in found) throw new Error(found.message);
    return new Map(found.kvs.map((executor) => [toByteString(executor.key), textOf(executor)]));
  }

  async keysOf(lease: bigint): Promise<readonly string[]> {
    const { keys } = await this.lease.timeToLive(
      { id: lease, keys: true },
      { ...CALL, identity: ROOT },
    );
    return keys.map(toByteString);
  }
}

const ROOT: Identity = { name: "root" };
const ALICE = { ...CALL, identity: { name: "alice" } };

function textOf(value: unknown): string {
  return JSON.stringify(value, (_, one) => {
    if (typeof one === "bigint") return one.toString();
    return one instanceof Uint8Array ? toByteString(one) : one;
  });
}

/**
 * Runs random requests of a user with random permissions in two worlds that differ only in what the
 * user may not see.
 *
 * @returns what went wrong: the user saw a difference, changed a foreign key, or was rejected or
 * permitted wrongly
 */
export async function findLeak(seed: number): Promise<string | undefined> {
  const dice = new Dice(seed);
  const grants = Array.from({ length: below(dice.random, 5) }, () => dice.grant());
  const may = (type: "read" | "write", key: string): boolean =>
    grants.some(({ type: granted, key: from, end }) => {
      const isInside = end === "" ? key === from : key >= from && key < end;
      return isInside && (granted === type || granted === "readwrite");
    });
  const worlds = [new World(), new World()] as const;
  for (const world of worlds) await prepare(world, grants);
  const hidden = LETTERS.filter((key) => !may("read", key) && !may("write", key));
  for (let step = 0; step < 40; step++) {
    if (dice.chance(0.4)) {
      await writeAsRoot(worlds, { dice, step, hidden, mayRead: (key) => may("read", key) });
      continue;
    }
    const asked = dice.ask();
    const [first, second] = worlds;
    const before = await first.pairs();
    const isPermitted = await meets(first, asked.needs, may);
    const seen = [await outcome(asked, first), await outcome(asked, second)];
    const name = `step ${step}, ${textOf(asked.needs)}`;
    if (seen[0] !== seen[1]) return `${name}: saw ${seen.join(" and ")}`;
    if ((seen[0] === "PERMISSION_DENIED") === isPermitted) return `${name}: ${seen[0]}`;
    const after = await first.pairs();
    const changed = LETTERS.find((key) => !may("write", key) && before.get(key) !== after.get(key));
    if (changed !== undefined) return `${name}: changed ${changed}`;
  }
  let events: readonly string[] = [];
  // Events that a watch reads from disk arrive later.
  for (let waits = 0; waits < 100; waits++) {
    events = worlds.map(eventsOf);
    if (events[0] === events[1]) return undefined;
    await eventLoop.next();
  }
  return `watches saw ${events.join(" and ")}`;
}

/** All events of the watches. Different watches get them in any order. */
function eventsOf({ client }: World): string {
  const events = client.answers.flatMap((response) =>
    response.kind === "events" ? response.events.map(textOf) : [],
  );
  return events.sort().join("\n");
}

async function prepare(world: World, grants: readonly Grant[]): Promise<void> {
  const password = bytes("hash");
  await world.change({ action: "user-add", user: "root", password });
  await world.change({ action: "user-grant", user: "root", role: "root" });
  await world.change({ action: "user-add", user: "alice", password });
  for (const [at, { type, key, end }] of grants.entries()) {
    const role = `r${at % 2}`;
    await world.change({ action: "role-add", role });
    await world.change({ action: "user-grant", user: "alice", role });
    const permission = { type, key: bytes(key), rangeEnd: bytes(end) };
    await world.change({ action: "role-grant", role, permission });
  }
  await world.change({ action: "enable", secret: bytes("secret") });
  for (const id of LEASES)
    await world.lease.grant({ id, ttlSeconds: 60 }, { ...CALL, identity: ROOT });
}

/**
 * Writes a key in both worlds. If Alice may not see the key, the second world writes another hidden
 * key instead.
 */
async function writeAsRoot(
  worlds: readonly World[],
  {
    dice,
    step,
    hidden,
    mayRead,
  }: {
    readonly dice: Dice;
    readonly step: number;
    readonly hidden: readonly string[];
    readonly mayRead: (key: string) => boolean;
  },
): Promise<void> {
  const written = dice.pick(LETTERS);
  const lease = dice.chance(0.5) ? dice.pick(LEASES) : 0n;
  for (const [at, world] of worlds.entries()) {
    const place = hidden.indexOf(written);
    const key = place < 0 ? written : (hidden[(place + at) % hidden.length] ?? written);
    const value = mayRead(written) ? `v${step}` : `v${step} of world ${at}`;
    const put = { ...putOf(key, value), lease };
    await world.executor.run(put, { ...CALL, identity: ROOT });
  }
}

async function meets(
  world: World,
  needs: readonly RequiredPermission[],
  may: (type: "read" | "write", key: string) => boolean,
): Promise<boolean> {
  for (const need of needs) {
    const keys =
      "lease" in need
        ? await world.keysOf(need.lease)
        : KEYS.filter((key) =>
            need.end === "" ? key === need.key : key >= need.key && key < need.end,
          );
    if (!keys.every((key) => may(need.type, key))) return false;
  }
  return true;
}

async function outcome(asked: Asked, world: World): Promise<string> {
  try {
    const result = (await asked.run(world)) as { readonly failure?: { readonly reason: string } };
    await eventLoop.next();
    await eventLoop.next();
    return result?.failure?.reason === "permission-denied"
      ? "PERMISSION_DENIED"
      : textOf(result ?? {});
  } catch (error) {
    return (error as { readonly code: string }).code;
  }
}

function putOf(key: string, value = "mine") {
  const flags = { lease: 0n, prevKv: false, ignoreValue: false, ignoreLease: false };
  return { kind: "put", key: bytes(key), value: bytes(value), ...flags } as const;
}

/** Draws permissions and requests. */
class Dice {
  readonly random: SeededRandom;

  constructor(seed: number) {
    this.random = new SeededRandom(seed);
  }

  chance(probability: number): boolean {
    return below(this.random, 1000) < 1000 * probability;
  }

  pick<Choice>(choices: readonly Choice[]): Choice {
    return choices[below(this.random, choices.length)] as Choice;
  }

  grant(): Grant {
    return { type: this.pick(["read", "write", "readwrite"]), ...this.range() };
  }

  range(): { readonly key: string; readonly end: string } {
    const [key, other] = [this.pick(LETTERS), this.pick([...LETTERS, "g"])];
    return key < other ? { key, end: other } : { key, end: "" };
  }

  ask(): Asked {
    const id = this.pick(LEASES);
    switch (this.pick(["txn", "txn", "txn", "watch", "revoke", "renew", "keys", "leases"])) {
      case "watch": {
        const { key, end } = this.range();
        const rest = { rangeEnd: bytes(end), prevKv: true, startRevision: this.pick([0, 2]) };
        return {
          needs: [{ type: "read", key, end }],
          run: async ({ watches, client }) => {
            const known = client.answers.length;
            await watches.open(client, ALICE).create(watch(key, rest));
            const isRejected = client.answers[known]?.kind === "not-permitted";
            return isRejected ? { failure: { reason: "permission-denied" } } : {};
          },
        };
      }
      case "revoke":
        return {
          needs: [{ type: "write", lease: id }],
          run: ({ lease }) => lease.revoke(id, ALICE),
        };
      case "renew":
        return {
          needs: [{ type: "write", lease: id }],
          run: ({ lease }) => lease.renew(id, ALICE),
        };
      case "keys":
        return {
          needs: [{ type: "read", lease: id }],
          run: async ({ lease }) => (await lease.timeToLive({ id, keys: true }, ALICE)).keys,
        };
      case "leases":
        return {
          needs: LEASES.map((lease) => ({ type: "read", lease })),
          run: ({ lease }) => lease.leases(ALICE),
        };
      default: {
        const needs: RequiredPermission[] = [];
        const txn = this.#txn(needs, 0);
        return { needs, run: async ({ executor }) => executor.run(txn, ALICE) };
      }
    }
  }

  /** Draws a transaction, and adds what it needs. */
  #txn(needs: RequiredPermission[], depth: number): TxnOperation {
    const compares = this.chance(0.3) ? [this.#compare(needs)] : [];
    const success = [this.#operation(needs, depth)];
    return {
      kind: "txn",
      compares,
      success,
      failure: this.chance(0.3) ? [this.#operation(needs, depth)] : [],
    };
  }

  #compare(needs: RequiredPermission[]): TxnOperation["compares"][number] {
    const { key, end } = this.range();
    needs.push({ type: "read", key, end });
    const range = { key: bytes(key), rangeEnd: bytes(end) };
    return { ...range, target: "version", result: "greater", operand: 0n };
  }

  #operation(needs: RequiredPermission[], depth: number): TxnBranchOperation {
    const { key, end } = this.range();
    const prevKv = this.chance(0.3);
    const kind = this.pick(depth < 2 ? ["put", "delete", "range", "txn"] : ["put", "range"]);
    if (kind === "txn") return this.#txn(needs, depth + 1);
    if (kind === "range") {
      needs.push({ type: "read", key, end });
      return { kind, query: { ...pointQuery(bytes(key)), rangeEnd: bytes(end) } };
    }
    const range = { key, end: kind === "put" ? "" : end };
    needs.push({ type: "write", ...range });
    if (prevKv) needs.push({ type: "read", ...range });
    if (kind === "delete") {
      return { kind: "delete-range", key: bytes(key), rangeEnd: bytes(end), prevKv };
    }
    const lease = this.chance(0.3) ? this.pick(LEASES) : 0n;
    if (lease !== 0n) needs.push({ type: "write", lease });
    return { ...putOf(key), prevKv, lease };
  }
}
