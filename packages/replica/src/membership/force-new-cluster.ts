import { FIRST_GROUP, type MemberId, randomWireId } from "@holdfast/base";
import { NO_MEMBERSHIP } from "@holdfast/raft";
import type { WalRecovered } from "@holdfast/storage";
import type { ReplicaParts } from "../replica-options.ts";
import { loggedMemberships } from "./removal.ts";

/**
 * Makes a stopped member the only one of its cluster, with one write to its log (decision 8).
 * Returns the log after that.
 *
 * All entries count as committed, because a lost leader may have acknowledged them. The member
 * takes a new id, so that it and the former members refuse each other: a returning majority would
 * otherwise overwrite its log.
 */
export async function forceNewCluster(
  recovered: WalRecovered,
  parts: Pick<ReplicaParts, "self" | "log" | "membershipCodec" | "random" | "logger">,
): Promise<WalRecovered> {
  const { self, log, membershipCodec, random, logger } = parts;
  const memberships = loggedMemberships(recovered, membershipCodec);
  const { profiles, clusterVersion, catalogue } = memberships.at(-1) ?? NO_MEMBERSHIP;
  const others = profiles.filter(({ storeId }) => storeId !== self.storeId);
  if (others.length === 0) return recovered;
  const id = randomWireId(random) as MemberId;
  const { name, storeId, peerAddress, clientAddress } = self;
  const own = { id, name, storeId, peerAddress, clientAddress };
  const alone = {
    ...NO_MEMBERSHIP,
    clusterVersion,
    voters: [id],
    profiles: [own],
    ...(catalogue !== undefined && { catalogue }),
  };
  const index = recovered.lastIndex + 1;
  const term = recovered.head.hardState.term + 1;
  const entry = {
    index,
    term,
    kind: "membership",
    payload: membershipCodec.encode(alone),
  } as const;
  const hardState = { term, vote: id, commit: index };
  await log.append([{ group: FIRST_GROUP, entries: [entry], hardState }]);
  logger.warn(
    { event: "member", member: id, dropped: others.map((other) => other.name) },
    "this node is now the only member: start it without --force-new-cluster next time",
  );
  return {
    ...recovered,
    head: log.head(FIRST_GROUP),
    lastIndex: index,
    termRuns: [...recovered.termRuns, [index, term]],
    memberships: [...recovered.memberships, entry],
  };
}
