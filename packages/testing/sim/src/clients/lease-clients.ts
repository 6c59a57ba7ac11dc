import type { CallContext, Executor, LeaseService } from "@holdfast/api";
import { fromByteString, HoldfastError, type Millis } from "@holdfast/base";
import { pointQuery } from "@holdfast/protocol/commands";
import type { Dice } from "../dice.ts";
import type { CallTimes, LeaseChecker } from "../invariants/lease-checker.ts";
import type { Machine } from "../machine/machine.ts";
import { ensure } from "../violation.ts";
import type { Workload } from "./workload.ts";

interface Services {
  readonly executor: Executor;
  readonly lease: LeaseService;
}

/** A lease and what its client knows about it. */
interface Held {
  readonly holder: number;
  readonly id: bigint;
  readonly ttlMs: Millis;
  hasKey: boolean;
  isGone: boolean;
}

const TTL_SECONDS_MAX = 6;
const ROUNDS_MAX = 8;
/** Lease clients call this many times as often as others. */
const RATE = 4;
const TIMEOUT_MS = { min: 300, max: 8_000 } as const;
/** The keys of leases. */
const PREFIX = "lease/";
/** The first key after all keys with the prefix. */
const PREFIX_END = "lease0";

/**
 * Clients that grant leases, attach a key, renew them in time or at the last moment, and revoke
 * them or let them expire. Each call goes to a random node. {@link LeaseChecker} checks the
 * responses.
 */
export class LeaseClients {
  readonly #workload: Workload;
  readonly #dice: Dice;
  readonly #checker: LeaseChecker;
  #lastId = 0n;
  #isStopped = false;
  #openCalls = 0;

  constructor(workload: Workload, dice: Dice, checker: LeaseChecker) {
    this.#workload = workload;
    this.#dice = dice;
    this.#checker = checker;
  }

  get openCalls(): number {
    return this.#openCalls;
  }

  start(): void {
    const { plan, failed } = this.#workload;
    for (let holder = 0; holder < plan.leaseClients; holder++) this.#hold(holder).catch(failed);
  }

  stop(): void {
    this.#isStopped = true;
  }

  /** Checks that no key of a lease exists. Call this after all leases have ended. */
  async check(): Promise<void> {
    const query = { ...pointQuery(fromByteString(PREFIX)), rangeEnd: fromByteString(PREFIX_END) };
    let keysLeft: number | undefined;
    // Repeated, because a random node may not be a member, and then it does not respond.
    while (keysLeft === undefined) {
      await this.#trying(0, async () => {
        const { answer } = await this.#call(({ executor }, context) =>
          settled(executor.run({ kind: "range", query }, context)),
        );
        if ("count" in answer) keysLeft = answer.count;
      });
    }
    ensure(keysLeft === 0, "I22", () => `${keysLeft} keys of ended leases exist`);
  }

  async #hold(holder: number): Promise<void> {
    while (!this.#isStopped) {
      await this.#workload.timeline.pause(
        this.#dice.exponential(this.#workload.plan.thinkMs / RATE),
      );
      if (this.#isStopped) return;
      await this.#trying(holder, () => this.#useLease(holder));
    }
  }

  async #useLease(holder: number): Promise<void> {
    const held = await this.#grant(holder);
    if (held === undefined) return;
    const rounds = this.#dice.below(ROUNDS_MAX);
    const paceMs = held.ttlMs * (this.#dice.chance(0.5) ? 0.3 : 0.9 + 0.15 * this.#dice.fraction());
    for (let round = 0; round < rounds && this.#goesOn(held); round++) {
      if (this.#dice.chance(0.4)) await this.#trying(holder, () => this.#put(held));
      await this.#workload.timeline.pause(paceMs);
      await this.#trying(holder, () => this.#renew(held));
      if (this.#dice.chance(0.3)) await this.#trying(holder, () => this.#look(held));
    }
    if (!this.#goesOn(held)) return;
    if (this.#dice.chance(0.4)) await this.#trying(holder, () => this.#revoke(held));
    else await this.#workload.timeline.pause(held.ttlMs * (0.5 + 2 * this.#dice.fraction()));
    await this.#trying(holder, () => this.#look(held));
    await this.#trying(holder, () => this.#renew(held));
  }

  async #grant(holder: number): Promise<Held | undefined> {
    this.#lastId++;
    const id = this.#lastId;
    const ttlSeconds = this.#dice.between(1, TTL_SECONDS_MAX);
    const { answer, ...asked } = await this.#call(({ lease }, context) =>
      settled(lease.grant({ id, ttlSeconds }, context)),
    );
    if (answer.kind !== "granted") return undefined;
    this.#checker.granted(id, answer.ttlSeconds, asked);
    return { holder, id, ttlMs: answer.ttlSeconds * 1000, hasKey: false, isGone: false };
  }

  async #renew(held: Held): Promise<void> {
    const { marks } = this.#workload;
    const { answer, ...asked } = await this.#call(({ lease }, context) =>
      lease.renew(held.id, context),
    );
    if (answer === 0) return this.#gone(held, asked, "was not found by a renewal");
    this.#checker.renewed(held.id, asked);
    marks.hit("lease renewed");
  }

  async #put(held: Held): Promise<void> {
    const key = keyOf(held);
    const put = { kind: "put", key, value: key, lease: held.id } as const;
    const options = { prevKv: false, ignoreValue: false, ignoreLease: false } as const;
    const { answer, ...asked } = await this.#call(({ executor }, context) =>
      settled(executor.run({ ...put, ...options }, context)),
    );
    if (answer.kind === "failed" && answer.failure.reason === "lease-not-found") {
      return this.#gone(held, asked, "was not found by a put");
    }
    if (answer.kind !== "put") return;
    this.#checker.seen(held.id, asked, "was found by a put");
    held.hasKey = true;
  }

  /** The key must exist as long as the lease. */
  async #look(held: Held): Promise<void> {
    if (!held.hasKey) return this.#requestTtl(held);
    const { answer, ...asked } = await this.#call(({ executor }, context) =>
      settled(executor.run({ kind: "range", query: pointQuery(keyOf(held)) }, context)),
    );
    if (!("count" in answer)) return;
    if (answer.count === 0) return this.#gone(held, asked, "had lost its key");
    this.#checker.seen(held.id, asked, "had its key");
  }

  /** A follower has to ask the leader. */
  async #requestTtl(held: Held): Promise<void> {
    const { answer, ...asked } = await this.#call(({ lease }, context) =>
      lease.timeToLive({ id: held.id, keys: false }, context),
    );
    if (answer.remainingSeconds < 0) return this.#gone(held, asked, "had no TTL");
    this.#checker.seen(held.id, asked, "had TTL");
  }

  async #revoke(held: Held): Promise<void> {
    const { marks } = this.#workload;
    this.#checker.revoking(held.id);
    const { answer, ...asked } = await this.#call(({ lease }, context) =>
      lease.revoke(held.id, context),
    );
    const isGone = answer.kind === "lease-revoke" || answer.kind === "failed";
    if (!isGone) return;
    this.#checker.gone(held.id, asked, "was revoked");
    if (answer.kind === "lease-revoke") marks.hit("lease revoked");
  }

  #gone(held: Held, asked: CallTimes, how: string): void {
    const { marks } = this.#workload;
    this.#checker.gone(held.id, asked, how);
    if (!held.isGone) marks.hit("lease ended");
    held.isGone = true;
  }

  #goesOn(held: Held): boolean {
    return !held.isGone && !this.#isStopped;
  }

  /** Ignores failed calls, because they say nothing about the lease. */
  async #trying(holder: number, act: () => Promise<void>): Promise<void> {
    try {
      await act();
    } catch (error) {
      if (!(error instanceof HoldfastError) || error.code === "VIOLATION") throw error;
      this.#workload.note("a call for a lease failed", holder, error.message);
    }
  }

  async #call<Answer>(
    act: (services: Services, context: CallContext) => Promise<Answer>,
  ): Promise<CallTimes & { readonly answer: Answer }> {
    const { machines, unary, timeline } = this.#workload;
    const timeoutMs = this.#dice.logarithmic(TIMEOUT_MS.min, TIMEOUT_MS.max);
    const calledAt = timeline.now;
    this.#openCalls++;
    try {
      const answer = await unary.call(
        this.#dice.pick(machines) as Machine,
        timeoutMs,
        (executor, lease) =>
          act({ executor, lease }, { timeoutMs, requireLeader: false, identity: unary.identity }),
      );
      return { calledAt, respondedAt: timeline.now, answer };
    } finally {
      this.#openCalls--;
    }
  }
}

/** The services throw some errors before they return a promise. */
async function settled<Answer>(answer: Answer): Promise<Awaited<Answer>> {
  return await answer;
}

function keyOf({ id }: Held): Uint8Array {
  return fromByteString(`${PREFIX}${id}`);
}
