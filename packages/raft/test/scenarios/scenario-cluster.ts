import type { MemberId } from "@holdfast/base";
import type { Effects, Entry, Input, Message } from "../../src/index.ts";
import {
  describeEntry,
  describeId,
  describeMessage,
  describeOutcome,
  describeTransition,
  nameOf,
} from "../harness/describe.ts";
import type { Write } from "../harness/disk.ts";
import { MemberHistory, type Progress, progressOf } from "../harness/member-history.ts";
import { type Node, RaftCluster } from "../harness/raft-cluster.ts";
import type { CommandLine } from "./command-line.ts";

/** A cluster without random timeouts that prints all events as lines. */
export class ScenarioCluster extends RaftCluster {
  override snapshots: "serve" | "hold" = "hold";
  /** Delayed messages by name. */
  readonly kept = new Map<string, Message[]>();
  /** While true, messages, writes and disk reads are not printed. */
  quiet = false;
  showEpochs = false;
  readonly histories = new Map<MemberId, MemberHistory>();
  readonly #labels = new Map<string, number>();
  readonly #requests = new Map<string, string>();
  #lines: string[] = [];

  constructor() {
    super({ members: 0, seed: 0 });
  }

  override newNode(...args: Parameters<RaftCluster["newNode"]>): Node {
    const node = super.newNode(...args);
    node.writesAtOnce = true;
    return node;
  }

  print(line: string): void {
    this.#lines.push(line);
  }

  takeLines(): readonly string[] {
    const lines = this.#lines;
    this.#lines = [];
    return lines;
  }

  /** The token for a label of the scenario. */
  token(label: string): number {
    const token = this.#labels.get(label) ?? this.#labels.size + 1;
    this.#labels.set(label, token);
    return token;
  }

  /** The member's history, including its current state. */
  historyOf(node: Node): MemberHistory {
    const history = this.histories.get(node.id) ?? new MemberHistory();
    this.histories.set(node.id, history);
    history.observe(node);
    return history;
  }

  /** What a read that begins now must see. */
  progress(): Progress {
    return progressOf(this.nodes.map((node) => this.historyOf(node).view(node)));
  }

  override step(id: number, ...inputs: readonly Input[]): void {
    this.historyOf(this.node(id));
    super.step(id, ...inputs);
    this.historyOf(this.node(id));
  }

  override receive(message: Message): void {
    if (this.node(message.to).up) super.receive(message);
    else if (!this.quiet) this.print(`${nameOf(message.to)} is down`);
  }

  describe(message: Message): string {
    return describeMessage(message, {
      sessions: this.showEpochs,
      requestName: (requester: MemberId, id) => {
        const key = `${requester}/${id}`;
        const name = this.#requests.get(key) ?? `q${this.#requests.size + 1}`;
        this.#requests.set(key, name);
        return name;
      },
    });
  }

  protected override onEffects(node: Node, effects: Effects): void {
    this.historyOf(node).endReads(effects.outcomes);
    const name = nameOf(node.id);
    for (const transition of effects.transitions) {
      this.print(`${name} ${describeTransition(transition)}`);
    }
    for (const message of this.quiet ? [] : effects.messages) {
      const isLost = this.cut.has(`${message.from}>${message.to}`);
      this.print(`${this.describe(message)}${isLost ? " (lost)" : ""}`);
    }
    for (const outcome of effects.outcomes) {
      const label = [...this.#labels].find(([, token]) => token === outcome.token)?.[0];
      this.print(`${name} ${describeOutcome(outcome, label ?? `token ${outcome.token}`)}`);
    }
    if (effects.persist !== undefined) this.#printWrite(name, effects.persist, node.writesAtOnce);
  }

  protected override onApplied({ id }: Node, entries: readonly Entry[]): void {
    this.print(`${nameOf(id)} applies ${entries.map(describeEntry).join(", ")}`);
  }

  protected override onRequests({ id }: Node, effects: Effects): void {
    const name = nameOf(id);
    for (const { from } of this.quiet ? [] : effects.fetches) {
      this.print(`${name} reads entries from disk, starting at ${from}`);
    }
    for (const { peer } of effects.snapshotsWanted) {
      this.print(`${name} needs a snapshot for ${nameOf(peer)}`);
    }
    const { snapshotFetch, snapshotDropped } = effects;
    if (snapshotFetch !== undefined) {
      const { from, meta } = snapshotFetch;
      this.print(`${name} fetches snapshot ${describeId(meta.last)} from ${nameOf(from)}`);
    }
    if (snapshotDropped !== undefined) {
      this.print(`${name} deletes the fetched snapshot ${describeId(snapshotDropped.last)}`);
    }
  }

  /** The member stops, as in production. */
  protected override onStop(node: Node, failure: Error): void {
    this.crash(node.id);
    this.historyOf(node).stoppedBy = failure.message;
    this.print(`${nameOf(node.id)} stops: ${failure.message}`);
  }

  #printWrite(name: string, write: Write, isDurableAtOnce: boolean): void {
    const { compact, install, hardState, entries, seq } = write;
    if (compact !== undefined) {
      this.print(`${name} compacts its log to ${describeId(compact.upTo)}`);
    }
    if (install !== undefined) this.print(`${name} installs snapshot ${describeId(install.last)}`);
    if (isDurableAtOnce || this.quiet) return;
    const vote = hardState?.vote === undefined ? "" : ` vote ${nameOf(hardState.vote)}`;
    const head = hardState === undefined ? "" : `term ${hardState.term}${vote} `;
    this.print(`${name} writes #${seq}: ${head}[${entries.map(describeEntry).join(", ")}]`);
  }
}

/** Runs on the cluster, which collects the output. */
export type Command = (cluster: ScenarioCluster, words: CommandLine) => void;
