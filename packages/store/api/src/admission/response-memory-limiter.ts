import { BytePool, type Clock, type Grant, type Millis, type PoolOwner } from "@holdfast/base";
import { CallAbortedError, OverloadedError } from "@holdfast/replica";
import { REPLY_BYTES_MAX, ResponseBudget, ResponseTooLargeError } from "@holdfast/state-machine";

export interface ResponseMemoryLimits {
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
  /** How long a client may take to receive its response while other reads wait, in ms. */
  readonly sendMs: Millis;
}

export const RESPONSE_MEMORY_LIMITS: ResponseMemoryLimits = Object.freeze({
  smallBytesMax: 2 * 1024 * 1024,
  reservedBytesMax: 256 * 1024 * 1024,
  waitingMax: 1_024,
  waitMs: 15_000,
  sendMs: 10_000,
});

/** The part of `reservedBytesMax` and of `waitingMax` that one named keyspace may use. */
const KEYSPACE_PART = 0.5;

/** The memory of one large response. */
export interface ResponseReservation {
  /**
   * Call this when the response begins to wait for the client. `abort` must discard the response.
   */
  sending(abort: () => void): void;
  /**
   * Call this when the client has received a part of a streamed response. It gets `sendMs` again
   * for the next one.
   */
  progressed(): void;
  /** Call this when the response is sent or discarded. Further calls have no effect. */
  release(): void;
}

/** The client of a read. */
export interface ResponseReceiver {
  readonly signal: { readonly aborted: boolean };
  /**
   * Takes over the reservation of a large response. Without this method, the reservation ends with
   * the read.
   */
  readonly keep?: ((reservation: ResponseReservation) => void) | undefined;
  /** Whether the client can receive one response in parts. */
  readonly takesParts?: boolean;
}

export interface ResponseConstraints {
  /** How long the client waits, in ms. */
  readonly timeoutMs: number;
  /** @default REPLY_BYTES_MAX */
  readonly bytesMax?: number | undefined;
  readonly receiver: ResponseReceiver | undefined;
}

/** One attempt of a read. It must count its response in `budget`, and end within `timeoutMs`. */
type Attempt<Answer> = (budget: ResponseBudget, timeoutMs: number) => Promise<Answer>;

/**
 * Limits the memory of the large responses that a node gathers, encodes and sends.
 *
 * The size of a response is unknown before the read. So a read reserves the largest possible size
 * as soon as its response is no longer small, and returns the unused part at its end. If that much
 * is not free, the read discards what it has gathered, waits for its turn, and starts again. It
 * waits outside of the admission, so that it does not delay small requests.
 */
export class ResponseMemoryLimiter {
  readonly #clock: Clock;
  readonly #limits: ResponseMemoryLimits;
  readonly #pool: BytePool;
  readonly #owner: PoolOwner;
  readonly #part: number;

  /**
   * @param node The responses of the node, whose memory and queue these share.
   * @param isNamed Whether they belong to a named keyspace, which may use only a part of both.
   */
  constructor(
    clock: Clock,
    limits: ResponseMemoryLimits = RESPONSE_MEMORY_LIMITS,
    node?: ResponseMemoryLimiter,
    isNamed: boolean = node !== undefined,
  ) {
    this.#clock = clock;
    this.#limits = node ? node.#limits : limits;
    this.#pool = node ? node.#pool : new BytePool(limits.reservedBytesMax);
    this.#part = isNamed ? KEYSPACE_PART : Number.POSITIVE_INFINITY;
    this.#owner = { reservedBytesMax: this.#part * this.#limits.reservedBytesMax };
  }

  /**
   * Runs a read once or twice. Rejects with OverloadedError if its response is large and gets no
   * memory in time.
   */
  read<Answer>(terms: ResponseConstraints, attempt: Attempt<Answer>): Promise<Answer> {
    const { timeoutMs, bytesMax = REPLY_BYTES_MAX } = terms;
    const deadline = this.#clock.now() + timeoutMs;
    const budget = new ReservingBudget(bytesMax, this.#limits.smallBytesMax, this.#reserveNow);
    return attempt(budget, timeoutMs).then(
      (response) => this.#handOver(response, budget, terms.receiver),
      (failure: unknown) => {
        budget.reservation?.release();
        if (!budget.isDenied || !(failure instanceof ResponseTooLargeError)) throw failure;
        return this.#readLater({ ...terms, bytesMax, deadline }, attempt);
      },
    );
  }

  /**
   * Waits for a reservation of a known size. Rejects with OverloadedError if there is no memory in
   * time.
   */
  async reserve(
    bytes: number,
    { timeoutMs, receiver }: ResponseConstraints,
  ): Promise<ResponseReservation> {
    return this.#forSending(
      await this.#reserveLater(bytes, this.#clock.now() + timeoutMs, receiver),
    );
  }

  async #readLater<Answer>(
    terms: ResponseConstraints & { readonly bytesMax: number; readonly deadline: Millis },
    attempt: Attempt<Answer>,
  ): Promise<Answer> {
    const { bytesMax, deadline, receiver } = terms;
    const reservation = await this.#reserveLater(bytesMax, deadline, receiver);
    try {
      const budget = new ReservingBudget(bytesMax, 0, () => reservation);
      budget.reservation = reservation;
      return this.#handOver(await attempt(budget, deadline - this.#clock.now()), budget, receiver);
    } catch (error) {
      reservation.release();
      throw error;
    }
  }

  readonly #reserveNow = (bytes: number): Grant | undefined =>
    this.#pool.tryReserve(bytes, this.#owner);

  #reserveLater(
    bytes: number,
    deadline: Millis,
    receiver: ResponseReceiver | undefined,
  ): Promise<Grant> {
    const { waitMs, waitingMax } = this.#limits;
    if (
      this.#pool.countWaiting() >= waitingMax ||
      this.#pool.countWaiting(this.#owner) >= this.#part * waitingMax
    )
      throw overloaded();
    return new Promise((resolve, reject) => {
      const cancelTimer = this.#clock.timer(Math.min(waitMs, deadline - this.#clock.now()), () => {
        cancelWait();
        reject(overloaded());
      });
      const cancelWait = this.#pool.wait(this.#owner, {
        bytes,
        isCancelled: () => {
          if (receiver?.signal.aborted !== true) return false;
          cancelTimer();
          reject(new CallAbortedError("the call was cancelled while queued", "not-applied"));
          return true;
        },
        granted: (grant) => {
          cancelTimer();
          resolve(grant);
        },
      });
    });
  }

  /** Passes the reservation on to the receiver of the finished answer. */
  #handOver<Answer>(
    response: Answer,
    budget: ReservingBudget,
    receiver: ResponseReceiver | undefined,
  ): Answer {
    const { reservation } = budget;
    if (reservation === undefined) return response;
    reservation.resize(budget.usedBytes);
    if (receiver?.keep === undefined) reservation.release();
    else receiver.keep(this.#forSending(reservation));
    return response;
  }

  #forSending(grant: Grant): ResponseReservation {
    let abortResponse: (() => void) | undefined;
    const sending = (abort: () => void): void => {
      abortResponse = abort;
      grant.evictAfter(this.#clock, this.#limits.sendMs, abort);
    };
    return {
      sending,
      progressed: () => abortResponse && sending(abortResponse),
      release: grant.release,
    };
  }
}

function overloaded(): OverloadedError {
  return new OverloadedError(
    "response memory limit reached: this node is sending too many large responses; try again, or paginate with a limit",
  );
}

/** Counts as exceeded also if the response is no longer small and gets no reservation. */
class ReservingBudget extends ResponseBudget {
  reservation: Grant | undefined;
  /** Stays true, because the read has skipped pairs since. */
  isDenied = false;
  readonly #smallBytesMax: number;
  readonly #reserve: (bytes: number) => Grant | undefined;

  constructor(
    bytesMax: number,
    smallBytesMax: number,
    reserve: (bytes: number) => Grant | undefined,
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

  get usedBytes(): number {
    return Math.min(this.spent, this.bytesMax);
  }
}
