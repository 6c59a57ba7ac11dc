import {
  connect,
  connectAdmin,
  type EndpointStatus,
  EtcdEndpoint,
  findOtherClusters,
  type Holdfast,
  RequestError,
} from "@holdfast/client";
import { eventually } from "@holdfast/testkit";
import type { Target, TargetNode } from "./target.ts";

const LIST_MS = 10_000;
const STATUS_MS = 1000;
const LEADER_WITHIN_MS = 20_000;

/** A cluster that runs already. Scenarios can only cause faults inside its nodes. */
export class RunningCluster implements Target {
  readonly nodes: readonly TargetNode[];

  private constructor(nodes: readonly TargetNode[]) {
    this.nodes = nodes;
  }

  /** Finds all members through any of the given addresses. */
  static async find(endpoints: readonly string[]): Promise<RunningCluster> {
    using admin = connectAdmin(endpoints);
    const members = await admin.members({ timeoutMs: LIST_MS });
    const advertised = members.map(({ clientAddress }) => clientAddress);
    const [foreign] = await findOtherClusters(endpoints, advertised, LIST_MS);
    if (foreign !== undefined) {
      throw new RequestError({
        code: "WRONG_CLUSTER",
        message: foreign.join(": "),
        outcome: "not-applied",
        retryable: false,
      });
    }
    return new RunningCluster(
      members.map(({ name, clientAddress, zone }) => ({
        id: name,
        client: clientAddress,
        zone: zone === "" ? undefined : zone,
        status: ({ timeoutMs = LIST_MS } = {}) => statusOf(clientAddress, timeoutMs),
      })),
    );
  }

  get endpoints(): readonly string[] {
    return this.nodes.map(({ client }) => client);
  }

  async leader({
    within = LEADER_WITHIN_MS,
  }: {
    readonly within?: number;
  } = {}): Promise<TargetNode> {
    const find = async (): Promise<TargetNode | undefined> => {
      const statuses = await Promise.all(
        this.nodes.map((node) => node.status({ timeoutMs: STATUS_MS })),
      );
      const up = statuses.filter((status) => status.kind === "up");
      const leader = up.find(({ isLeader }) => isLeader);
      if (leader === undefined || up.some(({ leaderId }) => leaderId !== leader.memberId))
        return undefined;
      return this.nodes.find(({ client }) => client === leader.endpoint);
    };
    return eventually(find, { within, what: "a leader known to all nodes" });
  }

  connect(options: { readonly callTimeoutMs?: number } = {}): Promise<Holdfast> {
    return connect(this.endpoints, options);
  }
}

async function statusOf(address: string, timeoutMs: number): Promise<EndpointStatus> {
  using endpoint = new EtcdEndpoint(address);
  return await endpoint.status({ timeoutMs });
}
