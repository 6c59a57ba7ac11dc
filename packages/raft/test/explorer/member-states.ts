import type { MemberId } from "@holdfast/base";
import type { Message } from "../../src/index.ts";
import type { MemberHistory, MemberView, Progress } from "../harness/member-history.ts";
import type { Node } from "../harness/raft-cluster.ts";
import { newCommandRunner } from "../scenarios/commands.ts";
import { ScenarioCluster } from "../scenarios/scenario-cluster.ts";
import { ValueTable } from "./value-table.ts";

/** Something that happens to one member: it receives a message, or scenario commands run. */
export type Step =
  | { readonly message: Message }
  | { readonly commands: readonly string[]; readonly progress: Progress | undefined };

/** One member's core, disk, pending writes and history. */
export interface MemberState {
  readonly number: number;
  readonly id: MemberId;
  readonly writes: number;
  /** The steps that complete its pending writes and disk reads. */
  readonly diskSteps: readonly number[];
  /** The number of its view. Many states have the same view. */
  readonly view: number;
  readonly copy: number;
  /** By the number of the step. */
  readonly results: Map<number, Result>;
  /** The states to which the search has moved it. */
  readonly successors: Set<MemberState>;
}

export interface Result {
  readonly next: MemberState;
  /** The numbers of the steps that deliver the sent messages. */
  readonly sent: readonly number[];
}

/** A cluster that runs one member at a time, so the progress of the others is given. */
class SteppedCluster extends ScenarioCluster {
  givenProgress: Progress | undefined;

  override progress(): Progress {
    return this.givenProgress ?? super.progress();
  }
}

/**
 * The states of single members, and the steps between them. A core is deterministic and shares
 * nothing with the others, so it runs only once for each pair of a state and a step. The search
 * then combines numbers.
 */
export class MemberStates {
  readonly initial: readonly MemberState[];
  /** The steps that deliver the messages that are in flight after the setup. */
  readonly inFlight: readonly number[];
  readonly states: MemberState[] = [];
  readonly steps: Step[] = [];
  readonly views: MemberView[] = [];
  readonly #cluster = new SteppedCluster();
  readonly #run = newCommandRunner(this.#cluster);
  readonly #values = new ValueTable();
  readonly #recipients: MemberId[] = [];
  /** These three map keys, mostly numbers of `#values`, to positions in the lists above. */
  readonly #stateNumbers = new Map<number, number>();
  readonly #stepNumbers = new Map<number | string, number>();
  readonly #viewNumbers = new Map<number, number>();

  /** @throws Error unless the core was loaded with public fields (`load-explorer.ts`). */
  constructor(setup: readonly string[]) {
    const cluster = this.#cluster;
    for (const command of setup) this.#run(command);
    if (cluster.nodes.some(({ raft }) => Object.keys(raft).length === 0)) {
      throw new Error("the explorer cannot see the core's fields; load it with loadExplorer");
    }
    // This checker remembers one run. The explorer checks each state instead.
    cluster.checker = undefined;
    cluster.quiet = true;
    this.initial = cluster.nodes.map((node) => this.#stateOf(node));
    this.inFlight = cluster.network.map((message) => this.#messageStep(message));
  }

  /** The number of the step that runs these commands. A read needs the cluster's progress. */
  commandStep(commands: readonly string[], progress?: Progress): number {
    const key = `${commands} ${progress?.commit} ${progress?.ledTerm}`;
    return numberIn(this.steps, this.#stepNumbers, key, () => ({ commands, progress }));
  }

  /** `step` must deliver a message. */
  recipientOf(step: number): MemberId {
    return this.#recipients[step] as MemberId;
  }

  after(state: MemberState, step: number): Result {
    let result = state.results.get(step);
    if (result === undefined) {
      result = this.#execute(state, this.steps[step] as Step);
      state.results.set(step, result);
    }
    return result;
  }

  #execute({ copy }: MemberState, step: Step): Result {
    const cluster = this.#cluster;
    const [node, history] = this.#values.copy(copy) as [Node, MemberHistory];
    cluster.nodes = [node];
    cluster.histories.set(node.id, history);
    cluster.network = [];
    if ("message" in step) cluster.receive(step.message);
    else {
      cluster.givenProgress = step.progress;
      for (const command of step.commands) this.#run(command);
    }
    cluster.takeLines();
    const sent = cluster.network.map((message) => this.#messageStep(message));
    return { next: this.#stateOf(node), sent };
  }

  #messageStep(message: Message): number {
    const key = this.#values.add(message);
    const step = numberIn(this.steps, this.#stepNumbers, key, () => ({ message }));
    this.#recipients[step] = message.to;
    return step;
  }

  #stateOf(node: Node): MemberState {
    const history = this.#cluster.historyOf(node);
    node.outcomes = [];
    const copy = this.#values.add([node, history]);
    const number = numberIn(this.states, this.#stateNumbers, copy, () => {
      const view = history.view(node);
      return {
        number: this.states.length,
        id: node.id,
        writes: node.writes.length,
        diskSteps: diskCommandsOf(node).map((command) => this.commandStep([command])),
        view: numberIn(this.views, this.#viewNumbers, this.#values.add(view), () => view),
        copy,
        results: new Map(),
        successors: new Set<MemberState>(),
      };
    });
    return this.states[number] as MemberState;
  }
}

/** Writes complete in order: the oldest one alone, or all with one report. */
function diskCommandsOf({ id, writes, fetches }: Node): string[] {
  return [
    ...(writes.length > 0 ? [`persist n${id} 1`] : []),
    ...(writes.length > 1 ? [`persist n${id}`] : []),
    ...(fetches.length > 0 ? [`fetched n${id} 1`] : []),
  ];
}

/** The position in `list` of the item with this key. Appends the item if the key is new. */
function numberIn<Key, Item>(
  list: Item[],
  numbers: Map<Key, number>,
  key: Key,
  create: () => Item,
): number {
  const number = numbers.get(key) ?? list.push(create()) - 1;
  numbers.set(key, number);
  return number;
}
