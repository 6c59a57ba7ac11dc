import type { ClusterAdmin, ClusterMember } from "@holdfast/client";
import type { GlobalOptions } from "../../global-options.ts";
import { findMember, nameOf } from "../../members/find-member.ts";
import { showResult } from "../../output/show-result.ts";
import type { Terminal } from "../../terminal.ts";
import { leaderAt, withAdmin } from "../../with-client.ts";

interface Transfer {
  readonly leader: number;
  readonly before: number | undefined;
  readonly members: readonly ClusterMember[];
}

/**
 * Transfers leadership to a member, or to the voter with the longest log. Resolves when that member
 * leads.
 */
export async function moveLeader(
  terminal: Terminal,
  given: string | undefined,
  options: GlobalOptions,
): Promise<number> {
  const transfer = await withAdmin(terminal, options, (admin, call) => move(admin, given, call));
  const { leader, before } = transfer;
  const json = { leader: String(leader), before: String(before ?? 0) };
  const text = transferText(transfer);
  return showResult(terminal, options, json, text);
}

async function move(
  admin: ClusterAdmin,
  given: string | undefined,
  call: { readonly timeoutMs: number },
): Promise<Transfer> {
  const members = await admin.members(call);
  const target = given === undefined ? undefined : findMember(members, given).id;
  const before = await leaderAt(admin, call);
  if (target !== undefined && target === before) return { leader: target, before, members };
  return { leader: await admin.moveLeader(target, call), before, members };
}

function transferText(transfer: Transfer): string {
  const { leader, before } = transfer;
  const name = nameIn(transfer, leader);
  if (leader === before) return `${name} is already the leader\n`;
  if (before === undefined) return `${name} is now the leader\n`;
  return `leadership moved from ${nameIn(transfer, before)} to ${name}\n`;
}

function nameIn({ members }: Transfer, id: number): string {
  const member = members.find((each) => each.id === id);
  return member === undefined ? id.toString(16) : nameOf(member);
}
