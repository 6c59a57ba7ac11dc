import type { HealthFinding } from "@holdfast/api";
import { type HealthCheck, type HealthChecks, READINESS_CHECKS } from "@holdfast/replica-host";
import type { FastifyInstance, FastifyReply, FastifyRequest } from "fastify";

/** Returns the checks of the keyspace that a request chooses. */
export type HealthOf = (request: FastifyRequest) => Promise<HealthChecks>;

/**
 * The checks that `?include=` adds. A degraded node is ready by default: otherwise a permanently
 * slower machine would block every rolling update.
 */
const OPTIONAL_CHECKS: readonly HealthCheck[] = [
  { name: "authentication", find: (health) => health.checkAuthentication() },
  { name: "degraded", find: (health) => health.degradation },
];

/** Adds `/health`, `/livez` and `/readyz`, with etcd's responses. */
export function healthRoutes(
  app: FastifyInstance,
  { healthOf, isClosed }: { readonly healthOf: HealthOf; isClosed(): boolean },
  checked: (isHealthy: boolean) => void,
): void {
  const checkAccess = (): HealthFinding =>
    isClosed() ? "the node serves no clients until authentication is on" : undefined;
  app.get("/health", async (request, reply) => {
    const finding = (await findProblem(await healthOf(request), request)) ?? checkAccess();
    checked(finding === undefined);
    return reply
      .code(finding === undefined ? 200 : 503)
      .send({ health: String(finding === undefined), reason: finding ?? "" });
  });
  checkRoutes(app, healthOf, "/livez", [
    { name: "serializable_read", find: (health) => health.checkAlive() },
  ]);
  checkRoutes(app, healthOf, "/readyz", [
    ...READINESS_CHECKS,
    { name: "client_access", isOwn: true, find: checkAccess },
  ]);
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
    const included = parameters(request, "include");
    wanted.push(...OPTIONAL_CHECKS.filter(({ name }) => included.includes(name)));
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
  const { degradation } = health;
  const warns =
    request.routeOptions.url === "/readyz" && degradation && !findings.includes(degradation);
  const warning = warns ? `[!]${degradation}\n` : "";
  reply.type("text/plain; charset=utf-8").header("x-content-type-options", "nosniff");
  if (findings.some((finding) => finding !== undefined)) {
    return reply.code(503).send(`${lines.join("")}${warning}\n`);
  }
  const isVerbose = "verbose" in (request.query as object);
  return reply.send(`${isVerbose ? lines.join("") : ""}${warning}ok\n`);
}

/** Returns all values of a query parameter. */
function parameters(request: FastifyRequest, name: string): readonly string[] {
  const value = (request.query as Readonly<Record<string, string | string[]>>)[name];
  if (value === undefined) return [];
  return typeof value === "string" ? [value] : value;
}
