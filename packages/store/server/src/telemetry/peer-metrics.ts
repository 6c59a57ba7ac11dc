import { hexId, type MemberId } from "@holdfast/base";
import type { PeerStats } from "@holdfast/transport";
import { Histogram, type Registry } from "@prometheus-io/client";
import { CopiedSeries } from "./copied-series.ts";

/** 0.1 ms to 3.3 s, as in etcd. */
const ROUND_TRIP_BUCKETS = Array.from({ length: 16 }, (_, power) => 0.0001 * 2 ** power);

/**
 * Metrics of the connections to other members (docs/reference/metrics.md), with etcd's names and
 * hexadecimal ids.
 */
export class PeerMetrics {
  readonly #roundTrips: Histogram<"To">;

  constructor(
    registry: Registry,
    sources: { own(): MemberId | undefined; peers(): readonly PeerStats[] },
  ) {
    const series = new CopiedSeries(registry);
    const counter = (
      name: string,
      help: string,
      labelName: "To" | "From",
      read: (peer: PeerStats) => number,
    ): void => {
      series.counter(name, help, [labelName], (made) => {
        for (const peer of sources.peers())
          made.inc({ [labelName]: hexId(peer.member) }, read(peer));
      });
    };
    counter(
      "etcd_network_peer_sent_bytes_total",
      "Message bytes sent to each peer.",
      "To",
      ({ bytesSent }) => bytesSent,
    );
    counter(
      "etcd_network_peer_received_bytes_total",
      "Message bytes received from each peer.",
      "From",
      ({ bytesReceived }) => bytesReceived,
    );
    counter(
      "etcd_network_peer_sent_failures_total",
      "Messages that could not be sent to each peer.",
      "To",
      ({ messagesDropped }) => messagesDropped,
    );
    series.gauges(
      "etcd_network_active_peers",
      "1 for each connected peer.",
      ["Local", "Remote"],
      (active) => {
        const own = sources.own();
        if (own === undefined) return;
        for (const { member, connected } of sources.peers())
          active.set({ Local: hexId(own), Remote: hexId(member) }, Number(connected));
      },
    );
    this.#roundTrips = new Histogram({
      name: "etcd_network_peer_round_trip_time_seconds",
      help: "Round-trip time to each peer.",
      labelNames: ["To"],
      buckets: ROUND_TRIP_BUCKETS,
      registers: [registry],
    });
  }

  roundTrip(to: MemberId, seconds: number): void {
    this.#roundTrips.observe({ To: hexId(to) }, seconds);
  }
}
