import type { CallContext, Executor, LeaseService } from "@holdfast/api";
import { fromByteString, type Millis, messageOf, type Revision } from "@holdfast/base";
import type { OperationResult } from "@holdfast/protocol/commands";
import { statusOf } from "../cluster-status.ts";
import type { Machine } from "../machine/machine.ts";
import type { SimulatedCluster } from "../simulated-cluster.ts";
import { ensure, Violation } from "../violation.ts";

const CALL_MS: Millis = 3_000;
const TTL_SECONDS = 5;
/** Their renewals together are too large to pass as a small write. */
const LEASES = 300;
const NO_BYTES = new Uint8Array(0);

type Request<Response> = (
  executor: Executor,
  lease: LeaseService,
  context: CallContext,
) => Response;

/** An etcd client within all limits. Any harm to it violates I64. */
export class Bystander {
  readonly #cluster: SimulatedCluster;
  readonly #endpoint: Machine;
  readonly #leases = Array.from({ length: LEASES }, (_, at) => (1n << 60n) + BigInt(at));
  #retainedFrom: Revision = 0;
  #lastSeen: Revision = 0;

  constructor(cluster: SimulatedCluster, endpoint: Machine) {
    this.#cluster = cluster;
    this.#endpoint = endpoint;
  }

  async grantLeases(): Promise<void> {
    await this.#call("lease grant", (_, lease, context) =>
      Promise.all(
        this.#leases.map((id) =>
          lease.grant({ id, ttlSeconds: TTL_SECONDS }, { ...context, caller: undefined }),
        ),
      ),
    );
  }

  async keepAlive(): Promise<void> {
    const ttls = await this.#call("keep-alive", (_, lease, context) =>
      Promise.all(this.#leases.map((id) => lease.renew(id, context))),
    );
    ensure(!ttls.includes(0), "I64", () => "a lease expired despite its keep-alives");
  }

  /** Takes the path of each renewal after an election, or in a mixed-version cluster. */
  async keepAliveThroughLog(): Promise<void> {
    await this.#write("logged keep-alive", () => {
      const { replica, time } = this.#endpoint.process ?? {};
      const call = { deadline: (time?.now() ?? 0) + CALL_MS };
      if (replica === undefined) throw new Error("the node does not run");
      return replica.propose({ kind: "lease-renew", ids: this.#leases }, call);
    });
  }

  async lockAndUnlock(): Promise<void> {
    const [lease = 0n] = this.#leases;
    const name = `lock/${lease.toString(16)}`;
    await this.put(name, NO_BYTES, lease);
    const range = { key: fromByteString(name), rangeEnd: NO_BYTES, prevKv: false };
    await this.#write("lock release", (executor, _, context) =>
      executor.run({ kind: "delete-range", ...range }, context),
    );
  }

  put(key: string, value: Uint8Array, lease = 0n): Promise<void> {
    const flags = { prevKv: false, ignoreValue: false, ignoreLease: false };
    return this.#write(`put of ${key}`, (executor, _, context) =>
      executor.run({ kind: "put", key: fromByteString(key), value, lease, ...flags }, context),
    );
  }

  /** Retains the history since the previous call, as Kubernetes does. Nobody else may compact. */
  async compact(): Promise<void> {
    const { revision: current = 0, compactRevision = 0 } = statusOf(this.#endpoint) ?? {};
    ensure(compactRevision <= this.#retainedFrom, "I64", () => {
      return `history was compacted to ${compactRevision}, but is retained from ${this.#retainedFrom}`;
    });
    const revision = this.#lastSeen;
    this.#lastSeen = current;
    if (revision <= this.#retainedFrom) return;
    this.#retainedFrom = revision;
    await this.#write("compaction", (executor, _, context) =>
      executor.run({ kind: "compact", revision }, context),
    );
  }

  async #write(name: string, request: Request<object>): Promise<void> {
    const result = (await this.#call(name, request)) as OperationResult;
    if (result.kind === "failed")
      throw new Violation("I64", `${name} failed: ${result.failure.reason}`);
  }

  async #call<Response>(name: string, request: Request<Response>): Promise<Awaited<Response>> {
    try {
      return await this.#cluster.unary.call(
        this.#endpoint,
        CALL_MS,
        async (executor, lease, caller) =>
          request(executor, lease, {
            timeoutMs: CALL_MS,
            requireLeader: false,
            caller: { ...caller, priority: "normal" },
          }),
      );
    } catch (error) {
      throw new Violation("I64", `${name} failed: ${messageOf(error)}`);
    }
  }
}
