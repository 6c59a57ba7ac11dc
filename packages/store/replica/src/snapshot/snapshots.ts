import { assert, type Clock, type EventLoop, type Logger, type MemberId } from "@holdfast/base";
import { type Effects, isVoter, type SnapshotMeta } from "@holdfast/raft";
import type { Engine, StateDirectories } from "@holdfast/storage";
import type { PeerNetwork, SnapshotReply, SnapshotRequest } from "@holdfast/transport/interface";
import type { ActiveState } from "../apply/applied-state.ts";
import type { CoreLoop } from "../consensus/core-loop.ts";
import type { AbortScope } from "../disk-space/space-remedies.ts";
import { isCritical } from "../membership/critical-node.ts";
import type { SnapshotObserver, SnapshotProgress } from "../observers.ts";
import type { PeerRequests } from "../peers/peer-requests.ts";
import type { ReplicaOptions } from "../replica-options.ts";
import { REFETCH_MS, SnapshotFetcher } from "./snapshot-fetcher.ts";
import type { SnapshotRoomDeps } from "./snapshot-room.ts";
import { SnapshotServer, type SnapshotServerDeps } from "./snapshot-server.ts";
import { IS_NEEDED, SNAPSHOT_SHORTAGE, SnapshotShortages } from "./snapshot-shortages.ts";

export interface SnapshotsDeps extends SnapshotRoomDeps {
  readonly self: MemberId;
  readonly clock: Clock;
  readonly eventLoop: EventLoop;
  readonly logger: Logger;
  readonly core: CoreLoop;
  readonly state: ActiveState;
  readonly network: PeerNetwork;
  readonly requests: Pick<PeerRequests, "handle" | "listen" | "notify" | "request">;
  readonly directories: StateDirectories;
  readonly options: ReplicaOptions;
  readonly pace: SnapshotServerDeps["pace"];
  readonly chunksMax: number;
  readonly observe: SnapshotObserver;
  transferred(bytes: number): void;
  openEngine(directory: string): Promise<Engine>;
  /** Called when the state is corrupted. */
  fail(failure: unknown): void;
}

/** Sends and fetches snapshots as the core requires it (decision 7). */
export class Snapshots {
  readonly #core: CoreLoop;
  readonly #server: SnapshotServer;
  readonly #fetcher: SnapshotFetcher;
  readonly #ofPeers: SnapshotShortages;
  readonly #own: SnapshotShortages;

  constructor(deps: SnapshotsDeps) {
    const nameOf = (peer: MemberId): string => this.#nameOf(peer);
    this.#core = deps.core;
    this.#server = new SnapshotServer({
      ...deps,
      nameOf,
      lacksRoom: (peer) => this.#ofPeers.has(peer),
      engine: () => deps.state.files.engine,
      // The store reports its failures itself.
      flush: () => void deps.state.files.store.flush().catch(() => undefined),
    });
    this.#ofPeers = new SnapshotShortages("sent", deps.clock, nameOf);
    this.#own = new SnapshotShortages("received", deps.clock, nameOf);
    this.#fetcher = new SnapshotFetcher({
      ...deps,
      nameOf,
      lacksRoom: (sender, shortage) => {
        this.#own.clear();
        this.#own.set(sender, shortage);
        deps.requests.notify(sender, SNAPSHOT_SHORTAGE, shortage);
      },
      isNeededBy: (leader) => deps.requests.request(leader, IS_NEEDED, {}, REFETCH_MS),
    });
    deps.requests.handle(IS_NEEDED, (_, { from }) => this.#needs(from));
    deps.requests.listen(SNAPSHOT_SHORTAGE, (shortage, from) => {
      if (deps.core.isLeader) this.#ofPeers.set(from, shortage);
    });
  }

  executeEffects({ snapshotsWanted, snapshotDropped, snapshotFetch }: Effects): void {
    for (const wanted of snapshotsWanted) this.#server.wanted(wanted);
    if (snapshotDropped !== undefined) this.#fetcher.dropped(snapshotDropped);
    if (snapshotFetch !== undefined) this.#fetcher.fetch(snapshotFetch);
  }

  /** Returns the chunk that a peer requests from this member as the leader. */
  async chunk(request: SnapshotRequest): Promise<SnapshotReply> {
    const { role, term } = this.#core.status();
    if (role === "leader" && term === request.term) return this.#server.chunk(request);
    return { kind: "gone", reason: `it is not the leader in term ${request.term}` };
  }

  progress(): readonly SnapshotProgress[] {
    const sent = this.#ofPeers.overlay(this.#server.progress());
    return sent.concat(this.#own.overlay(this.#fetcher.progress()));
  }

  isSendingTo(peer: MemberId): boolean {
    return this.#server.isSendingTo(peer);
  }

  /** See {@link SnapshotServer.abort}. */
  abort(scope: AbortScope): number {
    return this.#server.abort(scope);
  }

  /** Call this when this member no longer leads. */
  leadershipLost(): void {
    this.#server.endAll();
    this.#ofPeers.clear();
  }

  /** The directory of a snapshot that the core installs. */
  directoryOf(meta: SnapshotMeta): string {
    const directory = this.#fetcher.directoryOf(meta);
    assert(directory !== undefined, "only a complete snapshot is installed");
    return directory;
  }

  installed(meta: SnapshotMeta): void {
    this.#fetcher.installed(meta);
  }

  /** Resolves when all transfers have ended. */
  async stop(): Promise<void> {
    await Promise.all([this.#server.stop(), this.#fetcher.stop()]);
  }

  /** Whether this member leads, and has no quorum without the peer. */
  #needs(peer: MemberId): boolean {
    const { id: self, role, membership, peers } = this.#core.status();
    const counts = (id: MemberId): boolean =>
      id === self || peers.some((one) => one.id === id && one.isLive && one.state !== "snapshot");
    return role === "leader" && isVoter(membership, peer) && isCritical(peer, membership, counts);
  }

  #nameOf(peer: MemberId): string {
    const { profiles } = this.#core.status().membership;
    return profiles.find(({ id }) => id === peer)?.name ?? String(peer);
  }
}
