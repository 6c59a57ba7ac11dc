import type { ServiceDefinition, UntypedServiceImplementation } from "@grpc/grpc-js";
import type { MethodCalls, RpcMetrics } from "../requests/rpc-metrics.ts";

/** Creates the handler of a method, which must report the start and end of each call to `calls`. */
export type Counted<Handler> = (calls: MethodCalls) => Handler;

/** The methods of a service, by name. */
export type Methods<Handlers> = { readonly [Name in keyof Handlers]: Counted<Handlers[Name]> };

/** Creates the handlers of a service. Its definition provides the labels of their metrics. */
export function countedHandlers(
  definition: ServiceDefinition,
  methods: Methods<UntypedServiceImplementation>,
  rpcMetrics: RpcMetrics,
): UntypedServiceImplementation {
  const handlers: UntypedServiceImplementation = {};
  for (const { path, requestStream, responseStream } of Object.values(definition)) {
    const [, service = "", method = ""] = path.split("/");
    const type = requestStream ? "bidi_stream" : responseStream ? "server_stream" : "unary";
    const create = methods[method];
    if (create) handlers[method] = create(rpcMetrics.method({ service, method, type }));
  }
  return handlers;
}
