import { ConfigurationSet } from "./configuration-set.ts";
import type { Model } from "./model.ts";
import type { SortedPartition } from "./sorted-partition.ts";

const FRAME_BYTES = 104;
/** The frontier and the state. */
const KEY_HEAD_WORDS = 2;
const NO_STATES: readonly never[] = Object.freeze([]);

/** A point to which the search can return. */
interface Frame<State> {
  readonly state: number;
  /** The first operation, in the order of returns, that has not taken effect. */
  readonly frontier: number;
  readonly placedCount: number;
  /** The number of open operations that took effect directly before this point. */
  readonly openRun: number;
  /** The index of the next callable operation to try. */
  next: number;
  /** The possible states after the last tried operation, and the index of the next state to try. */
  outcomes: readonly State[];
  nextOutcome: number;
}

/**
 * The furthest point of the search. It found no legal order that gets past the operation
 * `frontier`.
 */
export interface DeepestPoint {
  readonly frontier: number;
  /** The numbers of the operations, in the order in which they took effect. */
  readonly placed: readonly number[];
  /** The state after each operation in `placed`. */
  readonly states: readonly number[];
  /** States in which the result of `frontier` is impossible. */
  readonly rejectedIn: ReadonlySet<number>;
}

/**
 * Searches for a legal order of a partition's operations that respects real time (Wing and Gong
 * 1993, with the cache of Lowe 2017). The search can stop and continue after any step.
 *
 * A *configuration* is the set of operations that took effect, and the state after them. It
 * includes all operations before the frontier. Its other operations were called before the frontier
 * operation returned: they are *callable*. These are few, so a short bit set can store them. An
 * *open* operation has no known return.
 *
 * 1. Each configuration is searched once. It is also skipped if a known one is the same but has
 *    used fewer open operations: whatever can follow this one can also follow the known one.
 * 2. A legal read that changes nothing takes effect at once. The search never tries it later: a
 *    legal order with the read at a later place stays legal if the read moves here.
 * 3. Open operations are tried last, and only if they change the state. They need not take effect.
 * 4. At most {@link #openRunMax} open operations take effect in a row, because the search could
 *    otherwise spend all its time on their orders. If this limit excluded something, the search
 *    restarts with twice the limit.
 */
export class PartitionSearch<State, Input, Output> {
  readonly partition: SortedPartition<Input, Output>;
  readonly states: InternedStates<State>;
  readonly #model: Model<State, Input, Output>;
  #seen: ConfigurationSet;
  readonly #placedBits: Int32Array;
  /**
   * The index of the first word of {@link #placedBits} for open operations. The words before it are
   * for operations that returned.
   */
  readonly #openWord: number;
  readonly #key: Int32Array;
  readonly #placed: number[] = [];
  readonly #placedStates: number[] = [];
  readonly #stack: Frame<State>[] = [];
  #state: number;
  #frontier = 0;
  #openRun = 0;
  #openRunMax = 1;
  #isCut = false;
  #steps = 0;
  #deepest: DeepestPoint | undefined;
  #verdict: "legal" | "illegal" | undefined;

  constructor(model: Model<State, Input, Output>, partition: SortedPartition<Input, Output>) {
    this.#model = model;
    this.partition = partition;
    this.states = new InternedStates(model);
    this.#openWord = wordsFor(partition.closedCount);
    const openWords = wordsFor(partition.operations.length - partition.closedCount);
    this.#placedBits = new Int32Array(this.#openWord + openWords);
    this.#seen = new ConfigurationSet(openWords);
    this.#key = new Int32Array(KEY_HEAD_WORDS + this.#placedBits.length);
    this.#state = this.states.idOf(model.initial(partition.name));
    this.#enter();
  }

  /** `undefined` while the search is running. */
  get verdict(): "legal" | "illegal" | undefined {
    return this.#verdict;
  }

  /** Calls of the model's `step`. */
  get steps(): number {
    return this.#steps;
  }

  get configurations(): number {
    return this.#seen.size;
  }

  /** The approximate memory in use. */
  get bytes(): number {
    const { partition, states } = this;
    return this.#seen.bytes + states.bytes + partition.bytes + this.#stack.length * FRAME_BYTES;
  }

  /** The point with the furthest frontier. Complete when the verdict is `illegal`. */
  get deepest(): DeepestPoint | undefined {
    return this.#deepest;
  }

  /** Continues for about this many steps. */
  run(steps: number): void {
    const until = this.#steps + steps;
    while (this.#verdict === undefined && this.#steps < until) this.#advance();
  }

  /** Tries the next operation or outcome at the top of the stack, or backtracks. */
  #advance(): void {
    const frame = this.#stack[this.#stack.length - 1];
    if (frame === undefined) {
      if (this.#isCut) this.#beginAnew();
      else this.#verdict = "illegal";
      return;
    }
    this.#backTo(frame);
    const { numbers } = this.partition.callable(frame.frontier);
    if (frame.nextOutcome < frame.outcomes.length) {
      const outcome = frame.outcomes[frame.nextOutcome] as State;
      frame.nextOutcome += 1;
      this.#tryOutcome(numbers[frame.next - 1] ?? 0, this.states.idOf(outcome));
    } else if (frame.next < numbers.length && !this.#cutOffAt(frame, numbers[frame.next] ?? 0)) {
      const number = numbers[frame.next] ?? 0;
      frame.next += 1;
      frame.outcomes = this.#isPlaced(number) ? NO_STATES : this.#step(number);
      frame.nextOutcome = 0;
    } else {
      this.#noteDeadEnd(frame);
      this.#stack.pop();
    }
  }

  /**
   * Applies rule 4. If it returns true, the frame has nothing left to try, because only open
   * operations follow.
   */
  #cutOffAt({ openRun }: Frame<State>, number: number): boolean {
    if (number < this.partition.closedCount || openRun < this.#openRunMax) return false;
    if (this.#isPlaced(number)) return false;
    this.#isCut = true;
    return true;
  }

  #beginAnew(): void {
    this.#openRunMax *= 2;
    this.#isCut = false;
    this.#seen = new ConfigurationSet(this.#placedBits.length - this.#openWord);
    this.#enter();
  }

  /** Lets an operation take effect, unless it is open and changes nothing. */
  #tryOutcome(number: number, state: number): void {
    const isOpen = number >= this.partition.closedCount;
    if (isOpen && state === this.#state) return;
    this.#place(number, state);
    this.#openRun = isOpen ? this.#openRun + 1 : 0;
    this.#enter();
  }

  /**
   * Handles a new configuration: the search is finished, the configuration is known, or it is
   * pushed on the stack.
   */
  #enter(): void {
    this.#placeReads();
    if (this.#frontier === this.partition.closedCount) this.#verdict = "legal";
    else if (this.#seen.add(this.#key, this.#writeKey())) {
      this.#stack.push({
        state: this.#state,
        frontier: this.#frontier,
        placedCount: this.#placed.length,
        openRun: this.#openRun,
        next: 0,
        outcomes: NO_STATES,
        nextOutcome: 0,
      });
    }
  }

  /** Rule 2. Also checks operations that become callable when the frontier moves. */
  #placeReads(): void {
    let after = -Infinity;
    for (;;) {
      const frontier = this.#frontier;
      if (frontier === this.partition.closedCount) return;
      for (const number of this.partition.callable(frontier).numbers)
        this.#placeRead(number, after);
      if (this.#frontier === frontier) return;
      after = this.partition.at(frontier).returned ?? Infinity;
    }
  }

  #placeRead(number: number, after: number): void {
    const { called, input, output } = this.partition.at(number);
    if (called <= after || number >= this.partition.closedCount || this.#isPlaced(number)) return;
    if (!this.#model.isRead(input, output)) return;
    const outcomes = this.#step(number);
    if (outcomes.length !== 1) return;
    if (this.states.idOf(outcomes[0] as State) !== this.#state) return;
    this.#place(number, this.#state);
    this.#openRun = 0;
  }

  #step(number: number): readonly State[] {
    const { input, output } = this.partition.at(number);
    const isOpen = number >= this.partition.closedCount;
    this.#steps += 1;
    return this.#model.step(this.states.at(this.#state), input, isOpen ? undefined : output);
  }

  #place(number: number, state: number): void {
    const word = this.#wordOf(number);
    this.#placedBits[word] = (this.#placedBits[word] ?? 0) | this.#bitOf(number);
    this.#placed.push(number);
    this.#placedStates.push(state);
    this.#state = state;
    while (this.#frontier < this.partition.closedCount && this.#isPlaced(this.#frontier)) {
      this.#frontier += 1;
    }
  }

  #backTo({ placedCount, state, frontier, openRun }: Frame<State>): void {
    while (this.#placed.length > placedCount) {
      const number = this.#placed.pop() ?? 0;
      this.#placedStates.pop();
      const word = this.#wordOf(number);
      this.#placedBits[word] = (this.#placedBits[word] ?? 0) & ~this.#bitOf(number);
    }
    this.#state = state;
    this.#frontier = frontier;
    this.#openRun = openRun;
  }

  #noteDeadEnd({ frontier, state }: Frame<State>): void {
    const deepest = this.#deepest;
    if (deepest !== undefined && frontier < deepest.frontier) return;
    if (deepest?.frontier === frontier) {
      this.#deepest = { ...deepest, rejectedIn: withState(deepest.rejectedIn, state) };
      return;
    }
    this.#deepest = {
      frontier,
      placed: [...this.#placed],
      states: [...this.#placedStates],
      rejectedIn: new Set([state]),
    };
  }

  /**
   * Writes the configuration into {@link #key}. The first word, the frontier, determines the
   * length.
   */
  #writeKey(): number {
    const key = this.#key;
    key[0] = this.#frontier;
    key[1] = this.#state;
    let length = KEY_HEAD_WORDS;
    const { last } = this.partition.callable(this.#frontier);
    for (let word = this.#frontier >>> 5; word <= last >>> 5; word++) {
      key[length++] = this.#placedBits[word] ?? 0;
    }
    for (let word = this.#openWord; word < this.#placedBits.length; word++) {
      key[length++] = this.#placedBits[word] ?? 0;
    }
    return length;
  }

  #isPlaced(number: number): boolean {
    return ((this.#placedBits[this.#wordOf(number)] ?? 0) & this.#bitOf(number)) !== 0;
  }

  #wordOf(number: number): number {
    const { closedCount } = this.partition;
    return number < closedCount ? number >>> 5 : this.#openWord + ((number - closedCount) >>> 5);
  }

  #bitOf(number: number): number {
    const { closedCount } = this.partition;
    return 1 << ((number < closedCount ? number : number - closedCount) & 31);
  }
}

/** Limit for {@link DeepestPoint.rejectedIn}. */
const REJECTED_IN_MAX = 8;

function withState(states: ReadonlySet<number>, state: number): ReadonlySet<number> {
  if (states.has(state) || states.size >= REJECTED_IN_MAX) return states;
  return new Set([...states, state]);
}

function wordsFor(bits: number): number {
  return (bits + 31) >>> 5;
}

/** The approximate memory of a state without the characters of its key. */
const STATE_BYTES = 160;

/**
 * Numbers the states. Equal states have the same number, so a configuration needs only one word for
 * its state.
 */
export class InternedStates<State> {
  readonly #model: Pick<Model<State, never, never>, "key">;
  readonly #idByKey = new Map<string | number, number>();
  readonly #states: State[] = [];
  #bytes = 0;

  constructor(model: Pick<Model<State, never, never>, "key">) {
    this.#model = model;
  }

  /** The approximate memory in use. */
  get bytes(): number {
    return this.#bytes;
  }

  idOf(state: State): number {
    const key = this.#model.key(state);
    const known = this.#idByKey.get(key);
    if (known !== undefined) return known;
    const id = this.#states.length;
    this.#states.push(state);
    this.#idByKey.set(key, id);
    this.#bytes += STATE_BYTES + (typeof key === "string" ? 2 * key.length : 0);
    return id;
  }

  at(id: number): State {
    return this.#states[id] as State;
  }
}
