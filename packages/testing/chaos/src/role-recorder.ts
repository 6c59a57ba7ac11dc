import { EtcdEndpoint } from "@holdfast/client";
import type { Target } from "./target.ts";

export type Role = "leader" | "follower" | "learner" | "down";

/** A time in which a node had one role, in ms since the start of the load. */
export interface RoleSpan {
  readonly role: Role;
  readonly from: number;
  to: number;
}

export interface NodeRoles {
  readonly node: string;
  readonly spans: readonly RoleSpan[];
}

const INTERVAL_MS = 200;
/** A node that needs longer does not serve its clients. */
const TIMEOUT_MS = 400;

/** Records the roles of all nodes until {@link stop}. */
export class RoleRecorder {
  readonly #cluster: Target;
  readonly #startedAt: number;
  readonly #spans = new Map<string, RoleSpan[]>();
  readonly #endpoints = new Map<string, EtcdEndpoint>();
  readonly #asking = new Set<string>();
  readonly #timer: NodeJS.Timeout;

  constructor(cluster: Target, startedAt: number) {
    this.#cluster = cluster;
    this.#startedAt = startedAt;
    this.#timer = setInterval(() => this.#askAll(), INTERVAL_MS);
  }

  stop(): readonly NodeRoles[] {
    clearInterval(this.#timer);
    for (const endpoint of this.#endpoints.values()) endpoint.close();
    this.#endpoints.clear();
    return [...this.#spans].map(([node, spans]) => ({ node, spans }));
  }

  #askAll(): void {
    for (const { id, client } of this.#cluster.nodes) {
      if (!this.#asking.has(id)) void this.#ask(id, client);
    }
  }

  async #ask(id: string, address: string): Promise<void> {
    const endpoint = this.#endpoints.get(id) ?? new EtcdEndpoint(address);
    this.#endpoints.set(id, endpoint);
    this.#asking.add(id);
    const status = await endpoint.status({ timeoutMs: TIMEOUT_MS });
    this.#asking.delete(id);
    if (status.kind === "down") this.#note(id, "down");
    else if (status.isLeader) this.#note(id, "leader");
    else this.#note(id, status.isLearner ? "learner" : "follower");
  }

  #note(id: string, role: Role): void {
    const now = performance.now() - this.#startedAt;
    const spans = this.#spans.get(id) ?? [];
    this.#spans.set(id, spans);
    const last = spans.at(-1);
    if (last !== undefined) last.to = now;
    if (last?.role !== role) spans.push({ role, from: last === undefined ? 0 : now, to: now });
  }
}
