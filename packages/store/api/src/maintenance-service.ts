import {
  ETCD_VERSION,
  hexId,
  type MemberId,
  type Millis,
  type Problem,
  type Revision,
} from "@holdfast/base";
import type {
  Alarm,
  AlarmKind,
  AlarmOperation,
  HashKv,
  Operation,
  OperationResult,
  ReadRejection,
} from "@holdfast/protocol/commands";
import {
  type ClientSnapshot,
  quotaWarning,
  type ReplicaApi,
  type ReplicaStatus,
  ReplicaStoppedError,
  RequestTimedOutError,
} from "@holdfast/replica";
import {
  alarmFailure,
  hashKvSteps,
  hashStateSteps,
  queueDrift,
  type RowLayout,
} from "@holdfast/state-machine";
import type { CallContext, ReplicaCalls } from "./call-context.ts";
import { type DegradationLevel, degradationLevel } from "./degradation-level.ts";
import type { Executor } from "./executor/executor.ts";
import { confirmRoot, rootProblem } from "./identity.ts";
import type { Headers } from "./response-header.ts";

/**
 * The version of the cluster and of its storage that etcd's API reports. Its patch number is
 * always 0.
 */
export const ETCD_CLUSTER_VERSION = "3.7.0";

/** The tables of members differ, so a follower may measure less than the leader. */
const LONG_KEYS_FROM = 0.5;
/** An arbitrary put: an alarm rejects either all puts or none. */
const PUT: Operation = {
  kind: "put",
  key: new Uint8Array(),
  value: new Uint8Array(),
  lease: 0n,
  prevKv: false,
  ignoreValue: false,
  ignoreLease: false,
};

const WAL_POLL_MS: Millis = 5;

export interface MemberStatus {
  readonly version: string;
  readonly stateBytes: number;
  readonly liveBytes: number;
  readonly sizeQuotaBytes: number;
  /** 0 if no leader is known. */
  readonly leader: number;
  readonly lastIndex: number;
  readonly appliedIndex: number;
  readonly term: number;
  readonly revision: number;
  readonly isLearner: boolean;
  /** The problems of this member, then the replicated alarms. */
  readonly problems: readonly Problem[];
}

/** Maintenance of one member. */
export class MaintenanceService {
  /** When this replica last sent a whole snapshot to a client, in ms since 1970; 0 for never. */
  savedAt = 0;
  readonly #headers: Headers;
  readonly #replica: ReplicaApi;
  readonly #calls: ReplicaCalls;
  readonly #layout: RowLayout;

  /** @param layout The layout of the replica's rows. */
  constructor(replica: ReplicaApi, calls: ReplicaCalls, headers: Headers, layout: RowLayout) {
    this.#headers = headers;
    this.#replica = replica;
    this.#calls = calls;
    this.#layout = layout;
  }

  /**
   * Hashes the history on this member up to `revision`, or all of it for 0. All members get the
   * same hash (decision 17).
   */
  hashKv(revision: Revision, context: CallContext): Promise<HashKv | ReadRejection> {
    return this.#replica.read(
      (point) => hashKvSteps(revision, point, this.#layout),
      this.#calls.read(context, false, undefined),
    );
  }

  /** Hashes all replicated state of this member. */
  async hash(
    context: CallContext,
  ): Promise<{ readonly hash: number; readonly storeRevision: Revision }> {
    const [replica, layout] = [this.#replica, this.#layout];
    const call = this.#calls.read(context, false, undefined);
    const { hash, storeRevision } = await replica.read((at) => hashStateSteps(at, layout), call);
    // That hash has only the checksum of the jobs.
    const drift = await queueDrift(layout, (page) => replica.read(page, call));
    return { hash: (hash + drift) >>> 0, storeRevision };
  }

  /**
   * Transfers leadership. Resolves with the new leader, or with `undefined` if this member does
   * not lead: as in etcd, only the leader accepts this request.
   */
  async moveLeader(to: MemberId, context: CallContext): Promise<MemberId | undefined> {
    const { leader, memberId } = this.#replica.status();
    if (memberId === undefined || leader !== memberId) return undefined;
    const call = this.#calls.call(context);
    await confirmRoot(this.#replica, call, context.identity);
    return to === leader ? to : this.#replica.transferLeadership(to, call);
  }

  /** Resolves when this member has freed the disk space of the compacted history. */
  defragment(context: CallContext): Promise<void> {
    return this.#replica.defragment(this.#calls.withoutLimit(context));
  }

  /**
   * Opens a snapshot for a backup. The caller closes it. With `requireLeader` it has all
   * acknowledged writes. Otherwise it has what this member has applied, as in etcd.
   */
  async openClientSnapshot(context: CallContext): Promise<ClientSnapshot> {
    const call = this.#calls.call(context);
    if (context.requireLeader) await this.#replica.barrier(call);
    const backup = await this.#replica.openClientSnapshot(call);
    // The snapshot may be of a newer state than the one on which the call was permitted.
    const problem = rootProblem(this.#replica.auth, context.identity);
    if (problem === undefined || context.identity?.isClusterRoot) return backup;
    await backup.close();
    throw problem;
  }

  /**
   * Tools count a member that reports a status as a working voter. A removed member is in no count.
   *
   * @throws ReplicaStoppedError if the replica has stopped, but is still a member
   */
  checkRunning(): void {
    const { role, state, notServingReason = "" } = this.#replica.status();
    if (role === "stopped" && state !== "removed")
      throw new ReplicaStoppedError(notServingReason, "not-applied");
  }

  degradationLevel(): DegradationLevel {
    return degradationLevel(this.#replica.status(), this.#calls.admission);
  }

  /** Why an alarm makes the cluster reject puts; `undefined` if none does. */
  putsRejection(): Problem | undefined {
    const { alarms, hasLeaderAlarm, membership, stateBytes, quotaBytes } =
      this.#headers.replicaStatus();
    const kinds = new Set(alarms.map(({ kind }) => kind));
    const rejection = alarmFailure(kinds, PUT);
    if (rejection === undefined) return undefined;
    const kind = rejection.reason === "corrupt" ? "corrupt" : "nospace";
    const members = alarms
      .filter((alarm) => alarm.kind === kind)
      .map(({ member }) => {
        const profile = membership.profiles.find(({ id }) => BigInt(id) === member);
        return profile?.name || `member ${hexId(member)}`;
      });
    if (kind === "corrupt") return { code: "data-diverged", members };
    if (quotaWarning(stateBytes, quotaBytes)) return { code: "quota-exhausted", members };
    if (!hasLeaderAlarm) return { code: "raised-by-client", members };
    const hasLongKeys = (this.#replica.usage()["long-keys"] ?? 0) >= LONG_KEYS_FROM;
    return { code: hasLongKeys ? "long-keys" : "disks-full", members };
  }

  status(): MemberStatus {
    const status = this.#headers.replicaStatus();
    return {
      version: ETCD_VERSION,
      stateBytes: status.stateBytes,
      liveBytes: status.liveBytes,
      sizeQuotaBytes: status.quotaBytes,
      leader: status.leader ?? 0,
      lastIndex: status.lastIndex,
      appliedIndex: status.applied,
      term: status.term,
      revision: status.revision,
      isLearner: status.role === "learner",
      problems: problemsOf(status),
    };
  }
}

function problemsOf(status: ReplicaStatus): readonly Problem[] {
  const { notServingReason, rebuildReason, diskFullReason } = status;
  const problems: Problem[] = [];
  if (status.leader === undefined) problems.push({ code: "no-leader" });
  if (notServingReason !== undefined) {
    const code = status.awaitsLeader ? "awaiting-leader" : "not-serving";
    problems.push({ code, reason: notServingReason });
  }
  problems.push(...status.peerProblems);
  if (rebuildReason !== undefined) problems.push({ code: "rebuilding", reason: rebuildReason });
  const quota = quotaWarning(status.stateBytes, status.quotaBytes);
  if (quota !== undefined) problems.push(quota);
  if (diskFullReason !== undefined) problems.push({ code: "disk-full", reason: diskFullReason });
  for (const { kind, member } of status.alarms)
    problems.push({ code: `alarm-${kind}`, memberId: String(member) });
  return problems;
}

/**
 * Returns all alarms that a member knows: the replicated ones, and that its own disk is nearly full
 * (decision 16).
 */
export function alarmsKnownTo({
  alarms,
  memberId,
  diskFullReason,
}: Pick<ReplicaStatus, "alarms" | "memberId" | "diskFullReason">): readonly Alarm[] {
  if (diskFullReason === undefined) return alarms;
  const own: Alarm = { member: BigInt(memberId ?? 0), kind: "nospace" };
  const isKnown = alarms.some(({ member, kind }) => member === own.member && kind === own.kind);
  return isKnown ? alarms : [...alarms, own];
}

/** Lists, raises and ends alarms like etcd. */
export class AlarmService {
  readonly #replica: ReplicaApi;
  readonly #calls: ReplicaCalls;
  readonly #executor: Executor;

  constructor(replica: ReplicaApi, calls: ReplicaCalls, executor: Executor) {
    this.#replica = replica;
    this.#calls = calls;
    this.#executor = executor;
  }

  /**
   * Resolves with the alarms of one kind, or of all kinds. `etcdctl endpoint health` relies on this
   * call to fail on a member that cannot count toward the quorum, even in an idle cluster. So it
   * goes through the log, as in etcd.
   */
  async list(kind: AlarmKind | undefined, context: CallContext): Promise<readonly Alarm[]> {
    const call = this.#calls.call(context);
    // An alarm fails that check anyway, and must be listed even if the log takes no entries.
    if (alarmsKnownTo(this.#replica.status()).length === 0) {
      await this.#executor.run({ kind: "empty-write" }, context);
      await this.#untilWalSynced(call.deadline);
    } else await this.#replica.barrier(call);
    const alarms = alarmsKnownTo(this.#replica.status());
    return kind === undefined ? alarms : alarms.filter((alarm) => alarm.kind === kind);
  }

  /** The other voters can commit an entry before this member has written it. */
  async #untilWalSynced(deadline: Millis): Promise<void> {
    const { clock } = this.#calls;
    const since = clock.now();
    while (this.#replica.status().walPendingMs > clock.now() - since) {
      if (clock.now() >= deadline)
        throw new RequestTimedOutError("a WAL write of this member is blocked", "not-applied");
      await new Promise<void>((resume) => clock.timer(WAL_POLL_MS, resume));
    }
  }

  /**
   * Raises or ends a replicated alarm. The alarm for a member's own disk ends only when the disk
   * has space.
   */
  change(operation: AlarmOperation, context: CallContext): Promise<OperationResult> {
    return this.#replica.propose(operation, this.#calls.call(context));
  }
}
