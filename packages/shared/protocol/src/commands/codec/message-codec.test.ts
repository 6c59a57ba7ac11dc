import { Packr } from "msgpackr";
import { expect, test } from "vitest";
import { decodeMessage, encodeMessage } from "./message-codec.ts";

test("after a large message, other encoders of the process still work", () => {
  const large = new Uint8Array(5 * 1024 * 1024).fill(1);

  const decoded = decodeMessage(encodeMessage([large])) as readonly Uint8Array[];

  expect(decoded).toHaveLength(1);
  // `toEqual` would compare five million elements one by one, which takes longer than the test may.
  expect(Buffer.compare(decoded[0] as Uint8Array, large)).toBe(0);

  // All encoders share one buffer. msgpackr writes this text with a method of Node's `Buffer`.
  const text = "a".repeat(100);
  const other = new Packr();
  expect(other.unpack(other.pack(text))).toBe(text);
});

test("rejects a request with very many elements in few arrays before it decodes them", () => {
  const half = new Array<number>(65_535).fill(0);
  const over = encodeMessage([half, half, 0]);

  expect(decodeMessage(encodeMessage([half, half]), 3)).toHaveLength(2);
  expect(() => decodeMessage(over, 3)).toThrowErrorMatchingInlineSnapshot(
    `[MalformedCommandError: at byte 131079: more than 131072 elements]`,
  );
  expect(decodeMessage(over)).toHaveLength(3);
});
