import { setTimeout as delay } from "node:timers/promises";
import { ConnectionBudget } from "@holdfast/grpc-http2";
import type { FastifyInstance } from "fastify";
import type { NodeMetrics } from "../telemetry/node-metrics.ts";
import { waitingSince } from "./request-queue.ts";

/** The least time between two renderings of the metrics, in ms. One takes about 10 ms. */
const RENDER_EVERY_MS = 100;

/**
 * Adds `/metrics`. All scrapes that arrived before a rendering began share it, so none gets
 * outdated values.
 */
export function metricsRoute(app: FastifyInstance, metrics: NodeMetrics): void {
  let rendering: Promise<Buffer> | undefined;
  /** When it began; infinite while it waits. */
  let beganAt = Number.NEGATIVE_INFINITY;
  const render = async (): Promise<Buffer> => {
    const waitMs = Math.max(0, beganAt + RENDER_EVERY_MS - performance.now());
    beganAt = Number.POSITIVE_INFINITY;
    await delay(waitMs);
    beganAt = performance.now();
    return Buffer.from(await metrics.text());
  };
  app.get("/metrics", async ({ raw }, reply) => {
    if (rendering === undefined || beganAt <= waitingSince(raw)) rendering = render();
    const text = await rendering;
    const budget = ConnectionBudget.of(raw.socket);
    // Each response to an anonymous connection is rationed already.
    if (!budget.isAnonymous) budget.ration(text.length);
    return reply.type(metrics.contentType).send(text);
  });
}
