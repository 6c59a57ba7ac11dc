import type { Row } from "@holdfast/base";
import type { QueueQuery, QueueQueryResult, QueueSummary } from "@holdfast/protocol/commands";
import { bytes } from "@holdfast/protocol/samples";
import { queueQuerySteps, ResponseBudget } from "../../src/index.ts";
import type { TestStore } from "../test-store.ts";

function read<Query extends QueueQuery>(store: TestStore, query: Query) {
  const context = { layout: store.machine.layout, budget: new ResponseBudget(), nowMs: () => 0 };
  const result: unknown = store.rows.read(queueQuerySteps(query, context));
  return result as QueueQueryResult<Query["of"]>;
}

const of = (queue: string) => ({ kind: "queue-query", key: bytes(queue) }) as const;

export function summaryOf(store: TestStore, queue: string): QueueSummary | undefined {
  return read(store, { ...of(queue), of: "queues", rangeEnd: bytes("") }).queues[0];
}

export function deadOf(store: TestStore, queue: string): QueueQueryResult<"dead">["jobs"] {
  return read(store, { ...of(queue), of: "dead", cursor: bytes("") }).jobs;
}

export function claimsOf(
  store: TestStore,
  queue: string,
  lease: bigint,
): QueueQueryResult<"claims"> {
  return read(store, { ...of(queue), of: "claims", lease, after: 0 });
}

/** The rows of all queues, workers, jobs and payloads. */
export function queueRows({ rows, machine: { layout } }: TestStore): readonly Row[] {
  const prefixes = [
    layout.queuePrefix,
    layout.workerPrefix,
    layout.jobPrefix,
    layout.payloadPrefix,
  ];
  return rows.published.all().filter(({ key }) => prefixes.some((one) => key.startsWith(one)));
}
