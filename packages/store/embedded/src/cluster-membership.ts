import { readdir } from "node:fs/promises";
import { join } from "node:path";
import { mainAddress } from "@holdfast/base";
import { SystemClock } from "@holdfast/base/node";
import {
  type AccessOptions,
  AdminEndpoint,
  connect,
  connectAdmin,
  NodeAccess,
} from "@holdfast/client";
import { invalidArgument, RequestError, within } from "@holdfast/client/core";
import { type ClusterConfig, parseClusterConfig } from "@holdfast/config";
import type { ClusterPlan } from "./messages.ts";
import type { OpenOptions } from "./open-options.ts";

const CALL = { timeoutMs: 5_000 };
/** A member with data polls the other nodes only this long, in ms: they may start later. */
const RESTART_CALL = { timeoutMs: 1_000 };
const RETRY_MS = 200;

/** Adds a member to its cluster and removes it, using the admin API. */
export class ClusterMembership {
  /** Why the last request must be retried. */
  waitsFor: string | undefined;
  readonly #plan: ClusterPlan;
  readonly #access: AccessOptions;
  readonly #joined: readonly string[];
  #isNew = false;

  constructor(plan: ClusterPlan, { join = [], user, password, token, tls }: OpenOptions) {
    this.#plan = plan;
    this.#access = { user, password, token, tls, keyspace: "default" } as AccessOptions;
    this.#joined = [join].flat();
  }

  /** Returns the plan with the nodes of the cluster that the member joins. */
  async withOthers(signal: AbortSignal): Promise<ClusterPlan> {
    const { config, node } = this.#plan;
    if (this.#joined.length === 0) return this.#plan;
    const log = await readdir(join(node.data, "wal")).catch(() => []);
    this.#isNew = !log.some((name) => /^[0-9a-f]+\.wal$/.test(name));
    const theirs = await (this.#isNew
      ? this.#repeat(() => this.#theirConfig(CALL), signal)
      : this.#theirConfig(RESTART_CALL).catch(() => config));
    if (theirs.cluster !== config.cluster)
      throw invalidArgument(
        `the join address belongs to cluster ${theirs.cluster}, not ${config.cluster}: correct the address, or config.cluster`,
      );
    const others = theirs.nodes.filter(({ id }) => config.nodes.every((own) => own.id !== id));
    return { ...this.#plan, config: { ...config, nodes: [...config.nodes, ...others] } };
  }

  /** Call this when the ports are open. A member that cannot start would stay a learner. */
  async add(signal: AbortSignal): Promise<void> {
    if (!this.#isNew) return;
    const { id: name, peer: peerAddress, client: clientAddress, role } = this.#plan.node;
    using admin = connectAdmin(this.#joined, this.#access);
    await this.#repeat(async () => {
      const members = await admin.members(CALL);
      if (members.some((one) => one.name === name && one.peerAddress === peerAddress)) return;
      await admin.change(
        { kind: "add", name, peerAddress, clientAddress, learner: role !== "voter" },
        CALL,
      );
    }, signal);
  }

  async leave(timeoutMs: number): Promise<void> {
    const { id: name, client } = this.#plan.node;
    const signal = AbortSignal.timeout(Math.ceil(timeoutMs));
    await using store = await connect(mainAddress(client), { ...this.#access, timeoutMs });
    using admin = connectAdmin(store.endpoints, this.#access);
    const { keyspaces } = store;
    const isDrained = (await keyspaces.list()).length > 0;
    if (isDrained) await keyspaces.drain(name);
    try {
      await this.#repeat(async () => {
        const own = (await admin.members(CALL)).find((one) => one.name === name);
        if (own === undefined) return;
        const left = (await keyspaces.list()).find(({ members }) =>
          members.some(({ node }) => node === name),
        );
        if (left !== undefined) throw stillCopying(left.name, timeoutMs);
        await admin.change({ kind: "remove", id: own.id }, CALL);
      }, signal);
    } catch (error) {
      if (isDrained) await keyspaces.drain(name, { undo: true }).catch(() => undefined);
      throw error;
    }
  }

  async #theirConfig(call: typeof CALL): Promise<ClusterConfig> {
    using admin = connectAdmin(this.#joined, this.#access);
    await admin.members({ ...call, serializable: true });
    using node = new AdminEndpoint(admin.endpoint as string, new NodeAccess(this.#access));
    return parseClusterConfig(await node.clusterFile(call), node.address);
  }

  /** An unknown outcome is harmless, because each attempt reads the members again. */
  async #repeat<Result>(attempt: () => Promise<Result>, signal: AbortSignal): Promise<Result> {
    for (;;) {
      try {
        const result = await attempt();
        this.waitsFor = undefined;
        return result;
      } catch (error) {
        if (!(error instanceof RequestError) || !(error.retryable || error.outcome === "unknown"))
          throw error;
        this.waitsFor = error.message;
        await within(new SystemClock(), RETRY_MS, undefined, signal);
        if (signal.aborted) throw error;
      }
    }
  }
}

function stillCopying(keyspace: string, timeoutMs: number): RequestError {
  const message = `the member was not removed, because its replica of ${keyspace} did not move within ${timeoutMs} ms; raise timeoutMs`;
  return new RequestError({ code: "TIMEOUT", message, outcome: "not-applied", retryable: true });
}
