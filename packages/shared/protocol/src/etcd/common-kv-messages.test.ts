import type { MethodDefinition, ServiceDefinition } from "@grpc/grpc-js";
import * as fc from "fast-check";
import { expect, test } from "vitest";
import { CLIENT_DEFINITION } from "../generated/definitions.ts";
import { withCommonKvMessages } from "./common-kv-messages.ts";
import { encodeHeader, encodePut, encodeRange } from "./kv-response-codec.ts";

type Methods = Record<"Put" | "Range", MethodDefinition<object, object>>;

const service = CLIENT_DEFINITION["etcdserverpb.KV"] as ServiceDefinition;
const generated = service as Methods;
const fast = withCommonKvMessages(service) as Methods;
const RUNS = { numRuns: 2_000 };

/** Lengths around those at which a varint gets another byte. */
const bytes = fc
  .tuple(fc.constantFrom(0, 1, 20, 127, 128, 129, 256, 16_383, 16_384), fc.nat(255))
  .map(([length, byte]) => Buffer.alloc(length, byte));
const whole = fc.oneof(
  fc.nat(300),
  fc.maxSafeNat(),
  fc.nat(7).map((digits) => 128 ** digits),
);
const header = fc.record({ clusterId: whole, memberId: whole, revision: whole, term: whole });
const pair = fc.record({
  key: bytes,
  value: bytes,
  createRevision: whole,
  modRevision: whole,
  version: whole,
  lease: fc.oneof(fc.constant(0n), whole.map(BigInt), fc.bigInt(-(2n ** 63n), 2n ** 63n - 1n)),
});
const REQUESTS = {
  Put: fc.record({ key: bytes, value: bytes, lease: whole }, { requiredKeys: [] }),
  Range: fc.record(
    { key: bytes, serializable: fc.boolean(), keys_only: fc.boolean() },
    { requiredKeys: [] },
  ),
};
/** Cuts bytes off the end, changes one of the first bytes, or neither. */
const corruption = fc.record(
  { cut: fc.nat(3), changed: fc.tuple(fc.nat(4), fc.nat(255)) },
  { requiredKeys: [] },
);

test.each(["Put", "Range"] as const)(
  "%s reads all bytes like the generated code",
  async (method) => {
    await fc.assert(
      fc.property(
        REQUESTS[method] as fc.Arbitrary<object>,
        corruption,
        (request, { cut, changed }) => {
          const valid = generated[method].requestSerialize(request);
          const sent = Buffer.from(valid.subarray(0, Math.max(0, valid.length - (cut ?? 0))));
          if (changed !== undefined) sent[changed[0]] = changed[1];

          expect(decoded(fast[method], sent)).toBe(decoded(generated[method], sent));
        },
      ),
      RUNS,
    );
  },
);

test("the response to a put has the bytes of the generated code", async () => {
  await fc.assert(
    fc.property(header, fc.option(pair, { nil: undefined, freq: 2 }), (fields, prevKv) => {
      const result = { kind: "put", revision: fields.revision, prevKv } as const;
      expectSameBytes("Put", encodePut(encodeHeader(fields), result));
    }),
    RUNS,
  );
});

test("the response to a range has the bytes of the generated code", async () => {
  const kvs = fc.array(pair, { maxLength: 2 });
  await fc.assert(
    fc.property(header, kvs, fc.boolean(), fc.nat(1), (fields, found, more, uncounted) => {
      const range = { revision: 1, kvs: found, more, count: found.length + uncounted };
      expectSameBytes("Range", encodeRange(encodeHeader(fields), range));
    }),
    RUNS,
  );
});

function expectSameBytes(method: keyof Methods, response: object): void {
  expect(fast[method].responseSerialize(response).toString("hex")).toBe(
    generated[method].responseSerialize(response).toString("hex"),
  );
}

/** The request as text, or the error. */
function decoded({ requestDeserialize }: Methods["Put"], sent: Buffer): string {
  try {
    return Object.entries(requestDeserialize(sent))
      .map(([name, value]) => `${name}: ${typeof value} ${value.toString("hex")}`)
      .join("\n");
  } catch (error) {
    return String(error);
  }
}
