import {
  type ElectedLeader,
  type ElectionService,
  type Headers,
  type LockService,
  RecipeRejectedError,
} from "@holdfast/api";
import {
  type ElectionHandlers,
  encodeHeader,
  encodeKeyValue,
  type LockHandlers,
  type WireHeader,
  type WireLeaderKey,
  type WireLeaderResponse,
} from "@holdfast/protocol";
import type { Methods } from "../counted-methods.ts";
import { serverStream } from "../server-stream.ts";
import { unaryCall } from "../unary-call.ts";

/** v3lockpb.Lock */
export function lockHandlers(locks: LockService, headers: Headers): Methods<LockHandlers> {
  return {
    Lock: unaryCall({
      serve: ({ name, lease }, context, signal) =>
        locks.lock({ name, lease: BigInt(lease) }, { ...context, signal: signal() }),
      encode: ({ key, revision }) => ({ header: encodeHeader(headers.at(revision)), key }),
    }),
    Unlock: unaryCall({
      serve: ({ key }, context) => locks.unlock(key, context),
      encode: (revision) => ({ header: encodeHeader(headers.at(revision)) }),
    }),
  };
}

/** v3electionpb.Election */
export function electionHandlers(
  elections: ElectionService,
  headers: Headers,
): Methods<ElectionHandlers> {
  const header = (revision: number): WireHeader => encodeHeader(headers.at(revision));
  const leaderResponse = ({ kv, revision }: ElectedLeader): WireLeaderResponse => ({
    header: header(revision),
    kv: encodeKeyValue(kv),
  });
  return {
    Campaign: unaryCall({
      serve: ({ name, lease, value }, context, signal) =>
        elections.campaign({ name, lease: BigInt(lease), value }, { ...context, signal: signal() }),
      encode: (won) => {
        const { name, key, revision, lease } = won.claim;
        const leader = { name, key, rev: revision, lease: lease.toString() };
        return { header: header(won.revision), leader };
      },
    }),
    Proclaim: unaryCall({
      serve: ({ leader, value }, context) => elections.proclaim(claimOf(leader), value, context),
      encode: (revision) => ({ header: header(revision) }),
    }),
    Resign: unaryCall({
      serve: ({ leader }, context) => elections.resign(claimOf(leader), context),
      encode: (revision) => ({ header: header(revision) }),
    }),
    Leader: unaryCall({
      serve: ({ name }, context) => elections.leader(name, context),
      encode: leaderResponse,
    }),
    Observe: serverStream(async function* ({ name }, context, signal) {
      for await (const leader of elections.observe(name, { ...context, signal })) {
        yield leaderResponse(leader);
      }
    }),
  };
}

function claimOf(leader: WireLeaderKey | null) {
  if (leader === null) throw new RecipeRejectedError('"leader" field must be provided');
  return { key: leader.key, revision: Number(leader.rev), lease: BigInt(leader.lease) };
}
