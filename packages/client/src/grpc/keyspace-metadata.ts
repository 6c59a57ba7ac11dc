import { InterceptingCall, type Interceptor, type ServiceError } from "@grpc/grpc-js";
import { RequestError, refused } from "../core/request-error.ts";

export const KEYSPACE_HEADER = "holdfast-keyspace";

/** Returns the interceptors that choose a keyspace for each call. */
export function choosing(keyspace: string | undefined): Interceptor[] {
  if (keyspace === undefined) return [];
  return [
    (options, nextCall) =>
      new InterceptingCall(nextCall(options), {
        start: (metadata, listener, next) => {
          metadata.set(KEYSPACE_HEADER, keyspace);
          next(metadata, listener);
        },
      }),
  ];
}

/** Returns the error for a call whose keyspace does not exist; `undefined` for other failures. */
export function keyspaceError(error: ServiceError | undefined): RequestError | undefined {
  if (error?.metadata?.get("holdfast-code")[0] !== "KEYSPACE_NOT_FOUND") return undefined;
  return new RequestError({ ...refused("KEYSPACE_NOT_FOUND", error.details), cause: error });
}
