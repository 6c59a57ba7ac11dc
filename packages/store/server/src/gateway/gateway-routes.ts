import { status } from "@grpc/grpc-js";
import { type Exchange, reject } from "./gateway-calls.ts";
import { type GatewayMethods, methodPathOf } from "./gateway-methods.ts";
import { serveStream } from "./gateway-stream.ts";
import { serveUnary } from "./gateway-unary.ts";

/**
 * Serves a request to etcd's JSON gateway with the gRPC handler of its method. It ignores the
 * content type, because curl sends JSON as a form.
 */
export async function serveGateway(methods: GatewayMethods, exchange: Exchange): Promise<void> {
  const { request, response } = exchange;
  const path = methodPathOf(request.url);
  if (path === undefined) return reject(response, { code: status.NOT_FOUND, details: "Not Found" });
  if (request.method !== "POST")
    return reject(response, { code: status.UNIMPLEMENTED, details: "Method Not Allowed" });
  const served = methods.get(path);
  if (served?.handler === undefined)
    return reject(response, { code: status.UNIMPLEMENTED, details: `unknown method ${path}` });
  const { definition, handler } = served;
  const codec = methods.codecOf(definition);
  if (!definition.responseStream) return serveUnary(handler, codec, exchange, methods);
  const { shared, requestBytesMax } = methods;
  const { requestStream } = definition;
  return serveStream(handler, codec, exchange, { shared, requestBytesMax, requestStream });
}
