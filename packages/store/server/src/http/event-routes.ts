import { type Authorization, excerpt } from "@holdfast/grpc-http2";
import type { FastifyInstance } from "fastify";
import type { EventLog } from "../events/event-log.ts";
import { requirePermission } from "./require-permission.ts";

interface Query {
  readonly since?: string;
  readonly node?: string;
}

/**
 * Adds `/events`: the events of all nodes, the oldest first. `?since=` omits those before a time,
 * in ms since 1970 or as an ISO date, and `?node=` those of other nodes.
 */
export async function eventRoutes(
  app: FastifyInstance,
  { events, authorize }: { readonly events: EventLog; readonly authorize: Authorization },
): Promise<void> {
  requirePermission(app, "/events", authorize);
  app.get<{ Querystring: Query }>("/events", async ({ query }, reply) => {
    const { since = "0", node } = query;
    const from = /^\d+$/.test(since) ? Number(since) : Date.parse(since);
    if (Number.isNaN(from)) {
      const error = `since is not a valid time: ${excerpt(String(since))}. Use Unix milliseconds, or a date such as 2026-01-31T12:00:00Z`;
      return reply.code(400).send({ error });
    }
    const found = events
      .all()
      .filter((event) => event.at >= from && (node === undefined || event.node === node));
    return {
      events: found.map(({ at, ...event }) => ({ time: new Date(at).toISOString(), ...event })),
    };
  });
}
