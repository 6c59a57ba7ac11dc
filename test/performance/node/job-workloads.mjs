// The workloads of job queues. The handlers do nothing. Each turn checks that every job ran once.
import { setTimeout as pause } from "node:timers/promises";

const ADDING_CALLERS = 64;
const FILLING_CALLERS = 1024;
const IDLE_MS = 20;
const STARTS = 100;
const POLL_MS = 5;
/** The JSON of a job has about this many bytes besides its padding. */
const JSON_BYTES = 20;

let serial = 0;
/** The queues of one turn, on each client, and the jobs that they have run. */
class Jobs {
  added = 0;
  ran = 0;
  #settings;
  #padding;
  #queues;
  #stops = [];
  /** Each job that has not run, with the function that its producer awaits. */
  #open = new Map();
  #repeated = 0;

  static async open({ jobs = {}, valueBytes = 200 }, clients) {
    const one = new Jobs();
    one.#settings = { queues: 1, workers: 4, concurrency: 32, ...jobs };
    one.#padding = "x".repeat(valueBytes - JSON_BYTES);
    const names = Array.from(
      { length: one.#settings.queues },
      () => jobs.name ?? `jobs-${serial++}`,
    );
    one.#queues = clients.map((client) => names.map((name) => client.queue(name)));
    for (const queue of one.#queues[0]) await queue.create?.();
    return one;
  }

  add(ran) {
    const [id, { queues, groups }] = [this.added++, this.#settings];
    this.#open.set(id, ran);
    const group = groups && `${id % groups}`;
    return this.#queues[0][id % queues].add({ id, padding: this.#padding }, group);
  }

  addAndAwait() {
    const { promise, resolve } = Promise.withResolvers();
    return Promise.all([promise, this.add(resolve)]);
  }

  async addMany(count, callers) {
    const end = this.added + count;
    const repeat = async () => {
      while (this.added < end) await this.add();
    };
    await Promise.all(Array.from({ length: callers }, repeat));
  }

  async startWorkers() {
    const handle = ({ id }) => {
      this.#open.get(id)?.();
      if (this.#open.delete(id)) this.ran++;
      else this.#repeated++;
    };
    const start = (_, at) => {
      const queues = this.#queues[at % this.#queues.length];
      return queues[at % queues.length].work(handle, this.#settings);
    };
    this.#stops = await Promise.all(Array.from({ length: this.#settings.workers }, start));
  }

  async untilRun(count) {
    while (this.ran < count) await pause(POLL_MS);
  }

  async stopWorkers() {
    await Promise.all(this.#stops.splice(0).map((stop) => stop()));
    if (this.#repeated > 0) throw new Error(`${this.#repeated} jobs ran again`);
  }

  async close() {
    for (const queue of this.#queues[0]) while ((await queue.left()) > 0) await pause(POLL_MS);
    await this.stopWorkers();
    for (const queue of this.#queues[0]) await (queue.remove ?? queue.close)?.();
  }
}

/** Starts the workers, and waits until they have run a job on each queue. */
async function withWorkers(workload, clients) {
  const jobs = await Jobs.open(workload, clients);
  await jobs.startWorkers();
  await Promise.all(Array.from({ length: workload.jobs?.workers ?? 1 }, () => jobs.addAndAwait()));
  return jobs;
}

async function rateOf(count, run) {
  const startedAt = performance.now();
  await run();
  return (1000 * count) / (performance.now() - startedAt);
}

/** The queue with a standing backlog. */
let deep;

export const JOB_WORKLOADS = {
  /** Each caller adds a job, and waits for its handler. */
  async job(workload, { clients }) {
    const jobs = await withWorkers(workload, clients);
    return { once: () => jobs.addAndAwait(), check: () => jobs.close() };
  },

  async backlog(workload, { clients }) {
    const jobs = await Jobs.open(workload, clients);
    await jobs.addMany(workload.keys, ADDING_CALLERS);
    const drain = () => jobs.startWorkers().then(() => jobs.untilRun(workload.keys));
    return { measure: () => rateOf(workload.keys, drain), check: () => jobs.close() };
  },

  /** The median time from an add on an idle queue until its handler has run, as a rate. */
  async jobStart(workload, { clients }) {
    const jobs = await withWorkers(workload, clients);
    const measure = async () => {
      const rates = [];
      while (rates.length < STARTS) {
        await pause(IDLE_MS);
        rates.push(await rateOf(1, () => jobs.addAndAwait()));
      }
      return rates.sort((a, b) => a - b)[STARTS / 2];
    };
    return { measure, check: () => jobs.close() };
  },

  /** Adds jobs behind a backlog, and runs as many from its front. */
  async behindBacklog(workload, { clients }) {
    deep ??= await Jobs.open(workload, clients);
    await deep.addMany(workload.jobs.waiting - (deep.added - deep.ran), FILLING_CALLERS);
    const turn = async () => {
      const end = deep.ran + workload.keys;
      await deep.addMany(workload.keys, ADDING_CALLERS);
      await deep.startWorkers();
      await deep.untilRun(end);
    };
    return { measure: () => rateOf(workload.keys, turn), check: () => deep.stopWorkers() };
  },
};
