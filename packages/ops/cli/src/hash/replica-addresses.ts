import type { HashReply } from "./hash-verdict.ts";

/**
 * Returns the client address of each replica that can send its hash, or else why it cannot.
 *
 * @param members `undefined` if no node has sent the list of the members
 */
export function replicaAddresses(
  replicas: readonly { readonly node: string; readonly role: string }[],
  members: readonly { readonly name: string; readonly clientAddress: string }[] | undefined,
  isComplete: (node: string) => boolean,
): readonly (string | HashReply)[] {
  return replicas.map(({ node, role }) => {
    const address = members?.find(({ name }) => name === node)?.clientAddress;
    const down = (reason: string) => ({ kind: "down", endpoint: address || node, reason }) as const;
    // Such a node would respond with the hash of another one.
    if (!isComplete(node)) return down(`its replica is incomplete (${role})`);
    return address || down("no node reported the address of this member; try again");
  });
}
