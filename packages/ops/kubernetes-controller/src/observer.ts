import { readFile } from "node:fs/promises";
import type { NodeConfig } from "@holdfast/config";
import { findObject, kubernetes } from "./kubernetes-api.ts";
import {
  type DataObject,
  type Pod,
  phaseOf,
  type StatefulSet,
  secretOf,
  whyDown,
} from "./kubernetes-objects.ts";
import type { Observation } from "./next-step.ts";
import { NodeClient } from "./node-client.ts";
import { rootPassword } from "./password-secret.ts";

/** The chart mounts this file from the declared secret. */
const CLIENT_CA = "/tls/client/ca.crt";

/** A point-in-time view of a release's objects. */
export interface Release {
  readonly set: StatefulSet;
  readonly pods: readonly Pod[];
  /** The nodes of the declared cluster file. */
  readonly nodes: readonly NodeConfig[];
}

export interface Observed {
  readonly seen: Observation;
  /** The config map `NAME-state`. */
  readonly state: DataObject;
  /** The node that has confirmed `seen.cluster`. */
  readonly client: NodeClient | undefined;
}

/** Asks all nodes for their state. */
export class Observer {
  /** By address and credentials. */
  readonly #clients = new Map<string, NodeClient>();
  #servedAt = performance.now();

  /** Call this when the controller skips a round. */
  pause(): void {
    this.#servedAt = performance.now();
  }

  /** @throws Error if the API server fails, or the nodes belong to several clusters */
  async observe(release: Release): Promise<Observed> {
    const { set, nodes } = release;
    const declaredSize = Number(set.metadata.annotations?.["holdfast/nodes"]);
    if (nodes[declaredSize - 1] === undefined)
      throw new Error(`the annotation holdfast/nodes must be a number from 1 to ${nodes.length}`);
    const before = await readState(release, declaredSize);
    const password = await rootPassword(set, before.data?.["founded"] === "true");
    const pods = await this.#askPods(release, before, password);
    const hasMember = pods.some(({ node }) => node === "confirmed" || node === "unconfirmed");
    const state = await updateState(before, hasMember ? { founded: "true" } : {});
    if (new Set(pods.flatMap(({ confirmed }) => confirmed?.clusterId ?? [])).size > 1)
      throw new Error("the pods belong to different clusters: check their volumes");
    if (pods.some(({ phase, isLeader }) => phase === "ready" || isLeader)) this.pause();
    const working = pods.filter(({ confirmed }) => confirmed);
    const { client, confirmed } = working.find(({ isLeader }) => isLeader) ?? working[0] ?? {};
    const seen: Observation = {
      nodes,
      declaredSize,
      size: Number(state.data?.["size"]),
      replicas: set.spec.replicas,
      isFounded: state.data?.["founded"] === "true",
      pods,
      cluster: client && confirmed && { ...confirmed, ...(await client.keyspaces.placement()) },
      leaderlessMs: performance.now() - this.#servedAt,
    };
    return { seen, state, client };
  }

  async #askPods({ set, pods, nodes }: Release, state: DataObject, password: string | undefined) {
    const kept = new Set<string>();
    const asked = pods.map(async (pod) => {
      const { name, uid, labels } = pod.metadata;
      const address = nodes.find(({ id }) => id === name)?.client ?? "";
      const secret = secretOf(pod, "client");
      const ca = secret && (state.data?.[`ca.${secret}`] ?? "");
      const key = JSON.stringify([uid, ca, password]);
      const client = this.#clients.get(key) ?? new NodeClient(address, ca, password);
      this.#clients.set(key, client);
      const phase = phaseOf(pod);
      const report = await client.report();
      // Dialing a deleted pod's address would hang for minutes: grpc-js has no connect timeout.
      if (report.node !== "silent") kept.add(key);
      const isOutdated = labels?.["controller-revision-hash"] !== set.status.updateRevision;
      const problem = phase === "running" || phase === "ready" ? report.problem : whyDown(pod);
      // New secrets may be the fix for invalid certificates.
      const keepsSecrets = (["client", "peer"] as const).every(
        (port) => secretOf(pod, port) === secretOf(set.spec.template, port),
      );
      const restartProblem = keepsSecrets ? report.restartProblem : undefined;
      return { ...report, name, phase, isOutdated, problem, restartProblem, client };
    });
    const observed = await Promise.all(asked);
    for (const [key, client] of this.#clients) {
      if (kept.has(key)) continue;
      client[Symbol.dispose]();
      this.#clients.delete(key);
    }
    return observed;
  }
}

/** Also records the client CA: the next controller needs it for the pods that it replaces. */
async function readState({ set, nodes }: Release, declaredSize: number): Promise<DataObject> {
  const state = await kubernetes<DataObject>("get", `configmaps/${set.metadata.name}-state`);
  const { replicas, template } = set.spec;
  const secret = secretOf(template, "client");
  // Volumes may have outlived the config map.
  const found = state.data === undefined && replicas <= 1 ? await sizeOfClaims(nodes) : replicas;
  return updateState(state, {
    size: String(Math.max(found, declaredSize)),
    founded: String(found > 1),
    ...state.data,
    ...(secret && { [`ca.${secret}`]: await readFile(CLIENT_CA, "utf8") }),
  });
}

async function sizeOfClaims(nodes: readonly NodeConfig[]): Promise<number> {
  const claims = await Promise.all(
    nodes.map(({ id }) => findObject(`persistentvolumeclaims/data-${id}`)),
  );
  return 1 + claims.findLastIndex(Boolean);
}

/** @throws KubernetesError if the config map has changed since it was read */
export async function updateState(
  state: DataObject,
  data: Readonly<Record<string, string>>,
): Promise<DataObject> {
  if (Object.entries(data).every(([key, value]) => state.data?.[key] === value)) return state;
  const { name, resourceVersion } = state.metadata;
  return await kubernetes("merge", `configmaps/${name}`, { metadata: { resourceVersion }, data });
}
