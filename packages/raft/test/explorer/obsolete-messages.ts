import type { MemberState, MemberStates } from "./member-states.ts";

/**
 * Finds the messages that can never again have an effect on their recipient, such as responses of
 * an earlier term. Most states differ only in those, so the search drops them.
 *
 * This needs no knowledge of the protocol. A message counts as obsolete as soon as its recipient
 * would ignore it. After the search, {@link revise} checks that assumption against the recipient's
 * later states, and the search is repeated until it holds.
 */
export class ObsoleteMessages {
  readonly #members: MemberStates;
  /** By message: the states in which it was dropped. */
  readonly #dropped = new Map<number, Set<MemberState>>();
  /** By message: the states from which its recipient can reach one where it has an effect. */
  readonly #needed = new Map<number, Set<MemberState>>();

  constructor(members: MemberStates) {
    this.#members = members;
  }

  /** Whether to drop the message that `step` delivers. */
  drops(recipient: MemberState, step: number): boolean {
    if (this.#hasEffect(recipient, step) || this.#needed.get(step)?.has(recipient)) return false;
    setIn(this.#dropped, step).add(recipient);
    return true;
  }

  /** Returns whether a message was dropped too early. If so, it is kept in the next search. */
  revise(): boolean {
    // The checks below run further steps, whose results the search may never reach.
    const successors = new Map<MemberState, Set<MemberState>>();
    const predecessors = new Map<MemberState, Set<MemberState>>();
    for (const state of this.#members.states) {
      for (const next of state.successors) {
        setIn(successors, state).add(next);
        setIn(predecessors, next).add(state);
      }
    }
    let isRevised = false;
    for (const [step, dropped] of this.#dropped) {
      const affected = [...closureOf(dropped, successors)].filter((state) =>
        this.#hasEffect(state, step),
      );
      for (const state of closureOf(affected, predecessors)) setIn(this.#needed, step).add(state);
      isRevised ||= affected.length > 0;
    }
    this.#dropped.clear();
    return isRevised;
  }

  #hasEffect(state: MemberState, step: number): boolean {
    const { next, sent } = this.#members.after(state, step);
    return next !== state || sent.length > 0;
  }
}

/** The items, and all that are reachable from them. */
function closureOf<Item>(items: Iterable<Item>, edges: ReadonlyMap<Item, Set<Item>>): Set<Item> {
  const closure = new Set(items);
  for (const item of closure) for (const next of edges.get(item) ?? []) closure.add(next);
  return closure;
}

function setIn<Key, Item>(sets: Map<Key, Set<Item>>, key: Key): Set<Item> {
  const set = sets.get(key) ?? new Set();
  sets.set(key, set);
  return set;
}
