import type { Millis } from "@holdfast/protocol/runtime";
import type { Connection } from "../connection/connection.ts";
import type { Attempt } from "./attempt.ts";
import type { PendingView, PendingWrites } from "./pending-writes.ts";
import { Turns } from "./turns.ts";

/** A function that takes longer is slow, and the next one begins without it, in ms. */
const TURN_MS = 3;
/** Now and then a round waits this long for slow functions, so that they can commit too, in ms. */
const LONG_TURN_MS = 100;
/** A long turn also allows for the function's own reads, up to this time, in ms. */
const READS_MS_MAX = 1000;

/** A transaction that waits for a round. */
export interface Member {
  /** Its last complete run, which predicts the keys of the next. */
  readonly last: Attempt;
  readonly lastMs: Millis;
  /** Whether the cluster has reported a conflict. */
  readonly hasLost: boolean;
  /** Whether it cannot run on uncommitted writes. */
  readonly goesFirst: boolean;
  /** The last run cannot afford to be interrupted, or to conflict with its own round. */
  readonly isLastRun: boolean;
  readonly isWaiting: boolean;
  isSlow: boolean;
  start(turn: RoundTurn): void;
}

export interface RoundTurn {
  /** `undefined` if the round has no base, so that the function must read for itself. */
  readonly view: PendingView | undefined;
  /** @param sent the run, if its writes are on their way to the cluster */
  end(sent?: Attempt): void;
}

export interface RoundSettings {
  /** With `false`, each function runs on the base alone. */
  readonly isChained: boolean;
  /** No function starts once the commits have this size. */
  readonly bytesMax: number;
}

/** Runs functions in turn, each on the uncommitted writes of those before it. */
export class Round {
  readonly #connection: Connection;
  readonly #writes: PendingWrites;
  readonly #turns: Turns;
  readonly #isChained: boolean;
  #leftBytes: number;

  constructor(connection: Connection, writes: PendingWrites, settings: RoundSettings) {
    this.#isChained = settings.isChained;
    this.#leftBytes = settings.bytesMax;
    this.#connection = connection;
    this.#writes = writes;
    writes.hasRejection = !settings.isChained;
    this.#turns = new Turns(connection.deps.clock);
  }

  /** Resolves when all turns are over. A member that has not started keeps waiting. */
  async play(group: readonly Member[], mayWait: boolean): Promise<{ readonly hasWaited: boolean }> {
    const turns = group.map((member) => ({ member, ms: mayWait ? turnOf(member) : TURN_MS }));
    await Promise.all(turns.map(({ member, ms }) => this.#play(member, ms)));
    return { hasWaited: turns.some(({ ms }) => ms > TURN_MS) };
  }

  async #play(member: Member, limitMs: Millis): Promise<void> {
    const turn = this.#turns.take(member.last.uses, limitMs);
    await turn.begun;
    const writes = this.#writes;
    const { base, position } = writes;
    // Without an earlier read, nothing shows that the base is not older than the member's call.
    const hasBase =
      Math.min(base.revision, member.last.snapshot.revision) > 0 &&
      base.clusterChange === this.#connection.lastClusterChange;
    const isBlocked = position > 0 && !this.#mayFollow(member, hasBase);
    if (!member.isWaiting || isBlocked || this.#leftBytes <= 0) {
      turn.end();
      return;
    }
    let hasEnded = false;
    member.start({
      view: hasBase ? { writes, position: this.#isChained ? position : 0 } : undefined,
      end: (sent) => {
        hasEnded = true;
        this.#leftBytes -= sent?.bytes ?? 0;
        sent?.addTo(writes);
        turn.end();
      },
    });
    await turn.over;
    member.isSlow ||= !hasEnded;
  }

  /** Whether a member can start after other commits of this round were sent. */
  #mayFollow({ isLastRun, goesFirst, last }: Member, hasBase: boolean): boolean {
    if (isLastRun) return false;
    return !this.#isChained || (hasBase && !goesFirst && last.canFollow(this.#writes));
  }
}

function turnOf({ isSlow, lastMs, last: { snapshot } }: Member): Millis {
  if (!isSlow || lastMs - snapshot.waitedMs >= LONG_TURN_MS) return TURN_MS;
  return LONG_TURN_MS + Math.min(2 * snapshot.waitedMs, READS_MS_MAX);
}
