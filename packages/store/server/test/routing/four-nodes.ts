import { join } from "node:path";
import {
  type ChannelCredentials,
  type ClientDuplexStream,
  credentials,
  Metadata,
  makeGenericClientConstructor,
  type ServiceDefinition,
} from "@grpc/grpc-js";
import { silentLogger } from "@holdfast/base";
import { parseClusterConfig } from "@holdfast/config";
import type { KeyspaceSettings } from "@holdfast/keyspaces";
import { CLIENT_DEFINITION } from "@holdfast/protocol";
import { eventually, freePorts, temporaryDirectory } from "@holdfast/testkit";
import { afterAll, onTestFinished } from "vitest";
import { EventLog } from "../../src/events/event-log.ts";
import { NodeServer } from "../../src/node-server.ts";
import { type Answer, bytes, callerOf, shortNameOf } from "../open-edge.ts";

export const patiently = () => ({ deadline: performance.now() + 30_000 });

/**
 * Starts four nodes in this process, for one test file. The last one is drained, so it forwards the
 * calls of all named keyspaces. The first and the last have a port for the keyspace `ported`.
 *
 * @param settings Returns further settings of the cluster file.
 */
export async function startFourNodes(
  settings: (directory: string) => Promise<object> = async () => ({}),
) {
  const directory = await temporaryDirectory();
  const ports = await freePorts(12);
  const address = (at: number): string => `127.0.0.1:${ports[at]}`;
  const written = [0, 1, 2, 3].map((at) => ({
    id: `n${at + 1}`,
    client: address(at),
    peer: address(4 + at),
    data: join(directory.path, `n${at + 1}`),
    ...(at % 3 === 0 && { keyspacePorts: { ported: ports[8 + at] } }),
  }));
  const text = JSON.stringify({
    cluster: "test",
    // All replicas share one thread.
    raft: { heartbeatMs: 500, electionTimeoutMs: 3_000 },
    nodes: written,
    ...(await settings(directory.path)),
  });
  const config = parseClusterConfig(text, "cluster.yaml");
  const nodes = await Promise.all(
    config.nodes.map(async (node) => {
      const events = new EventLog(node.id, silentLogger);
      const opened = await NodeServer.open({
        start: { enableFaults: true, bootstrap: false },
        settings: () => config,
        self: node,
        logger: silentLogger,
        events,
        requestStop: () => undefined,
      });
      await opened.start(node.peer);
      await opened.node.untilReady();
      return opened;
    }),
  );
  afterAll(async () => {
    await Promise.all(nodes.map((node) => node.stop()));
    await directory.remove();
  });
  const { keyspaces } = (nodes[3] as NodeServer).node;
  await keyspaces.drain("n4", true, patiently());
  const create = async (name: string, more: Partial<KeyspaceSettings> = {}) => {
    const created = await keyspaces.create({ name, replicas: 3, ...more }, patiently());
    await eventually(() => keyspaces.route(name).length === 3);
    return created;
  };
  const ported = { holder: address(8), forwarder: address(11) };
  return {
    nodes,
    config,
    keyspaces,
    create,
    directory: directory.path,
    holder: address(0),
    forwarder: address(3),
    ported,
  };
}

export type TestClient = ReturnType<typeof clientAt>;

/** Creates a client that sends `metadata` with each call. Methods have names such as `KV/Put`. */
export function clientAt(
  target: string,
  metadata: Readonly<Record<string, string>> = {},
  secure: ChannelCredentials = credentials.createInsecure(),
) {
  const methods = Object.values(CLIENT_DEFINITION)
    .flatMap((service) => Object.values(service as ServiceDefinition))
    .filter((method) => method?.path !== undefined)
    .map((method) => [shortNameOf(method.path), method]);
  const Client = makeGenericClientConstructor(Object.fromEntries(methods), "all");
  const client = new Client(target, secure, {
    "grpc.use_local_subchannel_pool": 1,
    "grpc.max_receive_message_length": -1,
    "grpc.ssl_target_name_override": "localhost",
  });
  onTestFinished(() => client.close());
  const call = (method: string, request: object = {}, signal?: AbortSignal) =>
    callerOf(client)(method, request, { metadata, ...(signal && { signal }) });
  const open = (method: string, first: object) => {
    const stream: ClientDuplexStream<object, Answer> = client[method]?.(
      Metadata.fromHttp2Headers(metadata),
    );
    const ended = new Promise<Answer>((resolve) =>
      stream.on("error", resolve).on("status", resolve),
    );
    onTestFinished(() => stream.cancel());
    stream.write(first);
    const responses = stream[Symbol.asyncIterator]();
    return { stream, ended, next: async (): Promise<Answer> => (await responses.next()).value };
  };
  return {
    call,
    open,
    put: (key: string, value = "") => call("KV/Put", { key: bytes(key), value: bytes(value) }),
    get: async (key: string) =>
      (await call("KV/Range", { key: bytes(key) })).kvs[0]?.value.toString(),
    watch: async (key: string, start_revision = 0) => {
      const watch = open("Watch/Watch", { create_request: { key: bytes(key), start_revision } });
      await watch.next();
      return watch;
    },
  };
}

export function choose(keyspace: string): Record<string, string> {
  return { "holdfast-keyspace": keyspace };
}
