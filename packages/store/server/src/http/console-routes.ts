import { extname } from "node:path";
import { gunzipSync } from "node:zlib";
import type { FrequentClient, Identity } from "@holdfast/api";
import type { NodeReport } from "@holdfast/console";
import type { Authorization } from "@holdfast/grpc-http2";
import type { FastifyInstance, FastifyReply, FastifyRequest } from "fastify";
import { requirePermission } from "./require-permission.ts";

const CONTENT_TYPES: Readonly<Record<string, string>> = {
  ".css": "text/css; charset=utf-8",
  ".html": "text/html; charset=utf-8",
  ".js": "text/javascript; charset=utf-8",
  ".svg": "image/svg+xml",
};

const PAGE = "index.html";
/** The names of all other files contain a hash of their content. */
const CACHE_FOREVER = "public, max-age=31536000, immutable";

export interface NodeReportSource {
  /** Describes this node to a user, with its load after a second. */
  report(since: number, user?: Identity): NodeReport;
}

/** Adds the console at `/console`. Its files contain no data, so everybody may read them. */
export function consoleRoutes(app: FastifyInstance, { report }: NodeReportSource): void {
  const page = (request: FastifyRequest, reply: FastifyReply) => {
    reply.header("content-security-policy", contentSecurityPolicy(report(Number.MAX_VALUE)));
    reply.header("referrer-policy", "no-referrer");
    return sendFile(PAGE, request, reply);
  };
  app.get("/console", page);
  app.get("/console/", page);
  app.get<{ Params: { "*": string } }>("/console/assets/*", (request, reply) => {
    reply.header("cache-control", CACHE_FOREVER);
    return sendFile(`assets/${request.params["*"]}`, request, reply);
  });
}

/** Adds `/console/node` with the state of this node, for the console. */
export async function nodeReportRoute(
  app: FastifyInstance,
  { report, authorize }: NodeReportSource & { readonly authorize: Authorization },
): Promise<void> {
  const users = requirePermission(app, "/console/node", authorize);
  app.get<{ Querystring: { readonly since?: string } }>("/console/node", (request) =>
    report(Number(request.query.since) || 0, users.get(request)),
  );
}

/** Adds `/console/clients` with the busiest clients of `default` on this node. */
export async function clientsRoute(
  app: FastifyInstance,
  {
    clients,
    authorize,
  }: { clients(): readonly FrequentClient[]; readonly authorize: Authorization },
): Promise<void> {
  requirePermission(app, "/console/clients", authorize);
  app.get("/console/clients", () => ({ clients: clients() }));
}

/** Allows scripts and styles of this node only, and requests to the members. */
function contentSecurityPolicy({ members }: NodeReport): string {
  const urls = members.map(({ clientUrl = "" }) => clientUrl).filter((url) => url !== "");
  return [
    "default-src 'none'",
    "script-src 'self'",
    "style-src 'self'",
    "img-src 'self' data:",
    `connect-src 'self' ${urls.join(" ")}`.trim(),
    "base-uri 'none'",
    "form-action 'none'",
    "frame-ancestors 'none'",
  ].join("; ");
}

async function sendFile(
  name: string,
  { headers }: FastifyRequest,
  reply: FastifyReply,
): Promise<FastifyReply> {
  // A node loads the files with the first request for one.
  const { consoleFile } = await import("@holdfast/console");
  const compressed = consoleFile(name);
  if (compressed === undefined) return reply.code(404).send({ error: "file not found" });
  reply.type(CONTENT_TYPES[extname(name)] ?? "application/octet-stream");
  reply.headers({ "x-content-type-options": "nosniff", vary: "accept-encoding" });
  if (!/\bgzip\b/.test(String(headers["accept-encoding"] ?? ""))) {
    return reply.send(gunzipSync(compressed));
  }
  return reply.header("content-encoding", "gzip").send(Buffer.from(compressed));
}
