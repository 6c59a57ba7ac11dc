import { type Signal, signal } from "@preact/signals";
import type { ClusterState, SeenNode } from "./cluster-state.ts";
import { bestReport, gatewayOf, progressOf } from "./cluster-state.ts";
import type { LoadSample, NodeReport } from "./node-report.ts";
import type { RequestFailure } from "./request-failure.ts";
import { gateway, get } from "./requests.ts";

/** The interval between two requests to the same node, in ms. */
const POLL_MS = 1_000;
/**
 * After the failure of a node, the page asks the others this often, in ms, and for this long: so it
 * soon sees the next leader.
 */
const FAILURE_POLL_MS = 200;
const FAILURE_MS = 3_000;
/** A node that takes longer counts as down, in ms. Long enough for a busy machine. */
const TIMEOUT_MS = 5_000;
/**
 * If the other nodes have lost the connection to a node, it counts as down after this time without
 * a response, in ms.
 */
const SILENCE_MS = 1_500;
/** The seconds of load that the page keeps for each node, as many as a node has. */
const LOAD_SECONDS_MAX = 3_600;

/** A node that has not responded yet. */
const SILENT: SeenNode = {
  name: "",
  url: "",
  member: undefined,
  report: undefined,
  isUp: false,
  respondedAt: 0,
  responseMs: 0,
  load: [],
};

export const cluster: Signal<ClusterState> = signal({ nodes: [] });

/**
 * Asks all nodes for their state, each once in a second, directly: so the page also works when the
 * node that served it has died.
 */
export class ClusterPoller {
  /** By URL. The node that served this page has the empty one. */
  readonly #nodes = new Map<string, SeenNode>();
  /** Ends the pauses between requests. */
  #wakeUp = new AbortController();
  #failedAt = Number.NEGATIVE_INFINITY;
  #isStopped = false;

  start(): void {
    // At a later login, the node that served the page may have died.
    for (const url of new Set(["", gateway.value])) void this.#follow(url);
  }

  stop(): void {
    this.#isStopped = true;
    // The next user must not see what this one was told.
    cluster.value = { nodes: [] };
  }

  async #follow(url: string): Promise<void> {
    this.#nodes.set(url, { ...SILENT, url });
    while (!this.#isStopped && this.#nodes.has(url)) {
      const began = performance.now();
      await this.#ask(url);
      const isUp = this.#nodes.get(url)?.isUp === true;
      const isSoon = isUp && began - this.#failedAt < FAILURE_MS;
      const interval = isSoon ? FAILURE_POLL_MS : POLL_MS;
      await pause(interval - (performance.now() - began), this.#wakeUp.signal);
    }
  }

  #noteFailure(): void {
    this.#failedAt = performance.now();
    this.#wakeUp.abort();
    this.#wakeUp = new AbortController();
  }

  async #ask(url: string): Promise<void> {
    const before = this.#nodes.get(url);
    if (before === undefined) return;
    const since = before.load.at(-1)?.[0] ?? 0;
    const began = performance.now();
    // Only what another node had applied before this request can be missing in its response.
    const due = bestReport(cluster.value)?.applied;
    const report = await get<NodeReport>(`/console/node?since=${since}`, {
      node: url,
      timeoutMs: TIMEOUT_MS,
    }).catch((failure: RequestFailure) => failure);
    if (this.#isStopped || !this.#nodes.has(url)) return;
    if (report instanceof Error) {
      this.#nodes.set(url, { ...before, isUp: false, failure: report, progress: undefined });
      if (before.isUp) this.#noteFailure();
    } else {
      const respondedAt = performance.now();
      const responseMs = respondedAt - began;
      const load = joined(before.load, report.load);
      const node = { ...before, report, isUp: true, respondedAt, responseMs, load };
      const latest = bestReport(cluster.value)?.applied ?? 0;
      const behind = due === undefined ? undefined : Math.max(0, due - report.applied);
      const progress = progressOf(node, latest);
      this.#nodes.set(url, { ...node, failure: undefined, behind, progress });
    }
    this.#publish();
  }

  /** Follows the members that the best-informed node knows, and forgets those that were removed. */
  #publish(): void {
    const best = bestReport({ nodes: [...this.#nodes.values()] });
    const members = best?.members ?? cluster.value.nodes.flatMap(({ member }) => member ?? []);
    const own = this.#nodes.get("");
    const nodes = members.map((member): SeenNode => {
      const isOwn = member.id === own?.report?.memberId;
      const url = isOwn ? "" : (member.clientUrl ?? "");
      if (url !== "" && !this.#nodes.has(url)) void this.#follow(url);
      const name = member.name || member.peerAddress;
      const known = isOwn || url !== "" ? this.#nodes.get(url) : undefined;
      const isSilent = performance.now() - (known?.respondedAt ?? 0) > SILENCE_MS;
      const isUp = known?.isUp === true && !(isSilent && member.isConnected === false);
      return { ...SILENT, ...known, url, name, member, isUp };
    });
    const urls = new Set(["", gateway.value, ...nodes.map(({ url }) => url)]);
    for (const url of this.#nodes.keys()) if (!urls.has(url)) this.#nodes.delete(url);
    nodes.sort((a, b) => a.name.localeCompare(b.name));
    const failure = own?.isUp ? "this node has not joined a cluster yet" : own?.failure?.message;
    cluster.value = { nodes, failure };
    gateway.value = gatewayOf(cluster.value, gateway.value);
  }
}

function joined(known: readonly LoadSample[], next: readonly LoadSample[]): readonly LoadSample[] {
  return next.length === 0 ? known : [...known, ...next].slice(-LOAD_SECONDS_MAX);
}

function pause(ms: number, wakeUp: AbortSignal): Promise<void> {
  return new Promise((resolve) => {
    const end = (): void => {
      clearTimeout(timer);
      wakeUp.removeEventListener("abort", end);
      resolve();
    };
    const timer = setTimeout(end, Math.max(0, ms));
    wakeUp.addEventListener("abort", end);
  });
}
