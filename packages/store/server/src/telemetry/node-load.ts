import {
  type FrequentClient,
  type FrequentKey,
  frequentClients,
  frequentKeys,
  type OperationCounts,
} from "@holdfast/api";
import type { DescribeLoadReply } from "@holdfast/protocol";
import { EventLoopDelay } from "./event-loop-delay.ts";
import type { MetricSources } from "./metric-sources.ts";

const MICROS = 1e6;

/** Describes how busy this node is, for `holdfast cluster top`. */
export class NodeLoad {
  readonly #sources: LoadSources;
  /**
   * Measures between two replies. It starts with the first one, because most nodes are never asked.
   */
  #delay: EventLoopDelay | undefined;

  constructor(sources: LoadSources) {
    this.#sources = sources;
  }

  describe(): DescribeLoadReply {
    const { status, meter, connections, grpcBytes, watches } = this.#sources;
    const { name, role } = status();
    const { user, system } = process.cpuUsage();
    const { received, sent } = grpcBytes();
    const counts = watches();
    const { keys, prefixes } = frequentKeys(meter.samples);
    return {
      name,
      role,
      uptime_seconds: process.uptime(),
      cpu_seconds: (user + system) / MICROS,
      reads: wireCounts(meter.reads),
      writes: wireCounts(meter.writes),
      conflicts: meter.conflicts,
      received_bytes: received,
      sent_bytes: sent,
      connections: connections(),
      watches: counts.watches,
      events: counts.events,
      event_loop_delay_seconds: this.#recentDelay(),
      keys: keys.map(wireKey),
      prefixes: prefixes.map(wireKey),
      clients: frequentClients(meter.samples).map(wireClient),
    };
  }

  stop(): void {
    this.#delay?.stop();
  }

  #recentDelay(): number {
    if (this.#delay === undefined) {
      this.#delay = new EventLoopDelay();
      this.#delay.start();
    }
    const { p99 } = this.#delay.read();
    this.#delay.reset();
    return p99;
  }
}

type LoadSources = Pick<
  MetricSources,
  "status" | "meter" | "connections" | "grpcBytes" | "watches"
>;

function wireCounts({ failed, buckets }: OperationCounts) {
  return { failed, durations: [...buckets] };
}

function wireKey({ key, readsPerSecond, writesPerSecond }: FrequentKey) {
  return {
    key: Buffer.from(key),
    reads_per_second: readsPerSecond,
    writes_per_second: writesPerSecond,
  };
}

function wireClient({ readsPerSecond, writesPerSecond, connections, ...who }: FrequentClient) {
  return {
    ...who,
    reads_per_second: readsPerSecond,
    writes_per_second: writesPerSecond,
    connections: connections.map(({ port, perSecond }) => ({ port, per_second: perSecond })),
  };
}
