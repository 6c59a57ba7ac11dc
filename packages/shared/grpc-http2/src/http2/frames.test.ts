import { expect, test } from "vitest";
import { UnsentRequest } from "../outgoing/unsent-request.ts";
import { DATA, encodeFrame, FRAME_BYTES_MAX, FrameReader } from "./frames.ts";

const PAYLOADS = ["first", "", "a longer third", "4"];
const SENT = Buffer.concat(PAYLOADS.map((text) => encodeFrame(DATA, {}, Buffer.from(text))));

test.each([false, true])("reads the same frames however they are split, pausing: %s", (pauses) => {
  for (let size = 1; size <= SENT.length; size++) {
    const payloads: string[] = [];
    const reader: FrameReader = new FrameReader(({ payload }) => {
      payloads.push(payload.toString());
      reader.isPaused = pauses;
    });

    for (let at = 0; at < SENT.length + PAYLOADS.length * size; at += size) {
      const before = payloads.length;
      reader.isPaused = false;
      reader.push(SENT.subarray(at, at + size));
      if (pauses) expect(payloads.length - before).toBeLessThan(2);
    }

    expect(payloads).toEqual(PAYLOADS);
  }
});

test.each([1_000, FRAME_BYTES_MAX, FRAME_BYTES_MAX + 1, 100_000])(
  "the frames of a request have its prefix and its parts, with a window of %i bytes",
  (window) => {
    const parts = [3, 0, 70_000, 1].map((length, at) => Buffer.alloc(length, `part ${at}`));
    const request = new UnsentRequest(parts, undefined);
    const payloads: Buffer[] = [];
    const reader = new FrameReader(({ payload }) => payloads.push(payload));

    while (request.length > 0) reader.push(request.takeFrames(1, Math.min(window, request.length)));

    const expected = Buffer.concat([Buffer.from([0, 0, 0x01, 0x11, 0x74]), ...parts]);
    expect(Buffer.concat(payloads).equals(expected)).toBe(true);
  },
);
