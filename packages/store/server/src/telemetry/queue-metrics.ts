import { setTimeout as delay } from "node:timers/promises";
import { type ByteString, emptyBytes, fromByteString, type Millis } from "@holdfast/base";
import { escapeControls, readableText } from "@holdfast/base/node";
import type { QueueQueryResult } from "@holdfast/protocol/commands";
import type { Node, OpenReplica } from "@holdfast/replica-host";
import {
  addFigures,
  JOB_EVENTS,
  type QueueFigures,
  QueueSurvey,
  type QueueSurveyResult,
} from "@holdfast/state-machine";
import { Counter, Gauge, Registry } from "@prometheus-io/client";
import type { ClientEdgeDeps } from "../client-services.ts";

/** The queues with their own series on a node. The keyspaces that it leads get equal shares. */
const NAMED_QUEUES_MAX = 200;
/** A scrape waits this long for the disk, and then reports the ages that the survey has seen. */
const AGES_MS_MAX: Millis = 250;
/** A survey visits all queues. Frequent scrapes share it, for 5 s if there are 50,000 queues. */
const REUSE_MS_PER_QUEUE = 0.1;
const STATES = ["ready", "delayed", "running", "dead"] as const;

/**
 * The series of queues (docs/reference/metrics.md). Only a keyspace's leader reports them, so a sum
 * over the nodes counts each job once.
 */
export class QueueMetrics {
  readonly #node: Node;
  readonly #settings: ClientEdgeDeps["settings"];
  readonly #survey = new QueueSurvey();
  readonly #last = new WeakMap<OpenReplica, { found: QueueSurveyResult; untilMs: Millis }>();
  /** The replicas with a read of ages in progress. A disk that hangs gets no further ones. */
  readonly #reading = new WeakSet<OpenReplica>();

  constructor(node: Node, settings: ClientEdgeDeps["settings"]) {
    this.#node = node;
    this.#settings = settings;
  }

  async text(): Promise<string> {
    const led = this.#node.replicas.all.filter(({ replica }) => replica.status().role === "leader");
    const sharing = led.filter(({ replica }) => replica.queues?.count).length;
    const chosenMax = Math.floor(NAMED_QUEUES_MAX / Math.max(1, sharing));
    const series = new QueueSeries();
    await Promise.all(
      led.map(async (open) => {
        const found = this.#surveyOf(open, chosenMax);
        if (found === undefined) return;
        await this.#readAges(open, found);
        series.add(open.name, found, this.#showsNames(open));
      }),
    );
    return series.registry.metrics();
  }

  #surveyOf(open: OpenReplica, chosenMax: number): QueueSurveyResult | undefined {
    const [{ queues }, last, nowMs] = [open.replica, this.#last.get(open), performance.now()];
    if (queues === undefined) return undefined;
    if (last !== undefined && nowMs < last.untilMs) return last.found;
    const found = this.#survey.take(queues, chosenMax, nowMs);
    this.#last.set(open, { found, untilMs: nowMs + queues.count * REUSE_MS_PER_QUEUE });
    return found;
  }

  /** A scraper needs no user or certificate, and a queue's name is as secret as a key. */
  #showsNames({ replica }: OpenReplica): boolean {
    const { http, tls } = this.#settings?.() ?? {};
    const isOpen = replica.auth?.isEnabled === false && tls?.client?.clientCertAuth !== true;
    return http?.queueNamesInMetrics ?? isOpen;
  }

  /** Replaces the survey's lower bounds with exact ages. */
  async #readAges(open: OpenReplica, { chosen }: QueueSurveyResult): Promise<void> {
    const waiting = chosen.filter(({ ready }) => ready > 0);
    if (waiting.length === 0 || this.#reading.has(open)) return;
    this.#reading.add(open);
    const read = async (): Promise<void> => {
      for (const queue of waiting) queue.waitedMs = await oldestAgeMs(open, queue.name);
    };
    // A replica that cannot read reports that in other series.
    const reading = read()
      .catch(() => undefined)
      .finally(() => this.#reading.delete(open));
    await Promise.race([reading, delay(AGES_MS_MAX, undefined, { ref: false })]);
  }
}

async function oldestAgeMs({ services }: OpenReplica, name: ByteString): Promise<Millis> {
  const range = { key: fromByteString(name), rangeEnd: emptyBytes() };
  const query = { kind: "queue-query", of: "queues", ...range } as const;
  const { queues } = (await services.executor.inspect(
    query,
    AGES_MS_MAX,
  )) as QueueQueryResult<"queues">;
  return queues[0]?.oldestAgeMs ?? 0;
}

/** The series of one scrape, so that a removed queue leaves none. */
class QueueSeries {
  readonly registry = new Registry();
  readonly #jobs = new Gauge(this.#options("jobs", "Jobs by state.", "state"));
  readonly #age = new Gauge(
    this.#options("oldest_age_seconds", "How long the next job has been ready."),
  );
  readonly #workers = new Gauge(this.#options("workers", "Registered workers."));
  readonly #paused = new Gauge(this.#options("paused", "1 if the queue is paused."));
  readonly #events = new Counter(
    this.#options("events_total", "Added and finished jobs, and failed attempts.", "event"),
  );
  readonly #allEvents = new Counter({
    name: "holdfast_job_events_total",
    help: "Added and finished jobs, and failed attempts, of all queues.",
    labelNames: ["keyspace", "event"],
    registers: [this.registry],
  });

  add(keyspace: string, found: QueueSurveyResult, showsNames: boolean): void {
    const { chosen, totals } = found;
    const others = { ...found.others };
    for (const figures of chosen) {
      if (!showsNames) {
        addFigures(others, figures);
        continue;
      }
      const labels = { keyspace, queue: escapeControls(readableText(figures.name)) };
      this.#addGauges(labels, figures);
      for (const event of JOB_EVENTS) this.#events.inc({ ...labels, event }, figures[event]);
    }
    // No queue has an empty name.
    this.#addGauges({ keyspace, queue: "" }, others);
    for (const event of JOB_EVENTS) this.#allEvents.inc({ keyspace, event }, totals[event]);
  }

  #addGauges(labels: Readonly<Record<"keyspace" | "queue", string>>, figures: QueueFigures): void {
    for (const state of STATES) this.#jobs.inc({ ...labels, state }, figures[state]);
    this.#age.set(labels, figures.waitedMs / 1000);
    this.#workers.inc(labels, figures.workers);
    this.#paused.inc(labels, figures.paused);
  }

  #options(name: string, help: string, ...labels: readonly string[]) {
    const labelNames = ["keyspace", "queue", ...labels];
    return { name: `holdfast_queue_${name}`, help, labelNames, registers: [this.registry] };
  }
}
