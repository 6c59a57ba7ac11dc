import type { MethodDefinition, ServiceDefinition } from "@grpc/grpc-js";
import type { KeyEvent, KeyValue } from "../commands/index.ts";
import { CLIENT_DEFINITION } from "../generated/definitions.ts";
import type { WatchResponse } from "../generated/etcdserverpb/WatchResponse.ts";
import { encodeHeader, encodeKeyValue, type HeaderFields } from "./kv-response-codec.ts";
import { wireNumber } from "./safe-integer.ts";

const { Watch } = CLIENT_DEFINITION["etcdserverpb.Watch"] as ServiceDefinition;
const { responseSerialize } = Watch as MethodDefinition<object, WatchResponse>;

/**
 * Encodes a change as one element of `WatchResponse.events`. A deletion has only the key and the
 * revision.
 */
export function encodeEvent(event: KeyEvent, previous: KeyValue | undefined): Buffer {
  const prev_kv = previous === undefined ? null : encodeKeyValue(previous);
  if (event.kind === "put") {
    return responseSerialize({ events: [{ type: "PUT", kv: encodeKeyValue(event), prev_kv }] });
  }
  const kv = { key: event.key, mod_revision: event.modRevision };
  return responseSerialize({ events: [{ type: "DELETE", kv, prev_kv }] });
}

/**
 * Encodes the other fields of a `WatchResponse`. The results of {@link encodeEvent} follow these
 * bytes: concatenated protobuf messages are one message.
 */
export function encodeWatchHead(fields: HeaderFields, watchId: bigint, fragment: boolean): Buffer {
  const header = encodeHeader(fields);
  return responseSerialize({ header, watch_id: wireNumber(watchId), fragment });
}
