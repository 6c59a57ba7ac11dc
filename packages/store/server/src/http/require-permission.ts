import { type Authorization, describeConnection } from "@holdfast/grpc-http2";
import type { FastifyInstance } from "fastify";
import { httpStatusOf } from "../gateway/gateway-calls.ts";
import { metadataOf } from "../gateway/gateway-codec.ts";

/** Rejects the requests of callers who may not use `path`. */
export function requirePermission(
  app: FastifyInstance,
  path: string,
  authorize: Authorization,
): void {
  app.addHook("onRequest", async ({ headers, socket }, reply) => {
    const connection = describeConnection(socket);
    const call = { metadata: metadataOf(headers), connection, identity: undefined };
    const rejected = await authorize(path, call);
    if (rejected === undefined) return undefined;
    return reply.code(httpStatusOf(rejected.code)).send({ error: rejected.details });
  });
}
