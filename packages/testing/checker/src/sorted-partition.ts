import { assert } from "@holdfast/base";
import type { History, Model, Operation } from "./model.ts";

/**
 * The numbered operations of a partition, in the order that the search needs: first those that
 * returned, by time of return, then the open ones, by time of call.
 */
export class SortedPartition<Input, Output> {
  readonly name: string;
  readonly operations: readonly Operation<Input, Output>[];
  /** The number of operations that returned, and so the number of the first open one. */
  readonly closedCount: number;
  /**
   * For each number, the earliest call of the operations from that number on. With it, the search
   * for callable operations can stop early.
   */
  readonly #earliestCallFrom: Float64Array;
  readonly #callableByFrontier: (Callable | undefined)[] = [];
  #bytes = 0;

  constructor(
    name: string,
    history: History<Input, Output>,
    model: Pick<Model<never, Input, Output>, "isRead">,
  ) {
    const closed = history.filter(({ returned }) => returned !== undefined);
    const open = history.filter(
      // A read without a result says nothing about the state.
      ({ returned, input }) => returned === undefined && !model.isRead(input, undefined),
    );
    closed.sort((a, b) => returnOf(a) - returnOf(b) || a.called - b.called);
    open.sort((a, b) => a.called - b.called);
    this.name = name;
    this.operations = [...closed, ...open];
    this.closedCount = closed.length;
    this.#earliestCallFrom = earliestCallFrom(closed);
    assert(this.operations.every(isSound), `${name}: an operation must return after its call`);
  }

  /** The memory for the cached results of {@link callable}, in bytes. */
  get bytes(): number {
    return this.#bytes;
  }

  at(number: number): Operation<Input, Output> {
    const operation = this.operations[number];
    assert(operation !== undefined, "no operation has this number");
    return operation;
  }

  /**
   * The operations that can take effect next, in order of return, if all operations before
   * `frontier` have taken effect. These are all operations that were called before `frontier`
   * returned. Some of them may already have taken effect.
   */
  callable(frontier: number): Callable {
    const known = this.#callableByFrontier[frontier];
    if (known !== undefined) return known;
    const before = returnOf(this.at(frontier));
    const numbers: number[] = [];
    for (let number = frontier; number < this.closedCount; number++) {
      if ((this.#earliestCallFrom[number] ?? Infinity) > before) break;
      if (this.at(number).called <= before) numbers.push(number);
    }
    const last = numbers[numbers.length - 1] ?? frontier;
    for (let number = this.closedCount; number < this.operations.length; number++) {
      if (this.at(number).called > before) break;
      numbers.push(number);
    }
    const found: Callable = { numbers: Int32Array.from(numbers), last };
    this.#callableByFrontier[frontier] = found;
    this.#bytes += found.numbers.byteLength;
    return found;
  }
}

interface Callable {
  readonly numbers: Int32Array;
  /** The highest of `numbers` whose operation returned. */
  readonly last: number;
}

export function partitionsOf<State, Input, Output>(
  model: Model<State, Input, Output>,
  history: History<Input, Output>,
): readonly SortedPartition<Input, Output>[] {
  const parts = new Map<string, Operation<Input, Output>[]>();
  for (const operation of history) {
    const name = model.partition?.(operation.input) ?? "";
    const part = parts.get(name);
    if (part === undefined) parts.set(name, [operation]);
    else part.push(operation);
  }
  return [...parts].map(([name, part]) => new SortedPartition(name, part, model));
}

function returnOf({ returned = Infinity }: Operation<unknown, unknown>): number {
  return returned;
}

function isSound({ called, returned }: Operation<unknown, unknown>): boolean {
  return Number.isFinite(called) && (returned === undefined || returned >= called);
}

function earliestCallFrom(closed: readonly Operation<unknown, unknown>[]): Float64Array {
  const earliest = new Float64Array(closed.length);
  let soFar = Infinity;
  for (let number = closed.length - 1; number >= 0; number--) {
    soFar = Math.min(soFar, closed[number]?.called ?? Infinity);
    earliest[number] = soFar;
  }
  return earliest;
}
