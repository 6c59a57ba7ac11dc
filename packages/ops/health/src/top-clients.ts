import type { FrequentClient } from "@holdfast/client";

const CLIENTS_SHOWN = 10;
const CONNECTIONS_SHOWN = 3;
/** A connection with a smaller part of its client's operations does not stand out. */
const CONNECTION_SHARE_MIN = 0.03;

/** Adds up the clients that each node lists, and returns the busiest ones, in that order. */
export function topClients(
  lists: readonly (readonly FrequentClient[])[],
): readonly FrequentClient[] {
  const sums = new Map<string, FrequentClient>();
  for (const found of lists.flat()) {
    const id = clientId(found);
    const sum = sums.get(id);
    sums.set(id, {
      ...found,
      readsPerSecond: found.readsPerSecond + (sum?.readsPerSecond ?? 0),
      writesPerSecond: found.writesPerSecond + (sum?.writesPerSecond ?? 0),
      connections: [...found.connections, ...(sum?.connections ?? [])],
    });
  }
  return [...sums.values()]
    .sort((a, b) => rateOf(b) - rateOf(a))
    .slice(0, CLIENTS_SHOWN)
    .map((client) => ({ ...client, connections: busiestConnections(client) }));
}

/** Equal for the same client on different nodes. */
export function clientId({ name, user, host }: FrequentClient): string {
  return JSON.stringify([name, user, host]);
}

/** Such as `51234 (80%), 40112 (9%)`; empty if no connection stands out. */
export function describePorts(client: FrequentClient): string {
  return client.connections
    .map(({ port, perSecond }) => `${port} (${Math.round((100 * perSecond) / rateOf(client))}%)`)
    .join(", ");
}

function busiestConnections(client: FrequentClient): FrequentClient["connections"] {
  // Several nodes serve the forwarded calls of one connection.
  const rates = new Map<number, number>();
  for (const { port, perSecond } of client.connections)
    rates.set(port, perSecond + (rates.get(port) ?? 0));
  return [...rates]
    .map(([port, perSecond]) => ({ port, perSecond }))
    .filter(({ perSecond }) => perSecond >= CONNECTION_SHARE_MIN * rateOf(client))
    .sort((a, b) => b.perSecond - a.perSecond)
    .slice(0, CONNECTIONS_SHOWN);
}

function rateOf({ readsPerSecond, writesPerSecond }: FrequentClient): number {
  return readsPerSecond + writesPerSecond;
}
