import {
  CorruptStoreError,
  hexId,
  type LogIndex,
  type MemberId,
  type Millis,
  messageOf,
  type Random,
  RepeatedTask,
  type Revision,
  randomWireId,
} from "@holdfast/base";
import type { StateMachine } from "@holdfast/state-machine";
import { z } from "zod";
import type { CoreLoop } from "./consensus/core-loop.ts";
import { type DiskHash, DiskHashes, type DiskHashesDeps } from "./disk-hashes.ts";
import type { PeerPresence } from "./peers/peer-presence.ts";
import type { PeerRequests } from "./peers/peer-requests.ts";
import { COUNT, type PeerNotification, type PeerRequest } from "./peers/request-declaration.ts";
import type { NodeSession } from "./propose/node-session.ts";
import type { CheckStatus } from "./replica-api.ts";
import type { ReplicaOptions } from "./replica-options.ts";

/**
 * The state of this member differs from that of a majority: it must neither vote nor serve reads.
 */
export class StateDivergedError extends CorruptStoreError {
  readonly code = "STATE_DIVERGED";
  readonly outcome = "unknown";
}

export interface CorruptionCheckDeps extends DiskHashesDeps {
  readonly self: MemberId;
  readonly random: Random;
  readonly options: Pick<ReplicaOptions, "hashCheckMs">;
  readonly core: Pick<CoreLoop, "leader" | "status">;
  readonly presence: Pick<PeerPresence, "isConnected">;
  readonly requests: PeerRequests;
  readonly session: Pick<NodeSession, "propose">;
  readonly state: DiskHashesDeps["state"] & {
    readonly machine: Pick<
      StateMachine,
      "applied" | "revision" | "rollingHashAt" | "queueSumAt"
    > & {
      readonly queues: Pick<StateMachine["queues"], "checksum">;
      readonly alarms: Pick<StateMachine["alarms"], "automatic">;
    };
  };
}

export const CHECK_MS = 1_000;
/** The interval of comparisons of the rolling hash, in ms. */
export const ROLLING_EVERY_MS = 5_000;
/** Members hash unchanged data only this often, in ms. */
export const UNCHANGED_EVERY_MS = 86_400_000;
/** The time that members have to respond, in ms. */
const ANSWERS_MS = 60_000;
/** After a check of several rounds, the disks rest this many times as long as it took. */
const REST_FACTOR = 4;
/** The check is overdue after this many in a row that skipped a connected member. */
export const INCOMPLETE_MAX = 3;
const PROPOSAL_MS = 10_000;

/** One comparison. */
interface Round {
  /** A random number, by which a verdict refers to this comparison. */
  readonly id: number;
  /** The last entry that the rolling hash includes. */
  readonly index: LogIndex;
  /** The revision up to which the data on disk is hashed; 0 to hash no data. */
  readonly revision: Revision;
  /** The id of the {@link DiskCheck}. A leader before version 0.7.0 asks only once, without it. */
  readonly check?: number | undefined;
  /** See {@link CheckStatus.completeAgoMs}. */
  readonly completeAgoMs?: Millis | undefined;
}

/** A comparison of the disks. It takes as many rounds as the slowest member needs for its hash. */
interface DiskCheck {
  readonly id: number;
  readonly revision: Revision;
  readonly queueSum: number;
  readonly startedAt: Millis;
  /** The members that have responded, and their results once they have finished. */
  readonly results: Map<MemberId, DiskHash | "running" | undefined>;
  rounds: number;
}

/** The hashes of a member's state. A hash is `undefined` if the member does not know it. */
export interface StateHashes {
  /** The hash of all applied entries up to the requested one. */
  readonly rolling?: number | undefined;
  /** The checksum of all queues after that entry. Absent before version 0.7.0. */
  readonly queues?: number | undefined;
  /** The hash of all keys on disk up to the requested revision. */
  readonly kv?: DiskHash | undefined;
  /** Whether a later round may get `kv`. */
  readonly isHashing?: boolean | undefined;
}

export const HASHES: PeerRequest<Round, StateHashes> = {
  name: "hashes",
  request: z.object({
    id: COUNT,
    index: COUNT,
    revision: COUNT,
    check: COUNT.optional(),
    completeAgoMs: COUNT.optional(),
  }),
  response: z.object({
    rolling: COUNT.optional(),
    queues: COUNT.optional(),
    kv: z
      .object({ hash: COUNT, compactRevision: z.int().min(-1), queueDrift: COUNT.optional() })
      .optional(),
    isHashing: z.boolean().optional(),
  }),
  repeatMs: CHECK_MS,
};

/** Tells a member that its state differed from that of a majority in the round with this id. */
export const VERDICT: PeerNotification<number> = { name: "hash-verdict", request: COUNT };

const NO_HASHES: StateHashes = Object.freeze({ rolling: undefined, kv: undefined });

/**
 * Compares the states of the members (decision 17). The leader requests their hashes at one log
 * index: often the rolling hash and the sum of the queues, which cost nothing, and sometimes also a
 * hash of what is on their disks. If a member differs from a majority twice in a row, it leaves
 * service and is rebuilt. If members differ and no majority agrees, the leader raises the alarm
 * CORRUPT, which stops all writes.
 */
export class CorruptionCheck {
  readonly #deps: CorruptionCheckDeps;
  /**
   * How far this member's state was at the previous check. By now the other members should have
   * applied that too.
   */
  #previous: { readonly index: LogIndex; readonly revision: Revision } = { index: 0, revision: 0 };
  #round: Round | undefined;
  /** The id of the round that this member has answered last. */
  #answered: number | undefined;
  #rollingAt: Millis;
  #kvAt: Millis;
  /** The members that differed in the previous round, as text. */
  #suspectedMembers = "";
  /** The last comparison in which all members knew the hash of their disks, and agreed. */
  #agreed:
    | {
        readonly revision: Revision;
        readonly queueSum: number;
        readonly collected: Revision;
        readonly at: Millis;
      }
    | undefined;
  #connectedAt: Millis = Number.NEGATIVE_INFINITY;
  #diskCheck: DiskCheck | undefined;
  #restUntil: Millis = 0;
  #completeAt: Millis | undefined;
  /** The checks in a row that skipped a connected member. */
  #incomplete = 0;
  readonly #startedAt: Millis;
  readonly #diskHashes: DiskHashes;
  readonly #task: RepeatedTask;

  constructor(deps: CorruptionCheckDeps) {
    this.#deps = deps;
    this.#task = new RepeatedTask(deps.clock, () => {
      this.#check();
      return CHECK_MS;
    });
    const now = deps.clock.now();
    this.#rollingAt = now;
    this.#kvAt = now;
    this.#startedAt = now;
    this.#diskHashes = new DiskHashes(deps);
    deps.requests.handle(HASHES, (round, { from }) => this.#respond(round, from));
    deps.requests.listen(VERDICT, (id, from) => this.#verdictReceived(id, from));
  }

  start(): void {
    if (this.#deps.options.hashCheckMs <= 0) return;
    void this.#task.runNow();
  }

  status(): CheckStatus {
    const { self, clock, core, options } = this.#deps;
    const now = clock.now();
    const isOld =
      now - (this.#completeAt ?? this.#startedAt) >
      2 * Math.max(UNCHANGED_EVERY_MS, options.hashCheckMs);
    const isChecking = core.leader === self && options.hashCheckMs > 0;
    return {
      completeAgoMs:
        this.#completeAt === undefined ? undefined : Math.round(now - this.#completeAt),
      isOverdue: isChecking && (isOld || this.#incomplete >= INCOMPLETE_MAX),
    };
  }

  /** The peer may have restarted with other data. */
  peerConnected(): void {
    this.#agreed = undefined;
    this.#connectedAt = this.#deps.clock.now();
  }

  stop(): void {
    void this.#task.stop();
    this.#diskHashes.abandon();
    this.#round = undefined;
  }

  #check(): void {
    const { self, core, state } = this.#deps;
    if (core.leader !== self) {
      this.#round = undefined;
      this.#diskCheck = undefined;
      this.#incomplete = 0;
      this.#suspectedMembers = "";
    } else if (this.#round === undefined) this.#startIfDue();
    const { applied, revision } = state.machine;
    this.#previous = { index: applied.index, revision };
  }

  /** Ignores verdicts about earlier answers, and verdicts of former leaders. */
  #verdictReceived(id: number, from: MemberId): void {
    if (from === this.#deps.core.leader && id === this.#answered) this.#leave();
  }

  #leave(): void {
    this.stop();
    this.#deps.fail(new StateDivergedError("state hash differs from quorum"));
  }

  #startIfDue(): void {
    const { clock, options, state } = this.#deps;
    const now = clock.now();
    const agreed = this.#agreed;
    const isKnown =
      agreed?.revision === this.#previous.revision &&
      agreed.queueSum === state.machine.queues.checksum &&
      agreed.collected === state.machine.collected &&
      now - agreed.at < UNCHANGED_EVERY_MS;
    const isRested = now - this.#kvAt >= options.hashCheckMs && now >= this.#restUntil;
    if (this.#diskCheck === undefined && !isKnown && isRested) {
      this.#kvAt = now;
      this.#startDiskCheck();
    }
    if (this.#diskCheck === undefined && now - this.#rollingAt < ROLLING_EVERY_MS) return;
    this.#rollingAt = now;
    void this.#runRound();
  }

  #startDiskCheck(): void {
    const { clock, random, state } = this.#deps;
    const queueSum = state.machine.queues.checksum;
    const { revision } = this.#previous;
    const id = randomWireId(random);
    this.#diskCheck = {
      id,
      revision,
      queueSum,
      startedAt: clock.now(),
      results: new Map(),
      rounds: 0,
    };
  }

  /**
   * Compares the hashes when each connected member has responded, has been disconnected, or has
   * timed out.
   */
  async #runRound(): Promise<void> {
    const { self, random, core, presence, requests } = this.#deps;
    const check = this.#diskCheck;
    const { completeAgoMs } = this.status();
    const round = {
      id: randomWireId(random),
      index: this.#previous.index,
      revision: 0,
      completeAgoMs,
    };
    this.#round = round;
    const peers = core
      .status()
      .membership.profiles.map((profile) => profile.id)
      .filter((member) => member !== self && presence.isConnected(member));
    const responses = await Promise.all(
      [self, ...peers].map(async (member) => {
        const needsDisk = check && (check.rounds === 0 || check.results.get(member) === "running");
        const body = needsDisk ? { ...round, revision: check.revision, check: check.id } : round;
        const hashes = await requests
          .request(member, HASHES, body, ANSWERS_MS)
          .catch(() => NO_HASHES);
        if (needsDisk) check.results.set(member, hashes.isHashing ? "running" : hashes.kv);
        return [member, hashes] as const;
      }),
    );
    if (this.#round !== round) return;
    this.#round = undefined;
    if (check !== undefined) check.rounds++;
    const isRunning = responses.some(([, { isHashing }]) => isHashing);
    const all = new Map<MemberId, StateHashes>();
    for (const [member, { rolling, queues }] of responses) {
      // Two early hashes that differ would look like a cluster without a majority.
      const kv = isRunning ? undefined : check?.results.get(member);
      all.set(member, { rolling, queues, kv: kv === "running" ? undefined : kv });
    }
    const differing = findDiverged(all, core.status().membership.voters);
    if (isRunning && differing.length === 0) return;
    this.#diskCheck = undefined;
    if (check !== undefined && differing.length === 0) this.#finish(check, all);
    this.#judge(round.id, differing, all);
  }

  /** Records a check that found no difference. */
  #finish(check: DiskCheck, responses: ReadonlyMap<MemberId, StateHashes>): void {
    const { clock, core, logger, state } = this.#deps;
    const now = clock.now();
    if (check.rounds > 1) this.#restUntil = now + REST_FACTOR * (now - check.startedAt);
    const compared = new Map(comparableKvHashes(responses));
    const skipped = [...responses.keys()].filter((member) => !compared.has(member));
    if (skipped.length > 0) {
      this.#incomplete++;
      const members = skipped.map(hexId);
      return logger.info(
        { members },
        "the corruption check has skipped members without a comparable hash",
      );
    }
    this.#incomplete = 0;
    if (core.status().membership.profiles.every(({ id }) => compared.has(id)))
      this.#completeAt = now;
    if (this.#connectedAt < this.#kvAt)
      this.#agreed = {
        revision: check.revision,
        queueSum: check.queueSum,
        collected: state.machine.collected,
        at: this.#kvAt,
      };
  }

  #judge(
    id: number,
    differing: ReturnType<typeof findDiverged>,
    responses: ReadonlyMap<MemberId, StateHashes>,
  ): void {
    const { self, logger, requests } = this.#deps;
    const text = differing.join(" ");
    const isConfirmed = text !== "" && text === this.#suspectedMembers;
    this.#suspectedMembers = text;
    if (text === "") return;
    const figures = {
      members: differing.map(hexId),
      hashes: Object.fromEntries([...responses].map(([member, hashes]) => [hexId(member), hashes])),
    };
    if (!isConfirmed) {
      logger.warn(figures, "state hashes differ between members; rechecking");
      this.#startDiskCheck();
      return void this.#runRound();
    }
    this.#suspectedMembers = "";
    for (const member of differing) {
      if (member === UNKNOWN_MEMBER) {
        void this.#raiseAlarm(figures);
        continue;
      }
      const fields = { code: "member-diverged", event: "data", ...figures, member };
      logger.error(fields, "a member has diverged from the quorum; taking it out of service");
      if (member === self) this.#leave();
      else requests.notify(member, VERDICT, id);
    }
  }

  async #raiseAlarm(figures: object): Promise<void> {
    const { clock, logger, state, session } = this.#deps;
    const member = UNKNOWN_MEMBER;
    const alarm = { member: BigInt(member), kind: "corrupt" } as const;
    // Alarms that a client raised do not count.
    const isRaised = state.machine.alarms
      .automatic()
      .some((active) => active.member === alarm.member && active.kind === alarm.kind);
    if (isRaised) return;
    const fields = { code: "corrupt-raised", event: "alarm", ...figures, member };
    logger.error(fields, "a member's state is corrupted: raising alarm CORRUPT");
    try {
      const deadline = clock.now() + PROPOSAL_MS;
      await session.propose({ kind: "alarm", action: "leader-raise", alarm }, { deadline });
    } catch (error) {
      logger.warn({ member, why: messageOf(error) }, "failed to raise the alarm; will retry");
    }
  }

  async #respond(round: Round, from: MemberId): Promise<StateHashes> {
    // A member that has just started may not know the leader yet. It still responds, so that the
    // leader does not wait for it.
    const hashes = from === this.#deps.core.leader ? await this.#hashes(round) : NO_HASHES;
    this.#answered = round.id;
    return hashes;
  }

  async #hashes({ id, index, revision, check, completeAgoMs }: Round): Promise<StateHashes> {
    const { clock, state } = this.#deps;
    // The next leader knows it too.
    if (completeAgoMs !== undefined) this.#completeAt = clock.now() - completeAgoMs;
    const applied = {
      rolling: state.machine.rollingHashAt(index),
      queues: state.machine.queueSumAt(index),
    };
    if (revision <= 0) return { ...applied, kv: undefined };
    const waitMs = check === undefined ? ANSWERS_MS : ROLLING_EVERY_MS;
    const kv = await this.#diskHashes.poll(check ?? id, revision, waitMs);
    return kv === "running" ? { ...applied, isHashing: true } : { ...applied, kv };
  }
}

/**
 * Stands for the members if they differ and no majority agrees. The alarm CORRUPT then names
 * member 0.
 */
const UNKNOWN_MEMBER = 0;

/**
 * Returns the members whose hashes differ from those of a majority of `voters`, or
 * {@link UNKNOWN_MEMBER} if hashes differ and no majority agrees.
 */
export function findDiverged(
  responses: ReadonlyMap<MemberId, StateHashes>,
  voters: readonly MemberId[],
): readonly (MemberId | typeof UNKNOWN_MEMBER)[] {
  const known = (hashOf: (hashes: StateHashes) => number | undefined): [MemberId, number][] =>
    [...responses].flatMap(([member, hashes]) => {
      const hash = hashOf(hashes);
      return hash === undefined ? [] : [[member, hash]];
    });
  const comparisons = [
    known(({ rolling }) => rolling),
    known(({ queues }) => queues),
    known(({ kv }) => kv?.queueDrift),
    comparableKvHashes(responses),
  ];
  const differing = new Set(comparisons.flatMap((hashes) => minority(new Map(hashes), voters)));
  return [...differing].sort((one, other) => one - other);
}

/**
 * Hashes for different compact revisions are not comparable. Returns the largest group with one
 * compact revision.
 */
function comparableKvHashes(
  responses: ReadonlyMap<MemberId, StateHashes>,
): readonly [MemberId, number][] {
  const groups = new Map<number, [MemberId, number][]>();
  for (const [member, { kv }] of responses) {
    if (kv === undefined) continue;
    const group = groups.get(kv.compactRevision) ?? [];
    group.push([member, kv.hash]);
    groups.set(kv.compactRevision, group);
  }
  return [...groups.values()].sort((one, other) => other.length - one.length)[0] ?? [];
}

function minority(
  hashes: ReadonlyMap<MemberId, number>,
  voters: readonly MemberId[],
): readonly (MemberId | typeof UNKNOWN_MEMBER)[] {
  const membersWith = (hash: number): MemberId[] =>
    [...hashes.keys()].filter((member) => hashes.get(member) === hash);
  const different = [...new Set(hashes.values())];
  if (different.length < 2) return [];
  const majority = Math.floor(voters.length / 2) + 1;
  const right = different.find(
    (hash) => membersWith(hash).filter((member) => voters.includes(member)).length >= majority,
  );
  if (right === undefined) return [UNKNOWN_MEMBER];
  return [...hashes.keys()].filter((member) => hashes.get(member) !== right);
}
