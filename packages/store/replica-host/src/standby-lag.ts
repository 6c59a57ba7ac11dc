import { DEFAULT_KEYSPACE } from "@holdfast/keyspaces";
import type { Node } from "./node.ts";

/**
 * How old the oldest copy on a standby is, in seconds; 0 on other nodes. In a region without voters
 * every keyspace counts, and a missing copy is infinitely old.
 */
export function standbyLagSeconds({ keyspaces, router, replicas }: Node): number {
  const { name: self, role } = replicas.default.replica.status();
  const isRemote = keyspaces.isRemote(self);
  if (!isRemote && role !== "learner") return 0;
  const isCopy = isRemote && !replicas.default.replica.identity().isReadReplica;
  const named = isCopy ? keyspaces.list().filter(({ health }) => health !== "creating") : [];
  const ages = [DEFAULT_KEYSPACE, ...named.map(({ name }) => name)].map(
    (name) => router.local(name, "member")?.replica.status().stateAgeMs ?? Number.POSITIVE_INFINITY,
  );
  return Math.max(...ages) / 1000;
}
