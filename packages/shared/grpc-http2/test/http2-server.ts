import {
  type ClientHttp2Session,
  type ClientHttp2Stream,
  connect as connectHttp2,
} from "node:http2";
import { type ServiceDefinition, status, type UntypedServiceImplementation } from "@grpc/grpc-js";
import { CLIENT_DEFINITION } from "@holdfast/protocol";
import { onTestFinished } from "vitest";
import type { StreamCall, UnaryCall } from "../src/calls.ts";
import { GrpcServer, type GrpcServerOptions } from "../src/grpc-server.ts";

export const KV = "etcdserverpb.KV";
export const HOST = "127.0.0.1";
export const MESSAGE_BYTES_MAX: number = 2 * 1024 * 1024;
type Answer = (failure: object | null, response?: object) => void;

/**
 * A server whose Range returns `limit` bytes of the repeated key, and whose Watch answers each
 * request. Its Put never returns, its DeleteRange returns 100 kB asynchronously, and its
 * LeaseKeepAlive reads no requests.
 */
export async function openServer(
  options: GrpcServerOptions = {},
  rejects: (path: string) => boolean = () => false,
) {
  const overload = { rejects, status: { code: status.RESOURCE_EXHAUSTED, details: "overloaded" } };
  const server = new GrpcServer({ messageBytesMax: MESSAGE_BYTES_MAX, overload, ...options });
  const cancelled: string[] = [];
  const served: string[] = [];
  let putArrived = () => {};
  const kv = {
    Range: ({ request }: UnaryCall, answer: Answer) => {
      const { key, limit } = request as { readonly key: Buffer; readonly limit: string };
      served.push("Range");
      answer(null, { kvs: [{ key, value: Buffer.alloc(Number(limit), key) }] });
    },
    DeleteRange: (_: UnaryCall, answer: Answer) => {
      setImmediate(() => answer(null, { prev_kvs: [{ value: Buffer.alloc(100_000) }] }));
    },
    Put: (call: UnaryCall) => {
      served.push("Put");
      call.on("cancelled", () => cancelled.push("Put"));
      putArrived();
    },
  };
  // This server's calls have only some of the members of grpc-js's calls.
  server.addService(
    CLIENT_DEFINITION[KV] as ServiceDefinition,
    kv as unknown as UntypedServiceImplementation,
  );
  const watch = {
    Watch: (call: StreamCall) => {
      call.on("data", ({ cancel_request }) => call.write({ watch_id: cancel_request.watch_id }));
      call.on("end", () => call.end());
      call.on("cancelled", () => cancelled.push("Watch"));
    },
  };
  server.addService(
    CLIENT_DEFINITION["etcdserverpb.Watch"] as ServiceDefinition,
    watch as unknown as UntypedServiceImplementation,
  );
  const lease = {
    LeaseKeepAlive: (call: StreamCall) => {
      call.on("cancelled", () => cancelled.push("LeaseKeepAlive"));
    },
  };
  server.addService(
    CLIENT_DEFINITION["etcdserverpb.Lease"] as ServiceDefinition,
    lease as unknown as UntypedServiceImplementation,
  );
  const port = await server.listen(0, HOST);
  onTestFinished(() => void server.close());
  const encode = (method: string, request: object): Buffer => {
    const [service = "", name = ""] = method.split("/");
    const message = (CLIENT_DEFINITION[service] as ServiceDefinition)[name]?.requestSerialize(
      request,
    );
    return withPrefix(message as Buffer);
  };
  const open = (initialWindowSize = 65_535): ClientHttp2Session => {
    const session = connectHttp2(`http://${HOST}:${port}`, { settings: { initialWindowSize } });
    session.on("error", () => undefined);
    onTestFinished(() => session.destroy());
    return session;
  };
  const arrival = new Promise<void>((resolve) => {
    putArrived = resolve;
  });
  return { port, server, cancelled, served, putArrived: arrival, open, encode };
}

export function withPrefix(message: Buffer, flag = 0): Buffer {
  const prefix = Buffer.alloc(5);
  prefix[0] = flag;
  prefix.writeUInt32BE(message.length, 1);
  return Buffer.concat([prefix, message]);
}

export function request(
  session: ClientHttp2Session,
  path: string,
  headers = {},
): ClientHttp2Stream {
  return session.request({
    ":method": "POST",
    ":path": `/${path}`,
    "content-type": "application/grpc",
    te: "trailers",
    ...headers,
  });
}
