import { messageOf, problemText, withCode } from "@holdfast/base";
import {
  AdminEndpoint,
  type ClusterMember,
  EtcdEndpoint,
  GrpcKeyspaces,
  NodeAccess,
  withDescription,
} from "@holdfast/client";
import type { ObservedPod } from "./next-step.ts";

/** The node request timeout, in ms. */
const REQUEST_MS = 2_000;
export const CALL: { readonly timeoutMs: number } = { timeoutMs: REQUEST_MS };

export interface NodeReport extends Omit<ObservedPod, "name" | "phase" | "isOutdated"> {
  /** What a quorum has confirmed. */
  readonly confirmed?: { readonly clusterId: number; readonly members: readonly ClusterMember[] };
}

/** The connections to one node. They stay open, because each new client would log in again. */
export class NodeClient implements Disposable {
  readonly admin: AdminEndpoint;
  readonly keyspaces: GrpcKeyspaces;
  readonly #etcd: EtcdEndpoint;
  readonly #anonymous: EtcdEndpoint;

  /** Without `ca` the client uses no TLS, and without `password` it does not log in as root. */
  constructor(address: string, ca: string | undefined, password: string | undefined) {
    const tls = ca !== undefined && { ca };
    const access = new NodeAccess({ tls, keyspace: false, user: password && "root", password });
    this.admin = new AdminEndpoint(address, access);
    this.keyspaces = new GrpcKeyspaces({ addresses: () => [address] }, REQUEST_MS, access);
    this.#etcd = new EtcdEndpoint(address, access);
    this.#anonymous = new EtcdEndpoint(address, new NodeAccess({ tls, keyspace: false, user: "" }));
  }

  /** Never rejects. */
  async report(): Promise<NodeReport> {
    const status = await statusOf(this.#etcd);
    // Nobody can log in at a node that has not joined.
    const known = status.kind === "up" ? status : await statusOf(this.#anonymous);
    if (known.kind === "up" && known.memberId === 0)
      return { node: "uninitialized", isLeader: false, problem: "it has not joined" };
    if (status.kind === "down") return { node: "silent", isLeader: false, problem: status.reason };
    const { isLeader, clusterId } = status;
    try {
      const [members, description] = await Promise.all([
        this.admin.members(CALL),
        this.admin.describe(CALL),
      ]);
      const { problems } = withDescription(status, description);
      return {
        node: "confirmed",
        isLeader,
        // A node with a full disk cannot stand in for one that restarts.
        problem: withCode(problems, "disk-full").map(problemText)[0],
        restartProblem: description.restartProblems.map(problemText)[0],
        confirmed: { clusterId, members },
      };
    } catch (error) {
      return { node: "unconfirmed", isLeader, problem: messageOf(error) };
    }
  }

  [Symbol.dispose](): void {
    for (const endpoint of [this.admin, this.#etcd, this.#anonymous]) endpoint.close();
  }
}

function statusOf(node: EtcdEndpoint) {
  return node
    .status(CALL)
    .catch((failure: unknown) => ({ kind: "down", reason: messageOf(failure) }) as const);
}
