import { RequestError, rejected } from "../core/base/request-error.ts";
import {
  type EndpointStatus,
  type StatusSource,
  withDescription,
} from "../core/cluster/cluster-status.ts";
import type { AccessOptions } from "../core/connection/access-options.ts";
import { saveFile } from "../node/snapshot-file-writer.ts";
import { CALL_TIMEOUT_MS, type ClientOptions } from "../node/start-client.ts";
import { AdminEndpoint } from "./admin-endpoint.ts";
import { EtcdEndpoint } from "./etcd-endpoint.ts";
import { fetchSnapshots } from "./fetch-snapshots.ts";
import { findScope } from "./keyspace-scope.ts";
import type { NodeAccess } from "./node-access.ts";

/** Calls single nodes through etcd's API. */
export class GrpcStatusSource implements StatusSource {
  readonly #access: NodeAccess;
  readonly #options: AccessOptions & ClientOptions;
  /** Applications ask for a TTL often, so this connection stays open. */
  #forLeases: EtcdEndpoint | undefined;

  constructor(access: NodeAccess, options: AccessOptions & ClientOptions = {}) {
    this.#access = access;
    this.#options = options;
  }

  async status(endpoint: string, timeoutMs: number): Promise<EndpointStatus> {
    using node = new EtcdEndpoint(endpoint, this.#access);
    const deadline = performance.now() + timeoutMs;
    const status = await node.status({ timeoutMs });
    if (status.kind === "down" || status.problems.length === 0) return status;
    // etcd's status has only the texts of the problems.
    using admin = new AdminEndpoint(endpoint, this.#access);
    const call = { timeoutMs: Math.max(1, Math.ceil(deadline - performance.now())) };
    return withDescription(status, await admin.describe(call).catch(() => undefined));
  }

  async leaseSeconds(endpoint: string, id: bigint, timeoutMs: number): Promise<number | undefined> {
    if (this.#forLeases?.address !== endpoint) this.close();
    this.#forLeases ??= new EtcdEndpoint(endpoint, this.#access);
    const node = this.#forLeases;
    try {
      return (await node.timeToLive(id, { timeoutMs }))?.remainingSeconds;
    } catch (error) {
      // A new connection gets renewed certificates, and waits for no backoff.
      if (this.#forLeases === node) this.close();
      throw error;
    }
  }

  async saveSnapshot(
    endpoints: readonly string[],
    path: string,
    signal: AbortSignal,
  ): Promise<void> {
    const timeoutMs = this.#options.callTimeoutMs ?? CALL_TIMEOUT_MS;
    const scope = await findScope(endpoints, timeoutMs, this.#options);
    if (scope.failure !== undefined) throw scope.failure;
    await saveFile(path, async (file) => {
      const lacking = await fetchSnapshots({ file, endpoints, scope, signal, timeoutMs });
      if (lacking.length === 0) return;
      const message = `${path} is unchanged, because no node sent ${lacking.join("; ")}; retry later, or save each of the other keyspaces through its own client`;
      throw new RequestError({ ...rejected("UNAVAILABLE", message), retryable: true });
    });
  }

  close(): void {
    this.#forLeases?.close();
    this.#forLeases = undefined;
  }
}
