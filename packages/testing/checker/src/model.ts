/** The sequential behaviour of a service. All functions are pure and never modify a state. */
export interface Model<State, Input, Output> {
  /**
   * The part of the store that an operation uses, such as its key. Partitions are checked
   * separately, which is much cheaper and finds the same errors, because linearizability is a local
   * property. Without this function there is one partition.
   */
  partition?(input: Input): string;
  initial(partition: string): State;
  /**
   * The possible states after `input` in `state` with the result `output`; empty if this result is
   * impossible. An `output` of `undefined` is unknown, so any result is possible.
   */
  step(state: State, input: Input, output: Output | undefined): readonly State[];
  /**
   * Whether the operation with this result changes no state. The search is much faster if it knows
   * this.
   */
  isRead(input: Input, output: Output | undefined): boolean;
  /** Returns a value that differs for different states. */
  key(state: State): string | number;
  /** Describes an operation. An `output` of `undefined` is unknown. */
  describe(input: Input, output: Output | undefined): string;
  describeState(state: State): string;
}

/** The result is impossible in this state. */
export const REJECTED: readonly never[] = Object.freeze([]);

/**
 * An operation of a concurrent history, as its client saw it.
 *
 * - `returned` is missing if the outcome is unknown. The operation may take effect at any time
 *   after its call, even after the end of the history, or never.
 * - `output` is missing if the result is unknown. With `returned`, the operation did take effect.
 * - Leave out operations that certainly failed.
 */
export interface Operation<Input, Output> {
  /** Shown in counterexamples. */
  readonly client: number | string;
  readonly input: Input;
  readonly output?: Output | undefined;
  /** Time of the call. All clients must use the same clock. */
  readonly called: number;
  /**
   * Time of the response. An operation precedes another only if it returned strictly before the
   * other was called.
   */
  readonly returned?: number | undefined;
}

/** A concurrent history, in any order. */
export type History<Input, Output> = readonly Operation<Input, Output>[];

/** Formats a time; `undefined` is unknown. */
export function timeText(at: number | undefined): string {
  if (at === undefined) return "?";
  return Number.isInteger(at) ? String(at) : at.toFixed(3);
}
