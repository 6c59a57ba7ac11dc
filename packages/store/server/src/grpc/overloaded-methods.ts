import { type Metadata, type StatusObject, status } from "@grpc/grpc-js";
import type { Admission } from "@holdfast/api";
import type { Overload } from "@holdfast/grpc-http2";
import type { MethodCalls, RpcMetrics } from "../requests/rpc-metrics.ts";
import { TOO_MANY_REQUESTS } from "./too-many-requests.ts";
import { requestPriority } from "./unary-call.ts";

/**
 * The service whose unary calls are rejected early. Other calls that need admission (decision 22)
 * are rejected only later.
 */
const REJECTED_EARLY = "etcdserverpb.KV";
/** Only the body shows whether such a call releases a lock, which must not be shed. */
const MAY_RELEASE_LOCK = "DeleteRange";

/**
 * Rejects calls to an overloaded node as soon as their headers arrive. {@link Admission.run} would
 * reject them later.
 */
export class OverloadedMethods implements Overload {
  readonly status: StatusObject = TOO_MANY_REQUESTS;
  readonly #admission: Pick<Admission, "rejects">;
  readonly #calls = new Map<string, MethodCalls>();

  constructor(admission: Pick<Admission, "rejects">, rpcMetrics: RpcMetrics) {
    this.#admission = admission;
    for (const calls of rpcMetrics.methods()) {
      const { service, method, type } = calls.name;
      if (service === REJECTED_EARLY && type === "unary" && method !== MAY_RELEASE_LOCK) {
        this.#calls.set(`/${service}/${method}`, calls);
      }
    }
  }

  /** Returns whether the node rejects the call, and counts a rejected call in the metrics. */
  rejects(path: string, peer: string, metadata: Metadata): boolean {
    const calls = this.#calls.get(path);
    if (calls === undefined) return false;
    if (!this.#admission.rejects(peer, requestPriority(metadata))) return false;
    calls.started();
    calls.ended(status.RESOURCE_EXHAUSTED);
    return true;
  }
}
