import type { KeyspaceState, KeyspaceUpdate } from "@holdfast/keyspaces";
import type {
  WireKeyspace,
  WireKeyspaceSettings,
  WireKeyspaceSettingsRead,
} from "@holdfast/protocol";

export function settingsOf(wire: WireKeyspaceSettingsRead | null): KeyspaceUpdate {
  const numberOf = (text: string | undefined) => (text === undefined ? undefined : Number(text));
  return {
    quotaBytes: numberOf(wire?.quota_bytes),
    leaderZone: wire?.leader_zone,
    requestsPerSecond: numberOf(wire?.requests_per_second),
    users: wire?.users?.names,
  };
}

export function wireKeyspace(keyspace: KeyspaceState): WireKeyspace {
  const { name, id, replicas, health, leader = "", revision } = keyspace;
  return {
    name,
    id,
    replicas,
    health,
    leader,
    revision,
    settings: wireSettings(keyspace),
    state_bytes: Math.round(keyspace.stateBytes),
    alarms: [...keyspace.alarms],
    quorum: keyspace.quorum,
    nodes: [...keyspace.nodes],
    standbys: [...(keyspace.standbys ?? [])],
    members: keyspace.members.map(({ node, zone = "", role, problem = "", isBehind }) => ({
      behind: isBehind,
      node,
      zone,
      role,
      problem,
    })),
  };
}

export function wireSettings(settings: KeyspaceUpdate): WireKeyspaceSettings {
  return {
    quota_bytes: settings.quotaBytes ?? 0,
    leader_zone: settings.leaderZone ?? "",
    requests_per_second: settings.requestsPerSecond ?? 0,
    users: { names: [...(settings.users ?? [])] },
  };
}
