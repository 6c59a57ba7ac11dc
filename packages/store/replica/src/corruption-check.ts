import {
  type Clock,
  CorruptStoreError,
  corruptionIn,
  hexId,
  type Logger,
  type LogIndex,
  type MemberId,
  type Millis,
  messageOf,
  type Random,
  RepeatedTask,
  type Revision,
  randomWireId,
  type Semaphore,
} from "@holdfast/base";
import { hashKvSteps, type StateMachine } from "@holdfast/state-machine";
import { z } from "zod";
import type { ActiveState } from "./apply/applied-state.ts";
import type { CoreLoop } from "./consensus/core-loop.ts";
import type { PeerPresence } from "./peers/peer-presence.ts";
import type { PeerRequests } from "./peers/peer-requests.ts";
import { COUNT, type PeerNotification, type PeerRequest } from "./peers/request-declaration.ts";
import type { NodeSession } from "./propose/node-session.ts";
import type { ReplicaOptions } from "./replica-options.ts";

/**
 * The state of this member differs from that of a majority: it must neither vote nor serve reads.
 */
export class StateDivergedError extends CorruptStoreError {
  readonly code = "STATE_DIVERGED";
  readonly outcome = "unknown";
}

export interface CorruptionCheckDeps {
  readonly self: MemberId;
  readonly clock: Clock;
  readonly random: Random;
  readonly logger: Logger;
  readonly options: Pick<ReplicaOptions, "hashCheckMs">;
  readonly core: Pick<CoreLoop, "leader" | "status">;
  readonly presence: Pick<PeerPresence, "isConnected">;
  readonly requests: PeerRequests;
  /** See `NodeBudgets.hashMutex`. */
  readonly hashMutex: Semaphore;
  readonly session: Pick<NodeSession, "propose">;
  readonly state: Pick<ActiveState, "read"> & {
    readonly machine: Pick<
      StateMachine,
      "applied" | "revision" | "rollingHashAt" | "layout" | "collected"
    > & {
      readonly point: { readonly compactRevision: Revision };
      readonly alarms: Pick<StateMachine["alarms"], "automatic">;
    };
  };
  fail(failure: unknown): void;
}

export const CHECK_MS = 1_000;
/** The interval of comparisons of the rolling hash, in ms. */
export const ROLLING_EVERY_MS = 5_000;
/** Members hash unchanged data only this often, in ms. */
export const UNCHANGED_EVERY_MS = 86_400_000;
/** The time that members have to compute their hashes, in ms. */
const ANSWERS_MS = 60_000;
const PROPOSAL_MS = 10_000;

/** One comparison. */
interface Round {
  /** A random number, by which a verdict refers to this comparison. */
  readonly id: number;
  /** The last entry that the rolling hash includes. */
  readonly index: LogIndex;
  /** The revision up to which the data on disk is hashed; 0 to hash no data. */
  readonly revision: Revision;
}

/** The hashes of a member's state. A hash is `undefined` if the member does not know it. */
export interface StateHashes {
  /** The hash of all applied entries up to the requested one. */
  readonly rolling?: number | undefined;
  /** The hash of all keys on disk up to the requested revision. */
  readonly kv?: { readonly hash: number; readonly compactRevision: Revision } | undefined;
}

export const HASHES: PeerRequest<Round, StateHashes> = {
  name: "hashes",
  request: z.object({ id: COUNT, index: COUNT, revision: COUNT }),
  response: z.object({
    rolling: COUNT.optional(),
    kv: z.object({ hash: COUNT, compactRevision: z.int().min(-1) }).optional(),
  }),
  repeatMs: CHECK_MS,
};

/** Tells a member that its state differed from that of a majority in the round with this id. */
export const VERDICT: PeerNotification<number> = { name: "hash-verdict", request: COUNT };

const NO_HASHES: StateHashes = Object.freeze({ rolling: undefined, kv: undefined });

/**
 * Compares the states of the members (decision 17). The leader requests their hashes at one log
 * index: often the rolling hash, which costs nothing, and sometimes also a hash of what is on their
 * disks. If a member differs from a majority twice in a row, it leaves service and is rebuilt. If
 * members differ and no majority agrees, the leader raises the alarm CORRUPT, which stops all
 * writes.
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
    | { readonly revision: Revision; readonly collected: Revision; readonly at: Millis }
    | undefined;
  #connectedAt: Millis = Number.NEGATIVE_INFINITY;
  #isReading = false;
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
    deps.requests.handle(HASHES, (round, { from }) => this.#respond(round, from));
    deps.requests.listen(VERDICT, (id, from) => this.#verdictReceived(id, from));
  }

  start(): void {
    if (this.#deps.options.hashCheckMs <= 0) return;
    void this.#task.runNow();
  }

  /** The peer may have restarted with other data. */
  peerConnected(): void {
    this.#agreed = undefined;
    this.#connectedAt = this.#deps.clock.now();
  }

  stop(): void {
    void this.#task.stop();
    this.#round = undefined;
  }

  #check(): void {
    const { self, core, state } = this.#deps;
    if (core.leader !== self) {
      this.#round = undefined;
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
      agreed.collected === state.machine.collected &&
      now - agreed.at < UNCHANGED_EVERY_MS;
    const isKvDue = !isKnown && now - this.#kvAt >= options.hashCheckMs;
    if (!isKvDue && now - this.#rollingAt < ROLLING_EVERY_MS) return;
    this.#rollingAt = now;
    if (isKvDue) this.#kvAt = now;
    void this.#runRound(isKvDue);
  }

  /**
   * Compares the hashes when each connected member has responded, has been disconnected, or has
   * timed out.
   */
  async #runRound(withKv: boolean): Promise<void> {
    const { self, random, core, presence, requests } = this.#deps;
    const { index, revision } = this.#previous;
    const round = { id: randomWireId(random), index, revision: withKv ? revision : 0 };
    this.#round = round;
    const peers = core
      .status()
      .membership.profiles.map((profile) => profile.id)
      .filter((member) => member !== self && presence.isConnected(member));
    const responses = await Promise.all(
      [self, ...peers].map(async (member) => {
        const hashes = requests.request(member, HASHES, round, ANSWERS_MS);
        return [member, await hashes.catch(() => NO_HASHES)] as const;
      }),
    );
    if (this.#round === round) this.#compare(round, new Map(responses));
  }

  #compare({ id, revision }: Round, responses: ReadonlyMap<MemberId, StateHashes>): void {
    const { self, logger, core, requests } = this.#deps;
    this.#round = undefined;
    const { voters } = core.status().membership;
    const differing = findDiverged(responses, voters);
    const text = differing.join(" ");
    const isConfirmed = text !== "" && text === this.#suspectedMembers;
    this.#suspectedMembers = text;
    const isComplete = comparableKvHashes(responses).length === responses.size;
    if (text === "" && isComplete && this.#connectedAt < this.#kvAt)
      this.#agreed = { revision, collected: this.#deps.state.machine.collected, at: this.#kvAt };
    if (text === "") return;
    const figures = {
      members: differing.map(hexId),
      hashes: Object.fromEntries([...responses].map(([member, hashes]) => [hexId(member), hashes])),
    };
    if (!isConfirmed) {
      logger.warn(figures, "state hashes differ between members; rechecking");
      return void this.#runRound(true);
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

  async #respond({ id, index, revision }: Round, from: MemberId): Promise<StateHashes> {
    const { core } = this.#deps;
    // A member that has just started may not know the leader yet. It still responds, so that the
    // leader does not wait for it.
    const hashes = from === core.leader ? await this.#hashes(index, revision) : NO_HASHES;
    this.#answered = id;
    return hashes;
  }

  async #hashes(index: LogIndex, revision: Revision): Promise<StateHashes> {
    const rolling = this.#deps.state.machine.rollingHashAt(index);
    // Only one computation reads the disk at a time.
    if (revision <= 0 || this.#isReading) return { rolling, kv: undefined };
    this.#isReading = true;
    const { collected, point } = this.#deps.state.machine;
    const hash = () => this.#hashOfDisk(revision);
    try {
      const hasGarbage = collected < point.compactRevision;
      return { rolling, kv: await (hasGarbage ? this.#deps.hashMutex.run(hash) : hash()) };
    } finally {
      this.#isReading = false;
    }
  }

  async #hashOfDisk(revision: Revision): Promise<StateHashes["kv"]> {
    const { state, logger, fail } = this.#deps;
    try {
      const result = await state.read((point) =>
        hashKvSteps(revision, point, state.machine.layout),
      );
      if ("kind" in result) return undefined;
      return { hash: result.hash, compactRevision: result.compactRevision };
    } catch (error) {
      if (corruptionIn(error) !== undefined) fail(error);
      logger.warn({ why: messageOf(error) }, "failed to hash the on-disk state");
      return undefined;
    }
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
  const rolling = new Map<MemberId, number>();
  for (const [member, hashes] of responses) {
    if (hashes.rolling !== undefined) rolling.set(member, hashes.rolling);
  }
  const kv = new Map(comparableKvHashes(responses));
  const differing = new Set([...minority(rolling, voters), ...minority(kv, voters)]);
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
