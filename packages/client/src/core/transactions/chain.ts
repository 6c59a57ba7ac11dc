import type { OperationResult, TxnOperation } from "@holdfast/protocol/commands";
import { backoffMs, below, type Millis, type Revision } from "@holdfast/protocol/runtime";
import { same } from "../calls/call.ts";
import { within } from "../calls/waiting.ts";
import { type Connection, NO_OPTIONS } from "../connection/connection.ts";
import type { Attempt } from "./attempt.ts";
import { Backlog } from "./backlog.ts";
import { KeyUsers, type KeyUses } from "./key-users.ts";
import { PendingWrites } from "./pending-writes.ts";
import { CachedSnapshot, type Queries, ReadCache } from "./read-cache.ts";
import { type Member, Round } from "./round.ts";
import { type Turn, Turns } from "./turns.ts";

/** The transactions in a round. It has twice as many as the previous one has ended. */
const ROUND_SIZE = { min: 16, max: 256 } as const;
/** A client pauses after this many consecutive rounds with nothing but conflicts. */
const LOSSES_PER_PAUSE = 4;
/** The pause is random, below a bound that grows up to this, in ms. */
const PAUSE_MS_MAX = 250;
/**
 * A round's reads and commits take at most this share of the session's `queueBytesMax`, unless it
 * has only one transaction.
 */
const ROUND_BYTES_SHARE = 1 / 4;
/** The largest base that a round reads again in the log. */
const PROBE = { queriesMax: 64, bytesMax: 1024 * 1024 } as const;
/** After this time the next slow function on the same keys runs too, in ms. */
const SLOW_TURN_MS_MAX = 1000;
/** Slow functions may hold up a round only once in this many times their duration. */
const SLOW_SHARE = 5;
/** After this time without a response, in ms, the cluster is why transactions wait. */
const STALLED_MS = 1000;

/** The response to a commit. `revision` is infinite if the cluster has reported none. */
export interface Verdict {
  /**
   * Only `lost` is a conflict. A `rejected` transaction ends with its error. One that is `retried`
   * was rejected too, but perhaps only because it ran on uncommitted writes.
   */
  readonly kind: "won" | "lost" | "rejected" | "retried";
  readonly revision: Revision;
}

/**
 * Runs the conflicting transactions of one client in rounds (decision 61). It only schedules them:
 * the cluster validates every commit.
 */
export class Chain {
  readonly users: KeyUsers = new KeyUsers();
  readonly #connection: Connection;
  readonly #slowTurns: Turns;
  readonly #commits = new Set<Promise<void>>();
  readonly #waiting = new Backlog();
  #isRunning = false;
  #iterationEnd: Promise<void> | undefined;
  /** A round on an older revision than this may conflict. */
  #floor: Revision = 0;
  /** The verdicts since the last round began. */
  #score = newScore();
  #slowTurnAt: Millis = 0;
  #askedAt: Millis | undefined;

  constructor(connection: Connection) {
    this.#connection = connection;
    this.#slowTurns = new Turns(connection.deps.clock);
  }

  /** Whether the rounds are waiting for the cluster, as opposed to other transactions. */
  get isStalled(): boolean {
    return this.#connection.deps.clock.now() - (this.#askedAt ?? Number.NaN) > STALLED_MS;
  }

  /** Resolves when the functions that finish in this event-loop iteration have done so. */
  iterationEnd(): Promise<void> {
    this.#iterationEnd ??= this.#connection.eventLoop.next().then(() => {
      this.#iterationEnd = undefined;
    });
    return this.#iterationEnd;
  }

  /** Slow functions outlast their turns in a round, so they join one at a time for each key. */
  slowTurn(uses: KeyUses): Turn {
    return this.#slowTurns.take(uses, SLOW_TURN_MS_MAX);
  }

  join(member: Member): void {
    this.#waiting.add(member, this.users.contendedKey(member.last.uses));
    if (!this.#isRunning) void this.#run();
  }

  leave(member: Member): void {
    this.#waiting.delete(member);
  }

  /** Call this if the revision of a function's reads is gone or outdated. */
  forgetReads(): void {
    this.#floor = Number.POSITIVE_INFINITY;
  }

  /** Makes the next round wait for a commit. */
  sent(verdict: Promise<Verdict>, { view }: Pick<Attempt, "view">): void {
    const commit = verdict.then(({ kind, revision }) => {
      this.#commits.delete(commit);
      if (view !== undefined) {
        this.#score[kind]++;
        view.writes.hasRejection ||= kind === "rejected" || kind === "retried";
      }
      // Also after an unrelated commit: the round then reads and writes in step with the client's
      // other transactions, and shares their log entries.
      this.#floor = Math.max(this.#floor, revision);
      // This precedes the send that the caller's next call schedules, so the next round's reads
      // leave in the same message.
      if (this.#isRunning) void this.iterationEnd();
    });
    this.#commits.add(commit);
  }

  async #run(): Promise<void> {
    this.#isRunning = true;
    const { clock, random } = this.#connection.deps;
    let size: number = ROUND_SIZE.max;
    let lostRounds = 0;
    let probe: Promise<ReadCache | undefined> | undefined;
    for (this.#score = newScore(); ;) {
      let [probed] = await this.#ask(Promise.all([probe, Promise.all(this.#commits)]));
      await this.iterationEnd();
      if (this.#waiting.isEmpty) break;
      const { won, lost, rejected, retried } = this.#score;
      const ended = won + rejected;
      if (ended + lost > 0) size = Math.min(Math.max(2 * ended, ROUND_SIZE.min), ROUND_SIZE.max);
      lostRounds = ended === 0 && lost > 0 ? lostRounds + 1 : 0;
      // Each function that runs on a rejected write must run again. So while no commit succeeds,
      // none sees another's writes, and all get their own rejection in one round.
      const isChained = won > 0 || rejected + retried === 0;
      if (lostRounds > 0 && lostRounds % LOSSES_PER_PAUSE === 0) {
        await within(clock, below(random, backoffMs(lostRounds / 2, 1, PAUSE_MS_MAX)));
        probed = undefined;
      }
      const { group, base } = await this.#prepare(size, probed);
      this.#score = newScore();
      const mayLose = lostRounds > 0 || group.some(({ hasLost }) => hasLost);
      probe = mayLose ? this.#probe(queriesOf(group), base) : undefined;
      await this.#play(group, base, isChained);
    }
    this.#isRunning = false;
  }

  /** Chooses the members of the next round, and fetches what they have read at one revision. */
  async #prepare(
    size: number,
    probed: ReadCache | undefined,
  ): Promise<{ readonly group: readonly Member[]; readonly base: ReadCache }> {
    let base = this.#newest(probed ?? new ReadCache(), this.#next(size));
    if (base.revision < this.#floor) {
      this.#floor = 0;
      base = await this.#fetch(new ReadCache(), this.#next(size));
      // The callers of the last round have been reading too, and can join this one.
      await this.iterationEnd();
    }
    const group = this.#next(size);
    // No function may see an older state than before: its call may have begun after that state.
    base = this.#newest(base, group);
    for (const cache of new Set(group.map(({ last }) => last.snapshot.cache))) base.absorb(cache);
    return { group, base: await this.#fetch(base, group) };
  }

  get #roundBytesMax(): number {
    return ROUND_BYTES_SHARE * this.#connection.limits.queueBytesMax;
  }

  /** The first waiting members that fit into a round, judging by their last runs. */
  #next(size: number): readonly Member[] {
    let leftBytes = this.#roundBytesMax;
    return this.#waiting.first(size).filter(({ last }, at) => {
      leftBytes -= last.bytes;
      return at === 0 || leftBytes >= 0;
    });
  }

  async #play(group: readonly Member[], base: ReadCache, isChained: boolean): Promise<void> {
    const { clock } = this.#connection.deps;
    const startedAt = clock.now();
    const round = new Round(this.#connection, new PendingWrites(base), {
      isChained,
      bytesMax: this.#roundBytesMax,
    });
    const { hasWaited } = await round.play(group, startedAt >= this.#slowTurnAt);
    if (hasWaited) this.#slowTurnAt = startedAt + SLOW_SHARE * (clock.now() - startedAt);
  }

  #newest(other: ReadCache, members: readonly Member[]): ReadCache {
    return [other, ...members.map(({ last }) => last.snapshot.cache)]
      .filter(({ clusterChange }) => clusterChange === this.#connection.lastClusterChange)
      .reduce((newest, one) => (one.revision > newest.revision ? one : newest), new ReadCache());
  }

  /** A read that fails here fails again in its function, which reports the error. */
  async #fetch(cache: ReadCache, members: readonly Member[]): Promise<ReadCache> {
    const connection = this.#connection;
    const missing = [...queriesOf(members)].filter(([id]) => cache.find(id) === undefined);
    const source = { connection, read: connection.read.bind(connection) };
    const snapshot = new CachedSnapshot(source, () => NO_OPTIONS, cache);
    await this.#ask(Promise.allSettled(missing.map(([, query]) => snapshot.read(query))));
    return cache;
  }

  /**
   * Reads the keys of a round in the log, just before its commits. If they fail, the next round
   * starts a round trip ahead of the client that has won, so clients take turns. The commits cannot
   * return these values: a session must be able to store the result of a conflict.
   */
  async #probe(queries: Queries, base: ReadCache): Promise<ReadCache | undefined> {
    if (queries.size > PROBE.queriesMax || base.bytes > PROBE.bytesMax) return undefined;
    const success = Array.from(queries.values(), (query) => ({ kind: "range", query }) as const);
    const txn: TxnOperation = { kind: "txn", compares: [], success, failure: [] };
    const result: OperationResult | undefined = await this.#connection
      .write(txn, NO_OPTIONS, same)
      .catch(() => undefined);
    if (result?.kind !== "txn") return undefined;
    const cache = new ReadCache();
    cache.revision = result.revision;
    cache.clusterChange = this.#connection.lastClusterChange;
    for (const [at, id] of [...queries.keys()].entries()) {
      const response = result.responses[at];
      if (response?.kind === "range") cache.add(id, response.range);
    }
    return cache;
  }

  async #ask<Result>(response: Promise<Result>): Promise<Result> {
    this.#askedAt = this.#connection.deps.clock.now();
    return response.finally(() => {
      this.#askedAt = undefined;
    });
  }
}

function newScore(): Record<Verdict["kind"], number> {
  return { won: 0, lost: 0, rejected: 0, retried: 0 };
}

function queriesOf(members: readonly Member[]): Queries {
  return new Map(members.flatMap(({ last }) => [...last.snapshot.queries]));
}
