import type { ClusterMember } from "@holdfast/client";
import type { Json } from "../output/etcd-json.ts";
import { table } from "../output/table.ts";
import type { Terminal } from "../terminal.ts";
import { nameOf } from "./find-member.ts";

const HEAD: readonly string[] = ["MEMBER", "NAME", "PEER", "CLIENT", "ROLE"];

/** Formats the members, sorted by name. `leader` is the id of the known leader. */
export function memberTable(
  terminal: Terminal,
  members: readonly ClusterMember[],
  leader: number | undefined,
): string {
  const rows = members
    .toSorted((a, b) => compare(nameOf(a), nameOf(b)))
    .map((member) => [
      member.id.toString(16),
      orDash(member.name),
      member.peerAddress,
      orDash(member.clientAddress),
      member.id === leader ? terminal.colours.green("leader") : roleOf(member, members),
    ]);
  return table(terminal, HEAD, rows);
}

/**
 * Describes the role of a member, and what it still needs to become a voter. A member is
 * disconnected if the node that listed the members has no connection to it.
 */
export function roleOf(member: ClusterMember, members: readonly ClusterMember[]): string {
  const { isStarted, isConnected, isLearner, isReadReplica, becomesVoter, replaces } = member;
  const disconnected = isConnected ? "" : ", disconnected";
  const waiting = isStarted ? disconnected : ", its node has not joined yet";
  if (isLearner) return `${isReadReplica === true ? "read replica" : "standby"}${waiting}`;
  if (!becomesVoter)
    return isReplaced(member, members) ? "voter, being replaced" : `voter${waiting}`;
  if (replaces !== undefined) return `catching up to replace ${replaces.toString(16)}`;
  return isStarted ? "catches up, then votes" : "will vote; its node has not joined yet";
}

function isReplaced({ id }: ClusterMember, members: readonly ClusterMember[]): boolean {
  return members.some(({ replaces }) => replaces === id);
}

function orDash(text: string): string {
  return text === "" ? "-" : text;
}

function compare(a: string, b: string): number {
  if (a === b) return 0;
  return a < b ? -1 : 1;
}

/**
 * Formats the members with etcd's field names and additional fields of Holdfast. Ids are strings,
 * like all 64-bit numbers.
 */
export function membersJson(members: readonly ClusterMember[], leader: number | undefined): Json {
  return {
    ...(leader === undefined ? {} : { leader: String(leader) }),
    members: members.map(memberJson),
  };
}

export function memberJson(member: ClusterMember): Json {
  const { id, name, peerAddress, clientAddress, isStarted, isLearner, becomesVoter } = member;
  const { peerUrl = `http://${peerAddress}`, clientUrl = `http://${clientAddress}` } = member;
  return {
    ID: String(id),
    name,
    peerURLs: [peerUrl],
    clientURLs: clientAddress === "" ? [] : [clientUrl],
    isLearner,
    started: isStarted,
    promoting: becomesVoter,
    ...(member.replaces === undefined ? {} : { replaces: String(member.replaces) }),
  };
}
