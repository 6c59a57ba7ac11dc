import { assert } from "@holdfast/base";
import type { ClusterMember, MembershipChange } from "@holdfast/client";
import { isWildcardHost, parseAddress } from "@holdfast/config/address";
import type { GlobalOptions } from "../../global-options.ts";
import { findMember, nameOf } from "../../members/find-member.ts";
import { memberJson, membersJson, memberTable } from "../../members/show-members.ts";
import { showResult } from "../../output/show-result.ts";
import type { Terminal } from "../../terminal.ts";
import { UsageError } from "../../usage-error.ts";
import { leaderAt, withAdmin } from "../../with-client.ts";

export interface MemberListOptions extends GlobalOptions {
  readonly serializable?: boolean | undefined;
}

export interface MemberAddOptions extends GlobalOptions {
  readonly peer: string;
  readonly client?: string | undefined;
  readonly learner?: boolean | undefined;
}

export interface MemberUpdateOptions extends GlobalOptions {
  readonly peer?: string | undefined;
  readonly client?: string | undefined;
}

/** Prints the members. */
export async function memberList(terminal: Terminal, options: MemberListOptions): Promise<number> {
  const { members, leader } = await withAdmin(terminal, options, async (admin, call) => {
    const serializable = options.serializable ?? false;
    const found = await admin.members({ ...call, serializable });
    return { members: found, leader: await leaderAt(admin, call) };
  });
  const text = memberTable(terminal, members, leader);
  return showResult(terminal, options, membersJson(members, leader), text);
}

/** Adds a member. Its node may be started before or after. */
export function memberAdd(
  terminal: Terminal,
  name: string,
  options: MemberAddOptions,
): Promise<number> {
  if (!NODE_NAME.test(name)) {
    throw new UsageError(
      `NAME must be the node's \`id\` in the cluster file: 1 to 253 letters, digits, - _ or ., not ${JSON.stringify(name)}`,
    );
  }
  const peerAddress = addressOf("--peer", options.peer);
  const clientAddress = optionalAddress("--client", options.client);
  const { learner = false } = options;
  return changeMembers(terminal, options, {
    plan: () => ({ kind: "add", name, peerAddress, clientAddress, learner }),
    describe: (member) => ({
      done: learner
        ? `${name} was added as a learner: it will receive all data but will not vote`
        : `${name} was added: it will become a voter once its node has joined and caught up`,
      next: joiningHint(member),
    }),
  });
}

export function memberRemove(
  terminal: Terminal,
  given: string,
  options: GlobalOptions,
): Promise<number> {
  return changeMembers(terminal, options, {
    plan: (members) => ({ kind: "remove", id: findMember(members, given).id }),
    describe: (member) => ({
      done: `${nameOf(member)} is removed`,
      next: member.isStarted
        ? "stop its node. Once holdfast status reports HEALTHY, you can remove its directory and any cluster file that holdfast member join wrote next to it"
        : undefined,
    }),
  });
}

/** Makes a learner a voter. */
export function memberPromote(
  terminal: Terminal,
  given: string,
  options: GlobalOptions,
): Promise<number> {
  return changeMembers(terminal, options, {
    plan: (members) => ({ kind: "promote", id: findMember(members, given).id }),
    describe: (member) => ({ done: `${nameOf(member)} votes now` }),
  });
}

/** Changes the addresses of a member. */
export function memberUpdate(
  terminal: Terminal,
  given: string,
  options: MemberUpdateOptions,
): Promise<number> {
  const peerAddress = optionalAddress("--peer", options.peer);
  const clientAddress = optionalAddress("--client", options.client);
  if (peerAddress === undefined && clientAddress === undefined) {
    throw new UsageError("nothing to update: specify --peer, --client or both");
  }
  return changeMembers(terminal, options, {
    plan: (members) => {
      const { id } = findMember(members, given);
      return { kind: "update", id, peerAddress, clientAddress };
    },
    describe: (member) => ({
      done: `${nameOf(member)} is updated`,
      next: "update the address in the cluster file, and restart the node to listen on it",
    }),
  });
}

/** The form of a node's name, which is its `id` in the cluster file. */
const NODE_NAME = /^[A-Za-z0-9._-]{1,253}$/;

function optionalAddress(option: string, given: string | undefined): string | undefined {
  return given === undefined ? undefined : addressOf(option, given);
}

/** @throws UsageError for an address to which nothing can connect */
function addressOf(option: string, given: string): string {
  const address = parseAddress(given);
  if (address !== undefined && !isWildcardHost(address.host)) return given;
  throw new UsageError(
    `${option} expects a reachable host:port, such as 10.0.0.4:2380, found "${given}"`,
  );
}

/** A membership change and the text for its result. */
interface ChangeCommand {
  /** Returns the change for the current members. Throws if the member does not exist. */
  plan(members: readonly ClusterMember[]): MembershipChange;
  /** Returns what has changed, and the next step for the operator. */
  describe(member: ClusterMember): { readonly done: string; readonly next?: string | undefined };
}

/** Changes the membership and prints the result. */
async function changeMembers(
  terminal: Terminal,
  options: GlobalOptions,
  { plan, describe }: ChangeCommand,
): Promise<number> {
  const { member, members, leader } = await withAdmin(terminal, options, async (admin, call) => {
    const before = await admin.members(call);
    const changed = await admin.change(plan(before), call);
    // A removed member is only in the earlier list.
    const found = [...changed.members, ...before].find(({ id }) => id === changed.id);
    assert(found !== undefined, "the changed member must be in one of the lists");
    return { member: found, members: changed.members, leader: await leaderAt(admin, call) };
  });
  const json = { member: memberJson(member), ...membersJson(members, leader) };
  const { done, next } = describe(member);
  const rest = next === undefined ? "" : `\nnext: ${next}\n`;
  const text = `${done}\n\n${memberTable(terminal, members, leader)}${rest}`;
  return showResult(terminal, options, json, text);
}

/** Explains how to start the node of a new member. The lines can be copied. */
function joiningHint({ name, peerAddress, clientAddress }: ClusterMember): string {
  const client = clientAddress === "" ? "HOST:PORT" : clientAddress;
  return [
    "start the node with a cluster file that lists the existing nodes and this one:",
    `  - { id: ${name}, client: "${client}", peer: "${peerAddress}", data: .data/${name} }`,
    `  holdfast serve --config FILE --node ${name}`,
  ].join("\n");
}
