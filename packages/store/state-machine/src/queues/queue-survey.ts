import type { ByteString, Millis } from "@holdfast/base";
import {
  JOB_EVENTS,
  type JobTotals,
  type Queue,
  type QueueTable,
  readyCount,
} from "./queue-table.ts";

/** The state of one queue, or the sum of several. */
export interface QueueFigures {
  ready: number;
  delayed: number;
  running: number;
  dead: number;
  workers: number;
  paused: number;
  /** A job has been ready for at least this long. A sum leaves out the paused queues. */
  waitedMs: Millis;
}

export interface SurveyedQueue extends QueueFigures, JobTotals {
  readonly name: ByteString;
}

export interface QueueSurveyResult {
  readonly chosen: readonly SurveyedQueue[];
  /** The sum of the queues that were not chosen. */
  readonly others: QueueFigures;
  /** Of all queues, also removed ones, since the state was loaded. */
  readonly totals: JobTotals;
}

/** At this time, the jobs before this position were ready. */
interface Mark {
  readonly tail: number;
  readonly atMs: Millis;
}

/**
 * Picks the queues that an operator must see, from memory alone. A job's age is only in its row, so
 * the survey finds old jobs by noticing that a line has not moved since an earlier survey.
 */
export class QueueSurvey {
  readonly #marks = new WeakMap<Queue, Mark>();

  /** Chooses in turn by waiting time, by dead jobs, by jobs without a worker, and by size. */
  take(
    table: Pick<QueueTable, "all" | "totalsOffset">,
    chosenMax: number,
    nowMs: Millis,
  ): QueueSurveyResult {
    const totals = { ...table.totalsOffset };
    const queues = Array.from(table.all(), (queue) => this.#figuresOf(queue, nowMs));
    const chosen = choose(queues, chosenMax);
    const others = {
      ready: 0,
      delayed: 0,
      running: 0,
      dead: 0,
      workers: 0,
      paused: 0,
      waitedMs: 0,
    };
    for (const queue of queues) {
      for (const event of JOB_EVENTS) totals[event] += queue[event];
      if (!chosen.has(queue)) addFigures(others, queue);
    }
    return { chosen: [...chosen], others, totals };
  }

  #figuresOf(queue: Queue, nowMs: Millis): SurveyedQueue {
    const { name, state } = queue;
    const { delayed, running, dead, workers, isPaused: paused, added, finished, failed } = state;
    const [ready, waitedMs] = [readyCount(state), this.#waitedMs(queue, nowMs)];
    return {
      name,
      ready,
      delayed,
      running,
      dead,
      workers,
      paused,
      waitedMs,
      added,
      finished,
      failed,
    };
  }

  #waitedMs(queue: Queue, nowMs: Millis): Millis {
    const { head, tail, returned } = queue.state;
    if (head === tail && returned === 0) {
      this.#marks.delete(queue);
      return 0;
    }
    const mark = this.#marks.get(queue);
    const hasWaited =
      mark !== undefined && (head < mark.tail || (returned > 0 && head === mark.tail));
    if (hasWaited) return nowMs - mark.atMs;
    this.#marks.set(queue, { tail, atMs: nowMs });
    return 0;
  }
}

export function addFigures(sum: QueueFigures, queue: QueueFigures): void {
  sum.ready += queue.ready;
  sum.delayed += queue.delayed;
  sum.running += queue.running;
  sum.dead += queue.dead;
  sum.workers += queue.workers;
  sum.paused += queue.paused;
  if (queue.paused === 0) sum.waitedMs = Math.max(sum.waitedMs, queue.waitedMs);
}

/** A score of 0 leaves a queue out of that ranking. */
const SCORES: readonly ((queue: QueueFigures) => number)[] = [
  ({ paused, waitedMs }) => (paused ? 0 : waitedMs),
  ({ dead }) => dead,
  ({ workers, ready }) => (workers > 0 ? 0 : ready),
  ({ ready, delayed, running, workers }) => 1 + ready + delayed + running + workers,
];

function choose(queues: readonly SurveyedQueue[], max: number): ReadonlySet<SurveyedQueue> {
  if (queues.length <= max) return new Set(queues);
  const rankings = SCORES.map((score) => highest(queues, score, max));
  const chosen = new Set<SurveyedQueue>();
  for (let rank = 0; rank < max; rank++) {
    for (const { [rank]: queue } of rankings) if (queue && chosen.size < max) chosen.add(queue);
  }
  return chosen;
}

/** Sorts only short lists, because there may be 50,000 items. Earlier ones win a tie. */
function highest<Item>(items: readonly Item[], score: (item: Item) => number, max: number): Item[] {
  let best: Item[] = [];
  let least = 0;
  const trimmed = (): Item[] => best.sort((a, b) => score(b) - score(a)).slice(0, max);
  for (const item of items) {
    if (score(item) <= least || best.push(item) <= 2 * max) continue;
    best = trimmed();
    least = score(best.at(-1) ?? item);
  }
  return trimmed();
}
