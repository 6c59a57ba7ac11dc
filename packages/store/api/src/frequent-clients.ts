import type { RequestSamples, Sample } from "./request-samples.ts";

/** All connections with the same client name, user and host. */
export interface FrequentClient {
  readonly name: string;
  readonly user: string;
  readonly host: string;
  readonly readsPerSecond: number;
  readonly writesPerSecond: number;
  /** The busiest first. They tell apart the programs of one host that have no names. */
  readonly connections: readonly { readonly port: number; readonly perSecond: number }[];
}

/** Short, so that a client that has just become noisy soon comes first. */
const WINDOW_MS = 10_000;
/** The number of clients that {@link frequentClients} returns, and of connections for each. */
const CLIENTS_MAX = 20;
const CONNECTIONS_MAX = 3;

/** Returns the clients with the most operations in the last 10 seconds, the busiest first. */
export function frequentClients(source: RequestSamples): readonly FrequentClient[] {
  const { samples, seconds } = source.ofLast(WINDOW_MS);
  const rate = (some: readonly Sample[]): number => weightOf(some) / seconds;
  const clients = largestGroups(samples, CLIENTS_MAX, ({ client: { name, user, host } }) =>
    JSON.stringify([name, user, host]),
  );
  return clients.map((group) => {
    const { name, user, host } = group[0].client;
    const connections = largestGroups(group, CONNECTIONS_MAX, ({ client }) => client.port);
    return {
      name,
      user,
      host,
      readsPerSecond: rate(group.filter(({ kind }) => kind === "read")),
      writesPerSecond: rate(group.filter(({ kind }) => kind === "write")),
      connections: connections
        .map((one) => ({ port: one[0].client.port, perSecond: rate(one) }))
        .filter(({ port }) => port !== 0),
    };
  });
}

type Group = [Sample, ...Sample[]];

function largestGroups(
  samples: readonly Sample[],
  count: number,
  idOf: (sample: Sample) => string | number,
): readonly Group[] {
  const groups = [...Map.groupBy(samples, idOf).values()] as Group[];
  return groups.sort((a, b) => weightOf(b) - weightOf(a)).slice(0, count);
}

function weightOf(samples: readonly Sample[]): number {
  return samples.reduce((sum, { weight }) => sum + weight, 0);
}
