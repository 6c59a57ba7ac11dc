import type { MethodDefinition, ServiceDefinition } from "@grpc/grpc-js";
import * as fc from "fast-check";
import { expect, test } from "vitest";
import { CLIENT_DEFINITION } from "../generated/definitions.ts";
import { encodeHeader, encodeKeyValue } from "./kv-response-codec.ts";
import { encodeEvent, encodeWatchHead } from "./watch-events.ts";

const service = CLIENT_DEFINITION["etcdserverpb.Watch"] as ServiceDefinition;
const generated = service["Watch"] as MethodDefinition<object, object>;

/** Lengths and numbers around those at which a varint gets another byte. */
const bytes = fc
  .tuple(fc.integer({ min: 0, max: 300 }), fc.constantFrom(0, 0, 16_200), fc.nat(255))
  .map(([short, long, byte]) => Buffer.alloc(short + long, byte));
const whole = fc.oneof(
  fc.nat(300),
  fc.maxSafeNat(),
  fc.nat(7).map((digits) => 128 ** digits),
);
const id = fc.oneof(fc.constant(0n), whole.map(BigInt), fc.bigInt(-(2n ** 63n), 2n ** 63n - 1n));
const pairFields = {
  key: bytes,
  value: bytes,
  createRevision: whole,
  modRevision: whole,
  version: whole,
  lease: id,
};
const change = fc.record({
  event: fc.record({ ...pairFields, kind: fc.constantFrom("put", "delete"), sub: whole }),
  previous: fc.option(fc.record(pairFields), { nil: undefined, freq: 2 }),
});
const response = fc.record({
  header: fc.record({ clusterId: whole, memberId: whole, revision: whole, term: whole }),
  watchId: id,
  fragment: fc.boolean(),
  changes: fc.array(change, { maxLength: 3 }),
});

test("the head and the events together are the whole response", async () => {
  await fc.assert(
    fc.property(response, ({ header, watchId, fragment, changes }) => {
      const expected = generated.responseSerialize({
        header: encodeHeader(header),
        watch_id: String(watchId),
        fragment,
        events: changes.map(({ event, previous }) => ({
          type: event.kind.toUpperCase(),
          kv:
            event.kind === "put"
              ? encodeKeyValue(event)
              : { key: event.key, mod_revision: event.modRevision },
          prev_kv: previous && encodeKeyValue(previous),
        })),
      });

      const events = changes.map(({ event, previous }) => encodeEvent(event, previous));
      const head = encodeWatchHead(header, watchId, fragment);

      expect(Buffer.concat([head, ...events]).equals(expected)).toBe(true);
    }),
  );
});
