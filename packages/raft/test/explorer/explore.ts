import { type MemberView, progressOf } from "../harness/member-history.ts";
import { type Violation, violationIn } from "../harness/safety.ts";
import { memberOf } from "../scenarios/command-line.ts";
import type { Configuration } from "./configurations.ts";
import { type MemberState, MemberStates, type Step } from "./member-states.ts";
import { ObsoleteMessages } from "./obsolete-messages.ts";
import { NO_PARENT, type State, StateSet } from "./state-set.ts";
import { type Move, scenarioOf } from "./trace.ts";
import { TupleSet } from "./tuple-set.ts";

/** A search fails beyond this many states, to bound its memory. */
const STATES_MAX = 10_000_000;
const DUPLICATE = "duplicate";

export interface Exploration {
  /** The number of visited states of the whole cluster. */
  readonly states: number;
  /** The number of moves to the most distant one. */
  readonly depth: number;
  /** The first violation, with a shortest scenario that leads to it. */
  readonly violation?: Violation & { readonly scenario: string };
}

/**
 * Searches all states that the configuration allows, breadth first, until one violates a safety
 * property. docs/design/raft-deviations.md describes the model.
 *
 * @throws Error if there are more than {@link STATES_MAX} states.
 */
export function explore(configuration: Configuration): Exploration {
  const explorer = new Explorer(configuration);
  for (;;) {
    const exploration = explorer.search();
    if (!explorer.obsolete.revise()) return exploration;
  }
}

/** One choice of a budget. */
interface Command {
  readonly budget: number;
  readonly line: string;
}

type Visit = (state: State, step: number, isDuplicate: boolean) => void;

class Explorer {
  readonly obsolete: ObsoleteMessages;
  readonly #members: MemberStates;
  readonly #setup: readonly string[];
  readonly #initial: State;
  /** By member. */
  readonly #commands: readonly (readonly Command[])[];
  /** The position of the budget for duplicates, or -1. */
  readonly #duplicates: number;

  constructor({ setup, budgets }: Configuration) {
    const members = new MemberStates(setup);
    this.#members = members;
    this.#setup = setup;
    this.obsolete = new ObsoleteMessages(members);
    this.#initial = {
      members: members.initial.map(({ number }) => number),
      network: members.inFlight.toSorted((one, other) => one - other),
      budgets: budgets.map(([count]) => count),
    };
    this.#duplicates = budgets.findIndex(([, line]) => line === DUPLICATE);
    this.#commands = members.initial.map(({ id }) =>
      budgets
        .flatMap(([, ...lines], budget) =>
          lines.map((line) => ({ budget, line: line.replace(" *", ` n${id}`) })),
        )
        .filter(({ line }) => line !== DUPLICATE && memberOf(line.split(" ")[1]) === id),
    );
  }

  search(): Exploration {
    const states = new StateSet(this.#initial.budgets.length);
    const checkedViews = new TupleSet();
    states.add(this.#initial, NO_PARENT);
    let depth = 0;
    let depthEnd = 1;
    for (let number = 0; number < states.size; number++) {
      if (number === depthEnd) {
        depth++;
        depthEnd = states.size;
      }
      const state = states.at(number);
      const { size } = checkedViews;
      const isNew = checkedViews.add(this.#membersIn(state).map(({ view }) => view)) === size;
      const violation = isNew ? violationIn(this.#viewsIn(state)) : undefined;
      if (violation !== undefined) {
        const scenario = scenarioOf(this.#setup, this.#movesTo(states, number));
        return { states: states.size, depth, violation: { ...violation, scenario } };
      }
      this.#forEachSuccessor(state, (next) => states.add(next, number));
      if (states.size > STATES_MAX) {
        throw new Error(`more than ${STATES_MAX} states at depth ${depth}; shrink the budgets`);
      }
    }
    return { states: states.size, depth };
  }

  /** No move drops a message: it is lost if it is never delivered. */
  #forEachSuccessor(state: State, visit: Visit): void {
    const members = this.#members;
    const { network, budgets } = state;
    const current = this.#membersIn(state);
    const move = (at: number, step: number, budget: number, inFlight = network): void => {
      const member = current[at] as MemberState;
      const { next, sent } = members.after(member, step);
      if (next === member && sent.length === 0) return;
      member.successors.add(next);
      const after = current.with(at, next);
      const isNeeded = (message: number) =>
        !this.obsolete.drops(after[members.recipientOf(message) - 1] as MemberState, message);
      const kept = inFlight.filter(
        (message) => members.recipientOf(message) !== next.id || isNeeded(message),
      );
      for (const message of sent) {
        if (isNeeded(message) && !kept.includes(message)) insertSorted(kept, message);
      }
      const successor = {
        members: state.members.with(at, next.number),
        network: kept,
        budgets: budget < 0 ? budgets : budgets.with(budget, (budgets[budget] as number) - 1),
      };
      visit(successor, step, budget >= 0 && budget === this.#duplicates);
    };
    for (const [position, step] of network.entries()) {
      const at = members.recipientOf(step) - 1;
      move(at, step, -1, network.toSpliced(position, 1));
      if (budgets[this.#duplicates]) move(at, step, this.#duplicates);
    }
    for (const [at, member] of current.entries()) {
      for (const step of member.diskSteps) move(at, step, -1);
      for (const { budget, line } of this.#commands[at] ?? []) {
        if (budgets[budget] === 0) continue;
        for (const step of this.#stepsOf(line, member, state)) move(at, step, budget);
      }
    }
  }

  #stepsOf(line: string, { id, writes }: MemberState, state: State): number[] {
    if (line.startsWith("crash ")) {
      // Writes may reach the disk although the core has not learned of it.
      return Array.from({ length: writes + 1 }, (_, kept) =>
        this.#members.commandStep([`${line} keeping=${kept}`, `restart n${id}`]),
      );
    }
    const progress = line.startsWith("read ") ? progressOf(this.#viewsIn(state)) : undefined;
    return [this.#members.commandStep([line], progress)];
  }

  #movesTo(states: StateSet, number: number): Move[] {
    const { parent, ...target } = states.at(number);
    if (parent === NO_PARENT) return [];
    const moves: Move[] = [];
    this.#forEachSuccessor(states.at(parent), (state, step, isDuplicate) => {
      if (JSON.stringify(state) !== JSON.stringify(target)) return;
      moves.push({ step: this.#members.steps[step] as Step, isDuplicate });
    });
    return [...this.#movesTo(states, parent), ...moves.slice(0, 1)];
  }

  #membersIn({ members }: State): MemberState[] {
    return members.map((number) => this.#members.states[number] as MemberState);
  }

  #viewsIn(state: State): MemberView[] {
    return this.#membersIn(state).map(({ view }) => this.#members.views[view] as MemberView);
  }
}

function insertSorted(numbers: number[], number: number): void {
  let at = numbers.length;
  for (; at > 0 && (numbers[at - 1] as number) > number; at--)
    numbers[at] = numbers[at - 1] as number;
  numbers[at] = number;
}
