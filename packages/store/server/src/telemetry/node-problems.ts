import { FORCED_COMPACTION_CODES, type NodeProblems, type Problem } from "@holdfast/base";
import { nameProblems } from "@holdfast/base/node";
import { DEFAULT_KEYSPACE } from "@holdfast/keyspaces";
import type { KeyspaceServices } from "@holdfast/replica-host";
import type { ClientServices } from "../client-services.ts";
import type { ClusterEvent } from "../events/event-log.ts";

/** Collects the problems of this node. A named keyspace learns nothing about the others. */
export function nodeProblems(services: ClientServices): NodeProblems {
  const { maintenance, replica, keyspace } = services;
  const { node, certificates, events } = services.edge;
  const replicas = keyspace === undefined ? node.replicas.all : [{ services }];
  const known = events?.all() ?? [];
  return {
    problems: maintenance.status().problems,
    warnings: [...certificates.warnings(), ...nameProblems()],
    restartProblems: certificates.rejections(),
    putsRejection: maintenance.putsRejection(),
    forcedCompactions: replicas.flatMap((open) => forcedCompaction(open.services, known)),
    isHealingPaused: replica.status().membership.healingPaused === true,
  };
}

/**
 * The log does not say why a compaction was proposed, but the leader's event does, and every node
 * keeps a copy of it.
 */
function forcedCompaction(
  services: Pick<KeyspaceServices, "keyspace" | "replica">,
  events: readonly ClusterEvent[],
): readonly Problem[] {
  const keyspace = services.keyspace?.().name ?? DEFAULT_KEYSPACE;
  const revision = services.replica.status().compactRevision;
  for (const { code: logged, fields } of events) {
    const code = FORCED_COMPACTION_CODES.find((one) => one === logged);
    if (code === undefined) continue;
    if (fields?.["revision"] === revision && (fields["keyspace"] ?? DEFAULT_KEYSPACE) === keyspace)
      return [{ code, keyspace, revision }];
  }
  return [];
}
