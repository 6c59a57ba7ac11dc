import { getEventListeners } from "node:events";
import { credentials } from "@grpc/grpc-js";
import { expect, test } from "vitest";
import { loadProtocol } from "./client-protocol.ts";
import { UnaryCalls } from "./unary-calls.ts";

test("a call on a closed client rejects, and leaves no listener on its signal", async () => {
  const { Admin } = loadProtocol().holdfast.v1;
  const client = new Admin("127.0.0.1:1", credentials.createInsecure(), {});
  const { signal } = new AbortController();
  client.close();

  const calls = new UnaryCalls(client, (error) => error);
  const call = calls.call("MeasurePrefixes", {}, { timeoutMs: 1000 }, { signal });

  await expect(call).rejects.toThrow();
  expect(getEventListeners(signal, "abort")).toEqual([]);
});
