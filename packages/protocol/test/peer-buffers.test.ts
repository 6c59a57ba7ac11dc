import { encodeResults } from "@holdfast/state-machine";
import { expect, test } from "vitest";
import { packPeerData, packVersionedPeerData } from "../src/index.ts";

// All encoders of msgpackr in a process write to one buffer, and a frame may wait there for the peer's window.
test.each([10, 5_000, 5_000_000])("later messages do not change a frame of %i bytes", (bytes) => {
  const fields = [1, Buffer.alloc(bytes, "frame")];
  const frame = packVersionedPeerData(7, fields);

  const expected = Buffer.concat([Buffer.from([7]), packPeerData(fields)]);
  packVersionedPeerData(8, [Buffer.alloc(bytes, "other")]);
  encodeResults([{ kind: "delete-range", revision: 2, deleted: 2 ** 40, prevKvs: [] }]);

  expect(expected.equals(frame)).toBe(true);
});
