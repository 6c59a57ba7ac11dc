import { Socket } from "node:net";
import { Metadata } from "@grpc/grpc-js";
import { expect, test } from "vitest";
import { StreamCall } from "./calls.ts";
import { describeConnection } from "./describe-connection.ts";

const PARTS = {
  metadata: new Metadata(),
  connection: describeConnection(new Socket()),
};

test("when a response cannot be encoded, the handler of the stream is cancelled once", async () => {
  const events: unknown[] = [];
  const writer = {
    write: () => Promise.reject(new Error("too long for a text")),
    end: (failure: unknown) => events.push(failure),
  };
  const call = new StreamCall(undefined, writer, PARTS);
  call.on("cancelled", () => events.push("cancelled"));

  await new Promise((done) => call.write({}, done));
  await new Promise(setImmediate);
  call.cancel();

  expect(events).toEqual([{ code: 2, details: expect.any(String) }, "cancelled"]);
});

test("a stream that has ended discards requests", async () => {
  const writer = { write: () => Promise.resolve(), end: () => undefined };
  const call = new StreamCall(undefined, writer, PARTS);
  call.emit("error", { code: 10, details: "enough" });

  for (let at = 0; at < 100; at++) await call.pushRequest({ at });

  expect(call.readableLength).toBe(0);
});

test("all requests that wait for the handler are accepted once it reads", async () => {
  const writer = { write: () => Promise.resolve(), end: () => undefined };
  const call = new StreamCall(undefined, writer, PARTS);
  const accepted = Array.from({ length: 100 }, (_, at) => call.pushRequest({ at }));

  call.on("data", () => undefined);

  expect(await Promise.all(accepted)).toHaveLength(100);
});
