import type { NodeUp } from "@holdfast/client";
import type {
  ClusterEvent,
  KnownMembers,
  Metrics,
  NodeObservation,
  Observation,
} from "@holdfast/health";
import { requestEvents } from "../request-events.ts";
import { observeQueues } from "./observe-queues.ts";
import { queryCluster, reliableEndpoints } from "./query-cluster.ts";

/** How long the nodes are observed, in ms. */
const OBSERVED_MS = 3_000;
/**
 * During this time, the cluster grants this many leases, so that the disks of all nodes have
 * something to write.
 */
const LEASES = 6;
const EVENTS_MS = 3_600_000;
/** A slower response would look like clock skew, in ms. */
const CLOCK_SAMPLE_MS_MAX = 1_000;
const NO_METRICS: Metrics = new Map();

interface Sample {
  readonly metrics: Metrics;
  readonly clockOffsetMs: number | undefined;
}

/** Asks all nodes for what they report, and lets the cluster write a little meanwhile. */
export async function observe(
  endpoints: readonly string[],
  timeoutMs: number,
  keyspace?: string,
): Promise<Observation> {
  const view = await queryCluster(endpoints, timeoutMs);
  const up = view.nodes.filter((node) => node.kind === "up");
  const addresses = up.map(({ endpoint }) => endpoint);
  const before = await Promise.all(addresses.map((address) => sample(address, timeoutMs)));
  const reliable = reliableEndpoints(up);
  await writeALittle(reliable, timeoutMs);
  const metrics = before.map((one) => one.metrics);
  const hasLeader = up.some(({ isLeader }) => isLeader);
  const [after, faults, events, isOpen, queues] = await Promise.all([
    Promise.all(addresses.map((address) => sample(address, timeoutMs))),
    Promise.all(addresses.map((address) => allowsFaults(address, timeoutMs))),
    recentEvents(reliable, timeoutMs),
    isOpenToAll(reliable, timeoutMs),
    // A cluster without a leader has a finding of its own.
    hasLeader ? observeQueues(reliable, metrics, { only: keyspace, timeoutMs }) : [],
  ]);
  const nodes = up.map(
    (status, at): NodeObservation => ({
      name: nameOf(status, view.known),
      status,
      before: before[at]?.metrics ?? NO_METRICS,
      after: after[at]?.metrics ?? NO_METRICS,
      clockOffsetMs: after[at]?.clockOffsetMs,
      allowsFaults: faults[at] ?? false,
    }),
  );
  return { view, nodes, events, queues, isOpen, now: Date.now() };
}

function nameOf({ memberId, endpoint }: NodeUp, known: KnownMembers | undefined): string {
  return known?.members.find(({ id }) => id === memberId)?.name || endpoint;
}

async function sample(address: string, timeoutMs: number): Promise<Sample> {
  const { requestMetrics } = await import("@holdfast/client");
  const askedAt = Date.now();
  const metrics = await requestMetrics(address, timeoutMs).catch(() => NO_METRICS);
  const clock = metrics.get("holdfast_clock_seconds");
  const tookMs = Date.now() - askedAt;
  const isUsable = clock !== undefined && tookMs < CLOCK_SAMPLE_MS_MAX;
  return { metrics, clockOffsetMs: isUsable ? clock * 1000 - askedAt - tookMs / 2 : undefined };
}

/** Leases change neither keys nor revisions, and these end by themselves. */
async function writeALittle(addresses: readonly string[], timeoutMs: number): Promise<void> {
  const { requestNode } = await import("@holdfast/client");
  const [address] = addresses;
  if (address === undefined) return;
  for (let granted = 0; granted < LEASES; granted++) {
    const request = { method: "POST", body: '{"TTL":"1"}', timeoutMs } as const;
    // A cluster that accepts no writes has a finding of its own.
    void requestNode(address, "/v3/lease/grant", request).catch(() => undefined);
    await new Promise((resume) => setTimeout(resume, OBSERVED_MS / LEASES));
  }
}

async function allowsFaults(address: string, timeoutMs: number): Promise<boolean> {
  const { requestNode } = await import("@holdfast/client");
  const response = await requestNode(address, "/faults", { timeoutMs }).catch(() => undefined);
  return response?.status === 200;
}

async function recentEvents(
  addresses: readonly string[],
  timeoutMs: number,
): Promise<readonly ClusterEvent[]> {
  const query = new URLSearchParams({ since: String(Date.now() - EVENTS_MS) });
  return requestEvents(addresses, query, timeoutMs).catch(() => []);
}

/** Whether a client without a certificate or a user has access. */
async function isOpenToAll(addresses: readonly string[], timeoutMs: number): Promise<boolean> {
  const [address] = addresses;
  if (address === undefined || process.env["HOLDFAST_CERT"]) return false;
  const { AuthEndpoint } = await import("@holdfast/client");
  using auth = new AuthEndpoint(address);
  return await auth.status({ timeoutMs }).then(
    ({ enabled }) => !enabled,
    () => false,
  );
}
