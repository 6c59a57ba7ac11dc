import type { Cancel, Clock, Millis } from "@holdfast/base";
import { CallAbortedError, OverloadedError } from "@holdfast/replica";
import { AnswerTooLargeError, REPLY_BYTES_MAX, ResponseBudget } from "@holdfast/state-machine";

export interface LargeAnswerLimits {
  /** A larger answer needs a reservation, in bytes. */
  readonly smallBytesMax: number;
  /** All reservations of a node together, in bytes. */
  readonly reservedBytesMax: number;
  /** The number of reads that wait for a reservation. */
  readonly waitingMax: number;
  /**
   * How long a read waits for a reservation, in ms. It is longer than `sendMs`, so that it outlasts
   * stalled clients.
   */
  readonly waitMs: Millis;
  /** How long a client may take to receive its answer while other reads wait, in ms. */
  readonly sendMs: Millis;
}

export const LARGE_ANSWER_LIMITS: LargeAnswerLimits = Object.freeze({
  smallBytesMax: 2 * 1024 * 1024,
  reservedBytesMax: 256 * 1024 * 1024,
  waitingMax: 1_024,
  waitMs: 15_000,
  sendMs: 10_000,
});

/** The part of `reservedBytesMax` and of `waitingMax` that one named keyspace may use. */
const KEYSPACE_PART = 0.5;

/** The memory of one large answer. */
export interface AnswerReservation {
  /** Call this when the answer begins to wait for the client. `abort` must discard the answer. */
  sending(abort: () => void): void;
  /**
   * Call this when the client has received a part of a streamed answer. It gets `sendMs` again for
   * the next one.
   */
  progressed(): void;
  /** Call this when the answer is sent or discarded. Further calls have no effect. */
  release(): void;
}

/** The client of a read. */
export interface AnswerReceiver {
  readonly signal: { readonly aborted: boolean };
  /**
   * Takes over the reservation of a large answer. Without this method, the reservation ends with
   * the read.
   */
  keep?(reservation: AnswerReservation): void;
  /** Whether the client can receive one answer in parts. */
  readonly takesParts?: boolean;
}

export interface AnswerTerms {
  /** How long the client waits, in ms. */
  readonly timeoutMs: number;
  /** @default REPLY_BYTES_MAX */
  readonly bytesMax?: number | undefined;
  readonly receiver: AnswerReceiver | undefined;
}

/** One attempt of a read. It must count its answer in `budget`, and end within `timeoutMs`. */
type Attempt<Answer> = (budget: ResponseBudget, timeoutMs: number) => Promise<Answer>;

interface Waiter {
  readonly owner: LargeAnswers;
  readonly bytes: number;
  readonly receiver: AnswerReceiver | undefined;
  start(reservation: Reservation): void;
  refuse(failure: Error): void;
}

/**
 * Limits the memory of the large answers that a node gathers, encodes and sends.
 *
 * The size of an answer is unknown before the read. So a read reserves the largest possible size as
 * soon as its answer is no longer small, and returns the unused part at its end. If that much is
 * not free, the read discards what it has gathered, waits for its turn, and starts again. It waits
 * outside of the admission, so that it does not delay small requests.
 */
export class LargeAnswers {
  readonly #clock: Clock;
  readonly #limits: LargeAnswerLimits;
  readonly #waiting: Set<Waiter>;
  /**
   * The answers that have waited for their clients for longer than `sendMs`, oldest first, each
   * with its `abort`.
   */
  readonly #overdue: Map<Reservation, () => void>;
  readonly #ofNode: { reservedBytes: number };
  readonly #part: number;
  #ownBytes = 0;

  /**
   * @param node The answers of the node, whose memory and queue these share.
   * @param isNamed Whether they belong to a named keyspace, which may use only a part of both.
   */
  constructor(
    clock: Clock,
    limits: LargeAnswerLimits = LARGE_ANSWER_LIMITS,
    node?: LargeAnswers,
    isNamed: boolean = node !== undefined,
  ) {
    this.#clock = clock;
    this.#limits = node ? node.#limits : limits;
    this.#waiting = node ? node.#waiting : new Set();
    this.#overdue = node ? node.#overdue : new Map();
    this.#ofNode = node ? node.#ofNode : { reservedBytes: 0 };
    this.#part = isNamed ? KEYSPACE_PART : Number.POSITIVE_INFINITY;
  }

  /**
   * Runs a read once or twice. Rejects with OverloadedError if its answer is large and gets no
   * memory in time.
   */
  read<Answer>(terms: AnswerTerms, attempt: Attempt<Answer>): Promise<Answer> {
    const { timeoutMs, bytesMax = REPLY_BYTES_MAX } = terms;
    const deadline = this.#clock.now() + timeoutMs;
    const budget = new ReservingBudget(bytesMax, this.#limits.smallBytesMax, this.#reserveNow);
    return attempt(budget, timeoutMs).then(
      (answer) => budget.handOver(answer, terms.receiver),
      (failure: unknown) => {
        budget.reservation?.release();
        if (!budget.isDenied || !(failure instanceof AnswerTooLargeError)) throw failure;
        return this.#readLater({ ...terms, bytesMax, deadline }, attempt);
      },
    );
  }

  /**
   * Waits for a reservation of a known size. Rejects with OverloadedError if there is no memory in
   * time.
   */
  async reserve(bytes: number, { timeoutMs, receiver }: AnswerTerms): Promise<AnswerReservation> {
    return this.#reserveLater(bytes, this.#clock.now() + timeoutMs, receiver);
  }

  async #readLater<Answer>(
    terms: AnswerTerms & { readonly bytesMax: number; readonly deadline: Millis },
    attempt: Attempt<Answer>,
  ): Promise<Answer> {
    const { bytesMax, deadline, receiver } = terms;
    const reservation = await this.#reserveLater(bytesMax, deadline, receiver);
    try {
      const budget = new ReservingBudget(bytesMax, 0, () => reservation);
      budget.reservation = reservation;
      return budget.handOver(await attempt(budget, deadline - this.#clock.now()), receiver);
    } catch (failure) {
      reservation.release();
      throw failure;
    }
  }

  readonly #reserveNow = (bytes: number): Reservation | undefined => {
    for (const { owner, bytes: wanted } of this.#waiting) {
      if (owner === this || owner.#fitsPart(wanted)) return undefined;
    }
    return this.#fitsPart(bytes) && this.#fits(bytes) ? this.#reserve(bytes) : undefined;
  };

  #isQueueFull(): boolean {
    const { waitingMax } = this.#limits;
    const own = [...this.#waiting].filter(({ owner }) => owner === this);
    return this.#waiting.size >= waitingMax || own.length >= this.#part * waitingMax;
  }

  #reserveLater(
    bytes: number,
    deadline: Millis,
    receiver: AnswerReceiver | undefined,
  ): Promise<Reservation> {
    const { waitMs } = this.#limits;
    if (this.#isQueueFull()) this.#removeCancelled();
    if (this.#isQueueFull()) throw overloaded();
    return new Promise((resolve, reject) => {
      const waitedMs = Math.min(waitMs, deadline - this.#clock.now());
      const cancel = this.#clock.timer(waitedMs, () => refuse(overloaded()));
      const refuse = (failure: Error): void => {
        cancel();
        this.#waiting.delete(waiter);
        reject(failure);
      };
      const start = (reservation: Reservation): void => {
        cancel();
        resolve(reservation);
      };
      const waiter = { owner: this, bytes, receiver, start, refuse };
      this.#waiting.add(waiter);
      this.#startWaiting();
    });
  }

  #fits(bytes: number): boolean {
    const { reservedBytes } = this.#ofNode;
    return reservedBytes === 0 || reservedBytes + bytes <= this.#limits.reservedBytesMax;
  }

  #fitsPart(bytes: number): boolean {
    const bytesMax = this.#part * this.#limits.reservedBytesMax;
    return this.#ownBytes === 0 || this.#ownBytes + bytes <= bytesMax;
  }

  #reserve(reserved: number): Reservation {
    let bytes = reserved;
    let cancelTimer: Cancel | undefined;
    let abortAnswer: (() => void) | undefined;
    this.#ownBytes += bytes;
    this.#ofNode.reservedBytes += bytes;
    const reservation: Reservation = {
      owner: this,
      shrink: (to) => {
        const freed = Math.max(0, bytes - to);
        bytes -= freed;
        this.#ownBytes -= freed;
        this.#ofNode.reservedBytes -= freed;
        this.#startWaiting();
      },
      sending: (abort) => {
        abortAnswer = abort;
        cancelTimer = this.#clock.timer(this.#limits.sendMs, () => {
          this.#overdue.set(reservation, abort);
          this.#startWaiting();
        });
      },
      progressed: () => {
        cancelTimer?.();
        this.#overdue.delete(reservation);
        if (abortAnswer !== undefined) reservation.sending(abortAnswer);
      },
      release: () => {
        abortAnswer = undefined;
        cancelTimer?.();
        this.#overdue.delete(reservation);
        reservation.shrink(0);
      },
    };
    return reservation;
  }

  #removeCancelled(): void {
    for (const { receiver, refuse } of this.#waiting) {
      if (receiver?.signal.aborted !== true) continue;
      refuse(new CallAbortedError("the caller gave up before its turn", "not-applied"));
    }
  }

  #startWaiting(): void {
    this.#removeCancelled();
    const full = new Set<LargeAnswers>();
    for (const waiter of this.#waiting) {
      const { owner, bytes } = waiter;
      if (!owner.#fitsPart(bytes)) full.add(owner);
      if (full.has(owner)) continue;
      if (!this.#fits(bytes)) return this.#abortOverdue();
      this.#waiting.delete(waiter);
      waiter.start(owner.#reserve(bytes));
    }
    if (full.size > 0) this.#abortOverdue(full);
  }

  /**
   * Aborts the oldest overdue answer of `owners`, or of anyone. Its release starts the waiting
   * reads, or aborts the next one.
   */
  #abortOverdue(owners?: ReadonlySet<LargeAnswers>): void {
    const oldest = [...this.#overdue].find(([{ owner }]) => owners?.has(owner) ?? true);
    if (oldest === undefined) return;
    const [reservation, abort] = oldest;
    this.#overdue.delete(reservation);
    abort();
    reservation.release();
  }
}

function overloaded(): OverloadedError {
  return new OverloadedError(
    "this node has no memory for another large answer, because it is sending many: try again, or read in pages with a limit",
  );
}

interface Reservation extends AnswerReservation {
  readonly owner: LargeAnswers;
  shrink(bytes: number): void;
}

/** Counts as exceeded also if the answer is no longer small and gets no reservation. */
class ReservingBudget extends ResponseBudget {
  reservation: Reservation | undefined;
  /** Stays true, because the read has skipped pairs since. */
  isDenied = false;
  readonly #smallBytesMax: number;
  readonly #reserve: (bytes: number) => Reservation | undefined;

  constructor(
    bytesMax: number,
    smallBytesMax: number,
    reserve: (bytes: number) => Reservation | undefined,
  ) {
    super(bytesMax);
    this.#smallBytesMax = smallBytesMax;
    this.#reserve = reserve;
  }

  override get isExceeded(): boolean {
    if (this.isDenied || super.isExceeded) return true;
    if (this.isWithin(this.#smallBytesMax)) return false;
    this.reservation ??= this.#reserve(this.bytesMax);
    this.isDenied = this.reservation === undefined;
    return this.isDenied;
  }

  /** Passes the reservation on to the receiver of the finished answer. */
  handOver<Answer>(answer: Answer, receiver: AnswerReceiver | undefined): Answer {
    const { reservation } = this;
    if (reservation === undefined) return answer;
    reservation.shrink(this.spent);
    if (receiver?.keep === undefined) reservation.release();
    else receiver.keep(reservation);
    return answer;
  }
}
