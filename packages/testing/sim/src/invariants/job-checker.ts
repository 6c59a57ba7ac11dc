import type { Millis, Revision } from "@holdfast/base";
import type { DeadJob, Entry, Job } from "@holdfast/client/core";
import { ATTEMPTS_MAX, isDoomed, JOB_KEYS, type JobPlan } from "../queues/job-plan.ts";
import { ensure } from "../violation.ts";
import { clockSkewMs } from "./expiry-checker.ts";

/** What the clients have seen of a job. */
export interface SeenJob {
  readonly plan: JobPlan;
  readonly calledAt: Millis;
  acknowledgedAt?: Millis;
  /** An `add` after the acknowledgement has reported a new job. */
  wasAddedTwice?: boolean;
  readonly runs: SeenRun[];
}

export interface SeenRun {
  readonly id: string;
  readonly attempt: number;
  hasReturned?: boolean;
  /** A poison job has killed its process. */
  wasPoisoned?: boolean;
}

/** The commits of one claim. The claim was valid from the first to the last. */
interface Span {
  readonly token: number;
  readonly attempt: number;
  readonly from: Revision;
  readonly to: Revision;
}

/** A job, with what the store has of it in the end. */
interface EndedJob extends SeenJob {
  readonly name: string;
  /** False if a recovery may have discarded what the clients have seen. */
  readonly isCertain: boolean;
  readonly added: Entry | undefined;
  readonly finished: Entry | undefined;
  readonly dead: readonly DeadJob[];
  /** In the order of their tokens. */
  readonly spans: readonly Span[];
}

/**
 * Checks the guarantees of queues (I75 to I80). Most evidence is in keys that commit with the jobs,
 * so it also holds after a recovery has discarded entries.
 */
export class JobChecker {
  /** By number. */
  readonly jobs: SeenJob[] = [];
  /** How many jobs of a queue may run at once. */
  readonly limits: Map<string, number> = new Map();
  readonly #clockDrift: number;
  #excusedUntil: Millis = Number.NEGATIVE_INFINITY;

  constructor(clockDrift: number) {
    this.#clockDrift = clockDrift;
  }

  adding(plan: JobPlan, now: Millis): SeenJob {
    const job = { plan, calledAt: now, runs: [] };
    this.jobs.push(job);
    return job;
  }

  /** Call this after a forced recovery, which may have lost acknowledged writes. */
  excuseUntil(now: Millis): void {
    this.#excusedUntil = now;
    this.limits.clear();
  }

  started({ id, attempt, payload }: Job<JobPlan>, now: Millis): SeenRun {
    const job = this.jobs[payload.number];
    ensure(job !== undefined && isPayloadOf(job, payload), "I75", () => `${id} was never added`);
    const dueAt = job.calledAt + job.plan.delayMs;
    const isDue = now + clockSkewMs(now, this.#clockDrift) >= dueAt;
    ensure(isDue, "I80", () => `job ${payload.number} starts at ${now}, and is due at ${dueAt}`);
    const run = { id, attempt };
    job.runs.push(run);
    return run;
  }

  /** @param entries all keys of {@link JOB_KEYS}, after all jobs have finished or died */
  check(entries: readonly Entry[], dead: readonly DeadJob[]): void {
    const byKey = new Map(entries.map((entry) => [entry.key, entry]));
    const jobs = this.jobs.map((job, number): EndedJob => {
      const writes = entries.filter(({ key }) => key.startsWith(`${JOB_KEYS.written}${number}/`));
      return {
        ...job,
        name: `job ${number} of ${job.plan.queue}`,
        isCertain: job.calledAt > this.#excusedUntil,
        added: byKey.get(`${JOB_KEYS.added}${number}`),
        finished: byKey.get(`${JOB_KEYS.finished}${number}`),
        dead: dead.filter(({ payload }) => (payload as JobPlan).number === number),
        spans: spansOf(writes),
      };
    });
    for (const check of [checkClaims, checkEnd, checkDeath]) for (const job of jobs) check(job);
    const grouped = jobs.filter(({ plan, spans }) => plan.group && spans.length > 0);
    for (const group of Map.groupBy(grouped, ({ plan }) => plan.queue + plan.group).values())
      checkGroup(group);
    for (const [queue, limit] of this.limits) {
      const spans = jobs.flatMap((job) => (job.plan.queue === queue ? job.spans : []));
      for (const { from: at } of spans) {
        const running = spans.filter(({ from, to }) => from <= at && at <= to).length;
        ensure(running <= limit, "I77", () => `${running} jobs of ${queue} run at revision ${at}`);
      }
    }
  }
}

function isPayloadOf({ plan }: SeenJob, payload: unknown): boolean {
  return JSON.stringify(payload) === JSON.stringify(plan);
}

function spansOf(writes: readonly Entry[]): readonly Span[] {
  const byToken = Map.groupBy(writes, ({ key }) => Number(key.split("/").at(-2)));
  return Array.from(byToken, ([token, own]) => ({
    token,
    attempt: Number(own[0]?.text()),
    from: Math.min(...own.map(({ createRevision }) => createRevision)),
    to: Math.max(...own.map(({ modRevision }) => modRevision)),
  })).sort((a, b) => a.token - b.token);
}

function checkClaims({ name, spans, finished }: EndedJob): void {
  const commits = finished?.text() ?? "1";
  ensure(commits === "1", "I76", () => `the finish of ${name} has committed ${commits} times`);
  for (const [at, span] of spans.entries()) {
    const next = spans[at + 1];
    const endsBy = next?.from ?? finished?.modRevision ?? Number.POSITIVE_INFINITY;
    const explain = () => `${name} has the claims ${JSON.stringify(spans)}`;
    ensure(span.to < endsBy, "I76", () => `a lost claim has written: ${explain()}`);
    ensure(span.attempt <= (next?.attempt ?? span.attempt), "I78", explain);
  }
}

function checkEnd(job: EndedJob): void {
  const { name, plan, runs, added, finished, dead, isCertain } = job;
  const isLogged = plan.queue === "orders";
  const hasFinished = isLogged ? finished !== undefined : runs.some((run) => run.hasReturned);
  const hasEnded = hasFinished || dead.length > 0;
  const mustEnd = added !== undefined || (isCertain && job.acknowledgedAt !== undefined);
  ensure(hasEnded || !mustEnd, "I75", () => `${name} is lost`);
  ensure(!isLogged || hasEnded === (added !== undefined), "I75", () => `${name} lacks its key`);
  ensure(!finished || dead.length === 0, "I76", () => `${name} has finished and is dead`);
  const ids = new Set([...runs, ...dead].map(({ id }) => id));
  const isOnce = ids.size <= 1 && dead.length <= 1 && !(isCertain && job.wasAddedTwice);
  ensure(isOnce, "I75", () => `${name} was added twice`);
}

function checkDeath(job: EndedJob): void {
  const { name, plan, runs, isCertain } = job;
  const [dead] = job.dead;
  if (dead === undefined) return;
  const { attempts, error, payload } = dead;
  ensure(isPayloadOf(job, payload) && error !== "", "I78", () => `${name} has lost its data`);
  const isLast = plan.behavior === "invalid" ? runs.length === 0 : attempts >= ATTEMPTS_MAX;
  ensure(isLast, "I78", () => `${name} is dead after ${attempts} attempts: ${error}`);
  // A claim that is returned counts no attempt, so only the last run can have caused the death.
  const last = runs.at(-1);
  const isVictim = isCertain && !isDoomed(plan) && last?.wasPoisoned && last.attempt === attempts;
  ensure(!isVictim, "I79", () => `${name} has died beside a poison job: ${error}`);
}

/** All commits of a job must precede all those of the next one in its group. */
function checkGroup(group: readonly EndedJob[]): void {
  const firstOf = ({ spans }: EndedJob): Revision => spans[0]?.from ?? 0;
  const sorted = group.toSorted((a, b) => firstOf(a) - firstOf(b));
  for (const [at, job] of sorted.entries()) {
    const last = job.finished?.modRevision ?? job.spans.at(-1)?.to ?? 0;
    for (const later of sorted.slice(at + 1)) {
      const pair = `${job.name} and ${later.name} in ${job.plan.group}`;
      ensure(last < firstOf(later), "I77", () => `${pair} overlap`);
      ensure(!wasReadyBefore(later, job), "I77", () => `${pair} have run in the wrong order`);
    }
  }
}

function wasReadyBefore(first: EndedJob, second: EndedJob): boolean {
  if (first.plan.delayMs > 0) return false;
  if (first.added && second.added) return first.added.createRevision < second.added.createRevision;
  return first.isCertain && (first.acknowledgedAt ?? Number.POSITIVE_INFINITY) < second.calledAt;
}
