import { Metadata, type StatusObject } from "@grpc/grpc-js";
import { ADMISSION_LIMITS } from "@holdfast/api";
import { assert } from "@holdfast/base";
import { statusOfError, type WireStatus } from "@holdfast/protocol";
import { OverloadedError } from "@holdfast/replica";

const metadata = new Metadata();
// Tells gRPC clients with a retry policy how long to wait, in ms. etcd's clients have no such
// policy and return the error.
metadata.set("grpc-retry-pushback-ms", String(ADMISSION_LIMITS.waitMs));

/**
 * The status of a call that the node rejects because it is overloaded. The server encodes this
 * object only once.
 */
export const TOO_MANY_REQUESTS: StatusObject = { ...tooManyRequests(), metadata };

function tooManyRequests(): WireStatus {
  const wireStatus = statusOfError(new OverloadedError("the node is overloaded"));
  assert(wireStatus !== undefined, "OVERLOADED has a status");
  return wireStatus;
}
