import {
  corruptionIn,
  FIRST_GROUP,
  type LogIndex,
  type MemberId,
  type Millis,
  messageOf,
  type Revision,
  type Steps,
} from "@holdfast/base";
import type { Operation, OperationResult } from "@holdfast/protocol/commands";
import type { Entry, Transition } from "@holdfast/raft";
import type { Auth, PublishedRevisions, StateMachine } from "@holdfast/state-machine";
import { type Engine, StateCorruptError, type WalRecovered } from "@holdfast/storage";
import type { PeerEvents, PeerIdentity, PeerNetwork } from "@holdfast/transport/interface";
import { separateValues } from "./apply/value-separation.ts";
import { Bootstrap, type JoinedCluster } from "./bootstrap.ts";
import { StateSize } from "./disk-space/state-size.ts";
import { DeferredRebuild } from "./healing/deferred-rebuild.ts";
import type { HealingView } from "./healing/review-healing.ts";
import { Lifecycle, type ReplicaEnd } from "./lifecycle.ts";
import { type LimitUsage, usageOf } from "./limits/limit-usage.ts";
import { Maintenance } from "./maintenance/maintenance.ts";
import { Member } from "./member.ts";
import { AddressAnnouncement } from "./membership/address-announcement.ts";
import type { MembershipRequest } from "./membership/leader-request.ts";
import { MembershipMonitor } from "./membership/membership-monitor.ts";
import { findMemberId, loggedMemberships, REMOVED_REASON } from "./membership/removal.ts";
import { NodeBudgets } from "./node-budgets.ts";
import type { SnapshotProgress } from "./observers.ts";
import { NodeLocalities } from "./peers/node-localities.ts";
import { peerEventsOf } from "./peers/peer-events.ts";
import { PeerPresence } from "./peers/peer-presence.ts";
import { PeerRequests } from "./peers/peer-requests.ts";
import {
  type ArchivePoint,
  NO_LEASES,
  type ReadCall,
  type ReadPoint,
  type ReplicaApi,
  type ReplicaCall,
  type ReplicaLeases,
  type ReplicaStatus,
  type Responder,
  type SessionBatch,
} from "./replica-api.ts";
import {
  BuildTooOldError,
  NoLeaderError,
  ReplicaStoppedError,
  WrongClusterError,
} from "./replica-errors.ts";
import type { AdjustableOptions, ReplicaDeps } from "./replica-options.ts";
import { replicaIdentity, replicaStatus } from "./replica-status.ts";
import { serveRead } from "./serve-read.ts";
import type { ClientSnapshot } from "./snapshot/client-snapshots.ts";
import { TransitionLog } from "./transition-log.ts";

interface Task {
  start(): void;
  stop(): void;
}

/**
 * One replica of one group.
 *
 * An uninitialized replica waits until {@link Bootstrap} has found or created its cluster. Then it
 * is a {@link Member}, until it stops. A failure of its log or its state, or a violated invariant,
 * stops it permanently (decision 27).
 */
export class Replica implements ReplicaApi {
  /**
   * Returns why a node must stay in the cluster, if it must. The leader asks in the step in which
   * it proposes the removal, so concurrent removals cannot count on each other's nodes.
   */
  rejectionToRemove: ((node: string) => string | undefined) | undefined;
  /** Requests and notifications between this node and other members. */
  readonly requests: PeerRequests;
  readonly budgets: NodeBudgets;
  readonly #deps: ReplicaDeps;
  readonly #presence: PeerPresence;
  readonly #transitionLog: TransitionLog;
  readonly #changeListeners: ((status: ReplicaStatus) => void)[] = [];
  readonly #failureListeners: ((failure: unknown) => void)[] = [];
  readonly #revisionListeners: ((revisions: PublishedRevisions) => void)[] = [];
  #network: PeerNetwork | undefined;
  #bootstrap: Bootstrap | undefined;
  #member: Member | undefined;
  /** Tasks that start and stop with the member. */
  #tasks: readonly Task[] = [];
  #maintenance: Maintenance | undefined;
  #membershipWatch: MembershipMonitor | undefined;
  #stateSize: StateSize | undefined;
  readonly #life = new Lifecycle();
  /** Called when this replica has become a member, or has stopped. */
  #startWaiters: (() => void)[] = [];
  #opening: Promise<void> = Promise.resolve();
  #closing: Promise<void> | undefined;
  /** Set while the member only votes, because its state is corrupted. */
  #corruptReason: string | undefined;

  /** @param budgets Those of its node. */
  constructor(deps: ReplicaDeps, budgets: NodeBudgets = new NodeBudgets(deps.clock, deps.options)) {
    this.budgets = budgets;
    this.#deps = deps;
    this.#transitionLog = new TransitionLog(deps.clock, deps.logger);
    this.#presence = new PeerPresence(deps.clock);
    this.requests = new PeerRequests(
      {
        bootId: deps.bootId,
        // The identity has the id already while the state is being opened.
        memberId: () => this.#member?.id ?? this.identity().memberId,
        send: (to, message) => this.#network?.send(to, [message]),
      },
      deps.clock,
      deps.logger,
    );
    this.places = new NodeLocalities([...deps.nodes, deps.self]);
    this.events = peerEventsOf({
      ...{ ...deps, replica: this, presence: this.#presence },
      member: () => this.#member,
      serving: () => this.#serving(),
    });
    deps.diskSpace.onChange(() => this.#notifyChange());
  }

  readonly places: NodeLocalities;

  /** Callbacks for the network. */
  readonly events: PeerEvents;

  /**
   * Changes options while the replica runs. All its parts share one object with the options, and
   * read them when they need them.
   */
  adjust(changes: AdjustableOptions): void {
    Object.assign(this.#deps.options, changes);
    if (!this.#life.hasEnded) this.#maintenance?.compaction.changeRule(changes.compaction);
  }

  identity(): PeerIdentity {
    return replicaIdentity(this.#deps, this.#member);
  }

  /** Calls `listener` whenever the status changes. */
  onChange(listener: (status: ReplicaStatus) => void): void {
    this.#changeListeners.push(listener);
  }

  onRevisions(listener: (revisions: PublishedRevisions) => void): void {
    this.#revisionListeners.push(listener);
  }

  /** Calls `listener` once if a failure stops the replica. */
  onFailure(listener: (failure: unknown) => void): void {
    this.#failureListeners.push(listener);
  }

  /**
   * Resolves when the state is open and a member of the same cluster has responded, if one does; at
   * once if the replica is uninitialized. The network must be listening.
   */
  async start(network: PeerNetwork): Promise<void> {
    this.#network = network;
    const { recovered } = this.#deps;
    if (recovered?.head.clusterId !== undefined) {
      this.#opening = this.#open(recovered);
      await this.#opening;
      await this.#membershipWatch?.settled;
    } else this.#joinCluster(network).catch((failure: unknown) => this.#fail(failure));
  }

  /** See {@link import("./membership/membership-admin.ts").MembershipAdmin.transferBeforeStop}. */
  async transferBeforeStop(withinMs: Millis): Promise<void> {
    await this.#serving()?.admin.transferBeforeStop(withinMs);
  }

  /** Resolves when everything is closed. May be called repeatedly. Clients get the first reason. */
  stop(reason = "the node is shutting down"): Promise<void> {
    this.#end("stopped", reason);
    return this.#closing ?? Promise.resolve();
  }

  propose(operation: Operation, call: ReplicaCall): Promise<OperationResult> {
    return this.#serving()?.session.propose(operation, call) ?? this.#notServing();
  }

  submit(batch: SessionBatch, call: ReplicaCall): Promise<readonly OperationResult[]> {
    return this.#serving()?.proposer.submit(batch, call) ?? this.#notServing();
  }

  read<Result>(compute: (point: ReadPoint) => Steps<Result>, call: ReadCall): Promise<Result> {
    const member = this.#serving();
    return member === undefined ? this.#notServing() : serveRead(member, compute, call);
  }

  async untilStarted({ deadline }: ReplicaCall): Promise<void> {
    const isInitialized = this.#deps.recovered?.head.clusterId !== undefined;
    if (isInitialized && this.#member === undefined && !this.#life.hasEnded) {
      const { clock } = this.#deps;
      await new Promise<void>((resolve) => {
        const cancel = clock.timer(Math.max(0, deadline - clock.now()), () => resolve());
        this.#startWaiters.push(() => {
          cancel();
          resolve();
        });
      });
    }
    if (this.#serving() === undefined) await this.#notServing();
  }

  barrier(call: ReplicaCall): Promise<void> {
    return this.#serving()?.readIndex.wait(call) ?? this.#notServing();
  }

  changeMembership(request: MembershipRequest, call: ReplicaCall): Promise<MemberId> {
    const { admin } = this.#serving() ?? {};
    return admin?.request({ kind: "change-membership", request }, call) ?? this.#notServing();
  }

  explainHealing(): readonly string[] {
    const decisions = this.#serving()?.admin.healing.explain();
    if (decisions === undefined) throw new NoLeaderError("this node is not the leader");
    return decisions;
  }

  /** Causes a WAL write that changes nothing, so that an idle node can measure its disk. */
  probeDisk(): void {
    this.#serving()?.probeDisk();
  }

  /** What the leader has observed of the members; `undefined` on all others. */
  healingView(): HealingView | undefined {
    return this.#serving()?.admin.healing.view();
  }

  /**
   * See {@link import("./membership/membership-changes.ts").MembershipChanges.replaceCatalogue}.
   */
  replaceCatalogue(basedOn: LogIndex, catalogue: string): Promise<boolean> {
    const { admin } = this.#serving() ?? {};
    return admin?.changes.replaceCatalogue(basedOn, catalogue) ?? this.#notServing();
  }

  transferLeadership(to: MemberId | undefined, call: ReplicaCall): Promise<MemberId> {
    const { admin } = this.#serving() ?? {};
    return admin?.request({ kind: "transfer-leadership", to }, call) ?? this.#notServing();
  }

  readonly leases: ReplicaLeases = {
    find: (id) => this.#serving()?.state.machine.leases.find(id),
    all: () => this.#serving()?.leases.all() ?? [],
    renew: (id, call) => this.#serving()?.leases.renewals.renew(id, call) ?? this.#notServing(),
    remainingMs: (id, call) =>
      this.#serving()?.leases.timeToLive.remainingMs(id, call) ?? this.#notServing(),
    expire: (id, timeoutMs) => this.#serving()?.leases.expire(id, timeoutMs) ?? this.#notServing(),
    putTime: () => this.#serving()?.leases.putDates.putTime(),
    overdueMs: () => this.#serving()?.leases.overdue.reportedMs ?? 0,
    ttlOffsetMs: () => this.#serving()?.leases.ttlClock.offsetMs() ?? 0,
    counts: () => this.#serving()?.leases.counts() ?? NO_LEASES,
    topOwner: () => this.#serving()?.state.machine.leases.topOwner?.user,
  };

  /**
   * Removes the keys and the history whose time is over (decision 76).
   *
   * @param skippedMs how far a test has just advanced the time
   */
  async removeExpired(skippedMs = 0): Promise<void> {
    await this.#serving()?.leases.untilExpired();
    await this.#maintenance?.compaction.compactIfDue(skippedMs);
  }

  get auth(): Auth | undefined {
    return this.#member?.state.machine.auth;
  }

  get queues(): StateMachine["queues"] | undefined {
    return this.#serving()?.state.machine.queues;
  }

  untilCollected(revision: Revision, { deadline }: ReplicaCall): Promise<void> {
    return this.#serving()?.state.untilCollected(revision, deadline) ?? this.#notServing();
  }

  async defragment(call: ReplicaCall): Promise<void> {
    await this.untilCollected(this.status().compactRevision, call);
    await this.#maintenance?.quota.reclaimer.reclaimAll();
  }

  /** The snapshots that this replica is sending or receiving. */
  snapshotProgress(): readonly SnapshotProgress[] {
    return this.#member?.snapshotProgress() ?? [];
  }

  usage(): LimitUsage {
    return usageOf(this.#deps, this.#stateSize, this.#serving()?.state.machine);
  }

  get clusterClock(): ReplicaApi["clusterClock"] {
    return this.#serving()?.clusterClock;
  }

  openClientSnapshot(call: ReplicaCall): Promise<ClientSnapshot> {
    return this.#serving()?.openClientSnapshot(call) ?? this.#notServing();
  }

  /** For an archive of the log; see {@link Member.archivePoint}. */
  archivePoint(): ArchivePoint | undefined {
    return this.#serving()?.archivePoint();
  }

  /**
   * Returns applied entries from `from` on, at least one and none after `to`.
   *
   * @throws {import("@holdfast/storage").LogCompactedError} if the log no longer has them.
   */
  async entries(from: LogIndex, to: LogIndex): Promise<readonly Entry[]> {
    return (await this.#serving()?.entries(from, to)) ?? this.#notServing();
  }

  rollingHashAt(index: LogIndex): number | undefined {
    return this.#member?.state.machine.rollingHashAt(index);
  }

  status(): ReplicaStatus {
    const member = this.#member;
    const raft = member?.core.status();
    const isMember = raft !== undefined && raft.membership.profiles.length > 0;
    const { electionTimeoutMs } = this.#deps.options.raft;
    return replicaStatus(this.#deps, member, {
      life: this.#life,
      stateBytes: this.#stateSize?.bytes ?? 0,
      liveBytes: this.#stateSize?.liveBytes(member?.state.machine.grownBytes ?? 0) ?? 0,
      notServingReason: this.#notServingCause(isMember ? raft.leader : undefined),
      peerProblems: raft === undefined ? [] : this.#presence.problemsOf(raft.membership),
      isForeign: this.#foreignReason !== undefined,
      isVotingOnly: this.isVotingOnly,
      lacksQuorum:
        raft !== undefined &&
        raft.leader === undefined &&
        !this.#presence.reachesQuorum(raft.id, raft.membership, electionTimeoutMs),
    });
  }

  responder(): Responder {
    const member = this.#member;
    if (member === undefined) return this.status();
    const { clusterId } = this.#deps.log.head(FIRST_GROUP);
    return { clusterId, memberId: member.id, term: member.core.term };
  }

  isConnected(member: MemberId): boolean {
    return member === this.#member?.id || this.#presence.isConnected(member);
  }

  isReadReplica(member: MemberId): boolean {
    return member === this.#member?.id
      ? this.#deps.self.isReadReplica === true
      : this.#presence.isReadReplica(member);
  }

  /** Whether the replica runs, and has the data from before it became a member. */
  get isServing(): boolean {
    return this.#serving()?.hasJoined === true;
  }

  /** Whether the state is corrupted, and the member stays only because the quorum needs it. */
  get isVotingOnly(): boolean {
    return this.#corruptReason !== undefined && !this.#life.hasEnded;
  }

  /** Whether an operation that this replica has accepted has no result yet. */
  get hasPendingWrites(): boolean {
    const member = this.#member;
    return member !== undefined && member.session.openBytes + member.proposer.pendingBytes > 0;
  }

  #notServingCause(leader: MemberId | undefined): string | undefined {
    if (this.#life.hasEnded || this.#member === undefined) return this.#life.reason;
    if (this.#foreignReason !== undefined) return this.#foreignReason;
    if (this.#corruptReason !== undefined) return this.#corruptReason;
    if (leader !== undefined) return undefined;
    return this.#presence.explainNoLeader(this.#member.id, this.#member.core.status().membership);
  }

  async #joinCluster(network: PeerNetwork): Promise<void> {
    const { self, options, rebuildReason } = this.#deps;
    this.#bootstrap = new Bootstrap({
      ...this.#deps,
      self: { ...self, readsLevel: options.levels.newest },
      network,
      isRebuilt: rebuildReason !== undefined,
      waiting: (reason) => {
        this.#life.waitForCluster(reason);
        this.#notifyChange();
      },
    });
    const joined = await this.#bootstrap.run();
    if (joined === undefined || this.#life.hasEnded) return;
    this.#opening = this.#initialize(joined);
    await this.#opening;
  }

  /** Writes the first frame of the log, then opens the member. */
  async #initialize({ clusterId, membership }: JoinedCluster): Promise<void> {
    const { log, membershipCodec } = this.#deps;
    const encoded = membershipCodec.encode(membership);
    await log.append([{ group: FIRST_GROUP, initialize: { clusterId, membership: encoded } }]);
    if (this.#life.hasEnded) return;
    const head = log.head(FIRST_GROUP);
    await this.#open({ head, lastIndex: 0, termRuns: [], memberships: [], torn: undefined });
  }

  async #open(recovered: WalRecovered): Promise<void> {
    const { self, logger, options, membershipCodec, directories } = this.#deps;
    const { clusterId } = recovered.head;
    const network = this.#network;
    if (clusterId === undefined || network === undefined) return;
    const memberships = loggedMemberships(recovered, membershipCodec);
    const written = memberships.at(-1)?.clusterVersion ?? 0;
    const { newest } = options.levels;
    if (written > newest) throw new BuildTooOldError(newest, written);
    const id = findMemberId(self.storeId, memberships);
    if (id === undefined) return this.#removed();
    const removed = await directories.keepOnly(recovered.head.stateDirectory);
    if (removed.length > 0) logger.info({ removed }, "removed orphaned state directories");
    const member = await Member.open({
      ...this.#deps,
      id,
      recovered,
      network,
      requests: this.requests,
      presence: this.#presence,
      budgets: this.budgets,
      places: this.places,
      clusterId,
      openEngine: (directory) => this.#openEngine(directory),
      stateBytes: () => this.#stateSize?.bytes ?? 0,
      flushed: () => {
        this.#stateSize?.changed();
        this.#maintenance?.quota.flushed();
      },
      changed: (transition) => this.#changed(transition),
      published: (revisions) => this.#published(revisions),
      removed: () => this.#removed(),
      fail: (failure) => this.#fail(failure),
    });
    if (this.#life.hasEnded) return member.stop({ flush: false });
    this.#member = member;
    this.#life.run();
    member.admin.changes.rejectionToRemove = (node) => this.rejectionToRemove?.(node);
    this.#transitionLog.startsWith(member.core.status().membership);
    this.#published({ ...member.state.machine.point, events: undefined, isAuthChanged: true });
    this.#tasks = this.#createTasks(member, { clusterId, network });
    member.start();
    // The member may have found out that it was removed.
    if (!this.#life.hasEnded) for (const task of this.#tasks) task.start();
    this.#notifyStarted();
    this.#notifyChange();
  }

  #createTasks(
    member: Member,
    cluster: Pick<JoinedCluster, "clusterId"> & { readonly network: PeerNetwork },
  ): readonly Task[] {
    const { self, options } = this.#deps;
    const { id, core, admin, readIndex, ownMembership } = member;
    const { electionTimeoutMs } = options.raft;
    this.#membershipWatch = new MembershipMonitor({
      ...this.#deps,
      ...cluster,
      self: id,
      core,
      own: ownMembership,
      everyMs: electionTimeoutMs,
      removed: () => this.#removed(),
      changed: () => this.#notifyChange(),
    });
    this.#maintenance = new Maintenance(member, this.budgets, () => this.#stateSize, this.#deps);
    return [
      this.#maintenance,
      this.#membershipWatch,
      new AddressAnnouncement({
        ...this.#deps,
        self: { ...self, id },
        core,
        admin,
        readIndex,
        pauseMs: electionTimeoutMs,
      }),
    ];
  }

  async #openEngine(directory: string): Promise<Engine> {
    const { clock, options } = this.#deps;
    const engine = await this.#deps.openEngine(directory);
    separateValues(engine);
    this.#stateSize?.stop();
    if (this.#life.hasEnded) return engine;
    this.#stateSize = new StateSize(engine, clock, options);
    await this.#stateSize.start();
    return engine;
  }

  #notifyStarted(): void {
    for (const resume of this.#startWaiters.splice(0)) resume();
  }

  #published(revisions: PublishedRevisions): void {
    for (const listener of this.#revisionListeners) listener(revisions);
  }

  #changed(transition: Transition): void {
    this.#transitionLog.log(transition);
    if (transition.kind === "role") this.#membershipWatch?.roleChanged();
    if (transition.kind !== "malformed") this.#notifyChange();
  }

  #notifyChange(): void {
    const status = this.status();
    for (const listener of this.#changeListeners) listener(status);
  }

  #fail(failure: unknown): void {
    if (this.#life.hasEnded) return;
    const isOnlyState = corruptionIn(failure) instanceof StateCorruptError;
    if (!isOnlyState || !this.#deferRebuild(failure)) this.#stopByFailure(failure);
  }

  /** Returns whether the member keeps voting. */
  #deferRebuild(failure: unknown): boolean {
    const member = this.#member;
    if (member === undefined || this.#corruptReason !== undefined) return member !== undefined;
    const { logger } = this.#deps;
    const fields = { code: "voting-only", event: "failure", failure: messageOf(failure) };
    const rebuild = new DeferredRebuild(member, this.requests, {
      stays: () =>
        logger.error(fields, "the state is corrupted; voting until the quorum can spare it"),
      rebuild: () => this.#stopByFailure(failure),
    });
    if (!rebuild.mayBeNeeded) return false;
    this.#corruptReason = `it only votes until it can be rebuilt: ${messageOf(failure)}`;
    for (const task of this.#tasks) task.stop();
    this.#tasks = [rebuild];
    member.abandonState(new ReplicaStoppedError(this.#corruptReason, "unknown"));
    rebuild.start();
    this.#notifyChange();
    return true;
  }

  #stopByFailure(failure: unknown): void {
    if (this.#life.hasEnded) return;
    const fields = { code: "replica-stopped", event: "failure", failure: messageOf(failure) };
    this.#deps.logger.error(fields, "replica stopped");
    this.#end("failed", `stopped by a failure: ${messageOf(failure)}`);
    for (const listener of this.#failureListeners) listener(failure);
    this.#notifyChange();
  }

  #removed(): void {
    const { logger, self, isMovable } = this.#deps;
    if (!isMovable)
      logger.warn({ code: "node-removed", event: "member", name: self.name }, REMOVED_REASON);
    if (isMovable) this.#end("moved", "the replica has moved to another node");
    else this.#end("removed", REMOVED_REASON);
    this.#notifyChange();
  }

  #end(state: ReplicaEnd, reason: string): void {
    if (this.#life.hasEnded) return;
    this.#life.end(state, reason);
    this.#notifyStarted();
    this.#bootstrap?.stop();
    this.#stateSize?.stop();
    for (const task of this.#tasks) task.stop();
    this.requests.stop();
    this.#member?.failAll(new ReplicaStoppedError(reason, "unknown"));
    this.#closing = this.#close({ flush: state !== "failed" });
    // The caller of `stop` gets the failure. If nobody calls `stop`, it was logged where it
    // occurred.
    this.#closing.catch(() => undefined);
  }

  /** If a member is still being opened, `#open` closes it. */
  async #close(options: { readonly flush: boolean }): Promise<void> {
    await this.#opening.catch(() => undefined);
    await Promise.all([this.#member?.stop(options), this.#maintenance?.compaction.stop()]);
  }

  get #foreignReason(): string | undefined {
    return this.#membershipWatch?.foreignReason;
  }

  #serving(): Member | undefined {
    const isOutOfService =
      this.#life.hasEnded || this.#foreignReason !== undefined || this.#corruptReason !== undefined;
    return isOutOfService ? undefined : this.#member;
  }

  #notServing(): Promise<never> {
    const reason = this.#notServingCause(undefined) ?? "it is starting";
    if (this.#life.hasEnded || this.#corruptReason !== undefined)
      return Promise.reject(new ReplicaStoppedError(reason, "not-applied"));
    if (this.#foreignReason !== undefined) return Promise.reject(new WrongClusterError(reason));
    return Promise.reject(new NoLeaderError(`this node is not serving yet: ${reason}`));
  }
}
