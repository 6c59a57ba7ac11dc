import { type HealthCheck, type HealthChecks, READINESS_CHECKS } from "@holdfast/node";
import type { HealthFinding } from "@holdfast/service";
import type { FastifyInstance, FastifyReply, FastifyRequest } from "fastify";

/** Returns the checks of the keyspace that a request chooses. */
export type HealthOf = (request: FastifyRequest) => Promise<HealthChecks>;

/** With `?include=authentication`, a load balancer sends no clients to an open cluster. */
const AUTHENTICATION: HealthCheck = {
  name: "authentication",
  find: (health) => health.checkAuthentication(),
};

/** Adds `/health`, `/livez` and `/readyz`, with etcd's responses. */
export function healthRoutes(
  app: FastifyInstance,
  healthOf: HealthOf,
  checked: (isHealthy: boolean) => void,
): void {
  app.get("/health", async (request, reply) => {
    const finding = await findProblem(await healthOf(request), request);
    checked(finding === undefined);
    return reply
      .code(finding === undefined ? 200 : 503)
      .send({ health: String(finding === undefined), reason: finding ?? "" });
  });
  checkRoutes(app, healthOf, "/livez", [
    { name: "serializable_read", find: (health) => health.checkAlive() },
  ]);
  checkRoutes(app, healthOf, "/readyz", READINESS_CHECKS);
}

async function findProblem(health: HealthChecks, request: FastifyRequest): Promise<HealthFinding> {
  const serializable = parameters(request, "serializable").includes("true");
  const excluded = parameters(request, "exclude");
  return (
    health.checkRunning() ??
    health.checkAlarms(excluded) ??
    (serializable ? undefined : health.checkLeader()) ??
    (await health.checkReads({ linearizable: !serializable }))
  );
}

function checkRoutes(
  app: FastifyInstance,
  healthOf: HealthOf,
  path: string,
  checks: readonly HealthCheck[],
): void {
  app.get(path, async (request, reply) => {
    const excluded = parameters(request, "exclude");
    const wanted = checks.filter(({ name }) => !excluded.includes(name));
    if (parameters(request, "include").includes(AUTHENTICATION.name)) wanted.push(AUTHENTICATION);
    return answerChecks(request, reply, await healthOf(request), wanted);
  });
  for (const check of checks) {
    app.get(`${path}/${check.name}`, async (request, reply) =>
      answerChecks(request, reply, await healthOf(request), [check]),
    );
  }
}

async function answerChecks(
  request: FastifyRequest,
  reply: FastifyReply,
  health: HealthChecks,
  checks: readonly HealthCheck[],
): Promise<FastifyReply> {
  const findings = await Promise.all(checks.map((check) => check.find(health)));
  const lines = checks.map(({ name, isOwn }, at) => {
    if (findings[at] !== undefined) return `[-]${name} failed: ${findings[at]}\n`;
    return isOwn ? "" : `[+]${name} ok\n`;
  });
  reply.type("text/plain; charset=utf-8").header("x-content-type-options", "nosniff");
  if (findings.some((finding) => finding !== undefined)) {
    return reply.code(503).send(`${lines.join("")}\n`);
  }
  const isVerbose = "verbose" in (request.query as object);
  return reply.send(isVerbose ? `${lines.join("")}ok\n` : "ok\n");
}

/** Returns all values of a query parameter. */
function parameters(request: FastifyRequest, name: string): readonly string[] {
  const value = (request.query as Readonly<Record<string, string | string[]>>)[name];
  if (value === undefined) return [];
  return typeof value === "string" ? [value] : value;
}
