import type { Node } from "@holdfast/replica-host";
import { Gauge, Registry } from "@prometheus-io/client";

/**
 * Returns the series about degraded nodes as text. Every node reports all of them, because a sick
 * node may not respond to its own scrape.
 */
export function degradedMetrics({ degradedNodes, degradation }: Node): Promise<string> {
  const registry = new Registry();
  const registers = [registry];
  new Gauge({
    name: "holdfast_degraded",
    help: "1 while this node is degraded or isolated.",
    registers,
  }).set(Number(degradation !== undefined));
  const members = new Gauge({
    name: "holdfast_member_degraded",
    help: "1 for each member that this node considers degraded, with the root cause.",
    labelNames: ["member", "cause"],
    registers,
  });
  for (const { name, cause } of degradedNodes) members.set({ member: name, cause }, 1);
  return registry.metrics();
}
