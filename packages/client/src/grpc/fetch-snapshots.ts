import { setTimeout as pause } from "node:timers/promises";
import { hexId } from "@holdfast/protocol/runtime";
import { CLUSTER_MAGIC, encodeIndex } from "@holdfast/protocol/snapshot-index";
import { isEtcdError } from "../core/base/etcd-texts.ts";
import { RequestError } from "../core/base/request-error.ts";
import type { KeyspaceSettings } from "../core/cluster/keyspaces.ts";
import type { SnapshotFileWriter } from "../node/snapshot-file-writer.ts";
import { EtcdEndpoint } from "./etcd-endpoint.ts";
import type { Placement } from "./grpc-keyspaces.ts";
import { inKeyspace, type Scope } from "./keyspace-scope.ts";
import type { NodeAccess } from "./node-access.ts";

/** The pause before the nodes are asked again during an election, in ms. */
const ROUND_MS = 100;

interface Fetch {
  readonly file: SnapshotFileWriter;
  readonly endpoints: readonly string[];
  readonly scope: Scope;
  readonly signal?: AbortSignal;
  /** How long to wait for each keyspace to elect a leader, in ms. */
  readonly timeoutMs: number;
  /** Accepts the state of a replica that may lack acknowledged writes. */
  readonly serializable?: boolean | undefined;
  /**
   * Called when a node begins to send a snapshot. `total` is the node's estimate, if it has one.
   */
  progress?(label: string): { update(bytes: number, total?: number): void; stop(): void };
}

/**
 * Writes the keyspaces of a scope to a file. One keyspace that is down must not leave the others
 * without a backup, so this returns a line for each keyspace that the file lacks.
 */
export async function fetchSnapshots(fetch: Fetch): Promise<readonly string[]> {
  const { placement, chosen } = fetch.scope;
  if (placement && (placement.keyspaces.length > 0 || placement.absent))
    return fetchWithIndex(fetch, placement);
  await fetchOne(fetch, chosen);
  return [];
}

async function fetchWithIndex(fetch: Fetch, placement: Placement): Promise<readonly string[]> {
  const { file, scope } = fetch;
  const first = scope.chosen ?? "default";
  await file.append(CLUSTER_MAGIC);
  const parts = [{ keyspace: first, bytes: await fetchOne(fetch, first) }];
  const lacking: string[] = [];
  for (const { name } of scope.chosen === undefined ? placement.keyspaces : []) {
    try {
      parts.push({ keyspace: name, bytes: await fetchOne(fetch, name) });
    } catch (error) {
      if (!isOfNode(error)) throw error;
      lacking.push(`the keyspace ${name}: ${error.message}`);
    }
  }
  // The file of a named keyspace may go to its tenant, who must learn nothing about the others.
  const isShown = ({ name }: { name: string }): boolean => first === "default" || name === first;
  const keyspaces = placement.keyspaces
    .filter(isShown)
    .map((one) => ({ ...settingsOf(one), id: hexId(one.id) }));
  const absent = (placement.absent ?? [])
    .filter(isShown)
    .map((one) => ({ ...settingsOf(one), reason: one.reason }));
  await file.append(encodeIndex({ keyspaces, absent, parts }));
  return lacking;
}

type Settings = KeyspaceSettings & { readonly name: string; readonly replicas: number };

function settingsOf(keyspace: Settings): Required<Settings> {
  const { name, replicas, quotaBytes, leaderZone, requestsPerSecond, users } = keyspace;
  return { name, replicas, quotaBytes, leaderZone, requestsPerSecond, users };
}

/**
 * Appends one snapshot, and returns its size. Tries the nodes in order, and prefers the error of
 * one that responded if all fail. If the local file fails, tries no other node.
 */
async function fetchOne(fetch: Fetch, keyspace: string | undefined): Promise<number> {
  const deadline = performance.now() + fetch.timeoutMs;
  for (;;) {
    const failures: RequestError[] = [];
    for (const endpoint of fetch.endpoints) {
      try {
        return await inKeyspace(keyspace, fetch.scope, endpoint, (access) =>
          fetch.file.appendSnapshot(partsFrom(fetch, endpoint, access)),
        );
      } catch (error) {
        if (!isOfNode(error)) throw error;
        failures.push(error);
      }
    }
    const noLeader = failures.find(({ message }) => isEtcdError(message, "no-leader"));
    if (noLeader === undefined || performance.now() >= deadline)
      throw failures.find(({ code }) => code !== "UNAVAILABLE") ?? noLeader ?? failures.at(-1);
    await pause(ROUND_MS);
  }
}

async function* partsFrom(
  { signal, progress, serializable }: Fetch,
  endpoint: string,
  access: NodeAccess,
): AsyncGenerator<Uint8Array> {
  signal?.throwIfAborted();
  using node = new EtcdEndpoint(endpoint, access);
  const bar = progress?.(`saving ${access.keyspace ? `${access.keyspace} ` : ""}from ${endpoint}`);
  try {
    let bytes = 0;
    for await (const part of node.snapshot(signal, { serializable })) {
      yield part.bytes;
      bytes += part.bytes.length;
      // A node that has sent more than it estimated reports one remaining byte.
      bar?.update(bytes, part.remainingBytes === 1 ? undefined : bytes + part.remainingBytes);
    }
  } finally {
    bar?.stop();
  }
}

function isOfNode(failure: unknown): failure is RequestError {
  return failure instanceof RequestError && failure.code !== "FILE_UNUSABLE";
}
