import { assert } from "@holdfast/base";
import type { Model, Operation } from "./model.ts";
import type { PartitionSearch } from "./partition-search.ts";

/** An operation as text. */
export interface OperationText {
  readonly client: number | string;
  readonly called: number;
  readonly returned: number | undefined;
  /** The call and its result, as the model describes them. */
  readonly text: string;
}

/**
 * Why a partition is illegal. The operations that returned before `impossible` returned have a
 * legal order. With `impossible` added, they have none.
 */
export interface Counterexample {
  /** Empty if the model has no partitions. */
  readonly partition: string;
  readonly operations: number;
  /**
   * A legal order with all operations that returned before `impossible`, and the state after each.
   */
  readonly order: readonly (OperationText & { readonly state: string })[];
  readonly initialState: string;
  /** The operation that cannot legally take effect before it returned. */
  readonly impossible: OperationText;
  /** The first few states in which the result of `impossible` cannot occur. */
  readonly rejectedIn: readonly string[];
  /**
   * Other operations that were called before `impossible` returned and are not in `order`. Some may
   * have no known return.
   */
  readonly others: readonly OperationText[];
}

export function counterexampleOf<State, Input, Output>(
  model: Model<State, Input, Output>,
  { partition, states, deepest }: PartitionSearch<State, Input, Output>,
): Counterexample {
  assert(deepest !== undefined, "an illegal search has recorded its furthest point");
  const tell = ({ client, called, returned, input, output }: Operation<Input, Output>) => ({
    client,
    called,
    returned,
    text: model.describe(input, returned === undefined ? undefined : output),
  });
  const stateText = (id: number) => model.describeState(states.at(id));
  const placed = new Set(deepest.placed);
  const others = [...partition.callable(deepest.frontier).numbers].filter(
    (number) => number !== deepest.frontier && !placed.has(number),
  );
  return {
    partition: partition.name,
    operations: partition.operations.length,
    initialState: model.describeState(model.initial(partition.name)),
    order: deepest.placed.map((number, at) => ({
      ...tell(partition.at(number)),
      state: stateText(deepest.states[at] ?? 0),
    })),
    impossible: tell(partition.at(deepest.frontier)),
    rejectedIn: [...deepest.rejectedIn].map(stateText),
    others: others.map((number) => tell(partition.at(number))),
  };
}
