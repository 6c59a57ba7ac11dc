import type { ServiceDefinition } from "@grpc/grpc-js";
import { assert } from "@holdfast/base";
import {
  decodeLeaseGrant,
  decodeLeaseId,
  encodeHeader,
  encodeLeaseGrant,
  encodeLeases,
  encodeLeaseTimeToLive,
  type LeaseHandlers,
  statusOfResult,
  type WireHeader,
} from "@holdfast/protocol";
import type { ClientServices } from "../../client-services.ts";
import type { Methods } from "../counted-methods.ts";
import { encodeInSlices } from "../encode-in-slices.ts";
import { contextOf, unaryCall } from "../unary-call.ts";

/** Methods whose handlers may return an encoded response. */
export const LARGE_LEASE_RESPONSES = ["LeaseTimeToLive", "LeaseLeases"] as const;

/** Keys or leases that are encoded in one event-loop iteration: about a millisecond. */
const ITEMS_PER_ITERATION = 2_000;

/** etcdserverpb.Lease. `service` encodes large responses. */
export function leaseHandlers(
  services: ClientServices,
  service: ServiceDefinition,
): Methods<LeaseHandlers> {
  const { lease, keepAlives, headers } = services;
  const header = (revision: number): WireHeader => encodeHeader(headers.at(revision));
  const headerNow = (): WireHeader => header(headers.replicaStatus().revision);
  return {
    LeaseGrant: unaryCall({
      serve: (request, context) => lease.grant(decodeLeaseGrant(request), context),
      rejection: (result) => (result.kind === "granted" ? undefined : statusOfResult(result)),
      encode: (granted) => {
        assert(granted.kind === "granted", "rejections must be handled earlier");
        return encodeLeaseGrant(header(granted.revision), granted);
      },
    }),
    LeaseRevoke: unaryCall({
      serve: (request, context) => lease.revoke(decodeLeaseId(request), context),
      rejection: statusOfResult,
      encode: (result) => {
        assert(result.kind === "lease-revoke", "rejections must be handled earlier");
        return { header: header(result.revision) };
      },
    }),
    LeaseTimeToLive: unaryCall({
      serve: async (request, context) => {
        const id = decodeLeaseId(request);
        const found = { id, ...(await lease.timeToLive({ id, keys: request.keys }, context)) };
        if (found.keys.length <= ITEMS_PER_ITERATION) return found;
        const slices = inSlices(
          found.keys,
          (keys) => ({ keys }),
          () => encodeLeaseTimeToLive(headerNow(), { ...found, keys: [] }),
        );
        return encodeInSlices(slices, { service, method: "LeaseTimeToLive" });
      },
      encode: (found) => encodeLeaseTimeToLive(headerNow(), found),
    }),
    LeaseLeases: unaryCall({
      serve: async (_, context) => {
        const ids = await lease.leases(context);
        if (ids.length <= ITEMS_PER_ITERATION) return ids;
        const slices = inSlices(
          ids,
          (some) => encodeLeases(null, some),
          () => encodeLeases(headerNow(), []),
        );
        return encodeInSlices(slices, { service, method: "LeaseLeases" });
      },
      encode: (ids) => encodeLeases(headerNow(), ids),
    }),
    LeaseKeepAlive: (calls) => (call) => {
      calls.streamStarted(call);
      keepAlives.open(call, contextOf(call), calls);
    },
  };
}

/**
 * Divides a response with one long field into messages with some of its items each. The last one
 * has the other fields.
 */
function* inSlices<Item>(
  items: readonly Item[],
  withItems: (items: readonly Item[]) => object,
  withoutItems: () => object,
): Generator<object> {
  for (let at = 0; at < items.length; at += ITEMS_PER_ITERATION) {
    yield withItems(items.slice(at, at + ITEMS_PER_ITERATION));
  }
  yield withoutItems();
}
