import { Duplex } from "node:stream";
import { expect, test } from "vitest";
import type { ClientStream } from "./client-stream.ts";
import type { ClientSocket } from "./describe-connection.ts";
import { FrameOutput } from "./http2/frame-output.ts";
import { FRAME_BYTES_MAX, FRAME_HEADER_BYTES } from "./http2/frames.ts";
import { ResponseData } from "./response-data.ts";

test("each write to the socket has six frames of a large response", async () => {
  const writes: number[] = [];
  const socket = new Duplex({
    write: (bytes: Buffer, _encoding, done) => {
      writes.push(bytes.length);
      done();
    },
  });
  const output = new FrameOutput(socket as ClientSocket, () => undefined);
  const shares = { memory: undefined, writes: undefined, resume: () => undefined };
  const responses = new ResponseData(output, () => undefined, shares);
  const response = Buffer.alloc(14 * FRAME_BYTES_MAX);
  responses.credit(undefined, response.length);

  await responses.send({ id: 1, credit: response.length } as ClientStream, response);
  output.flush();

  expect(writes.map((bytes) => bytes / (FRAME_HEADER_BYTES + FRAME_BYTES_MAX))).toEqual([6, 6, 2]);
});
