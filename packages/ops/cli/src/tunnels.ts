/** The timeout of each request that identifies a node, in ms. */
const IDENTIFY_MS = 1000;

/**
 * Finds the members that respond at a given address, but not at the one that they advertise, as
 * behind `kubectl port-forward`. An advertised address that responds stays, because the given one
 * may be that of a load balancer.
 *
 * @returns a function from an advertised address to the one to use
 */
export async function findTunnels(given: readonly string[]): Promise<(address: string) => string> {
  const { AdminEndpoint, EtcdEndpoint, NodeAccess } = await import("@holdfast/client");
  // For a named keyspace, another node may respond.
  const access = new NodeAccess({ keyspace: false });
  const call = { timeoutMs: IDENTIFY_MS, serializable: true };
  const idAt = async (address: string): Promise<number | undefined> => {
    using node = new EtcdEndpoint(address, access);
    const status = await node.status(call);
    return status.kind === "up" ? status.memberId : undefined;
  };
  const tunnels = new Map<string, string>();
  await Promise.allSettled(
    given.map(async (address) => {
      using admin = new AdminEndpoint(address, access);
      const [id, members] = await Promise.all([idAt(address), admin.members(call)]);
      const advertised = members.find((member) => member.id === id)?.clientAddress || address;
      if (advertised !== address && (await idAt(advertised)) === undefined)
        tunnels.set(advertised, address);
    }),
  );
  return (address) => tunnels.get(address) ?? address;
}
