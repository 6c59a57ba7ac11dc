import type { MemberId } from "@holdfast/base";
import type { Effects, Entry, Message } from "../../src/index.ts";
import {
  describeEntry,
  describeId,
  describeMessage,
  describeOutcome,
  describeTransition,
  nameOf,
} from "../harness/describe.ts";
import type { Write } from "../harness/disk.ts";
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
  readonly #labels = new Map<string, number>();
  #tokens = 0;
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

  /** Creates the token for a label of the scenario. */
  token(label: string): number {
    this.#tokens++;
    this.#labels.set(label, this.#tokens);
    return this.#tokens;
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

  protected override onEffects({ id, writesAtOnce }: Node, effects: Effects): void {
    const name = nameOf(id);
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
    if (effects.persist !== undefined) this.#printWrite(name, effects.persist, writesAtOnce);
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
  protected override onStop({ id }: Node, failure: Error): void {
    this.crash(id);
    this.print(`${nameOf(id)} stops: ${failure.message}`);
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
