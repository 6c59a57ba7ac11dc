import type { Identity } from "@holdfast/api";
import { type Authorization, describeConnection } from "@holdfast/grpc-http2";
import type { FastifyInstance, FastifyRequest } from "fastify";
import { httpStatusOf } from "../gateway/gateway-calls.ts";
import { metadataOf } from "../gateway/gateway-codec.ts";

/** Rejects the requests of callers who may not use `path`. Returns the user of each request. */
export function requirePermission(
  app: FastifyInstance,
  path: string,
  authorize: Authorization,
): WeakMap<FastifyRequest, Identity | undefined> {
  const users = new WeakMap<FastifyRequest, Identity | undefined>();
  app.addHook("onRequest", async (request, reply) => {
    const { headers, socket } = request;
    const connection = describeConnection(socket);
    const call = { metadata: metadataOf(headers), connection, identity: undefined };
    const rejected = await authorize(path, call);
    users.set(request, call.identity);
    if (rejected === undefined) return undefined;
    return reply.code(httpStatusOf(rejected.code)).send({ error: rejected.details });
  });
  return users;
}
