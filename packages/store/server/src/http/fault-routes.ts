import { ConfigError } from "@holdfast/config";
import type { Authorization } from "@holdfast/grpc-http2";
import type { FastifyInstance } from "fastify";
import type { FaultService } from "../faults/fault-service.ts";
import { requirePermission } from "./require-permission.ts";
import type { WebAccess } from "./web-access.ts";

/**
 * Adds `/faults`: GET returns the injected faults, PUT replaces them, and DELETE ends them.
 * `/faults/processes/NODE` does the same for the process of any node, because a dead one cannot
 * respond.
 */
export async function faultRoutes(
  app: FastifyInstance,
  faults: FaultService,
  access: WebAccess,
  authorize: Authorization,
): Promise<void> {
  // A page that `http.allowedOrigins` lets use the keys may still not kill the nodes.
  app.addHook("onRequest", async ({ headers, raw }, reply) => {
    if (headers.origin === undefined || access.isFromConsole(raw)) return undefined;
    const error =
      "this web page is not allowed to inject faults. Use the console, or a non-browser client";
    return reply.code(403).send({ error });
  });
  requirePermission(app, "/faults", authorize);
  // Accepts every content type, because curl sends JSON as a form.
  app.removeAllContentTypeParsers();
  app.addContentTypeParser("*", { parseAs: "string" }, (_request, body, done) => done(null, body));
  app.get("/faults", () => faults.active);
  app.setErrorHandler((failure, _request, reply) => {
    if (!(failure instanceof ConfigError)) throw failure;
    return reply.code(400).send({ error: `${failure.message}\nNothing was changed` });
  });
  app.put("/faults", (request, reply) => {
    const stallMs = faults.replace(String(request.body ?? ""));
    if (stallMs !== undefined) reply.raw.once("finish", () => setImmediate(stall, stallMs));
    return faults.active;
  });
  app.delete("/faults", () => {
    faults.end("DELETE /faults");
    return faults.active;
  });
  const processes = () => ({ nodes: faults.supervised });
  app.get("/faults/processes", processes);
  app.put<OfNode>("/faults/processes/:node", ({ params, body }) => {
    faults.setProcess(params.node, String(body ?? ""));
    return processes();
  });
  app.delete<OfNode>("/faults/processes/:node", ({ params }) => {
    faults.setProcess(params.node, undefined);
    return processes();
  });
}

interface OfNode {
  readonly Params: { readonly node: string };
}

/** Blocks the event loop without using the CPU. */
function stall(ms: number): void {
  Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, ms);
}
