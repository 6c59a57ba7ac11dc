import type { ClusterId, MemberId, StoreId } from "@holdfast/base";
import type { SnapshotReply, SnapshotRequest } from "../../src/interface/peer-messages.ts";
import type { SnapshotSource } from "../../src/interface/peer-network.ts";
import { isConnected, type PeerCluster, type PeerProcess } from "./peer-cluster.ts";
import type { PeerNetworkProperty } from "./peer-network-properties.ts";

const WITHIN_MS = 10_000;
/** Longer than any test. */
const NEVER_MS = 3_600_000;
const SOON_MS = 50;
const CHUNK_BYTES = 256 * 1024;

/** The requirements for `PeerNetwork.snapshotSource`, as data. */
export const SNAPSHOT_SOURCE_PROPERTIES: readonly PeerNetworkProperty[] = [
  {
    name: "delivers a request and a chunk of full size unchanged",
    holds: async (cluster) => {
      const { requester, server, source } = await pair(cluster);
      const asked: SnapshotRequest[] = [];
      const sent = chunkOf(CHUNK_BYTES, { rows: 7, bytes: 1_234_567_890_123 });
      server.serve = async (request) => {
        asked.push(request);
        return { kind: "chunk", chunk: sent };
      };
      const request = requestOf(requester, server);
      const answer = await source.request(request, WITHIN_MS);
      if (answer.kind !== "chunk") return false;
      const { bytes, ...rest } = answer.chunk;
      const { bytes: sentBytes, ...sentRest } = sent;
      return (
        JSON.stringify([rest, asked]) === JSON.stringify([sentRest, [request]]) &&
        bytes.length === sentBytes.length &&
        bytes.every((byte, at) => byte === sentBytes[at])
      );
    },
  },
  {
    name: "marks only the last chunk as the end",
    holds: async (cluster) => {
      const { requester, server, source } = await pair(cluster);
      server.serve = async () => ({ kind: "chunk", chunk: chunkOf(10, undefined) });
      const answer = await source.request(requestOf(requester, server), WITHIN_MS);
      return answer.kind === "chunk" && answer.chunk.end === undefined;
    },
  },
  {
    name: "reports why a snapshot is gone",
    holds: async (cluster) => {
      const { requester, server, source } = await pair(cluster);
      server.serve = async () => ({ kind: "gone", reason: "another one was offered" });
      const answer = await source.request(requestOf(requester, server), WITHIN_MS);
      return answer.kind === "gone" && answer.reason === "another one was offered";
    },
  },
  {
    name: "rejects a request without a response in time",
    holds: async (cluster) => {
      const { requester, server, source } = await pair(cluster);
      server.serve = () => new Promise(() => undefined);
      return isSilent(source.request(requestOf(requester, server), SOON_MS));
    },
  },
  {
    name: "rejects requests while the peer is down and works again after its restart",
    holds: async (cluster, { until }) => {
      const { requester, server, source, others } = await pair(cluster);
      await server.kill();
      if (!(await isSilent(source.request(requestOf(requester, server), WITHIN_MS)))) return false;
      const again = await cluster.start(2, server.address);
      cluster.introduce([requester, again, ...others]);
      await until(() => isConnected(requester, again), "connected again");
      again.serve = async () => ({ kind: "gone", reason: "I am another one" });
      let answer: SnapshotReply | undefined;
      for (let tries = 0; answer === undefined && tries < 50; tries++) {
        const asked = source.request(requestOf(requester, again), WITHIN_MS);
        answer = await asked.catch(() => pauseOf(until));
      }
      return answer?.kind === "gone" && answer.reason === "I am another one";
    },
  },
  {
    name: "reaches a peer that was unknown when the source was created",
    holds: async (cluster) => {
      const { requester, server, others } = await pair(cluster);
      requester.network.setPeers([]);
      const source = requester.network.snapshotSource(server.id);
      if (!(await isSilent(source.request(requestOf(requester, server), WITHIN_MS)))) return false;
      cluster.introduce([requester, server, ...others]);
      server.serve = async () => ({ kind: "gone", reason: "it was asked" });
      const answer = await source.request(requestOf(requester, server), WITHIN_MS);
      return answer.kind === "gone" && answer.reason === "it was asked";
    },
  },
  {
    name: "rejects pending and new requests after a close",
    holds: async (cluster, { until }) => {
      const { requester, server, source } = await pair(cluster);
      let answer: (answer: SnapshotReply) => void = () => undefined;
      let reached = false;
      server.serve = () => {
        reached = true;
        return new Promise((resolve) => {
          answer = resolve;
        });
      };
      let silent = 0;
      const ask = async (): Promise<void> => {
        if (await isSilent(source.request(requestOf(requester, server), NEVER_MS))) silent++;
      };
      void ask();
      await until(() => reached, "the question arrived");
      source.close();
      source.close();
      void ask();
      await until(() => silent === 2, "both were rejected, long before their time was over");
      answer({ kind: "gone", reason: "too late" });
      return silent === 2;
    },
  },
  {
    name: "rejects requests to an unknown member",
    holds: async (cluster) => {
      const { requester, server } = await pair(cluster);
      const unknownPeer = requester.network.snapshotSource(77 as MemberId);
      return isSilent(unknownPeer.request(requestOf(requester, server), SOON_MS));
    },
  },
  {
    name: "rejects a snapshot request from another cluster",
    holds: rejects((requester) => ({ ...requester.identity, clusterId: 99 as ClusterId })),
  },
  {
    name: "rejects a snapshot request with an unknown store id",
    holds: rejects((requester) => ({ ...requester.identity, storeId: "f".repeat(32) as StoreId })),
  },
  {
    name: "rejects a snapshot request for another member",
    holds: rejects(
      ({ identity }) => identity,
      ({ request }) => ({ ...request, to: 5_000 as MemberId }),
    ),
  },
  {
    name: "rejects a snapshot request whose member id and store id do not match",
    holds: rejects(
      ({ identity }) => identity,
      ({ request, others: [other] }) => ({ ...request, from: other?.id ?? request.from }),
    ),
  },
];

interface Pair {
  readonly requester: PeerProcess;
  readonly server: PeerProcess;
  readonly others: readonly PeerProcess[];
  readonly source: SnapshotSource;
}

async function pair(cluster: PeerCluster): Promise<Pair> {
  const [requester, server, ...others] = await cluster.form(3);
  if (requester === undefined || server === undefined) throw new Error("too few processes");
  return { requester, server, others, source: requester.network.snapshotSource(server.id) };
}

/** A request with a changed identity must be rejected. */
function rejects(
  changeIdentity: (requester: PeerProcess) => PeerProcess["identity"],
  ask: (given: Pair & { readonly request: SnapshotRequest }) => SnapshotRequest = ({ request }) =>
    request,
): PeerNetworkProperty["holds"] {
  return async (cluster) => {
    const given = await pair(cluster);
    const { requester, server, source } = given;
    let served = 0;
    server.serve = async () => {
      served += 1;
      return { kind: "chunk", chunk: chunkOf(1, undefined) };
    };
    requester.identity = changeIdentity(requester);
    const request = ask({ ...given, request: requestOf(requester, server) });
    return (await isSilent(source.request(request, WITHIN_MS))) && served === 0;
  };
}

function requestOf(requester: PeerProcess, server: PeerProcess): SnapshotRequest {
  const last = { term: 3, index: 9_007_199_254_740_991 };
  return { from: requester.id, to: server.id, term: 4, epoch: 5, last, sequence: 6 };
}

type Chunk = Extract<SnapshotReply, { readonly kind: "chunk" }>["chunk"];

function chunkOf(length: number, end: Chunk["end"]): Chunk {
  const bytes = Uint8Array.from({ length }, (_, at) => at * 31);
  return { sequence: 6, bytes, crc: 4_294_967_295, end };
}

/** Whether the request rejects with a retryable error. */
function isSilent(answer: Promise<SnapshotReply>): Promise<boolean> {
  return answer.then(
    () => false,
    (failure: { readonly retryable?: boolean }) => failure.retryable === true,
  );
}

/** Waits a moment, because a broken connection is dialled again after a pause. */
async function pauseOf(
  until: (condition: () => boolean, what: string) => Promise<void>,
): Promise<undefined> {
  let looks = 0;
  await until(() => looks++ > 5, "a moment passed");
}
