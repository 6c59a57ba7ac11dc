import { setTimeout as pause } from "node:timers/promises";
import { HoldfastError, type Outcome } from "@holdfast/base";
import {
  AdminEndpoint,
  type ClusterAdmin,
  type ClusterMember,
  connectAdmin,
  connectKeyspaces,
  type GrpcKeyspaces,
} from "@holdfast/client";
import {
  describeStep,
  type MemberState,
  type MemberStep,
  nextMemberStep,
  planMembers,
  takeMemberStep,
  type WantedNode,
} from "@holdfast/client/core";
import { UsageError } from "../usage-error.ts";
import { foreignAddresses } from "../with-client.ts";
import { nameOf } from "./find-member.ts";
import { COPY_WAIT_MS, NODES_WAIT_MS, NodesNotReadyError } from "./safe-to-stop.ts";
import { TransferMonitor } from "./transfer-monitor.ts";

const POLL_MS = 250;

/** The cluster needs a step that the operator has not seen. */
class PlanOutdatedError extends HoldfastError {
  readonly code = "PLAN_OUTDATED";
  readonly outcome: Outcome = "not-applied";
}

interface State extends MemberState {
  readonly members: readonly ClusterMember[];
}

/** What one attempt has done or waits for. */
interface Progress {
  readonly line: string;
  readonly isCopying: boolean;
}

/** Takes the steps of `planMembers` on a running cluster. */
export class MemberChanges implements Disposable {
  #wanted: readonly WantedNode[];
  readonly #timeoutMs: number;
  #endpoints: readonly string[];
  // The clients stay, because each new one would log in again.
  #admin: ClusterAdmin;
  readonly #keyspaces = new Map<string, GrpcKeyspaces>();

  constructor(wanted: readonly WantedNode[], endpoints: readonly string[], timeoutMs: number) {
    this.#wanted = wanted;
    this.#endpoints = endpoints;
    this.#timeoutMs = timeoutMs;
    this.#admin = connectAdmin(endpoints);
  }

  /** The cluster name at the endpoints. */
  async clusterName(): Promise<string | undefined> {
    const call = { timeoutMs: this.#timeoutMs };
    await this.#admin.members(call);
    using node = new AdminEndpoint(this.#admin.endpoint as string);
    // The other fields may be of another version, so this does not parse the whole file.
    return /^cluster: ["']?(.*?)["']?$/m.exec(await node.clusterFile(call))?.[1];
  }

  async plan(): Promise<readonly MemberStep[]> {
    return planMembers(this.#wanted, await this.#state());
  }

  /** Leaves out the nodes that are no members yet. Returns no steps unless a member must leave. */
  async planRemovals(): Promise<readonly MemberStep[]> {
    const state = await this.#state();
    this.#wanted = this.#wanted.filter(({ id }) => state.members.some(({ name }) => name === id));
    if (this.#wanted.every(({ role }) => role !== "voter"))
      throw new UsageError(
        "no voter in the file is a member yet: check the file, or omit --only-remove",
      );
    const steps = planMembers(this.#wanted, state);
    return steps.some(({ kind }) => kind === "remove") ? steps : [];
  }

  /** @throws NodesNotReadyError if the cluster makes no progress. The steps so far stay. */
  async executeEffects(
    plan: readonly MemberStep[],
    show: (line: string) => unknown,
  ): Promise<void> {
    const transfers = new TransferMonitor(() => this.#endpoints, this.#timeoutMs, show);
    const shown = new Set<string>();
    let changedAt = performance.now();
    let activeAt = changedAt;
    for (;;) {
      const progress = await this.#attempt(plan).catch(waitIfTemporary);
      if (progress === undefined) return;
      const { line, isCopying } = progress;
      const hasMoved = await transfers.poll();
      const now = performance.now();
      if (hasMoved || isCopying || !shown.has(line)) activeAt = now;
      if (!shown.has(line)) {
        changedAt = now;
        shown.add(line);
        await show(line);
      }
      if (now - activeAt >= NODES_WAIT_MS || now - changedAt >= COPY_WAIT_MS) {
        throw new NodesNotReadyError(
          `no progress for ${Math.round((now - changedAt) / 1000)} s (${line})\nstart the missing nodes, or see holdfast cluster heal explain; then rerun the command\nif most nodes of a keyspace have permanently lost their disks, run holdfast cluster recover to see a plan and what it would lose`,
        );
      }
      await pause(POLL_MS);
    }
  }

  [Symbol.dispose](): void {
    this.#admin.close();
  }

  /** Uses the node that has just confirmed the members. A removed one would send an old list. */
  #keyspacesAt({ endpoint = "" }: ClusterAdmin): GrpcKeyspaces {
    return this.#keyspaces.getOrInsertComputed(endpoint, () =>
      connectKeyspaces(endpoint, this.#timeoutMs),
    );
  }

  /** Returns `undefined` when nothing is left to do. */
  async #attempt(plan: readonly MemberStep[]): Promise<Progress | undefined> {
    const state = await this.#state();
    const next = nextMemberStep(this.#wanted, state);
    if (next.kind === "done") return undefined;
    if (next.kind === "wait") {
      const isCopying = state.keyspaces.some(({ members }) =>
        ["leader", "learner"].every((needed) => members.some(({ role }) => role === needed)),
      );
      return waiting(next.reason, isCopying);
    }
    const text = describeStep(next);
    if (!plan.map(describeStep).includes(text)) {
      throw new PlanOutdatedError(
        `the cluster has changed, and now requires the unplanned step "${text}": rerun the command for a new plan`,
      );
    }
    const keyspaces = this.#keyspacesAt(this.#admin);
    if (next.kind === "remove") await this.#addEndpoints(state.members);
    const clients = { admin: this.#admin, keyspaces };
    await takeMemberStep(next, state, clients, { timeoutMs: this.#timeoutMs });
    return { line: `${next.kind === "drain" ? "begun" : "done"}: ${text}`, isCopying: false };
  }

  async #state(): Promise<State> {
    const admin = this.#admin;
    const members = await admin.members({ timeoutMs: this.#timeoutMs });
    const placement = await this.#keyspacesAt(admin).placement();
    return { ...placement, members: members.map((each) => ({ ...each, name: nameOf(each) })) };
  }

  /** The plan may remove all nodes whose addresses the operator has given. */
  async #addEndpoints(members: readonly ClusterMember[]): Promise<void> {
    const others = members
      .map(({ clientAddress }) => clientAddress)
      .filter((address) => address !== "" && !this.#endpoints.includes(address));
    if (others.length === 0) return;
    const foreign = await foreignAddresses(this.#endpoints, others);
    this.#endpoints = [...this.#endpoints, ...others.filter((address) => !foreign.has(address))];
    this.#admin.close();
    this.#admin = connectAdmin(this.#endpoints);
  }
}

function waiting(reason: string, isCopying: boolean): Progress {
  return { line: `waiting: ${reason}`, isCopying };
}

/** An unknown outcome is harmless, because the next attempt reads the members again. */
function waitIfTemporary(failure: unknown): Progress {
  if (!(failure instanceof HoldfastError) || !(failure.retryable || failure.outcome === "unknown"))
    throw failure;
  return waiting(failure.message, failure.code === "LEARNER_NOT_READY");
}
