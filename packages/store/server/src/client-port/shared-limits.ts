import { BytePool } from "@holdfast/base";
import { MemoryBudget, SystemClock } from "@holdfast/base/node";
import { LargeRequests, type SharedLimits, TransferBudget } from "@holdfast/grpc-http2";

/**
 * The default size limit of a gRPC message, in bytes: etcd's limit of a request, 1.5 MiB, and 512
 * KiB for the encoding.
 */
export const RECEIVE_BYTES_MAX: number = 1_572_864 + 512 * 1024;

/** The size limit of a gRPC message for another limit of requests, in bytes. */
export function receiveBytesMax(requestBytesMax: number): number {
  return requestBytesMax + 512 * 1024;
}

/** The same for a request to the JSON gateway, whose keys and values are in base64. */
export function jsonBytesMax(requestBytesMax: number): number {
  return Math.max(receiveBytesMax(requestBytesMax), Math.ceil((requestBytesMax * 4) / 3));
}

/** Maximum size of the incomplete requests of all clients, in bytes. */
const INCOMPLETE_BYTES_MAX = 256 * 1024 * 1024;
/**
 * Maximum size of the responses that wait for all clients, in bytes. It is twice the limit of one
 * gRPC connection.
 */
const UNREAD_BYTES_MAX = 1024 * 1024 * 1024;
/**
 * The bytes of large requests that the node reads or decompresses in one event-loop iteration, and
 * likewise of large gRPC responses that it writes.
 */
const TRANSFERRED_BYTES_MAX = 512 * 1024;
/**
 * Maximum size of everything that the node holds for connections without a login, and for all
 * others, in bytes.
 */
const ANONYMOUS_BYTES_MAX = 32 * 1024 * 1024;
const USERS_BYTES_MAX = 2048 * 1024 * 1024;

/** Creates the limits that the gRPC connections and the JSON gateway of a node share. */
export function createSharedLimits(memory: MemoryBudget = new MemoryBudget()): SharedLimits {
  return {
    anonymous: new BytePool(memory.part("anonymous", ANONYMOUS_BYTES_MAX)),
    users: new BytePool(memory.part("users", USERS_BYTES_MAX)),
    turns: new TransferBudget(TRANSFERRED_BYTES_MAX),
    requests: new BytePool(memory.part("incompleteRequests", INCOMPLETE_BYTES_MAX)),
    responses: new BytePool(memory.part("unreadResponses", UNREAD_BYTES_MAX)),
    large:
      memory.scale < 1
        ? new LargeRequests(new SystemClock(), memory.part("largeRequests", INCOMPLETE_BYTES_MAX))
        : undefined,
    reads: new TransferBudget(TRANSFERRED_BYTES_MAX),
    writes: new TransferBudget(TRANSFERRED_BYTES_MAX),
  };
}
