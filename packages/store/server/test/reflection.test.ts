import { type Client, type ClientDuplexStream, Metadata, status } from "@grpc/grpc-js";
import { expect, test } from "vitest";
import { openEdge } from "./open-edge.ts";

const PATH = "/grpc.reflection.v1.ServerReflection/ServerReflectionInfo";
/** `list_services`, field 7. */
const LIST = Buffer.of(0x3a, 0);

function reflect(client: Client, ...requests: readonly Buffer[]) {
  const asIs = (bytes: Buffer): Buffer => bytes;
  const call: ClientDuplexStream<Buffer, Buffer> = client.makeBidiStreamRequest(
    PATH,
    asIs,
    asIs,
    new Metadata(),
  );
  for (const request of requests) call.write(request);
  const answers: string[] = [];
  call.on("data", (response: Buffer) => answers.push(response.toString("latin1")));
  call.on("error", () => undefined);
  return new Promise<{ readonly code: number; readonly answers: readonly string[] }>((resolve) => {
    call.on("status", ({ code }) => resolve({ code, answers }));
    call.on("data", () => call.end());
  });
}

test.each([
  ["an invalid wire type", Buffer.of(0x7f, 0)],
  ["an endless number", Buffer.alloc(20, 0xff)],
  ["a message of two million bytes", Buffer.alloc(2_000_000, Uint8Array.of(0x0a, 0))],
])("a request with %s is rejected, and the node continues", async (_, request) => {
  const { session, kv } = await openEdge();
  const client = session();

  const rejected = await reflect(client, request, LIST);
  const listed = await reflect(client, LIST);

  expect(rejected).toEqual({ code: status.INVALID_ARGUMENT, answers: [] });
  expect(listed.code).toBe(status.OK);
  expect(listed.answers[0]).toContain("etcdserverpb.KV");
  await expect(kv("Range", { key: Buffer.from("k") })).resolves.toMatchObject({ count: "0" });
});
