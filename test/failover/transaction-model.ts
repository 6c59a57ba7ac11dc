import { type Model, REJECTED } from "@holdfast/checker";

/** Values by key. A missing key has the empty value. */
export type Values = Readonly<Record<string, string>>;

/**
 * A transaction over several keys. It writes `puts` if all keys still have the values in `found`.
 */
export interface Transaction {
  readonly found: Values;
  readonly puts: Values;
}

/**
 * Transactions over all keys together; the output is whether the comparison held. A history that is
 * linearizable by this model is strictly serializable. Each value may be written only once.
 */
export const transactionModel: Model<Values, Transaction, boolean> = {
  initial: () => ({}),
  step(state, { found, puts }, hasSucceeded) {
    const holds = Object.entries(found).every(([key, value]) => (state[key] ?? "") === value);
    if (hasSucceeded !== undefined && hasSucceeded !== holds) return REJECTED;
    return [holds ? { ...state, ...puts } : state];
  },
  isRead: ({ puts }, hasSucceeded) => hasSucceeded === false || Object.keys(puts).length === 0,
  key: (state) => JSON.stringify(Object.entries(state).sort()),
  describe: ({ found, puts }, hasSucceeded) =>
    `if ${JSON.stringify(found)} put ${JSON.stringify(puts)} → ${hasSucceeded ?? "?"}`,
  describeState: (state) => JSON.stringify(state),
};
