import {
  type ClusterId,
  type FeatureLevel,
  type LogIndex,
  type MemberId,
  type Millis,
  OLDEST_LEVEL,
} from "@holdfast/base";
import { isReserved } from "@holdfast/raft";
import {
  type ConfiguredNode,
  NoLeaderError,
  type PeerRequest,
  PeerRequests,
} from "@holdfast/replica";
import type { PeerMessage, PeerProcess, SnapshotSource } from "@holdfast/transport/interface";
import type { KeyspaceHost } from "./keyspace-host.ts";
import {
  AUTH_ENABLED,
  GroupView,
  type NodeReport,
  REPORT,
  REPORT_MS,
  START_PROGRESS,
  type StartProgress,
} from "./reports.ts";
import type { SystemGroup } from "./system-group.ts";

/** The controller ignores a report that is older than this, in ms. */
const REPORT_AGE_MS_MAX = 2 * REPORT_MS;

/** This node, or one that it is connected to. */
export interface LinkedNode extends PeerProcess {
  /** Its member id in the system group. */
  readonly id: MemberId;
  /** The last report of its current process. */
  readonly report: NodeReport | undefined;
}

/**
 * The connections of the system group, which all keyspaces share, and the reports that arrive on
 * them.
 */
export class NodeLinks {
  /**
   * All nodes, as the replicas of keyspaces address them: by name. The array changes with the
   * cluster.
   */
  readonly addresses: ConfiguredNode[] = [];
  /**
   * Requests between nodes. Unlike those of a replica, they also work while `default` has failed.
   */
  readonly requests: PeerRequests;
  readonly #system: SystemGroup;
  readonly #host: KeyspaceHost;
  readonly #listeners: (() => void)[] = [];
  readonly #connectionListeners: ((peer: MemberId) => void)[] = [];
  readonly #processes = new Map<MemberId, PeerProcess>();
  /** A report may arrive before the connection to its sender is open. */
  readonly #reports = new Map<MemberId, { readonly report: NodeReport; readonly at: Millis }>();
  readonly #starts = new Map<MemberId, StartProgress>();
  readonly #groups = new Map<ClusterId, GroupView>();
  #nodes: readonly LinkedNode[] = [];
  #unsent = new Map<MemberId, PeerMessage[]>();
  #self: MemberId | undefined;
  /** The highest index at which a node has reported that `default` has authentication on. */
  #authIndex: LogIndex = 0;

  constructor(system: SystemGroup, host: KeyspaceHost) {
    this.#system = system;
    this.#host = host;
    this.requests = new PeerRequests(
      {
        bootId: system.bootId,
        memberId: () => system.memberId,
        send: (to, message) => system.network.send(to, [message]),
      },
      host.clock,
      host.logger,
    );
    this.requests.listen(REPORT, (report, from) => this.#reported(report, from));
    this.requests.listen(AUTH_ENABLED, (index) => {
      this.#authIndex = Math.max(this.#authIndex, index);
    });
    this.requests.handle(START_PROGRESS, (progress, { from }) => {
      const before = this.#starts.get(from);
      if (before?.bootId !== progress.bootId || before.sequence < progress.sequence)
        this.#starts.set(from, progress);
      return undefined;
    });
    system.onChange(() => this.#systemChanged());
  }

  /** Calls `listener` after a report, and when a node connects or disconnects. */
  onChange(listener: () => void): void {
    this.#listeners.push(listener);
  }

  /** Calls `listener` when another node has connected. */
  onConnected(listener: (peer: MemberId) => void): void {
    this.#connectionListeners.push(listener);
  }

  get nodes(): readonly LinkedNode[] {
    return this.#nodes;
  }

  get hasReports(): boolean {
    return this.#reports.size > 0;
  }

  /**
   * A cluster version that the system group has committed. Its connections reject older builds
   * (decision 20).
   */
  get committedVersion(): FeatureLevel {
    const { membership, membershipIndex, committed } = this.#system.replica.status();
    return Math.max(OLDEST_LEVEL, membershipIndex <= committed ? membership.clusterVersion : 0);
  }

  get hasMissedAuth(): boolean {
    if (this.#authIndex === 0 || this.#system.replica.auth?.isEnabled) return false;
    return this.#system.replica.status().applied < this.#authIndex;
  }

  named(name: string): LinkedNode | undefined {
    return this.#nodes.findLast((node) => node.name === name);
  }

  /**
   * The keyspaces for which a starting node still waits. `undefined` if the node is not connected,
   * or cannot vote yet: it accepts connections while it opens its state.
   */
  waitsFor(name: string): readonly string[] | undefined {
    const node = this.named(name);
    if (node === undefined) return undefined;
    const start = this.#starts.get(node.id);
    return start?.bootId === node.bootId ? start.waitsFor : undefined;
  }

  recentReport(name: string): NodeReport | undefined {
    const node = this.named(name);
    const at = node && this.#reports.get(node.id)?.at;
    return at !== undefined && this.#host.clock.now() - at <= REPORT_AGE_MS_MAX
      ? node?.report
      : undefined;
  }

  group(id: ClusterId): GroupView {
    const group = this.#groups.get(id) ?? new GroupView(id, this.#nodes);
    this.#groups.set(id, group);
    return group;
  }

  connected(peer: MemberId, process: PeerProcess): void {
    this.#processes.set(peer, process);
    this.#update();
    for (const listener of this.#connectionListeners) listener(peer);
  }

  disconnected(peer: MemberId): void {
    this.requests.disconnected(peer);
    this.#processes.delete(peer);
    this.#update();
  }

  /** Sends a report to all nodes, including this one. */
  broadcast(report: NodeReport): void {
    const { replica } = this.#system;
    for (const peer of this.#processes.keys()) {
      if (replica.auth?.isEnabled)
        this.requests.notify(peer, AUTH_ENABLED, replica.status().applied);
      this.requests.notify(peer, REPORT, report);
    }
  }

  /** The messages of all keyspaces from one event-loop iteration share a frame. */
  send(node: MemberId, keyspace: ClusterId, to: MemberId, messages: readonly PeerMessage[]): void {
    const from = this.#self;
    if (from === undefined) return;
    if (this.#unsent.size === 0) this.#host.eventLoop.defer(() => this.#flush());
    const unsent = this.#unsent.get(node) ?? [];
    this.#unsent.set(node, unsent);
    for (const message of messages) unsent.push({ kind: "keyspace", from, keyspace, to, message });
  }

  /** See `PeerRequests.request`. Also rejects if the node is not connected. */
  async request<Request, Response>(
    name: string,
    type: PeerRequest<Request, Response>,
    body: NoInfer<Request>,
    timeoutMs: Millis,
  ): Promise<Response> {
    const node = this.named(name);
    if (node === undefined) throw new NoLeaderError(`node ${name} is not connected`);
    return this.requests.request(node.id, type, body, timeoutMs);
  }

  /**
   * Opens a connection for a snapshot of a keyspace. `node` may return `undefined` until the
   * sender's report arrives.
   */
  snapshotSource(id: ClusterId, node: () => MemberId | undefined): SnapshotSource {
    let source: SnapshotSource | undefined;
    let to: MemberId | undefined;
    let isClosed = false;
    return {
      request: async (request, timeoutMs) => {
        const from = this.#self;
        to ??= node();
        if (isClosed || from === undefined || to === undefined) {
          throw new NoLeaderError("the node with the snapshot is not connected");
        }
        source ??= this.#system.network.snapshotSource(to);
        return source.request(
          { ...request, from, to, keyspace: { id, member: request.from } },
          timeoutMs,
        );
      },
      close: () => {
        isClosed = true;
        source?.close();
      },
    };
  }

  #systemChanged(): void {
    const { memberId, membership } = this.#system;
    const names = new Set(
      membership.profiles.filter((each) => !isReserved(each)).map(({ name }) => name),
    );
    this.addresses.length = 0;
    for (const name of names) this.addresses.push({ name, peerAddress: name, clientAddress: "" });
    if (memberId === this.#self) return;
    if (this.#self !== undefined) this.#processes.delete(this.#self);
    this.#self = memberId;
    // These messages name the former member as their sender.
    this.#unsent.clear();
    if (memberId !== undefined) this.#processes.set(memberId, this.#system.identity());
    this.#update();
  }

  #flush(): void {
    const unsent = this.#unsent;
    this.#unsent = new Map();
    for (const [node, messages] of unsent) this.#system.network.send(node, messages);
  }

  #reported(report: NodeReport, from: MemberId): void {
    const before = this.#reports.get(from)?.report;
    if (before?.bootId === report.bootId && before.sequence >= report.sequence) return;
    this.#reports.set(from, { report, at: this.#host.clock.now() });
    this.#update();
  }

  #update(): void {
    this.#nodes = [...this.#processes].map(([id, process]) => {
      const report = this.#reports.get(id)?.report;
      return { ...process, id, report: report?.bootId === process.bootId ? report : undefined };
    });
    this.#groups.clear();
    for (const listener of this.#listeners) listener();
  }
}
