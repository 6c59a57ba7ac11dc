import type { ServiceError } from "@grpc/grpc-js";
import { RequestError, rejected } from "../core/base/request-error.ts";

export const KEYSPACE_HEADER = "holdfast-keyspace";

/**
 * Returns the error for a call whose keyspace does not exist or is not that of its port; otherwise
 * `undefined`.
 */
export function keyspaceError(error: ServiceError | undefined): RequestError | undefined {
  if (error === undefined) return undefined;
  const code = error.metadata?.get("holdfast-code")[0];
  if (code !== "KEYSPACE_NOT_FOUND" && code !== "INVALID_KEYSPACE") return undefined;
  return new RequestError({ ...rejected(code, error.details), cause: error });
}
