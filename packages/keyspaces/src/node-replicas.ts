import type { ClusterId, Millis } from "@holdfast/base";
import { NoLeaderError, type PeerEvents, type Replica } from "@holdfast/replica";
import { AlignedClock } from "./aligned-clock.ts";
import { HELLO } from "./group-network.ts";
import { CHANGE_GROUP, changeGroup, LIST_STORES, listStores } from "./group-requests.ts";
import { HostedKeyspace, type Hosting } from "./hosted-keyspace.ts";
import { KeyspaceFiles, pathOf } from "./keyspace-files.ts";
import type { Attachment, KeyspaceHost, ReplicaHost } from "./keyspace-host.ts";
import type { KnownCatalogue } from "./known-catalogue.ts";
import type { NodeLinks } from "./node-links.ts";
import type { OpenReplica } from "./open-replica.ts";
import { RepeatedStep } from "./repeated-step.ts";
import { REPORT_MS } from "./reports.ts";

/** The interval of reports while a replica waits for a commit, which causes no event, in ms. */
const WAITING_REPORT_MS: Millis = 100;

/** The replicas of named keyspaces on this node. Passes the messages of peers to them, and reports their state. */
export class NodeReplicas implements Hosting {
  readonly catalogue: KnownCatalogue;
  readonly links: NodeLinks;
  readonly attachments: Attachment[] = [];
  readonly #system: Replica;
  readonly #host: ReplicaHost;
  readonly #hosted = new Map<ClusterId, HostedKeyspace>();
  readonly #reporting: RepeatedStep;
  #sequence = 0;
  #isStopping = false;

  constructor(system: Replica, catalogue: KnownCatalogue, links: NodeLinks, host: KeyspaceHost) {
    this.#system = system;
    this.catalogue = catalogue;
    this.links = links;
    const clock = new AlignedClock(host.clock, system.status().electionTimeoutMs);
    this.#host = { ...host, clock, budgets: system.budgets };
    this.#reporting = new RepeatedStep(host.clock, () => this.#report());
    const { requests } = system;
    requests.handle(HELLO, ({ keyspace, caller }) =>
      this.#require(keyspace).network.helloReceived(caller),
    );
    requests.handle(CHANGE_GROUP, (request) =>
      changeGroup(this.#require(request.keyspace).replica, request),
    );
    requests.handle(LIST_STORES, (keyspace, { deadline }) =>
      listStores(this.#require(keyspace).replica, deadline),
    );
  }

  /** The callbacks for the node's network. They also pass everything on to the replica of the system group. */
  readonly events: PeerEvents = {
    received: (messages) => {
      this.#system.events.received(messages);
      for (const message of messages) {
        if (message.kind === "keyspace") this.get(message.keyspace)?.network.received(message);
      }
    },
    connected: (peer, node, address) => {
      this.#system.events.connected(peer, node, address);
      this.links.connected(peer, node);
      if (this.#sequence > 0) this.changed();
    },
    disconnected: (peer) => {
      this.#system.events.disconnected(peer);
      this.links.disconnected(peer);
    },
    gone: (peer) => {
      this.#system.events.gone(peer);
      for (const { network } of this.all) network.nodeGone(peer);
    },
    identityRequested: (caller) => this.#system.events.identityRequested(caller),
    snapshotRequested: ({ keyspace, ...request }) =>
      keyspace === undefined
        ? this.#system.events.snapshotRequested(request)
        : (this.get(keyspace.id)?.replica.events.snapshotRequested({
            ...request,
            from: keyspace.member,
          }) ??
          Promise.resolve({ kind: "gone", reason: "this node runs no replica of the keyspace" })),
  };

  get all(): readonly OpenReplica[] {
    return [...this.#hosted.values()].flatMap(({ open }) => open ?? []);
  }

  get(id: ClusterId): OpenReplica | undefined {
    return this.#hosted.get(id)?.open;
  }

  /** Finds the stores on the disk. They open in the background. */
  async start(): Promise<void> {
    const { keyspaces, dropped } = this.catalogue.current;
    const known = new Set([...keyspaces.map(({ id }) => id), ...dropped]);
    for (const store of await new KeyspaceFiles(this.#host.files).stores()) {
      this.add(store.keyspace);
      if (known.has(store.keyspace) || store.state === "temporary" || store.state === "prepared")
        continue;
      this.#host.logger.warn(
        { path: pathOf(store) },
        "the node keeps a store whose keyspace it does not know: delete it if holdfast keyspace list lacks its id",
      );
    }
    this.review();
  }

  /** Call this when the catalogue or the node's settings have changed. */
  review(): void {
    for (const { id, nodes } of this.catalogue.current.keyspaces) {
      if (nodes.includes(this.#host.self.name)) this.add(id);
    }
    for (const hosted of this.#hosted.values()) hosted.review();
  }

  /** Takes care of the stores of a keyspace, from the next {@link review} on. */
  add(id: ClusterId): void {
    if (this.#isStopping || this.#hosted.has(id)) return;
    this.#hosted.set(id, new HostedKeyspace(id, this, this.#host));
  }

  /** Call this after a report, and when a node connects or disconnects. */
  linksChanged(): void {
    if (this.#sequence === 0) this.changed();
    for (const { network } of this.all) network.linksChanged();
  }

  changed(): void {
    this.#reporting.wake();
  }

  emptied(id: ClusterId): void {
    this.#hosted.delete(id);
    this.changed();
  }

  async transferBeforeStop(withinMs: Millis): Promise<void> {
    this.#isStopping = true;
    if (this.#sequence > 0) this.changed();
    await Promise.all(this.all.map(({ replica }) => replica.transferBeforeStop(withinMs)));
  }

  async stop(): Promise<void> {
    this.#isStopping = true;
    await Promise.all([...this.#hosted.values()].map((hosted) => hosted.stop()));
    await this.#reporting.stop();
  }

  #require(id: ClusterId): OpenReplica {
    const open = this.get(id);
    if (open === undefined) throw new NoLeaderError("this node runs no replica of the keyspace");
    return open;
  }

  #report(): Millis {
    const { bootId, diskFullReason } = this.#system.status();
    const replicas = [...this.#hosted.values()].map((hosted) => hosted.report());
    const takesWork = !this.#isStopping && diskFullReason === undefined;
    this.links.broadcast({ bootId, sequence: ++this.#sequence, takesWork, replicas });
    const isWaiting = replicas.some(({ member }) => member?.isChanging && member.isLeader);
    return isWaiting ? WAITING_REPORT_MS : REPORT_MS;
  }
}
