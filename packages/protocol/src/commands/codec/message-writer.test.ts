import fc from "fast-check";
import { expect, test } from "vitest";
import { encodeMessage, type MessageField } from "./message-codec.ts";
import { MessageWriter } from "./message-writer.ts";

/** The numbers and lengths below and above each limit at which the encoding gets longer. */
const SIZES = [0, 15, 16, 0x1f, 0x20, 0x3f, 0x40, 0x7f, 0x80, 0xff, 0x100, 0xffff, 0x1_0000];

const { field } = fc.letrec<{ field: MessageField }>((tie) => ({
  field: fc.oneof(
    { maxDepth: 3 },
    fc.constantFrom(...SIZES, 2 ** 31 - 1, 2 ** 31, 0xffff_ffff, -0, -1, -33, -(2 ** 31)),
    fc.bigInt(-(2n ** 63n), 2n ** 63n - 1n),
    fc.boolean(),
    fc.constantFrom(...SIZES).map((length) => new Uint8Array(length).fill(7)),
    fc.constantFrom(...SIZES).map((length) => Buffer.alloc(length, 8)),
    fc.constantFrom(...SIZES).map((length) => new Array<number>(length).fill(1)),
    fc.array(tie("field")),
  ),
}));

test("the writer gives the same bytes as the general encoder", () => {
  fc.assert(
    fc.property(fc.array(field), (fields) => {
      const written = new MessageWriter(0).field(fields).finish();
      expect(Buffer.compare(written, encodeMessage(fields))).toBe(0);
    }),
  );
});
