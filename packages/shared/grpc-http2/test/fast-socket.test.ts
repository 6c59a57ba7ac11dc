import { Duplex } from "node:stream";
import { setImmediate } from "node:timers/promises";
import type { ServiceDefinition, UntypedServiceImplementation } from "@grpc/grpc-js";
import { expect, onTestFinished, test } from "vitest";
import type { StreamCall } from "../src/calls.ts";
import { ClientConnection } from "../src/client-connection.ts";
import { NEVER_OVERLOADED } from "../src/connection-options.ts";
import {
  DATA,
  encodeFrame,
  encodeNumberFrame,
  FrameReader,
  PREFACE,
  SETTINGS,
  WINDOW_UPDATE,
} from "../src/http2/frames.ts";
import { PREFIX_BYTES } from "../src/message-reader.ts";
import { ServedMethods } from "../src/served-methods.ts";
import { withPrefix } from "./http2-server.ts";
import { data, headers } from "./raw-client.ts";

const MESSAGE = Buffer.alloc(1_000);
/** Together several times as large as what the server lets a client leave unread. */
const MESSAGES = 5_000;
const RESPONSE_BYTES = MESSAGES * (PREFIX_BYTES + MESSAGE.length);
const WINDOW_BYTES = 1024 ** 3;
const asItIs = (bytes: Buffer): Buffer => bytes;
const SERVICE: ServiceDefinition = {
  Many: {
    path: "/test/Many",
    requestStream: false,
    responseStream: true,
    requestSerialize: asItIs,
    requestDeserialize: asItIs,
    responseSerialize: asItIs,
    responseDeserialize: asItIs,
  },
};

/**
 * Connects a client whose windows never fill, so that it sends nothing while it reads. Like TCP
 * with a large buffer, its socket takes each write at once. Node.js emits no "drain" after such a
 * write.
 */
async function fastClient() {
  const received = new Map<number, number>();
  const frames = new FrameReader(({ type, streamId, payload }) => {
    if (type === DATA) received.set(streamId, (received.get(streamId) ?? 0) + payload.length);
  });
  const socket = new Duplex({
    read: () => undefined,
    write: (chunk: Buffer, _encoding, done) => {
      frames.push(chunk);
      done();
    },
  });
  onTestFinished(() => void socket.destroy());
  const methods = new ServedMethods();
  const Many = (call: StreamCall): void => {
    for (let sent = 0; sent < MESSAGES; sent++) call.write(MESSAGE);
  };
  methods.addService(SERVICE, { Many } as unknown as UntypedServiceImplementation);
  const address = { remoteAddress: "127.0.0.1", remotePort: 1 };
  const parts = { methods, overload: NEVER_OVERLOADED, logger: console };
  new ClientConnection(Object.assign(socket, address), parts);
  const initialWindow = Buffer.from([0, 4, 0, 0, 0, 0]);
  initialWindow.writeUInt32BE(WINDOW_BYTES, 2);
  socket.push(PREFACE);
  socket.push(encodeFrame(SETTINGS, {}, initialWindow));
  socket.push(encodeNumberFrame(WINDOW_UPDATE, 0, WINDOW_BYTES));
  await setImmediate();
  const call = (streamId: number): void => {
    socket.push(
      Buffer.concat([headers(streamId, "test/Many"), data(streamId, withPrefix(MESSAGE))]),
    );
  };
  return { call, received };
}

test("the server sends all responses, and reads further calls, if the socket takes each write at once", async () => {
  const { call, received } = await fastClient();

  for (const streamId of [1, 3]) {
    call(streamId);

    await expect.poll(() => received.get(streamId)).toBe(RESPONSE_BYTES);
  }
});
