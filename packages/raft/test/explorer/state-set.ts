import { TupleSet, withRoom } from "./tuple-set.ts";

/** A state of the whole cluster. The lists are ordered by member id. */
export interface State {
  /** The numbers of the members' states. */
  readonly members: readonly number[];
  /** The messages in flight, as the sorted numbers of the steps that deliver them. */
  readonly network: readonly number[];
  /** What remains of each budget. */
  readonly budgets: readonly number[];
}

export const NO_PARENT = -1;

/**
 * The visited states, numbered in the order of their visits. A state is left out if a visited one
 * has the same members, and at least the same messages and budgets: the network may lose messages,
 * so that one has all its behaviors.
 */
export class StateSet {
  size = 0;
  readonly #members = new TupleSet();
  /** By the number in `#members`: the offset of the newest record with those members, or 0. */
  #newest = new Int32Array(0);
  /** A record for each state: the fields below, the budgets, and the network. */
  #records = new Int32Array(0);
  #end = 1;
  #offsets = new Int32Array(0);
  readonly #budgetCount: number;

  constructor(budgetCount: number) {
    this.#budgetCount = budgetCount;
  }

  add(state: State, parent: number): void {
    const members = this.#members.add(state.members);
    this.#newest = withRoom(this.#newest, members + 1);
    const newest = this.#newest[members] as number;
    for (let at = newest; at > 0; at = this.#records[at + OLDER] as number) {
      if (this.#covers(at, state)) return;
    }
    const record = [
      newest,
      members,
      parent,
      state.network.length,
      ...state.budgets,
      ...state.network,
    ];
    this.#records = withRoom(this.#records, this.#end + record.length);
    this.#records.set(record, this.#end);
    this.#offsets = withRoom(this.#offsets, this.size + 1);
    this.#offsets[this.size++] = this.#end;
    this.#newest[members] = this.#end;
    this.#end += record.length;
  }

  at(number: number): State & { readonly parent: number } {
    const at = this.#offsets[number] as number;
    const networkAt = at + BUDGETS + this.#budgetCount;
    const networkEnd = networkAt + (this.#records[at + MESSAGES] as number);
    return {
      members: Array.from(this.#members.at(this.#records[at + MEMBERS] as number)),
      network: Array.from(this.#records.subarray(networkAt, networkEnd)),
      budgets: Array.from(this.#records.subarray(at + BUDGETS, networkAt)),
      parent: this.#records[at + PARENT] as number,
    };
  }

  #covers(record: number, { budgets, network }: State): boolean {
    const records = this.#records;
    let spare = (records[record + MESSAGES] as number) - network.length;
    if (spare < 0) return false;
    let at = record + BUDGETS;
    for (const budget of budgets) if ((records[at++] as number) < budget) return false;
    for (const message of network) {
      for (; records[at] !== message; at++) {
        if ((records[at] as number) > message || --spare < 0) return false;
      }
      at++;
    }
    return true;
  }
}

/** The offset of the previous record with the same members, or 0. */
const OLDER = 0;
const MEMBERS = 1;
const PARENT = 2;
/** The number of messages in flight. */
const MESSAGES = 3;
const BUDGETS = 4;
