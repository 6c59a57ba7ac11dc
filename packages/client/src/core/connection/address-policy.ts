// How sessions and watches choose their next address, as a pure function (decisions 39 and 86).

/**
 * What a client knows about the network path to an address. An advertised address may be
 * unreachable from the client, as behind a load balancer.
 *
 * - `proven`: the user gave it, or a node has accepted a stream there.
 * - `silent`: it has never worked, and a proven address has responded sooner.
 */
export type Reachability = "proven" | "unknown" | "silent";

/** What a session or a watch has observed. */
export interface AddressFacts {
  /** Whether the node is slow, or has just failed. */
  isAvoided(address: string): boolean;
  reachabilityOf(address: string): Reachability;
  /** The nodes that host the keyspace, if one is chosen. All others would forward its calls. */
  readonly replicas?: readonly string[];
}

/** After this time, in ms, an attempt on an unproven address is raced against a proven one. */
export const HEDGE_MS = 200;

/**
 * Returns the first of the best addresses. Every address that is not avoided gets its turn before
 * one is tried again.
 *
 * @param rotation All known addresses, in round-robin order.
 * @param tried The addresses that have failed in this round.
 */
export function chooseAddress(
  rotation: readonly string[],
  tried: ReadonlySet<string>,
  { isAvoided, reachabilityOf, replicas = [] }: AddressFacts,
): string | undefined {
  const criteria: readonly ((address: string) => boolean)[] = [
    (address) => !isAvoided(address),
    (address) => !tried.has(address),
    (address) => reachabilityOf(address) !== "silent",
    (address) => replicas.includes(address),
    (address) => reachabilityOf(address) === "proven",
  ];
  return criteria.reduce((candidates, isBetter) => {
    const better = candidates.filter(isBetter);
    return better.length > 0 ? better : candidates;
  }, rotation)[0];
}
