import {
  type BootId,
  type ClusterId,
  FIRST_GROUP,
  type MemberId,
  type Steps,
  type StoreId,
} from "@holdfast/base";
import { SystemClock, SystemEventLoop } from "@holdfast/base/node";
import { encodeBatch, type Operation, type OperationResult } from "@holdfast/protocol/commands";
import {
  type ClientSnapshot,
  NoLeaderError,
  permittedSteps,
  type ReadCall,
  type ReadPoint,
  type ReplicaApi,
  type ReplicaCall,
  type ReplicaLeases,
  type ReplicaStatus,
  RequestTimedOutError,
  type SessionBatch,
} from "@holdfast/replica";
import {
  type Auth,
  type PublishedRevisions,
  type RowLayout,
  StateMachine,
} from "@holdfast/state-machine";
import { SnapshotReader } from "@holdfast/storage";
import { MemoryRows } from "./memory-rows.ts";

export const MEMBER = 1_111_222_233_334 as MemberId;
const CLUSTER = 9_007_199_254_740_991 as ClusterId;
const NODE_SESSION = new Uint8Array(16).fill(0xee);
const STORE = "2".repeat(32) as StoreId;
const CLIENT_ADDRESS = "127.0.0.1:2379";

/**
 * A single-node cluster in memory, with a real state machine that applies operations at once, in
 * the order in which they arrive.
 *
 * Without its leader it behaves like a follower that has lost it: writes and linearizable reads
 * wait until there is a leader again or their deadline passes.
 */
export class SingleReplica implements ReplicaApi {
  /** The reported state of its disk. */
  quotaBytes = 2 * 1024 ** 3;
  diskFullReason: string | undefined;
  electionTimeoutMs = 1000;
  clusterVersion = 1;
  readonly #rows = new MemoryRows();
  readonly #followers: ((revisions: PublishedRevisions) => void)[] = [];
  readonly #machine: StateMachine = new StateMachine({
    group: FIRST_GROUP,
    writer: this.#rows,
    published: (revisions) => {
      for (const follower of this.#followers) follower(revisions);
    },
  });
  readonly #clock = new SystemClock();
  #index = 0;
  #sequence = 1;
  #leads = true;
  #waiting: (() => void)[] = [];
  /** Its client address. */
  clientAddress = CLIENT_ADDRESS;
  isStopped = false;
  hasJoined = true;
  /** Whether it reports a lost quorum while it has no leader. */
  lacksQuorum = false;
  /** The numbers of entries, reads, status calls and closed backups. */
  readonly counts: { entries: number; reads: number; statuses: number; backupsClosed: number } = {
    entries: 0,
    reads: 0,
    statuses: 0,
    backupsClosed: 0,
  };

  constructor() {
    this.#rows.run(this.#machine.open());
    this.#apply(
      encodeBatch({
        session: NODE_SESSION,
        firstSequence: 0,
        ackedBelow: 0,
        operations: [{ kind: "session-open" }],
      }),
    );
  }

  get layout(): RowLayout {
    return this.#machine.layout;
  }

  get auth(): Auth {
    return this.#machine.auth;
  }

  get sessions(): number {
    return this.#machine.sessionCount;
  }

  loseLeader(): void {
    this.#leads = false;
  }

  regainLeader(): void {
    this.#leads = true;
    for (const proceed of this.#waiting.splice(0)) proceed();
  }

  async propose(operation: Operation, call: ReplicaCall): Promise<OperationResult> {
    await this.#untilLeader(call);
    const firstSequence = this.#sequence++;
    const batch = { session: NODE_SESSION, firstSequence, ackedBelow: firstSequence };
    const [result] = this.#apply(
      encodeBatch({ ...batch, operations: [{ ...operation, user: call.user }] }),
    );
    return result as OperationResult;
  }

  async submit(batch: SessionBatch, call: ReplicaCall): Promise<readonly OperationResult[]> {
    await this.#untilLeader(call);
    return this.#apply(batch.bytes);
  }

  async read<Result>(
    compute: (point: ReadPoint) => Steps<Result>,
    call: ReadCall,
  ): Promise<Result> {
    if (call.linearizable) await this.#untilLeader(call);
    this.counts.reads += 1;
    return this.#rows.run(permittedSteps(this.auth, call, () => compute(this.#machine.point)));
  }

  untilStarted(): Promise<void> {
    return Promise.resolve();
  }

  barrier(call: ReplicaCall): Promise<void> {
    return this.#untilLeader(call);
  }

  explainHealing(): readonly string[] {
    return ["the only voter is connected"];
  }

  /** Fails, because there are no other members. */
  changeMembership(): Promise<MemberId> {
    return Promise.reject(new NoLeaderError("a cluster in memory cannot have other members"));
  }

  transferLeadership(): Promise<MemberId> {
    return Promise.reject(new NoLeaderError("a single-node cluster has no other voter"));
  }

  /** Runs the garbage collection at once. */
  readonly clusterClock = undefined;

  snapshotProgress(): ReturnType<ReplicaApi["snapshotProgress"]> {
    return [];
  }

  usage(): ReturnType<ReplicaApi["usage"]> {
    return {};
  }

  defragment(): Promise<void> {
    return this.untilCollected();
  }

  async untilCollected(): Promise<void> {
    while (true) {
      const part = this.#rows.run(this.#machine.planCollection());
      if (part === undefined) return;
      this.#machine.writeCollection(part);
    }
  }

  /** Leases never expire in this replica. */
  readonly leases: ReplicaLeases = {
    find: (id) => this.#machine.leases.find(id),
    expire: () => Promise.reject(new Error("only an embedded member ends leases this way")),
    putTime: () => undefined,
    overdueMs: () => 0,
    ttlOffsetMs: () => 0,
    all: () => Array.from(this.#machine.leases.all(), ({ id }) => id),
    renew: async (id, call) => {
      const result = await this.propose({ kind: "lease-renew", ids: [id] }, call);
      return result.kind === "lease-renew" ? (result.ttls[0] ?? 0) : 0;
    },
    topOwner: () => undefined,
    remainingMs: async (id, call) => {
      await this.#untilLeader(call);
      const lease = this.#machine.leases.find(id);
      return lease === undefined ? undefined : lease.remainingSeconds * 1000 - 1;
    },
    counts: () => ({
      ...this.#machine.leases.counts,
      leases: this.#machine.leases.count,
      expired: 0,
    }),
  };

  async openClientSnapshot(): Promise<ClientSnapshot> {
    const snapshot = await this.#rows.frozen();
    const reader = new SnapshotReader({ snapshot, eventLoop: new SystemEventLoop() });
    return {
      appliedIndex: this.#index,
      appliedTerm: 2,
      revision: this.#machine.revision,
      compactRevision: this.#machine.compactRevision,
      rollingHash: this.#machine.rollingHash,
      approximateBytes: 4096,
      next: () => reader.next(),
      close: async () => {
        this.counts.backupsClosed += 1;
        await reader.close();
      },
    };
  }

  rollingHashAt(index: number): number | undefined {
    return this.#machine.rollingHashAt(index);
  }

  onRevisions(follower: (revisions: PublishedRevisions) => void): void {
    this.#followers.push(follower);
  }

  isConnected(member: MemberId): boolean {
    return member === MEMBER;
  }

  isReadReplica(): boolean {
    return false;
  }

  responder(): ReturnType<ReplicaApi["responder"]> {
    return { clusterId: CLUSTER, memberId: MEMBER, term: 2 };
  }

  status(): ReplicaStatus {
    this.counts.statuses += 1;
    return {
      role: this.isStopped ? "stopped" : this.#leads ? "leader" : "follower",
      name: "n1",
      storeId: STORE,
      bootId: "1".repeat(32) as BootId,
      clusterId: CLUSTER,
      memberId: MEMBER,
      leader: this.#leads ? MEMBER : undefined,
      term: 2,
      membership: {
        voters: [MEMBER],
        outgoing: [],
        learners: [],
        learnersNext: [],
        autoLeave: false,
        clusterVersion: this.clusterVersion,
        promotions: [],
        profiles: [
          {
            id: MEMBER,
            name: "n1",
            storeId: STORE,
            peerAddress: "127.0.0.1:2380",
            clientAddress: this.clientAddress,
          },
        ],
      },
      lastIndex: this.#index,
      committed: this.#index,
      applied: this.#index,
      revision: this.#machine.revision,
      compactRevision: this.#machine.compactRevision,
      sessions: this.sessions,
      stateBytes: 4096,
      liveBytes: 4096,
      quotaBytes: this.quotaBytes,
      state: "running",
      notServingReason: undefined,
      peerProblems: [],
      lacksQuorum: this.lacksQuorum && !this.#leads,
      rebuildReason: undefined,
      diskFullReason: this.diskFullReason,
      stateAgeMs: 0,
      stateSuspendedMs: 0,
      walPendingMs: 0,
      membershipIndex: 0,
      hasJoined: this.hasJoined,
      alarms: this.#machine.alarms.all(),
      electionTimeoutMs: this.electionTimeoutMs,
    };
  }

  #apply(payload: Uint8Array): readonly OperationResult[] {
    this.counts.entries += 1;
    this.#index += 1;
    return this.#rows.run(this.#machine.apply({ index: this.#index, term: 2, payload }));
  }

  #untilLeader(call: ReplicaCall): Promise<void> {
    if (this.#leads) return Promise.resolve();
    if (call.requireLeader === true) {
      return Promise.reject(new NoLeaderError("no leader is known"));
    }
    return new Promise((resolve, reject) => {
      const cancel = this.#clock.timer(call.deadline - this.#clock.now(), () => {
        reject(new RequestTimedOutError("no leader came in time", "not-applied"));
      });
      this.#waiting.push(() => {
        cancel();
        resolve();
      });
    });
  }
}
