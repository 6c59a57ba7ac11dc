// The steps of long-running calls that a member sends to a peer (decision 86).
import { assert, type Revision } from "@holdfast/base";
import {
  decodeResults,
  encodeBatch,
  type KeyValue,
  SESSION_ID_BYTES,
  type TxnOperation,
} from "@holdfast/protocol/commands";
import { COUNT, type PeerRequest } from "@holdfast/replica";
import type { Auth, BlockEvent } from "@holdfast/state-machine";
import { z } from "zod";
import type { CallContext } from "../call-context.ts";
import type { RenewalRequest } from "../executor/store-request.ts";
import type { Step } from "./request-forwarder.ts";
import type { RevisionFloor } from "./revision-floor.ts";

/** The client on whose behalf a step runs. The peer checks its permissions. */
interface Origin {
  readonly requireLeader: boolean;
  readonly user?: string | undefined;
  /** See {@link import("../identity.ts").Identity.since}. */
  readonly since?: number | undefined;
}

const ORIGIN = z.object({
  requireLeader: z.boolean(),
  user: z.string().optional(),
  since: z.number().optional(),
});
const BYTES = z.instanceof(Uint8Array);
const PAIR = z.object({
  key: BYTES,
  value: BYTES,
  createRevision: COUNT,
  modRevision: COUNT,
  version: COUNT,
  lease: z.bigint(),
});
const EVENT = PAIR.extend({ kind: z.enum(["put", "delete"]), sub: COUNT });

export const FORWARD_RENEWAL: PeerRequest<Origin & { readonly id: bigint }, number> = {
  name: "forward-renewal",
  request: ORIGIN.extend({ id: z.bigint() }),
  response: COUNT,
  repeatMs: 250,
  usesSideConnection: true,
};

/** A transaction of a lock or an election, and its result, in the encoding of the log. */
export const FORWARD_TXN: PeerRequest<Origin & { readonly batch: Uint8Array }, Uint8Array> = {
  name: "forward-txn",
  request: ORIGIN.extend({ batch: BYTES }),
  response: BYTES,
};

export interface HistoryRequest {
  readonly from: Revision;
  /** See {@link authVersionOf}. The sender checks the permissions of its watches itself. */
  readonly authVersion: number;
  /** `live` waits for the revision `from`. `revision` does too, but returns no events. */
  readonly purpose: "catch-up" | "live" | "revision";
}

export type HistoryResponse =
  | { readonly kind: "history"; readonly events: readonly BlockEvent[]; readonly next: Revision }
  | { readonly kind: "compacted"; readonly compactRevision: Revision };

export const READ_HISTORY: PeerRequest<HistoryRequest, HistoryResponse> = {
  name: "read-history",
  request: z.object({
    from: COUNT,
    authVersion: COUNT,
    purpose: z.enum(["catch-up", "live", "revision"]),
  }),
  response: z.union([
    z.object({ kind: z.literal("history"), events: z.array(EVENT), next: COUNT }),
    z.object({ kind: z.literal("compacted"), compactRevision: COUNT }),
  ]),
};

/** The response may have only the first of the pairs. */
export const READ_PREV_KVS: PeerRequest<readonly BlockEvent[], readonly (KeyValue | undefined)[]> =
  {
    name: "read-prev-kvs",
    request: z.array(EVENT),
    response: z.array(PAIR.optional()),
  };

/** A forwarded transaction runs in the session of the peer. */
const NO_SESSION = { session: new Uint8Array(SESSION_ID_BYTES), firstSequence: 0, ackedBelow: 0 };

/** Returns the step that sends a request to a peer. The revision of its result raises `floor`. */
export function stepOf(
  request: RenewalRequest | TxnOperation,
  { requireLeader, identity }: CallContext,
  floor: RevisionFloor,
  runHere: () => Promise<unknown>,
): Step<Origin, unknown, unknown> {
  const origin = { requireLeader, user: identity?.name, since: identity?.since };
  if (request.kind === "renewal") {
    const body = () => ({ id: request.id, ...origin });
    return { type: FORWARD_RENEWAL, body, resultOf: (ttlSeconds) => ttlSeconds, runHere };
  }
  return {
    type: FORWARD_TXN,
    body: () => ({ batch: encodeBatch({ ...NO_SESSION, operations: [request] }), ...origin }),
    resultOf: (bytes: Uint8Array) => {
      const [result] = decodeResults(bytes);
      assert(result !== undefined, "a transaction has a result");
      floor.raise(result.revision);
      return result;
    },
    runHere,
  };
}

export function contextOf({ requireLeader, user, since }: Origin, timeoutMs: number): CallContext {
  if (user === undefined) return { requireLeader, timeoutMs };
  const identity = since === undefined ? { name: user } : { name: user, since };
  return { requireLeader, timeoutMs, identity };
}

/** Two replicas with the same version grant the same permissions. */
export function authVersionOf(auth: Auth | undefined): number {
  return auth?.isEnabled ? auth.revision : 0;
}

/** Copies the fields of an event that the requests carry. */
export function wireEvent(event: BlockEvent, value: Uint8Array = event.value): BlockEvent {
  const { kind, key, createRevision, modRevision, version, lease, sub } = event;
  return { kind, key, value, createRevision, modRevision, version, lease, sub };
}
