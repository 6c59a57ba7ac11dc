import { type Identity, rootProblem } from "@holdfast/api";
import { BUILD, problemText } from "@holdfast/base";
import type { NodeReport } from "@holdfast/console";
import type { Keyspaces } from "@holdfast/keyspaces";
import { limitsInUse, snapshotTransfers, WARNING_SHARE } from "@holdfast/replica-host";
import type { ClientServices } from "../client-services.ts";
import type { LoadHistory } from "./load-history.ts";
import { nodeProblems } from "./node-problems.ts";

/**
 * Describes this node for the console, with its load after the second `since`. Contacts no other
 * node.
 */
export function nodeReport(
  services: ClientServices,
  history: LoadHistory,
  since: number,
  user: Identity | undefined,
): NodeReport {
  const { replica, cluster, maintenance } = services;
  const { node, certificates, space, faults } = services.edge;
  const status = replica.status();
  const coded = nodeProblems(services);
  const isRoot = rootProblem(replica.auth, user) === undefined;
  return {
    name: status.name,
    version: BUILD.version,
    memberId: status.memberId ?? 0,
    role: status.role,
    leaderId: status.leader ?? 0,
    term: status.term,
    revision: status.revision,
    lastIndex: status.lastIndex,
    committed: status.committed,
    applied: status.applied,
    isRoot,
    ...(isRoot && { stateBytes: status.stateBytes }),
    quotaBytes: status.quotaBytes,
    diskFreeBytes: space?.status.freeBytes,
    isDiskFull: status.diskFullReason !== undefined,
    degradationLevel: maintenance.degradationLevel(),
    electionTimeoutMs: status.electionTimeoutMs,
    coded,
    errors: coded.problems.map(problemText),
    limits: node.replicas.all
      .flatMap((open) => limitsInUse(open.services))
      .filter(({ share }) => share >= WARNING_SHARE),
    clockOffsetSeconds: (replica.clusterClock?.offsetMs() ?? 0) / 1000,
    degradedNodes: node.degradedNodes,
    snapshotTransfers: node.replicas.all.flatMap((open) => snapshotTransfers(open.services)),
    absentKeyspaces: node.keyspaces.absent.map(({ name, reason, replicas }) => ({
      name,
      reason,
      replicas,
    })),
    isSecured: replica.auth?.isEnabled === true,
    hasFaults: faults !== undefined,
    members: cluster.knownMembers().map(({ jointHalf, clientEndpoints, ...member }) => ({
      ...member,
      region: node.keyspaces.regionOf(member.name),
      jointHalf: jointHalf === "both" ? undefined : jointHalf,
      clientUrl: certificates.urlOf("client", clientEndpoints),
    })),
    ...keyspacesReport(node.keyspaces, isRoot),
    load: history.after(since),
  };
}

/** Leaves out the settings, because every user of `default` may read the report. */
function keyspacesReport(
  keyspaces: Keyspaces,
  hasSizes: boolean,
): Pick<NodeReport, "keyspaces" | "drainedNodes"> {
  const all = keyspaces.list();
  if (all.length === 0) return {};
  return {
    keyspaces: all.map(({ name, health, leader, revision, stateBytes, alarms, ...placement }) => {
      const { nodes, standbys = [], quorum, members } = placement;
      return {
        name,
        health,
        leader,
        revision,
        ...(hasSizes && { stateBytes }),
        alarms,
        nodes,
        standbys,
        quorum,
        members,
      };
    }),
    drainedNodes: keyspaces.nodes().flatMap(({ name, isDrained }) => (isDrained ? name : [])),
  };
}
