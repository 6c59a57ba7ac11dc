import { status } from "@grpc/grpc-js";
import {
  type ElectedLeader,
  type ElectionService,
  type Headers,
  type LockService,
  RecipeRejectedError,
} from "@holdfast/api";
import { assert } from "@holdfast/base";
import {
  type ElectionHandlers,
  encodeHeader,
  encodeKeyValue,
  type LockHandlers,
  type WireHeader,
  type WireLeaderKey,
  type WireLeaderResponse,
  type WireStatus,
} from "@holdfast/protocol";
import type { Methods } from "../counted-methods.ts";
import { RejectedCallError, serverStream } from "../server-stream.ts";
import { unaryCall } from "../unary-call.ts";

/** v3lockpb.Lock */
export function lockHandlers(locks: LockService, headers: Headers): Methods<LockHandlers> {
  return {
    Lock: unaryCall({
      serve: ({ name, lease }, context, signal) =>
        resultOrRejection(
          locks.lock({ name, lease: BigInt(lease) }, { ...context, signal: signal() }),
        ),
      rejection: statusOfRejected,
      encode: (held) => {
        assert(!(held instanceof RecipeRejectedError), "rejections must be handled earlier");
        return { header: encodeHeader(headers.at(held.revision)), key: held.key };
      },
    }),
    Unlock: unaryCall({
      serve: ({ key }, context) => resultOrRejection(locks.unlock(key, context)),
      rejection: statusOfRejected,
      encode: (revision) => {
        assert(typeof revision === "number", "rejections must be handled earlier");
        return { header: encodeHeader(headers.at(revision)) };
      },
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
        resultOrRejection(
          elections.campaign(
            { name, lease: BigInt(lease), value },
            { ...context, signal: signal() },
          ),
        ),
      rejection: statusOfRejected,
      encode: (won) => {
        assert(!(won instanceof RecipeRejectedError), "rejections must be handled earlier");
        const { name, key, revision, lease } = won.claim;
        const leader = { name, key, rev: revision, lease: lease.toString() };
        return { header: header(won.revision), leader };
      },
    }),
    Proclaim: unaryCall({
      serve: ({ leader, value }, context) =>
        leader === null
          ? LEADER_MISSING
          : resultOrRejection(elections.proclaim(claimOf(leader), value, context)),
      rejection: statusOfRejected,
      encode: (revision) => {
        assert(typeof revision === "number", "rejections must be handled earlier");
        return { header: header(revision) };
      },
    }),
    Resign: unaryCall({
      serve: ({ leader }, context) =>
        leader === null
          ? LEADER_MISSING
          : resultOrRejection(elections.resign(claimOf(leader), context)),
      rejection: statusOfRejected,
      encode: (revision) => {
        assert(typeof revision === "number", "rejections must be handled earlier");
        return { header: header(revision) };
      },
    }),
    Leader: unaryCall({
      serve: ({ name }, context) => resultOrRejection(elections.leader(name, context)),
      rejection: statusOfRejected,
      encode: (found) => {
        assert(!(found instanceof RecipeRejectedError), "rejections must be handled earlier");
        return leaderResponse(found);
      },
    }),
    Observe: serverStream(async function* ({ name }: { readonly name: Buffer }, context, signal) {
      try {
        for await (const leader of elections.observe(name, { ...context, signal })) {
          yield leaderResponse(leader);
        }
      } catch (error) {
        if (!(error instanceof RecipeRejectedError)) throw error;
        throw new RejectedCallError(wireStatusOf(error));
      }
    }),
  };
}

const LEADER_MISSING = new RecipeRejectedError('"leader" field must be provided');

function claimOf({ key, rev, lease }: WireLeaderKey): {
  readonly key: Uint8Array;
  readonly revision: number;
  readonly lease: bigint;
} {
  return { key, revision: Number(rev), lease: BigInt(lease) };
}

/** Returns a rejection as a value, so that it is not handled as an unexpected failure. */
async function resultOrRejection<Result>(
  pending: Promise<Result>,
): Promise<Result | RecipeRejectedError> {
  try {
    return await pending;
  } catch (error) {
    if (error instanceof RecipeRejectedError) return error;
    throw error;
  }
}

function statusOfRejected(result: unknown): WireStatus | undefined {
  return result instanceof RecipeRejectedError ? wireStatusOf(result) : undefined;
}

function wireStatusOf(rejected: RecipeRejectedError): WireStatus {
  return { code: status[rejected.status], details: rejected.message };
}
