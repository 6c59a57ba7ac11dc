import { once } from "node:events";
import { Duplex } from "node:stream";
import { connect } from "node:tls";
import { below, type Random, randomBytes } from "@holdfast/base";
import { type FuzzTarget, mutateBytes, pick, scenarioTarget } from "@holdfast/base/fuzz";
import { framed } from "../../support/grpc-call.ts";
import { calls, KINDS, type Misbehaviour, SECRET } from "../hostile/misbehaviours.ts";
import { type NodeSetup, ObservedNode, problemsOf } from "../hostile/observed-node.ts";
import { httpHead, httpPost, repeated } from "../hostile/wire.ts";

/** How long the connections of one input misbehave, in ms. */
const INPUT_MS = 400;
/**
 * Bounds for a node's growth over all its inputs, so that leaks add up. They include garbage.
 * Without authentication, every connection has the budget of a user.
 */
const GROWTH_MIB_MAX = { anonymous: 256, user: 768 };
/** An input sees some twenty requests of the bystander, so this bounds the slowest one, in ms. */
const LATENCY_MS_MAX = 1_000;

/** No method here changes what the bystander may do. */
const METHODS = [
  "etcdserverpb.KV/Range",
  "etcdserverpb.KV/RangeStream",
  "etcdserverpb.KV/Txn",
  "etcdserverpb.Watch/Watch",
  "etcdserverpb.Lease/LeaseKeepAlive",
  "etcdserverpb.Auth/Authenticate",
  "etcdserverpb.Auth/AuthStatus",
  "v3electionpb.Election/Observe",
  "holdfast.v1.Admin/MeasurePrefixes",
  "holdfast.v1.Session/Open",
  "grpc.health.v1.Health/Watch",
  "grpc.reflection.v1alpha.ServerReflection/ServerReflectionInfo",
];
const PAGES = [
  "/health?exclude=",
  "/readyz/",
  "/metrics?",
  "/events?since=",
  "/console/assets/",
  "/console/node?since=",
  "/console/clients?",
  "/v3/watch?",
  "/v2/",
];
const POSTS = ["/v3/kv/range", "/v3/watch", "/v3/lease/keepalive", "/v3/auth/authenticate"];
const HEADERS = [
  "token",
  "authorization",
  "origin",
  "expect",
  "grpc-encoding",
  "grpc-timeout",
  "traceparent",
  "holdfast-client-name",
  "grpc-metadata-holdfast-client-name",
  "grpc-metadata-a-bin",
];

/** The client port of a node's process, with and without TLS and authentication. */
export const CLIENT_PORT_TARGETS: readonly FuzzTarget[] = [false, true].flatMap((hasTls) =>
  [false, true].map((hasAuth) => targetOf({ hasAuth, hasTls })),
);

function targetOf(setup: NodeSetup): FuzzTarget {
  let node: ObservedNode;
  let hello: Buffer;
  const target = scenarioTarget({
    name: `client-port${setup.hasTls ? "-tls" : ""}${setup.hasAuth ? "-auth" : ""}`,
    inputCount: 8,
    runScenario: async (random) => {
      const clients = Array.from({ length: 1 + below(random, 3) }, () =>
        corrupted(random, generate(random, hello)),
      );
      const harm = await node.endure(clients, INPUT_MS);
      const problems = problemsOf(
        harm,
        GROWTH_MIB_MAX[setup.hasAuth ? "anonymous" : "user"],
        LATENCY_MS_MAX,
      );
      if (problems.length > 0) throw new Error(problems.join("; "));
    },
  });
  const open = async (): Promise<AsyncDisposable> => {
    hello = await clientHello();
    node = await ObservedNode.start(setup);
    return node;
  };
  return { ...target, open };
}

function generate(random: Random, hello: Buffer): Misbehaviour {
  const reads = below(random, 2) === 0;
  const text = pick(random, ["x", "é", "%", "\x1b", "1."]).repeat(2 ** below(random, 15));
  const header = pick(random, HEADERS);
  const value = header === "token" || header === "authorization" ? SECRET + text : text;
  const flood = (bytes: Buffer): Misbehaviour => {
    const part = repeated(bytes, 2 ** below(random, 7));
    return { next: () => part, reads };
  };
  switch (below(random, 8)) {
    case 0:
      return { ...flood(hello), port: "tcp" };
    case 1: {
      const requests = flood(httpHead(`GET ${pick(random, PAGES)}${text}`, `${header}: ${value}`));
      return below(random, 4) === 0 ? { ...requests, port: "metrics" } : requests;
    }
    case 2:
      return flood(httpPost(pick(random, POSTS), { key: text, name: text, password: SECRET }));
    case 3:
    case 4: {
      const message = pick(random, [
        Buffer.alloc(0),
        Buffer.from("\n\x03\n\x01k"),
        randomBytes(random, 16),
      ]);
      const data = repeated(framed(message), pick(random, [0, 1, 1, 10, 3_000]));
      const call = {
        path: `/${pick(random, METHODS)}`,
        headers: { [header]: value },
        data,
        ends: below(random, 2) === 0,
      };
      return calls(() => call, reads);
    }
    default:
      return { ...pick(random, Object.values(KINDS)), reads };
  }
}

/** In half of the cases, changes some bytes of one of the first parts. */
function corrupted(random: Random, client: Misbehaviour): Misbehaviour {
  const at = below(random, 8);
  if (at > 3) return client;
  if (at === 3) return { ...client, begin: mutateBytes(random, [client.begin ?? client.next(0)]) };
  const part = mutateBytes(random, [client.next(at)]);
  return { ...client, next: (number) => (number === at ? part : client.next(number)) };
}

/** The first message of a TLS client. */
async function clientHello(): Promise<Buffer> {
  const socket: Duplex = new Duplex({
    read: () => undefined,
    write: (bytes) => socket.emit("hello", bytes),
  });
  const written = once(socket, "hello");
  const client = connect({ socket }).on("error", () => undefined);
  const [hello] = await written;
  client.destroy();
  return hello;
}
