import { type ServiceDefinition, status, type UntypedServiceImplementation } from "@grpc/grpc-js";
import { type Authorization, GrpcServer } from "@holdfast/grpc-http2";
import { CLIENT_DEFINITION } from "@holdfast/protocol";
import { expect, onTestFinished, test } from "vitest";
import { callerOf, clientOf } from "./open-edge.ts";

const DENIED = { code: status.PERMISSION_DENIED, details: "etcdserver: permission denied" };
const onlyWithToken: Authorization = (_path, { metadata }) =>
  metadata.get("token").length > 0 ? undefined : DENIED;

async function serve(
  handlers: UntypedServiceImplementation,
  authorize = onlyWithToken,
): Promise<string> {
  const server = new GrpcServer({ authorize });
  const service = CLIENT_DEFINITION["etcdserverpb.KV"] as ServiceDefinition;
  server.addService(service, handlers);
  onTestFinished(() => void server.close());
  return `127.0.0.1:${await server.listen(0)}`;
}

test("a call without authorization does not reach the handler", async () => {
  let served = 0;
  const target = await serve({
    Put: (_call: unknown, callback: (failure: null, response: object) => void) => {
      served += 1;
      callback(null, {});
    },
  });
  const kv = callerOf(clientOf(target, "etcdserverpb", "KV"));

  await expect(kv("Put", {})).rejects.toMatchObject(DENIED);
  expect(served).toBe(0);

  await kv("Put", {}, { metadata: { token: "t" } });
  expect(served).toBe(1);
});

test("a stream without authorization ends with the status of the rejection", async () => {
  let served = 0;
  const target = await serve({
    RangeStream: () => {
      served += 1;
    },
  });
  const client = clientOf(target, "etcdserverpb", "KV") as unknown as {
    RangeStream(request: object): NodeJS.ReadableStream;
  };

  const rejected = new Promise((resolve) => {
    client.RangeStream({}).on("error", resolve).resume();
  });

  expect(await rejected).toMatchObject(DENIED);
  expect(served).toBe(0);
});

test.each<readonly [string, Authorization]>([
  ["an immediate", () => undefined],
  ["a later", async () => undefined],
])("a handler that throws after %s authorization fails only its call", async (_when, authorize) => {
  const broken = () => {
    throw new Error("broken");
  };
  const target = await serve({ Put: broken }, authorize);
  const kv = callerOf(clientOf(target, "etcdserverpb", "KV"));

  const failed = kv("Put", {}, { timeoutMs: 5_000 });

  await expect(failed).rejects.toMatchObject({ code: status.UNKNOWN, details: "broken" });
});

test("a method without a handler returns UNIMPLEMENTED", async () => {
  const target = await serve({});
  const kv = callerOf(clientOf(target, "etcdserverpb", "KV"));

  await expect(kv("Put", {})).rejects.toMatchObject({ code: status.UNIMPLEMENTED });
});
