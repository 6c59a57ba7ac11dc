import { setFlagsFromString } from "node:v8";
import { runInNewContext } from "node:vm";
import { expect, test } from "vitest";
import { MessageReader } from "./message-reader.ts";

function withPrefix(message: Buffer): Buffer {
  const prefix = Buffer.alloc(5);
  prefix.writeUInt32BE(message.length, 1);
  return Buffer.concat([prefix, message]);
}

test.each([1, 2, 3, 4, 5, 6, 7, 11, 100, 1_000])(
  "messages that arrive in pieces of %i bytes are returned whole",
  (size) => {
    const sizes = [0, 1, 4, 5, 6, 0, 0, 100, 3, 1_000, 0];
    const messages = sizes.map((bytes, at) => Buffer.alloc(bytes, at + 1));
    const sent = Buffer.concat(messages.map(withPrefix));
    const reader = new MessageReader("identity", 1_000);
    const received: Buffer[] = [];

    for (let at = 0; at < sent.length; at += size) {
      reader.push(sent.subarray(at, at + size), (message) => received.push(message));
    }

    expect(received).toEqual(messages);
    expect(reader.partBytes).toBe(0);
  },
);

test("a message that is not complete keeps only its own bytes in memory", async () => {
  const reader = new MessageReader("identity", 1_000);
  const chunks = [4, 1, 0, 10].map((bytes) => {
    const chunk = Buffer.alloc(65_536);
    chunk.writeUInt8(100, 4);
    reader.push(chunk.subarray(bytes === 1 ? 4 : 0, bytes === 1 ? 5 : bytes), () => expect.fail());
    return new WeakRef(chunk);
  });

  // A reference is kept until the current task ends.
  await new Promise(setImmediate);
  setFlagsFromString("--expose-gc");
  runInNewContext("gc")();

  expect(reader.partBytes).toBe(15);
  expect(chunks.map((chunk) => chunk.deref())).toEqual([
    undefined,
    undefined,
    undefined,
    undefined,
  ]);
});

test("a stream reserves at most twice the size of its last message for the next one, and counts half of that", () => {
  const reader = new MessageReader("identity", 100_000);
  const push = (bytes: Buffer) => reader.push(bytes, () => undefined);
  const first = withPrefix(Buffer.alloc(995));

  push(first.subarray(0, 10));
  const withoutHistory = reader.partBytes;
  push(first.subarray(10));
  push(withPrefix(Buffer.alloc(100_000)).subarray(0, 10));

  expect([withoutHistory, reader.partBytes]).toEqual([10, 1_000]);
});
