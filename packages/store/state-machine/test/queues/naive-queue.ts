import type { ClaimAction, WorkerTerms } from "@holdfast/protocol/commands";
import { expect } from "vitest";

export const LEASE_TTL_SECONDS = 1;

/** The state's clock has steps of this length, and no wait ends in the step in which it began. */
const STEP_MS = 10;
const POSTPONE_MS = 1000;

export interface NewJob {
  /** Unique. */
  readonly payload: string;
  readonly id: string;
  readonly idTtlSeconds: number;
  readonly group: string;
  readonly delayMs: number;
}

interface Job extends NewJob {
  state: "delayed" | "waiting" | "ready" | "running" | "dead";
  /** When it entered its state, as a rank. A returned job keeps the rank that it had. */
  rank: number;
  dueMs: number;
  attempts: number;
  /** Lost workers in a row. */
  losses: number;
  isSuspect: boolean;
  hasTurn: boolean;
  claim?: { token: number; lease: bigint; sinceMs: number; isStarted: boolean } | undefined;
}

/** What the guarantees leave open. The model takes the machine's choice, and checks its bounds. */
export interface Choices {
  nextClaim(): { readonly token: number; readonly lease: bigint } | undefined;
  /** `undefined` if the job is no longer delayed. */
  dueMsOf(payload: string): number | undefined;
}

/** One queue as a list of jobs, by the rules of decision 91. */
export class NaiveQueue {
  nowMs = 0;
  choices: Choices = { nextClaim: () => undefined, dueMsOf: () => undefined };
  isPaused = false;
  runningMax = 0;
  readonly workers: Map<bigint, WorkerTerms> = new Map();
  #jobs: Job[] = [];
  readonly #remembered = new Map<string, number>();
  #rank = 0;

  get counts(): Readonly<Record<string, number | boolean>> {
    return {
      ready: this.#in("ready").length + this.#in("waiting").length,
      delayed: this.#in("delayed").length,
      running: this.#in("running").length,
      dead: this.#in("dead").length,
      workers: this.workers.size,
      slots: this.workers.values().reduce((sum, { slots }) => sum + slots, 0),
      runningMax: this.runningMax,
      isPaused: this.isPaused,
    };
  }

  get dead(): readonly object[] {
    return this.#dead("").map(({ id, payload, attempts }) => ({ id, payload, attempt: attempts }));
  }

  /** What a worker may run. It gets a suspect only when that is its only job. */
  deliverable(lease: bigint): readonly object[] {
    const held = this.#heldBy(lease);
    return held
      .filter(({ isSuspect }) => !isSuspect || held.length === 1)
      .map(({ id, group, payload, attempts, isSuspect, claim }) => {
        return { id, group, payload, attempt: attempts + 1, isSuspect, token: claim?.token };
      });
  }

  hasClaim(token: number): boolean {
    return this.#jobs.some(({ claim }) => claim?.token === token);
  }

  add(given: NewJob): boolean {
    const isTaken =
      this.#jobs.some(({ id, idTtlSeconds }) => id === given.id && idTtlSeconds > 0) ||
      (this.#remembered.get(given.id) ?? 0) > this.nowMs;
    if (given.idTtlSeconds > 0 && isTaken) return false;
    this.#endDelays();
    const fresh = { rank: 0, dueMs: 0, attempts: 0, losses: 0, isSuspect: false, hasTurn: false };
    const job: Job = { ...given, ...fresh, state: "delayed" };
    this.#jobs.push(job);
    if (job.delayMs > 0) this.#delay(job, this.#after(job.delayMs));
    else this.#makeReady(job);
    return true;
  }

  work(lease: bigint, terms: WorkerTerms): void {
    this.workers.set(lease, terms);
    this.#retire(lease);
  }

  act(token: number, action: ClaimAction): void {
    const job = this.#jobs.find(({ claim }) => claim?.token === token);
    if (job?.claim === undefined || action === "check") return;
    const { claim } = job;
    if (action === "start") {
      if (job.isSuspect && !claim.isStarted)
        job.claim = { ...claim, isStarted: true, sinceMs: this.nowMs };
      return;
    }
    const terms = this.workers.get(claim.lease) as WorkerTerms;
    Object.assign(job, { claim: undefined, state: "ready" });
    this.#retire(claim.lease);
    if (action === "return") return;
    Object.assign(job, { losses: 0, isSuspect: false });
    if (action === "finish") {
      if (job.idTtlSeconds > 0) this.#remembered.set(job.id, this.#after(job.idTtlSeconds * 1000));
      this.#remove(job);
    } else if (action === "postpone") this.#delay(job, this.#after(POSTPONE_MS));
    else if (++job.attempts >= terms.attemptsMax || action === "reject") this.#bury(job);
    else this.#backOff(job, terms.backoffMs * 2 ** (job.attempts - 1));
  }

  release(lease: bigint, after: number): number {
    const tokens = this.#heldBy(lease).map(({ claim }) => claim?.token ?? 0);
    const released = tokens.filter((token) => token > after);
    for (const token of released) this.act(token, "return");
    return released.length;
  }

  endWorker(lease: bigint, hasCrashed: boolean): void {
    const attemptsMax = this.workers.get(lease)?.attemptsMax ?? 0;
    for (const job of this.#heldBy(lease)) {
      const wasAlive = (job.claim?.sinceMs ?? 0) <= this.nowMs - (LEASE_TTL_SECONDS * 1000) / 2;
      const mayHaveRun = wasAlive && (!job.isSuspect || job.claim?.isStarted);
      Object.assign(job, { claim: undefined, state: "ready" });
      if (!hasCrashed || !mayHaveRun) continue;
      job.attempts++;
      job.losses++;
      if (job.isSuspect && job.attempts >= attemptsMax) this.#bury(job);
      else job.isSuspect = job.losses >= 2;
    }
    this.workers.delete(lease);
  }

  /** Ends the timeouts and delays that are due. */
  advance(): void {
    for (const [lease, { timeoutMs }] of [...this.workers].sort(([a], [b]) => Number(a - b))) {
      for (const { claim, isSuspect } of this.#heldBy(lease)) {
        if (claim === undefined || this.#after(timeoutMs, claim.sinceMs) > this.nowMs) break;
        this.act(claim.token, isSuspect && !claim.isStarted ? "return" : "fail");
      }
    }
    this.#endDelays();
  }

  retry(id: string): number {
    const dead = this.#dead(id);
    for (const job of dead)
      this.#makeReady(Object.assign(job, { attempts: 0, losses: 0, isSuspect: false }));
    return dead.length;
  }

  delete(id: string): number {
    const dead = this.#dead(id);
    for (const job of dead) this.#remove(job);
    return dead.length;
  }

  clear(): number {
    const before = this.#jobs.length;
    const next = (): Job | undefined => this.#in("delayed")[0] ?? this.#in("ready")[0];
    for (let job = next(); job !== undefined; job = next()) this.#remove(job);
    return before - this.#jobs.length;
  }

  /** No job waits while a worker is free. Each goes to one of the least busy workers. */
  dispatch(): void {
    for (const job of this.#in("ready")) {
      const isFull = this.runningMax > 0 && this.#in("running").length >= this.runningMax;
      const free = [...this.workers]
        .map(([lease, { slots }]) => ({ lease, slots, held: this.#heldBy(lease) }))
        .filter(({ slots, held }) => held.length < slots && !held.some((one) => one.isSuspect));
      if (this.isPaused || isFull || free.length === 0) return;
      const least = Math.min(...free.map(({ held }) => held.length));
      const leases = free.filter(({ held }) => held.length === least).map(({ lease }) => lease);
      const claim = this.choices.nextClaim();
      expect(leases, `the worker of ${job.payload}`).toContain(claim?.lease);
      job.state = "running";
      job.claim = claim && { ...claim, sinceMs: this.nowMs, isStarted: false };
    }
  }

  #in(state: Job["state"]): Job[] {
    return this.#jobs.filter((job) => job.state === state).sort((a, b) => a.rank - b.rank);
  }

  #dead(id: string): Job[] {
    const dead = this.#in("dead").filter((job) => id === "" || job.id === id);
    return dead.sort((a, b) => a.id.localeCompare(b.id));
  }

  #heldBy(lease: bigint): Job[] {
    const held = this.#jobs.filter(({ claim }) => claim?.lease === lease);
    return held.sort((a, b) => (a.claim?.token ?? 0) - (b.claim?.token ?? 0));
  }

  #retire(lease: bigint): void {
    if (this.workers.get(lease)?.slots === 0 && this.#heldBy(lease).length === 0)
      this.workers.delete(lease);
  }

  #after(ms: number, fromMs = this.nowMs): number {
    return Math.ceil((fromMs + STEP_MS + ms) / STEP_MS) * STEP_MS;
  }

  #enter(job: Job, state: Job["state"]): void {
    job.state = state;
    job.rank = this.#rank++;
  }

  #delay(job: Job, dueMs: number): void {
    job.dueMs = dueMs;
    this.#enter(job, "delayed");
  }

  #backOff(job: Job, baseMs: number): void {
    if (baseMs === 0) return this.#delay(job, this.nowMs);
    const dueMs = this.choices.dueMsOf(job.payload) ?? 0;
    expect(dueMs).toBeGreaterThanOrEqual(this.#after(baseMs));
    expect(dueMs).toBeLessThanOrEqual(this.#after(1.5 * baseMs));
    this.#delay(job, dueMs);
  }

  #endDelays(): void {
    const due = this.#in("delayed").filter(({ dueMs }) => dueMs <= this.nowMs);
    for (const job of due.sort((a, b) => a.dueMs - b.dueMs)) this.#makeReady(job);
  }

  #makeReady(job: Job): void {
    const isTaken = this.#jobs.some(({ group, hasTurn }) => hasTurn && group === job.group);
    if (isTaken && !job.hasTurn) return this.#enter(job, "waiting");
    job.hasTurn = job.group !== "";
    this.#enter(job, "ready");
  }

  #bury(job: Job): void {
    this.#enter(job, "dead");
    this.#passTurn(job);
  }

  #remove(job: Job): void {
    this.#jobs = this.#jobs.filter((other) => other !== job);
    this.#passTurn(job);
  }

  #passTurn(job: Job): void {
    if (!job.hasTurn) return;
    job.hasTurn = false;
    const next = this.#in("waiting").find(({ group }) => group === job.group);
    if (next !== undefined) this.#makeReady(next);
  }
}
