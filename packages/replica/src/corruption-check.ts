import {
  type Cancel,
  type Clock,
  DamagedStoreError,
  damageIn,
  hexId,
  type Logger,
  type LogIndex,
  type MemberId,
  type Millis,
  messageOf,
  type Random,
  type Revision,
} from "@holdfast/base";
import { hashKvSteps, type StateMachine } from "@holdfast/state-machine";
import type { ActiveState } from "./apply/applied-state.ts";
import type { CoreLoop } from "./consensus/core-loop.ts";
import type { PeerPresence } from "./peers/peer-presence.ts";
import type { HashMessage, StateHashes } from "./ports/peer-messages.ts";
import type { PeerNetwork } from "./ports/peer-network.ts";
import type { NodeSession } from "./propose/node-session.ts";
import type { ReplicaOptions } from "./replica-options.ts";

/** The state of this member differs from that of a majority: it must neither vote nor serve reads. */
export class StateDivergedError extends DamagedStoreError {
  readonly code = "STATE_DIVERGED";
  readonly outcome = "unknown";
}

export interface CorruptionCheckParts {
  readonly self: MemberId;
  readonly clock: Clock;
  readonly random: Random;
  readonly logger: Logger;
  readonly options: Pick<ReplicaOptions, "hashCheckMs">;
  readonly core: Pick<CoreLoop, "leader" | "status">;
  readonly presence: Pick<PeerPresence, "isConnected">;
  readonly network: Pick<PeerNetwork, "send">;
  readonly session: Pick<NodeSession, "propose">;
  readonly state: Pick<ActiveState, "read"> & {
    readonly machine: Pick<StateMachine, "applied" | "revision" | "rollingHashAt" | "layout"> & {
      readonly alarms: Pick<StateMachine["alarms"], "automatic">;
    };
  };
  fail(failure: unknown): void;
}

export const CHECK_MS = 1_000;
/** The interval of comparisons of the rolling hash, in ms. */
export const ROLLING_EVERY_MS = 5_000;
/** The time that members have to compute their hashes, in ms. */
const ANSWERS_MS = 60_000;
const PROPOSAL_MS = 10_000;

/** One comparison. It ends when all members have answered, or at `until`. */
interface Round {
  readonly id: number;
  readonly members: ReadonlySet<MemberId>;
  readonly index: LogIndex;
  readonly revision: Revision;
  readonly until: Millis;
  readonly answers: Map<MemberId, StateHashes>;
}

const NO_HASHES: StateHashes = Object.freeze({ rolling: undefined, kv: undefined });

/**
 * Compares the states of the members (decision 17). The leader requests their hashes at one log index:
 * often the rolling hash, which costs nothing, and sometimes also a hash of what is on their disks. If
 * a member differs from a majority twice in a row, it leaves service and is rebuilt. If members differ
 * and no majority agrees, the leader raises the alarm CORRUPT, which stops all writes.
 */
export class CorruptionCheck {
  readonly #parts: CorruptionCheckParts;
  /** How far this member's state was at the previous check. By now the other members should have applied that too. */
  #previous: { readonly index: LogIndex; readonly revision: Revision } = { index: 0, revision: 0 };
  #round: Round | undefined;
  /** Starts at a random number, so that late answers to an earlier process are ignored. */
  #lastId: number;
  /** The request for which this member is computing its hashes. Repetitions of it are ignored. */
  #answering: number | undefined;
  /** The request that this member has answered last. */
  #answered: number | undefined;
  #rollingAt: Millis;
  #kvAt: Millis;
  /** The members that differed in the previous round, as text. */
  #suspectedMembers = "";
  #isReading = false;
  #cancel: Cancel = () => undefined;

  constructor(parts: CorruptionCheckParts) {
    this.#parts = parts;
    const now = parts.clock.now();
    this.#lastId = parts.random.uint32();
    this.#rollingAt = now;
    this.#kvAt = now;
  }

  start(): void {
    if (this.#parts.options.hashCheckMs <= 0) return;
    this.#cancel = this.#parts.clock.timer(CHECK_MS, () => this.start());
    this.#check();
  }

  stop(): void {
    this.#cancel();
  }

  received(message: HashMessage): void {
    if (message.kind === "hash-request") return void this.#answer(message);
    if (message.kind === "hash-verdict") return this.#verdictReceived(message);
    this.#addAnswer(message.from, message.id, message.hashes);
  }

  /** Does not wait for the answer of a disconnected member. */
  disconnected(peer: MemberId): void {
    if (this.#round !== undefined) this.#addAnswer(peer, this.#round.id, NO_HASHES);
  }

  #check(): void {
    const { self, core, state, clock } = this.#parts;
    if (core.leader !== self) {
      this.#round = undefined;
      this.#suspectedMembers = "";
    } else if (this.#round === undefined) this.#startIfDue();
    else if (clock.now() >= this.#round.until) this.#compare(this.#round);
    else this.#repeat(this.#round);
    const { applied, revision } = state.machine;
    this.#previous = { index: applied.index, revision };
  }

  /** Ignores verdicts about earlier answers, and verdicts of former leaders. */
  #verdictReceived({ from, id }: HashMessage & { readonly kind: "hash-verdict" }): void {
    if (from === this.#parts.core.leader && id === this.#answered) this.#leave();
  }

  #leave(): void {
    this.stop();
    this.#parts.fail(
      new StateDivergedError(
        "the state of this member differs from that of a majority of the voters",
      ),
    );
  }

  #startIfDue(): void {
    const { clock, options } = this.#parts;
    const now = clock.now();
    const isKvDue = now - this.#kvAt >= options.hashCheckMs;
    if (!isKvDue && now - this.#rollingAt < ROLLING_EVERY_MS) return;
    this.#rollingAt = now;
    if (isKvDue) this.#kvAt = now;
    this.#startRound(isKvDue);
  }

  #startRound(withKv: boolean): void {
    const { self, clock, core, network } = this.#parts;
    const { index } = this.#previous;
    const revision = withKv ? this.#previous.revision : 0;
    this.#lastId++;
    const id = this.#lastId;
    const peers = core
      .status()
      .membership.profiles.map((profile) => profile.id)
      .filter((member) => member !== self && this.#parts.presence.isConnected(member));
    const round: Round = {
      id,
      members: new Set([self, ...peers]),
      index,
      revision,
      until: clock.now() + ANSWERS_MS,
      answers: new Map(),
    };
    this.#round = round;
    for (const peer of peers) {
      network.send(peer, [{ kind: "hash-request", from: self, id, index, revision }]);
    }
    void this.#hashes(index, revision).then((hashes) => this.#addAnswer(self, id, hashes));
  }

  /** Repeats the request to members without an answer, because requests and answers may be lost. */
  #repeat({ id, members, answers, index, revision }: Round): void {
    const { self, network } = this.#parts;
    for (const peer of members) {
      if (peer === self || answers.has(peer)) continue;
      if (this.#parts.presence.isConnected(peer)) {
        network.send(peer, [{ kind: "hash-request", from: self, id, index, revision }]);
      } else this.#addAnswer(peer, id, NO_HASHES);
    }
  }

  #addAnswer(from: MemberId, id: number, hashes: StateHashes): void {
    const round = this.#round;
    if (round?.id !== id || !round.members.has(from) || round.answers.has(from)) return;
    round.answers.set(from, hashes);
    if (round.answers.size === round.members.size) this.#compare(round);
  }

  #compare({ id, answers }: Round): void {
    const { self, logger, core, network } = this.#parts;
    this.#round = undefined;
    const { voters } = core.status().membership;
    const differing = findDiffering(answers, voters);
    const text = differing.join(" ");
    const isConfirmed = text !== "" && text === this.#suspectedMembers;
    this.#suspectedMembers = text;
    if (text === "") return;
    const figures = {
      members: differing.map(hexId),
      hashes: Object.fromEntries([...answers].map(([member, hashes]) => [hexId(member), hashes])),
    };
    if (!isConfirmed) {
      logger.warn(figures, "the states of members differ: comparing them again");
      return this.#startRound(true);
    }
    this.#suspectedMembers = "";
    for (const member of differing) {
      if (member === UNKNOWN_MEMBER) {
        void this.#raiseAlarm(figures);
        continue;
      }
      const fields = { event: "data", ...figures, member };
      logger.error(fields, "a member differs from the majority: it leaves service");
      if (member === self) this.#leave();
      else network.send(member, [{ kind: "hash-verdict", from: self, id }]);
    }
  }

  async #raiseAlarm(figures: object): Promise<void> {
    const { clock, logger, state, session } = this.#parts;
    const member = UNKNOWN_MEMBER;
    const alarm = { member: BigInt(member), kind: "corrupt" } as const;
    // Alarms that a client raised do not count.
    const isRaised = state.machine.alarms
      .automatic()
      .some((active) => active.member === alarm.member && active.kind === alarm.kind);
    if (isRaised) return;
    const fields = { event: "alarm", ...figures, member };
    logger.error(fields, "a member's state is damaged: raising alarm CORRUPT");
    try {
      const deadline = clock.now() + PROPOSAL_MS;
      await session.propose({ kind: "alarm", action: "leader-raise", alarm }, { deadline });
    } catch (failure) {
      logger.warn({ member, why: messageOf(failure) }, "could not raise the alarm yet");
    }
  }

  async #answer({ from, id, index, revision }: HashMessage & { readonly kind: "hash-request" }) {
    const { self, core, network } = this.#parts;
    if (this.#answering === id) return;
    this.#answering = id;
    // A member that has just started may not know the leader yet. It still answers, so that the leader does not wait for it.
    const hashes = from === core.leader ? await this.#hashes(index, revision) : NO_HASHES;
    if (this.#answering === id) this.#answering = undefined;
    this.#answered = id;
    network.send(from, [{ kind: "hash-response", from: self, id, hashes }]);
  }

  async #hashes(index: LogIndex, revision: Revision): Promise<StateHashes> {
    const rolling = this.#parts.state.machine.rollingHashAt(index);
    // Only one computation reads the disk at a time.
    if (revision <= 0 || this.#isReading) return { rolling, kv: undefined };
    this.#isReading = true;
    try {
      return { rolling, kv: await this.#hashOfDisk(revision) };
    } finally {
      this.#isReading = false;
    }
  }

  async #hashOfDisk(revision: Revision): Promise<StateHashes["kv"]> {
    const { state, logger, fail } = this.#parts;
    try {
      const result = await state.read((point) =>
        hashKvSteps(revision, point, state.machine.layout),
      );
      if ("kind" in result) return undefined;
      return { hash: result.hash, compactRevision: result.compactRevision };
    } catch (failure) {
      if (damageIn(failure) !== undefined) fail(failure);
      logger.warn({ why: messageOf(failure) }, "could not hash the state on disk");
      return undefined;
    }
  }
}

/** Stands for the members if they differ and no majority agrees. The alarm CORRUPT then names member 0. */
const UNKNOWN_MEMBER = 0;

/**
 * Returns the members whose hashes differ from those of a majority of `voters`, or
 * {@link UNKNOWN_MEMBER} if hashes differ and no majority agrees.
 */
export function findDiffering(
  answers: ReadonlyMap<MemberId, StateHashes>,
  voters: readonly MemberId[],
): readonly (MemberId | typeof UNKNOWN_MEMBER)[] {
  const rolling = new Map<MemberId, number>();
  for (const [member, hashes] of answers) {
    if (hashes.rolling !== undefined) rolling.set(member, hashes.rolling);
  }
  const kv = new Map(comparableKvHashes(answers));
  const differing = new Set([...minority(rolling, voters), ...minority(kv, voters)]);
  return [...differing].sort((one, other) => one - other);
}

/** Hashes for different compact revisions are not comparable. Returns the largest group with one compact revision. */
function comparableKvHashes(
  answers: ReadonlyMap<MemberId, StateHashes>,
): readonly [MemberId, number][] {
  const groups = new Map<number, [MemberId, number][]>();
  for (const [member, { kv }] of answers) {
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
