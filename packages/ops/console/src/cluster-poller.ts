import type { ClusterEvent } from "@holdfast/health";
import { type Signal, signal } from "@preact/signals";
import type { ClusterState, SeenNode } from "./cluster-state.ts";
import { bestReport, progressOf } from "./cluster-state.ts";
import type { LoadSample, NodeReport } from "./node-report.ts";
import { gateway, get, RequestFailure } from "./requests.ts";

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
/** The HTTP status of nodes without `/events`. */
const NOT_FOUND = 404;

export const cluster: Signal<ClusterState> = signal({ nodes: [] });
/** The latest events, the newest first. */
export const events: Signal<readonly ClusterEvent[]> = signal([]);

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
    void this.#follow("");
    void this.#followEvents();
  }

  stop(): void {
    this.#isStopped = true;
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
    const report = await get<NodeReport>(`/console/node?since=${since}`, {
      node: url,
      timeoutMs: TIMEOUT_MS,
    }).catch(() => undefined);
    if (this.#isStopped || !this.#nodes.has(url)) return;
    if (report === undefined) {
      this.#nodes.set(url, { ...before, isUp: false, progress: undefined });
      if (before.isUp) this.#noteFailure();
    } else {
      const respondedAt = performance.now();
      const responseMs = respondedAt - began;
      const load = joined(before.load, report.load);
      const node = { ...before, report, isUp: true, respondedAt, responseMs, load };
      const latest = bestReport(cluster.value)?.applied ?? 0;
      this.#nodes.set(url, { ...node, progress: progressOf(node, latest) });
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
    const urls = new Set(["", ...nodes.map(({ url }) => url)]);
    for (const url of this.#nodes.keys()) if (!urls.has(url)) this.#nodes.delete(url);
    cluster.value = { nodes: nodes.toSorted((a, b) => a.name.localeCompare(b.name)) };
    this.#chooseGateway(own);
  }

  #chooseGateway(own: SeenNode | undefined): void {
    const current = this.#nodes.get(gateway.value);
    if (own?.isUp === true) gateway.value = "";
    else if (current?.isUp !== true) {
      gateway.value = cluster.value.nodes.find(({ isUp }) => isUp)?.url ?? "";
    }
  }

  async #followEvents(): Promise<void> {
    while (!this.#isStopped) {
      try {
        const { events: found } = await get<{ readonly events: readonly ClusterEvent[] }>(
          "/events",
        );
        events.value = found.toReversed();
      } catch (error) {
        if (!(error instanceof RequestFailure)) throw error;
        if (error.code === NOT_FOUND) return;
      }
      await pause(POLL_MS);
    }
  }
}

function joined(known: readonly LoadSample[], next: readonly LoadSample[]): readonly LoadSample[] {
  return next.length === 0 ? known : [...known, ...next].slice(-LOAD_SECONDS_MAX);
}

function pause(ms: number, wakeUp?: AbortSignal): Promise<void> {
  return new Promise((resolve) => {
    const end = (): void => {
      clearTimeout(timer);
      wakeUp?.removeEventListener("abort", end);
      resolve();
    };
    const timer = setTimeout(end, Math.max(0, ms));
    wakeUp?.addEventListener("abort", end);
  });
}
