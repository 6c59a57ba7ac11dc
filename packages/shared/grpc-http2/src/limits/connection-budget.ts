import type { Duplex } from "node:stream";
import { type BytePool, type Reservation, TokenBucket, type TokenRate } from "@holdfast/base";
import type { TransferBudget } from "./transfer-budget.ts";

/**
 * The server rejects the calls of a connection that holds more, in bytes. At twice as much it
 * closes the connection.
 */
const HELD_BYTES_MAX = 1024 * 1024 * 1024;
/**
 * The same for an anonymous connection. The largest request fits, so that its client learns that it
 * must log in.
 */
const ANONYMOUS_HELD_BYTES_MAX = 4 * 1024 * 1024;
/**
 * A connection that is not anonymous checks its limits only after a change of this size, in bytes.
 * That saves time.
 */
const REPORT_BYTES = 64 * 1024;

/** The rationed work that a connection may cause in one second, and at once after a rest. */
const WORK_BYTES_PER_SECOND = 256 * 1024;
const WORK_BURST_BYTES = 2 * 1024 * 1024;
const WORK_RATE: TokenRate = {
  perSecond: WORK_BYTES_PER_SECOND,
  savedMs: (1000 * WORK_BURST_BYTES) / WORK_BYTES_PER_SECOND,
};
/**
 * Input that no correct client sends counts this many times, because it leaves garbage faster than
 * V8 collects it.
 */
const WASTE_FACTOR = 4;
/** After this much work, a connection lets the others run. */
const TURN_BYTES = 16 * 1024;
/**
 * The work for a user counts this many times less for {@link TURN_BYTES}, so that its requests form
 * large batches.
 */
const USER_TURN_FACTOR = 256;

/** A turn also ends after this many steps that gain nothing from large batches. */
const TURN_STEPS_MAX = 1_024;

/**
 * The unit of work is one byte that the server reads or writes. These steps count in addition to
 * their bytes.
 */
export const WORK_BYTES = { call: 1_024, message: 256, frame: 128 } as const;

/** The limits that the budgets of a server share. */
export interface SharedBudget {
  /** What all anonymous connections hold. */
  readonly anonymous: BytePool;
  /** What all other connections hold. */
  readonly users: BytePool;
  /** The queue of the anonymous connections that have used up their turn. */
  readonly turns: TransferBudget;
}

/**
 * Counts the memory that a server holds for one connection, and the work that it does for it, in
 * any protocol.
 *
 * A connection is anonymous while the server requires a login and none of its calls has shown
 * valid credentials. It then may hold little, and all its work is rationed.
 */
export class ConnectionBudget {
  static readonly #ofSockets = new WeakMap<Duplex, ConnectionBudget>();
  readonly #socket: Duplex;
  readonly #isLoginRequired: () => boolean;
  readonly #turns: TransferBudget | undefined;
  readonly #anonymous: Reservation | undefined;
  readonly #users: Reservation | undefined;
  readonly #waiting: (() => void)[] = [];
  readonly #reservations = new Set<Reservation>();
  #hasLoggedIn = false;
  #heldBytes = 0;
  #reportedBytes = 0;
  #ration = new TokenBucket();
  /** Whether the last rationed work was too much. It saves {@link mustWait} reading the clock. */
  #isInDebt = false;
  #turnBytes = 0;
  #timer: NodeJS.Timeout | undefined;

  /**
   * Returns the budget of a socket. The first call creates it, by default without logins and
   * without shared limits.
   */
  static of(
    socket: Duplex,
    isLoginRequired: () => boolean = () => false,
    shared?: SharedBudget,
  ): ConnectionBudget {
    return (
      ConnectionBudget.#ofSockets.get(socket) ??
      new ConnectionBudget(socket, isLoginRequired, shared)
    );
  }

  private constructor(socket: Duplex, isLoginRequired: () => boolean, shared?: SharedBudget) {
    ConnectionBudget.#ofSockets.set(socket, this);
    this.#socket = socket;
    this.#isLoginRequired = isLoginRequired;
    if (socket.destroyed) return;
    this.#turns = shared?.turns;
    this.#anonymous = shared?.anonymous.open(() => socket.destroy());
    this.#users = shared?.users.open(() => socket.destroy());
    socket.once("close", () => {
      this.#anonymous?.release();
      this.#users?.release();
      for (const reservation of this.#reservations) reservation.release();
      clearTimeout(this.#timer);
      this.#waiting.length = 0;
    });
  }

  get isAnonymous(): boolean {
    return !this.#hasLoggedIn && this.#isLoginRequired();
  }

  /** Whether the server must reject calls that need more memory. */
  get isFull(): boolean {
    return this.#heldBytes > this.#heldBytesMax;
  }

  /** Whether the server must {@link wait} before it does more for the connection. */
  get mustWait(): boolean {
    return this.#turnBytes >= TURN_BYTES || this.#isInDebt;
  }

  /** Call this when a call has shown valid credentials. */
  logIn(): void {
    if (this.#hasLoggedIn) return;
    this.#hasLoggedIn = true;
    this.#ration = new TokenBucket();
    this.#isInDebt = false;
    this.#report();
  }

  /**
   * Counts memory, or releases it if `bytes` is negative. This may close the connection, or another
   * one that holds more.
   */
  hold(bytes: number): void {
    this.#heldBytes += bytes;
    const change = Math.abs(this.#heldBytes - this.#reportedBytes);
    if (change >= REPORT_BYTES || this.isAnonymous) this.#report();
  }

  /**
   * Returns a reservation for memory whose owner knows only its current size. It also counts in
   * `shared`, until the connection closes.
   */
  open(shared?: Reservation): Reservation {
    let held = 0;
    let isClosed = false;
    const resize = (bytes: number): void => {
      if (isClosed) return;
      if (bytes !== held) this.hold(bytes - held);
      held = bytes;
      shared?.resize(bytes);
    };
    const release = (): void => {
      resize(0);
      isClosed = true;
      shared?.release();
      this.#reservations.delete(reservation);
    };
    const reservation = { resize, release };
    if (this.#socket.destroyed) release();
    else if (shared !== undefined) this.#reservations.add(reservation);
    return reservation;
  }

  /** Closes the connection. Its memory stops counting at once, so that it evicts no other one. */
  evict(): void {
    this.#socket.destroy();
    this.#report();
  }

  /** Counts ordinary work. It is rationed only for an anonymous connection. */
  work(bytes: number): void {
    if (this.isAnonymous) this.ration(bytes);
    else this.#turnBytes += bytes / USER_TURN_FACTOR;
  }

  /**
   * Counts steps that gain nothing from large batches, such as the messages of a stream. They only
   * shorten the turn.
   */
  step(count = 1): void {
    this.#turnBytes += (count * TURN_BYTES) / TURN_STEPS_MAX;
  }

  /**
   * Counts work of which no client needs much, such as reflection. It is rationed for every
   * connection.
   */
  ration(bytes: number): void {
    const now = performance.now();
    this.#ration.take(bytes, WORK_RATE, now);
    this.#isInDebt = this.#ration.waitMs(0, WORK_RATE, now) > 0;
    this.#turnBytes += bytes;
  }

  /** Counts input that no correct client sends, such as invalid headers. */
  waste(bytes: number): void {
    this.ration(WASTE_FACTOR * bytes);
  }

  /**
   * Calls `resume` in a later event-loop iteration, when the connection may cause work again; never
   * if it closes first.
   */
  wait(resume: () => void): void {
    if (this.#socket.destroyed) return;
    if (this.#waiting.push(resume) === 1) this.#schedule();
  }

  get #heldBytesMax(): number {
    return this.isAnonymous ? ANONYMOUS_HELD_BYTES_MAX : HELD_BYTES_MAX;
  }

  #report(): void {
    if (this.#heldBytes > 2 * this.#heldBytesMax) this.#socket.destroy();
    const bytes = this.#socket.destroyed ? 0 : this.#heldBytes;
    const { isAnonymous } = this;
    this.#reportedBytes = bytes;
    this.#anonymous?.resize(isAnonymous ? bytes : 0);
    this.#users?.resize(isAnonymous ? 0 : bytes);
  }

  #schedule(): void {
    if (this.#isInDebt) {
      // The connection earns part of a turn meanwhile. Otherwise each frame would need a timer.
      const waitMs = this.#ration.waitMs(TURN_BYTES / 2, WORK_RATE, performance.now());
      this.#timer = setTimeout(() => {
        this.ration(0);
        this.#schedule();
      }, waitMs).unref();
    } else if (this.#turns !== undefined && this.isAnonymous) this.#turns.wait(this.#beginTurn);
    else setImmediate(this.#beginTurn);
  }

  readonly #beginTurn = (): void => {
    this.#turnBytes = 0;
    // Each one leaves the queue only afterwards, so that a `wait` meanwhile does not schedule a
    // second turn.
    for (const resume of [...this.#waiting]) {
      if (this.mustWait || this.#socket.destroyed) break;
      resume();
      this.#waiting.shift();
    }
    if (this.#waiting.length > 0 && !this.#socket.destroyed) this.#schedule();
  };
}
