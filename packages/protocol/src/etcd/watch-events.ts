import type { MethodDefinition, ServiceDefinition } from "@grpc/grpc-js";
import type { KeyEvent, KeyValue } from "../commands/index.ts";
import { CLIENT_DEFINITION } from "../generated/definitions.ts";
import type { WatchResponse } from "../generated/etcdserverpb/WatchResponse.ts";
import { encodeHeader, encodeKeyValue, type HeaderFields } from "./kv-response-codec.ts";
import {
  bytesField,
  headerBytes,
  isHeader,
  isPair,
  isWhole,
  nestedBytes,
  numberBytes,
  numberField,
  pairBytes,
  write,
  writeHeader,
  writePair,
} from "./message-fields.ts";
import { wireNumber } from "./safe-integer.ts";

/**
 * Encodes a change as one element of `WatchResponse.events`, with its tag. A deletion has only the key and the revision. The
 * generated code handles deletions, and leases whose id is negative or at least 2^53.
 */
export function encodeEvent(event: KeyEvent, previous: KeyValue | undefined): Buffer {
  const prev_kv = previous === undefined ? null : encodeKeyValue(previous);
  if (event.kind === "delete") {
    const kv = { key: event.key, mod_revision: event.modRevision };
    return generated({ events: [{ type: "DELETE", kv, prev_kv }] });
  }
  const kv = encodeKeyValue(event);
  if (!isPair(kv) || (prev_kv !== null && !isPair(prev_kv))) {
    return generated({ events: [{ type: "PUT", kv, prev_kv }] });
  }
  const previousLength = prev_kv === null ? 0 : nestedBytes(pairBytes(prev_kv));
  const length = numberBytes(PUT) + nestedBytes(pairBytes(kv)) + previousLength;
  const bytes = Buffer.allocUnsafe(nestedBytes(length));
  let at = write(bytes, 0, bytesField(11), length);
  at = write(bytes, at, numberField(1), PUT);
  at = writePair(bytes, at, bytesField(2), kv);
  if (prev_kv !== null) writePair(bytes, at, bytesField(3), prev_kv);
  return bytes;
}

/** The number of `PUT` in `Event.EventType`. */
const PUT = 0;

/** Encodes the other fields of a `WatchResponse` with events. The results of {@link encodeEvent} follow these bytes. */
export function encodeWatchHead(fields: HeaderFields, watchId: bigint, fragment: boolean): Buffer {
  const header = encodeHeader(fields);
  const id = wireNumber(watchId);
  if (!isHeader(header) || !isWhole(id)) return generated({ header, watch_id: id, fragment });
  const flag = fragment ? 1 : 0;
  const bytes = Buffer.allocUnsafe(
    nestedBytes(headerBytes(header)) + numberBytes(id) + numberBytes(flag),
  );
  const at = write(bytes, writeHeader(bytes, header), numberField(2), id);
  write(bytes, at, numberField(7), flag);
  return bytes;
}

function generated(response: WatchResponse): Buffer {
  const service = CLIENT_DEFINITION["etcdserverpb.Watch"] as ServiceDefinition;
  return (service["Watch"] as MethodDefinition<object, WatchResponse>).responseSerialize(response);
}
