import { status, type UntypedServiceImplementation } from "@grpc/grpc-js";
import {
  type ElectedLeader,
  type ElectionService,
  type Headers,
  type LockService,
  RecipeRefusedError,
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
import type { CallCounters, MethodCalls } from "../../requests/call-counters.ts";
import { RefusedCallError, serverStream } from "../server-stream.ts";
import { unaryCall } from "../unary-call.ts";

/** v3lockpb.Lock */
export function lockHandlers(
  locks: LockService,
  headers: Headers,
  ledger: CallCounters,
): LockHandlers & UntypedServiceImplementation {
  return {
    Lock: unaryCall({
      calls: lockMethod(ledger, "Lock"),
      serve: ({ name, lease }, context, signal) =>
        resultOrRefusal(
          locks.lock({ name, lease: BigInt(lease) }, { ...context, signal: signal() }),
        ),
      refusal: statusOfRefused,
      encode: (held) => {
        assert(!(held instanceof RecipeRefusedError), "refusals must be handled earlier");
        return { header: encodeHeader(headers.at(held.revision)), key: held.key };
      },
    }),
    Unlock: unaryCall({
      calls: lockMethod(ledger, "Unlock"),
      serve: ({ key }, context) => resultOrRefusal(locks.unlock(key, context)),
      refusal: statusOfRefused,
      encode: (revision) => {
        assert(typeof revision === "number", "refusals must be handled earlier");
        return { header: encodeHeader(headers.at(revision)) };
      },
    }),
  };
}

/** v3electionpb.Election */
export function electionHandlers(
  elections: ElectionService,
  headers: Headers,
  ledger: CallCounters,
): ElectionHandlers & UntypedServiceImplementation {
  const header = (revision: number): WireHeader => encodeHeader(headers.at(revision));
  const leaderResponse = ({ kv, revision }: ElectedLeader): WireLeaderResponse => ({
    header: header(revision),
    kv: encodeKeyValue(kv),
  });
  return {
    Campaign: unaryCall({
      calls: electionMethod(ledger, "Campaign"),
      serve: ({ name, lease, value }, context, signal) =>
        resultOrRefusal(
          elections.campaign(
            { name, lease: BigInt(lease), value },
            { ...context, signal: signal() },
          ),
        ),
      refusal: statusOfRefused,
      encode: (won) => {
        assert(!(won instanceof RecipeRefusedError), "refusals must be handled earlier");
        const { name, key, revision, lease } = won.claim;
        const leader = { name, key, rev: revision, lease: lease.toString() };
        return { header: header(won.revision), leader };
      },
    }),
    Proclaim: unaryCall({
      calls: electionMethod(ledger, "Proclaim"),
      serve: ({ leader, value }, context) =>
        leader === null
          ? LEADER_MISSING
          : resultOrRefusal(elections.proclaim(claimOf(leader), value, context)),
      refusal: statusOfRefused,
      encode: (revision) => {
        assert(typeof revision === "number", "refusals must be handled earlier");
        return { header: header(revision) };
      },
    }),
    Resign: unaryCall({
      calls: electionMethod(ledger, "Resign"),
      serve: ({ leader }, context) =>
        leader === null
          ? LEADER_MISSING
          : resultOrRefusal(elections.resign(claimOf(leader), context)),
      refusal: statusOfRefused,
      encode: (revision) => {
        assert(typeof revision === "number", "refusals must be handled earlier");
        return { header: header(revision) };
      },
    }),
    Leader: unaryCall({
      calls: electionMethod(ledger, "Leader"),
      serve: ({ name }, context) => resultOrRefusal(elections.leader(name, context)),
      refusal: statusOfRefused,
      encode: (found) => {
        assert(!(found instanceof RecipeRefusedError), "refusals must be handled earlier");
        return leaderResponse(found);
      },
    }),
    Observe: serverStream({
      calls: ledger.method({
        service: "v3electionpb.Election",
        method: "Observe",
        type: "server_stream",
      }),
      serve: async function* ({ name }: { readonly name: Buffer }, context, signal) {
        try {
          for await (const leader of elections.observe(name, { ...context, signal })) {
            yield leaderResponse(leader);
          }
        } catch (failure) {
          if (!(failure instanceof RecipeRefusedError)) throw failure;
          throw new RefusedCallError(wireStatusOf(failure));
        }
      },
    }),
  };
}

const LEADER_MISSING = new RecipeRefusedError('"leader" field must be provided');

function claimOf({ key, rev, lease }: WireLeaderKey): {
  readonly key: Uint8Array;
  readonly revision: number;
  readonly lease: bigint;
} {
  return { key, revision: Number(rev), lease: BigInt(lease) };
}

/** Returns a refusal as a value, so that it is not handled as an unexpected failure. */
async function resultOrRefusal<Result>(
  pending: Promise<Result>,
): Promise<Result | RecipeRefusedError> {
  try {
    return await pending;
  } catch (failure) {
    if (failure instanceof RecipeRefusedError) return failure;
    throw failure;
  }
}

function statusOfRefused(result: unknown): WireStatus | undefined {
  return result instanceof RecipeRefusedError ? wireStatusOf(result) : undefined;
}

function wireStatusOf(refused: RecipeRefusedError): WireStatus {
  return { code: status[refused.status], details: refused.message };
}

function lockMethod(ledger: CallCounters, method: string): MethodCalls {
  return ledger.method({ service: "v3lockpb.Lock", method, type: "unary" });
}

function electionMethod(ledger: CallCounters, method: string): MethodCalls {
  return ledger.method({ service: "v3electionpb.Election", method, type: "unary" });
}
