import type { MethodDefinition, ServiceDefinition } from "@grpc/grpc-js";
import { PEER_DEFINITION } from "@holdfast/protocol";
import { expect, test } from "vitest";
import { encodeWireFrame, PEER_SERVICE, type WireFrame } from "./peer-wire.ts";

type Exchange = MethodDefinition<WireFrame, WireFrame>;

const GENERATED = (PEER_DEFINITION["holdfast.v1.Peer"] as ServiceDefinition)[
  "Exchange"
] as Exchange;
const decode = (PEER_SERVICE["Exchange"] as Exchange).requestDeserialize;

test.each([0, 1, 127, 128, 16_383, 16_384, 2 ** 21 - 1, 2 ** 21])(
  "messages of %i bytes have the encoding of the generated code",
  (length) => {
    const messages = Buffer.alloc(length, "abc");
    const expected = GENERATED.requestSerialize({ messages });

    expect(
      Buffer.concat(
        encodeWireFrame({ messages: [messages.subarray(0, 1), messages.subarray(1)] }),
      ).equals(expected),
    ).toBe(true);
    expect(messages.equals(decode(expected).messages as Uint8Array)).toBe(true);
  },
);

test("skips a field from a newer build after the messages", () => {
  const frame = Buffer.from([0x12, 1, 7, 0x18, 5]);

  expect(decode(frame).messages).toEqual(Buffer.from([7]));
});

test("does not mistake another field for the messages", () => {
  expect(decode(Buffer.from([0x1a, 1, 7])).messages ?? undefined).toBeUndefined();
});

test.each([[[0x12]], [[0x12, 0x80]], [[0x12, 2, 7]]])("rejects the truncated frame %j", (bytes) => {
  expect(() => decode(Buffer.from(bytes))).toThrow();
});
