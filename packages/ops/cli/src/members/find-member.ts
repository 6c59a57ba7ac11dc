import { HoldfastError, type Outcome } from "@holdfast/base";
import type { ClusterMember } from "@holdfast/client";

/** No member, or more than one, matches the command line. */
export class MemberNotFoundError extends HoldfastError {
  readonly code: "MEMBER_NOT_FOUND" | "MEMBER_AMBIGUOUS";
  readonly outcome: Outcome = "not-applied";

  constructor(code: "MEMBER_NOT_FOUND" | "MEMBER_AMBIGUOUS", message: string) {
    super(message);
    this.code = code;
  }
}

/**
 * Finds a member by its name, or by its id in hexadecimal (as in tables) or decimal (as in JSON).
 *
 * @throws MemberNotFoundError with a list of the members
 */
export function findMember(members: readonly ClusterMember[], given: string): ClusterMember {
  const named = members.filter(({ name }) => name !== "" && name === given);
  const found = named.length > 0 ? named : members.filter(({ id }) => isId(given, id));
  const [first, second] = found;
  if (first === undefined) {
    throw new MemberNotFoundError(
      "MEMBER_NOT_FOUND",
      `member ${given} not found\nmembers: ${members.map(briefly).join(", ")}`,
    );
  }
  if (second !== undefined) {
    throw new MemberNotFoundError(
      "MEMBER_AMBIGUOUS",
      `${given} matches ${found.map(briefly).join(" and ")}: use the id`,
    );
  }
  return first;
}

/** Returns the name of a member, or its peer address before it has one. */
export function nameOf({ name, peerAddress }: ClusterMember): string {
  return name === "" ? peerAddress : name;
}

function isId(given: string, id: number): boolean {
  return given.toLowerCase().replace(/^0x/, "") === id.toString(16) || given === String(id);
}

function briefly(member: ClusterMember): string {
  return `${nameOf(member)} (${member.id.toString(16)})`;
}
