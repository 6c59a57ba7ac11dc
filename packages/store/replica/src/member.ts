import type {
  ClusterId,
  HoldfastError,
  LogIndex,
  MemberId,
  Millis,
  Revision,
} from "@holdfast/base";
import { decodeBatchHeader } from "@holdfast/protocol/commands";
import type { Effects, Entry, Membership, Message, SnapshotMeta, Transition } from "@holdfast/raft";
import type { Engine, StateDirectories, WriteAheadLog } from "@holdfast/storage";
import type {
  PeerMessage,
  PeerNetwork,
  SnapshotReply,
  SnapshotRequest,
} from "@holdfast/transport/interface";
import { ActiveState } from "./apply/applied-state.ts";
import { StateAge } from "./apply/state-age.ts";
import { ClusterClock } from "./cluster-clock.ts";
import { CoreLoop } from "./consensus/core-loop.ts";
import { LogReader } from "./consensus/log-reader.ts";
import { LogWriter } from "./consensus/log-writer.ts";
import { ReadIndex } from "./consensus/read-index.ts";
import { type RecoveredMember, type RecoveryDeps, recoverMember } from "./consensus/recovery.ts";
import { CorruptionCheck } from "./corruption-check.ts";
import { type DiskSpace, isDiskTight } from "./disk-space/disk-space.ts";
import { DiskStallDetector } from "./disk-space/disk-stall-detector.ts";
import { FullDiskGuard } from "./disk-space/full-disk-guard.ts";
import type { AbortScope } from "./disk-space/space-remedies.ts";
import { LeaveRequests, MAY_LEAVE } from "./healing/leave-requests.ts";
import { MemberLeases } from "./leases/member-leases.ts";
import { MemberLevels } from "./levels/member-levels.ts";
import { LimitsKeeper } from "./limits/limits-keeper.ts";
import type { Holdings } from "./limits/node-shares.ts";
import type { MemberContext } from "./member-context.ts";
import { MembershipAdmin } from "./membership/membership-admin.ts";
import { OwnMembership } from "./membership/removal.ts";
import type { NodeBudgets, ReplicaMemory } from "./node-budgets.ts";
import type { DiskObserver, ReplicaObserver, SnapshotProgress } from "./observers.ts";
import type { ConfiguredNode } from "./peers/configured-node.ts";
import { type MemberReport, MemberReports } from "./peers/member-reports.ts";
import type { NodeLocalities } from "./peers/node-localities.ts";
import type { PeerPresence } from "./peers/peer-presence.ts";
import type { PeerRequests } from "./peers/peer-requests.ts";
import { PeerSet } from "./peers/peer-set.ts";
import { Appender } from "./propose/appender.ts";
import { ProposalLanes } from "./propose/proposal-lanes.ts";
import { Proposer } from "./propose/proposer.ts";
import { PhaseTimes } from "./propose/request-phases.ts";
import { ResultRelay } from "./propose/result-relay.ts";
import type { ArchivePoint, ReplicaCall } from "./replica-api.ts";
import type { ReplicaOptions } from "./replica-options.ts";
import type { ClientSnapshot } from "./snapshot/client-snapshots.ts";
import { Snapshots } from "./snapshot/snapshots.ts";

/**
 * While the overlay is full, writes wait. The member rejects them when its state is this old, in
 * ms.
 */
const BEHIND_MS = 2_000;
/** A leader measures the commit latency of this many appends at once, and skips further ones. */
const TIMED_APPENDS_MAX = 16;

/**
 * The last entry after which none was being applied, with the store's revision and the rolling hash
 * there.
 */
interface SettledEntry {
  readonly index: LogIndex;
  readonly term: number;
  readonly revision: Revision;
  readonly hash: number;
}

export interface MemberDeps extends RecoveryDeps {
  /** This node, as the cluster file describes it. */
  readonly self: ConfiguredNode;
  /** All nodes of the cluster file. */
  readonly nodes: readonly ConfiguredNode[];
  readonly places: NodeLocalities;
  readonly isDegraded?: (node: string) => boolean;
  readonly wallClock: () => number;
  readonly options: ReplicaOptions;
  readonly log: WriteAheadLog;
  readonly network: PeerNetwork;
  readonly requests: PeerRequests;
  readonly presence: PeerPresence;
  readonly budgets: NodeBudgets;
  readonly clusterId: ClusterId;
  readonly observe: ReplicaObserver;
  readonly directories: StateDirectories;
  readonly diskSpace: DiskSpace;
  /** Opens a new engine for a snapshot that is being received. It uses few threads. */
  openStagingEngine(directory: string): Promise<Engine>;
  /** Returns the size of the active state on disk. */
  stateBytes(): number;
  /** Called after each batch of the engine. */
  flushed(): void;
  changed(transition: Transition): void;
  /** Called when this member has applied a membership that does not contain it. */
  removed(): void;
  fail(failure: unknown): void;
}

/**
 * A member of a cluster. It creates the parts and executes the effects of the consensus core.
 *
 * The path of a write: NodeSession or Proposer.submit → Proposer → CoreLoop → raft → (effects) →
 * LogWriter and PeerNetwork → CoreLoop → raft → (effects) → ActiveState → Applier → state machine,
 * and its result: Applier → Proposer → the caller's promise.
 */
export class Member {
  readonly id: MemberId;
  readonly context: MemberContext;
  readonly core: CoreLoop;
  readonly admin: MembershipAdmin;
  readonly proposer: Proposer;
  readonly session: ProposalLanes;
  readonly readIndex: ReadIndex;
  readonly state: ActiveState;
  readonly leases: MemberLeases;
  readonly stateAge: StateAge;
  readonly ownMembership: OwnMembership;
  readonly clusterClock: ClusterClock;
  readonly diskSpace: FullDiskGuard;
  readonly diskStalls: DiskStallDetector;
  readonly #deps: MemberDeps;
  readonly #appender: Appender;
  readonly #reports: MemberReports;
  readonly #limits: LimitsKeeper;
  readonly #network: PeerNetwork;
  readonly #logReader: LogReader;
  readonly #logWriter: LogWriter;
  readonly #snapshots: Snapshots;
  readonly corruptionCheck: CorruptionCheck;
  readonly #peers: PeerSet;
  readonly #phases: PhaseTimes;
  /** Jobs change without a revision. */
  #queueSum = 0;
  #settled: SettledEntry | undefined;
  #lastForwarder: MemberId | undefined;
  /** The appends of this leader that await their commit, oldest first. */
  readonly #uncommitted: { readonly index: LogIndex; readonly at: Millis }[] = [];

  static async open(deps: MemberDeps): Promise<Member> {
    const member = new Member(deps, await recoverMember(deps));
    const { state, readIndex } = member;
    deps.observe.memberOpened(() => ({
      ...state.machine.counts(),
      readTimeouts: readIndex.timeouts,
    }));
    return member;
  }

  private constructor(deps: MemberDeps, { raft, files }: RecoveredMember) {
    const { id, clock, logger, options } = deps;
    const { electionTimeoutMs } = options.raft;
    const context = contextOf(deps);
    this.id = id;
    this.context = context;
    this.#deps = deps;
    this.#phases = new PhaseTimes(clock);
    const executeEffects = (effects: Effects): void => this.#executeEffects(effects);
    this.core = new CoreLoop(context, raft, executeEffects);
    const shared = { ...deps, ...context, core: this.core, phases: this.#phases };
    const levels = new MemberLevels(options.levels, this.core, deps.presence);
    this.#network = levels.guard(deps.network);
    const connected = { ...shared, levels, network: this.#network };
    this.stateAge = new StateAge(clock, this.core);
    this.admin = new MembershipAdmin({ ...connected, peerAddress: deps.self.peerAddress });
    this.diskSpace = new FullDiskGuard({ ...connected, admin: this.admin });
    this.#appender = new Appender(shared, () => this.leases.ttlClock.now());
    this.proposer = new Proposer({
      ...connected,
      appender: this.#appender,
      diskSpace: this.diskSpace,
      leases: { find: (lease) => this.state.machine.leases.find(lease) },
      retryMs: electionTimeoutMs,
      isBehind: () =>
        this.state.files.store.full && this.stateAge.ageMs(this.state.applied) > BEHIND_MS,
      relay: (batch) => relay.offer(batch),
    });
    const relay: ResultRelay = new ResultRelay({
      ...connected,
      proposer: this.proposer,
      lagMs: () => Math.max(this.stateAge.ageMs(this.state.applied), this.diskStalls.pendingMs),
    });
    this.#logReader = new LogReader(context, this.core, raft, deps.log);
    this.state = new ActiveState(files, {
      ...{ ...shared, log: this.#logReader, proposer: this.proposer },
      advanced: (index) => this.#advanced(index),
      replaced: () => this.#stateReplaced(),
    });
    this.#snapshots = new Snapshots({
      ...connected,
      state: this.state,
      pace: deps.budgets.snapshots,
      transferred: (bytes) => deps.budgets.transferred(bytes),
      chunksMax: options.snapshotChunksMax,
      openEngine: (directory) => deps.openStagingEngine(directory),
    });
    this.diskStalls = new DiskStallDetector(clock, logger, options.raft.diskStallMs);
    this.#logWriter = new LogWriter({
      stalls: this.diskStalls,
      ...shared,
      observe: this.#logObserver(),
      directoryOf: (meta) => this.#snapshots.directoryOf(meta),
      installed: (meta) => this.#snapshotInstalled(meta),
    });
    const working = { ...connected, state: this.state, proposer: this.proposer };
    this.session = new ProposalLanes(context, this.proposer, this.state, levels);
    this.readIndex = new ReadIndex(context, this.core, this.state, this.#readConfirmed);
    this.#reports = new MemberReports({
      ...working,
      ownLimits: () => this.#limits.offer(),
      ttlTime: () => this.leases.putDates.report(),
      awaitsClocks: () => this.core.isLeader && this.leases.ttlClock.now() === undefined,
      received: (report) => this.#reported(report),
    });
    const sources = { reports: this.#reports, others: () => deps.budgets.holdings(this) };
    this.#limits = new LimitsKeeper({ ...working, ...sources, session: this.session });
    this.clusterClock = new ClusterClock(context, this.core, this.#reports);
    const { session, clusterClock, readIndex } = this;
    this.leases = new MemberLeases({ ...working, ...sources, session, clusterClock, readIndex });
    this.corruptionCheck = new CorruptionCheck({
      ...working,
      session: this.session,
      hashMutex: deps.budgets.hashMutex,
    });
    this.ownMembership = OwnMembership.recovered(id, deps.recovered, deps.membershipCodec);
    this.#peers = new PeerSet(context, this.#network, deps.nodes);
  }

  /** See {@link import("./replica-api.ts").ReplicaStatus.hasJoined}. */
  get hasJoined(): boolean {
    return this.ownMembership.isAddedAt(this.state.applied);
  }

  /** `undefined` until this member has applied an entry of the current term. */
  archivePoint(): ArchivePoint | undefined {
    const { term, isLeader } = this.core;
    const settled = this.#settled;
    return settled?.term === term
      ? { clusterId: this.#deps.clusterId, isLeader, ...settled }
      : undefined;
  }

  async openClientSnapshot(call: ReplicaCall): Promise<ClientSnapshot> {
    if (!this.hasJoined) await this.readIndex.wait(call);
    return this.state.openClientSnapshot(call.deadline);
  }

  get memory(): ReplicaMemory {
    const {
      store,
      machine: { keyIndex },
    } = this.state.files;
    const { session, proposer } = this;
    return {
      keyIndex: {
        memoryBytes: keyIndex.loadedBytes,
        limitMemory: (max) => keyIndex.limitLoaded(max),
      },
      overlay: store,
      recentRows: store.recentRows,
      logCache: this.core.logCache,
      uncommitted: this.core.uncommitted,
      pending: {
        memoryBytes: Math.max(session.openBytes, proposer.pendingBytes),
        limitMemory: (max) => {
          // The largest entry must fit beside another one.
          proposer.shareBytes = Math.max(max, 2 * this.#deps.options.entryBytesMax);
        },
      },
    };
  }

  /** Returns applied entries from `from` on, at least one and none after `to`. */
  entries(from: LogIndex, to: LogIndex): readonly Entry[] | Promise<readonly Entry[]> {
    return this.#logReader.entries(from, to);
  }

  start(): void {
    const { membershipIndex: index, membership } = this.core.status();
    this.#peers.changed({ index, membership });
    this.#deps.budgets.add(this);
    const leaves = new LeaveRequests({ ...this.context, core: this.core, disks: this.diskSpace });
    this.#deps.requests.handle(MAY_LEAVE, ({ index }, call) => leaves.decide(index, call));
    this.core.start();
    this.diskSpace.start();
    this.corruptionCheck.start();
    this.#reports.start();
    this.#advanced(this.state.applied);
    const recovered = this.state.applied;
    this.#compactOnTightDisk(recovered);
    this.#deps.diskSpace.onChange(() => this.#compactOnTightDisk(recovered));
  }

  /** A full disk may stop all flushes of the state, which otherwise trigger log compaction. */
  #compactOnTightDisk(recovered: LogIndex): void {
    if (!isDiskTight(this.#deps.diskSpace)) return;
    const index = Math.max(recovered, this.state.files.store.durableIndex);
    this.core.enqueue({ kind: "state-durable", index, isDiskTight: true });
  }

  received(messages: readonly PeerMessage[]): void {
    for (const message of messages) this.#received(message);
  }

  get stateBytes(): number {
    return this.#deps.stateBytes();
  }

  get holdings(): Holdings {
    const { machine, engine } = this.state.files;
    return {
      leases: machine.leases.count,
      sessions: machine.sessionCount,
      longKeyBytes: engine.longKeyBytes ?? 0,
      poolBytes: machine.limits?.shares?.poolBytes ?? 0,
    };
  }

  shareChanged(): void {
    this.#limits.check();
  }

  /** Snapshots yield to the requests of clients (decision 11). */
  countRequest(): void {
    this.#deps.budgets.snapshotRate.requests++;
  }

  /** Releases the files that snapshots pin. Returns the number of aborted snapshots. */
  abortSnapshots(scope: AbortScope): number {
    return this.state.abortClientSnapshots() + this.#snapshots.abort(scope);
  }

  snapshotProgress(): readonly SnapshotProgress[] {
    return this.#snapshots.progress();
  }

  snapshotRequested(request: SnapshotRequest): Promise<SnapshotReply> {
    return this.#snapshots.chunk(request);
  }

  peerConnected(peer: MemberId): void {
    this.core.enqueue({ kind: "peer-connected", peer });
    if (peer === this.core.leader) this.proposer.sendAgain();
    this.admin.healing.peerChanged(peer);
    this.admin.clusterVersion.check();
    this.#reports.ask(peer);
    this.leases.peerConnected();
    this.corruptionCheck.peerConnected();
  }

  peerDisconnected(peer: MemberId): void {
    this.#reports.disconnected(peer);
    this.admin.healing.peerChanged(peer);
    this.core.enqueue({ kind: "peer-disconnected", peer });
  }

  /** The peer's process is known to have ended, not only its connection. */
  peerGone(peer: MemberId): void {
    this.core.enqueue({ kind: "peer-gone", peer });
  }

  /** Fails all requests that have no result yet. */
  failAll(failure: HoldfastError): void {
    this.#failClients(failure);
    this.admin.failAll();
  }

  /** Stops using the applied state for good. The member still votes and appends entries. */
  abandonState(failure: HoldfastError): void {
    this.state.hold();
    this.#limits.stop();
    this.corruptionCheck.stop();
    this.abortSnapshots("all");
    this.#failClients(failure);
  }

  #failClients(failure: HoldfastError): void {
    this.session.failAll(failure);
    this.proposer.failAll(failure);
    this.readIndex.failAll(failure);
    this.leases.failAll(failure);
  }

  /** See {@link LogWriter.probeDisk}. */
  probeDisk(): void {
    this.#logWriter.probeDisk();
  }

  /**
   * Resolves when everything is closed. With `flush`, it first makes the applied entries durable.
   */
  async stop(options: { readonly flush: boolean }): Promise<void> {
    this.#limits.stop();
    this.#reports.stop();
    this.#deps.budgets.delete(this);
    this.core.stop();
    this.diskSpace.stop();
    this.leases.stop();
    this.corruptionCheck.stop();
    this.#peers.stop();
    await this.#logWriter.stop();
    await this.#snapshots.stop();
    await this.state.stop(options);
  }

  #executeEffects(effects: Effects): void {
    const { messages } = effects;
    // A client waits for this member's write and for that of one peer, so those begin before the
    // messages to other peers are sent.
    const first = this.#firstReceiver(messages);
    const later = first === undefined ? messages : this.#sendTo(first, messages);
    if (effects.persist?.install !== undefined) this.state.hold();
    if (effects.persist !== undefined) this.#logWriter.write(effects.persist);
    if (effects.persist !== undefined) this.leases.ttlClock.appended(effects.persist);
    for (let rest = later; rest[0] !== undefined;) rest = this.#sendTo(rest[0].to, rest);
    for (const transition of effects.transitions) this.#changed(transition);
    for (const outcome of effects.outcomes) this.core.settle(outcome);
    for (const fetch of effects.fetches) this.#logReader.fetch(fetch);
    this.#snapshots.executeEffects(effects);
    this.#phases.committed(effects.applyTo, this.state.applied);
    this.#timeCommits(effects);
    this.state.applyTo(effects.applyTo);
  }

  /** Snapshot transfers are paced by the latency of reads and commits (decision 11). */
  readonly #readConfirmed = (ms: Millis, now: Millis): void => {
    if (this.core.isLeader) this.#deps.budgets.snapshotRate.measured("read", ms, now);
  };

  #timeCommits({ applyTo, persist }: Effects): void {
    const { clock, budgets } = this.#deps;
    const timed = this.#uncommitted;
    if (!this.core.isLeader) {
      timed.length = 0;
      return;
    }
    while (timed[0] !== undefined && timed[0].index <= applyTo) {
      const now = clock.now();
      budgets.snapshotRate.measured("commit", now - timed[0].at, now);
      timed.shift();
    }
    const appended = persist?.entries.at(-1);
    if (appended !== undefined && timed.length < TIMED_APPENDS_MAX)
      timed.push({ index: appended.index, at: clock.now() });
  }

  /** Prefers the peer that has forwarded the latest batch, because its client waits. */
  #firstReceiver(messages: readonly Message[]): MemberId | undefined {
    for (const { to } of messages) if (to === this.#lastForwarder) return to;
    return messages[0]?.to;
  }

  /** Sends the messages for one peer together, in order. Returns the other messages. */
  #sendTo(peer: MemberId, messages: readonly Message[]): readonly Message[] {
    const batch: PeerMessage[] = [];
    const others: Message[] = [];
    for (const message of messages) {
      if (message.to === peer) batch.push({ kind: "raft", message });
      else others.push(message);
    }
    this.#network.send(peer, batch);
    return others;
  }

  #received(message: PeerMessage): void {
    switch (message.kind) {
      case "raft":
        if (this.#isServableRead(message.message)) this.countRequest();
        return this.core.enqueue({ kind: "message", message: message.message });
      case "forward":
        return this.#forwarded(message.from, message.batch);
      case "forward-rejected":
        return this.proposer.forwardRejected(message, message.reason);
      case "disk-space":
        return this.diskSpace.reported(message.from, message.hasSpace);
      case "keyspace":
        // It belongs to another replica of this node.
        return;
      case "request":
      case "response":
      case "notification":
        // `PeerRequests` handles them, also while the replica has no member.
        return;
    }
  }

  /** A member that waits for its snapshot cannot serve its reads, so they must not delay it. */
  #isServableRead({ kind, from }: Message): boolean {
    return kind === "read-index-request" && !this.#snapshots.isSendingTo(from);
  }

  #forwarded(from: MemberId, batch: Uint8Array): void {
    this.#lastForwarder = from;
    const header = decodeBatchHeader(batch);
    if (header !== undefined) this.proposer.forwarded(from, header, batch);
    else
      this.#deps.logger.warn({ member: from }, "dropped a malformed batch that a peer forwarded");
  }

  #changed(transition: Transition): void {
    if (transition.kind === "membership") this.#membershipChanged(transition.membership);
    if (transition.kind === "role") {
      this.#setLeader(transition.leader);
      if (transition.role !== "leader") this.#snapshots.leadershipLost();
    }
    this.#deps.changed(transition);
  }

  #membershipChanged(membership: Membership): void {
    const indexed = { index: this.core.status().membershipIndex, membership };
    this.ownMembership.changed(indexed);
    this.#peers.changed(indexed);
    this.admin.clusterVersion.check();
    this.#appender.resume();
    this.#limits.check();
  }

  #logObserver(): Pick<DiskObserver, "logWritten"> {
    return {
      logWritten: (seconds, bytes) => {
        this.#deps.observe.logWritten(seconds, bytes);
        this.#phases.logWritten(seconds * 1000);
      },
    };
  }

  #setLeader(leader: MemberId | undefined): void {
    const before = this.core.leader;
    this.core.leader = leader;
    if (leader === before) return;
    this.admin.healing.leaderChanged(leader);
    this.diskSpace.leaderChanged();
    this.leases.leaderChanged();
    this.#appender.resume();
    if (leader === this.id) this.#reports.elected();
    if (leader === undefined) return;
    this.admin.clusterVersion.check();
    this.proposer.sendAgain();
    this.session.leaderKnown();
    this.readIndex.leaderKnown();
  }

  /** The state is applied up to `index`, and no entry is being applied. */
  #advanced(index: LogIndex): void {
    const { applied, revision, rollingHash: hash, queues } = this.state.machine;
    if (revision !== this.#settled?.revision || queues.checksum !== this.#queueSum)
      this.countRequest();
    this.#queueSum = queues.checksum;
    this.#settled = { index, term: applied.term, revision, hash };
    this.core.applied(index);
    this.state.advanced();
    this.stateAge.appliedTo(index);
    this.readIndex.appliedTo(index);
    this.#peers.appliedTo(index);
    this.#limits.advanced(applied.term);
    this.leases.advanced();
    this.#appender.resume();
    if (!this.ownMembership.isRemovedAt(index)) return;
    this.admin.removed();
    this.#deps.removed();
  }

  /** The log now continues from the snapshot. */
  #snapshotInstalled(meta: SnapshotMeta): void {
    this.state.replace(this.#snapshots.directoryOf(meta), meta);
    this.#snapshots.installed(meta);
  }

  /**
   * The snapshot may already contain batches that this member proposed. This member sends them
   * again to get their results.
   */
  #stateReplaced(): void {
    this.#deps.published({ ...this.state.machine.point, events: undefined, isAuthChanged: true });
    this.#advanced(this.state.applied);
    this.proposer.sendAgain();
  }

  #reported(report: MemberReport | undefined): void {
    this.#limits.check();
    if (report !== undefined) this.leases.received(report);
    this.#appender.resume();
  }
}

function contextOf(deps: MemberDeps): MemberContext {
  const { id: self, clock, wallClock, eventLoop, random, logger, options, fail } = deps;
  const { electionTimeoutMs } = options.raft;
  return { self, clock, wallClock, eventLoop, random, logger, options, electionTimeoutMs, fail };
}
