import { Duplex } from "node:stream";
import { type FuzzTarget, mutateBytes } from "@holdfast/base/fuzz";
import { encodeMessage } from "../../src/grpc-stream.ts";
import {
  DATA,
  END_STREAM,
  encodeFrame,
  encodeGoaway,
  encodeHeaderFrames,
  encodeNumberFrame,
  NO_ERROR,
  PING,
  RST_STREAM,
  WINDOW_UPDATE,
} from "../../src/http2/frames.ts";
import { encodeHeaders } from "../../src/http2/header-blocks.ts";
import { encodeClientSettings } from "../../src/http2/settings.ts";
import { OutgoingConnection } from "../../src/outgoing/outgoing-connection.ts";

const RESPONSE: readonly Buffer[] = [
  encodeClientSettings(100),
  encodeHeaderFrames(encodeHeaders([":status", "200"]), { streamId: 1, flags: 0 }),
  encodeFrame(DATA, { streamId: 1 }, encodeMessage(Buffer.from("response"))),
  encodeNumberFrame(WINDOW_UPDATE, 1, 10),
  encodeFrame(PING, {}, Buffer.alloc(8)),
  encodeGoaway(1, NO_ERROR),
  encodeHeaderFrames(encodeHeaders(["grpc-status", "0"]), { streamId: 1, flags: END_STREAM }),
  encodeNumberFrame(RST_STREAM, 1, NO_ERROR),
];
const EXAMPLES = RESPONSE.map((_, at) => Uint8Array.from(Buffer.concat(RESPONSE.slice(at))));
const OPTIONS = { authority: "server:1", streamWindowBytes: 16, messageBytesMax: 64 };

/** Whatever a server sends, the client throws nothing, and a call has no event after its end. */
const serverFrames: FuzzTarget = {
  name: "server-frames",
  inputCount: 10_000,
  make: (random) => mutateBytes(random, EXAMPLES),
  check: (input) => {
    const socket = new Duplex({ read: () => undefined, write: (_, __, done) => done() });
    let hasEnded = false;
    const checkOpen = (): void => {
      if (hasEnded) throw new Error("a call has an event after its end");
    };
    const ended = (): void => {
      checkOpen();
      hasEnded = true;
    };
    new OutgoingConnection(socket, OPTIONS).call("/a.B/C", { received: checkOpen, ended });
    socket.emit("data", Buffer.from(input));
    socket.emit("close");
    if (!hasEnded) throw new Error("a call has outlived its connection");
  },
};

export const CLIENT_TARGETS: readonly FuzzTarget[] = [serverFrames];
