import { status } from "@grpc/grpc-js";
import { OverloadedError } from "@holdfast/replica";
import type { FastifyInstance, FastifyReply, FastifyRequest } from "fastify";
import { TOO_MANY_REQUESTS } from "../grpc/too-many-requests.ts";
import { GATEWAY_PATHS, type GatewayMethods } from "./gateway-methods.ts";
import { serveStream } from "./gateway-stream.ts";
import { reject, serveUnary } from "./gateway-unary.ts";
import { wholeBody } from "./whole-body.ts";

/**
 * Adds the routes of etcd's JSON gateway, to be registered below `/v3`. They run the gRPC handlers.
 */
export async function gatewayRoutes(
  app: FastifyInstance,
  { methods }: { readonly methods: GatewayMethods },
): Promise<void> {
  app.setErrorHandler((failure, _request, reply) => {
    if (failure instanceof OverloadedError) return reject(reply, TOO_MANY_REQUESTS);
    const { statusCode = 500, message } = failure as Error & { readonly statusCode?: number };
    const code = statusCode === 413 ? status.RESOURCE_EXHAUSTED : status.INTERNAL;
    return reject(reply, { code, details: message }, statusCode);
  });
  app.setNotFoundHandler((_request, reply) =>
    reject(reply, { code: status.NOT_FOUND, details: "Not Found" }),
  );
  const serve = async (
    path: string,
    request: FastifyRequest,
    reply: FastifyReply,
  ): Promise<FastifyReply> => {
    const served = methods.get(path);
    if (served?.handler === undefined) {
      return reject(reply, { code: status.UNIMPLEMENTED, details: `unknown method ${path}` });
    }
    const { definition: method, handler } = served;
    const { requestStream, responseStream } = method;
    const codec = methods.codecOf(method);
    const exchange = { request, reply, shared: methods.shared };
    if (!responseStream) return serveUnary(handler, codec, exchange);
    const { requestBytesMax } = methods;
    await serveStream(handler, codec, { ...exchange, requestStream, requestBytesMax });
    return reply;
  };
  const paths = new Map(
    Object.entries(GATEWAY_PATHS).flatMap(([path, urls]) => urls.map((url) => [url, path])),
  );
  await app.register((streams, _options, done) => {
    streamBodies(streams);
    for (const [url, path] of paths) {
      if (methods.isStream(path)) {
        streams.post(url, (request, reply) => serve(path, request, reply));
      }
    }
    done();
  });
  await app.register((unary, _options, done) => {
    bufferBodies(unary, methods);
    // A single route, because fastify would need 50 ms to create one for each method.
    unary.post<{ Params: { "*": string } }>("/*", (request, reply) => {
      const path = paths.get(`/${request.params["*"]}`);
      if (path === undefined) return reply.callNotFound();
      return serve(path, request, reply);
    });
    unary.route<{ Params: { "*": string } }>({
      method: ["GET", "PUT", "DELETE", "PATCH"],
      url: "/*",
      handler: (request, reply) => {
        if (!paths.has(`/${request.params["*"]}`)) return reply.callNotFound();
        return reject(reply, { code: status.UNIMPLEMENTED, details: "Method Not Allowed" });
      },
    });
    done();
  });
}

/** Passes whole bodies to the handlers, with any content type: curl sends JSON as a form. */
function bufferBodies(app: FastifyInstance, { shared, requestBytesMax }: GatewayMethods): void {
  app.removeAllContentTypeParsers();
  app.addContentTypeParser("*", (request: FastifyRequest) =>
    wholeBody(request.raw, shared, requestBytesMax),
  );
}

/** Passes the body to the handler while it arrives. */
function streamBodies(app: FastifyInstance): void {
  app.removeAllContentTypeParsers();
  app.addContentTypeParser("*", (_request, body, done) => done(null, body));
}
