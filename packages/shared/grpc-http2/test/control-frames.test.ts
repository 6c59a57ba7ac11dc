import { Socket } from "node:net";
import { expect, onTestFinished, test, vi } from "vitest";
import {
  END_HEADERS,
  END_STREAM,
  encodeFrame,
  encodeNumberFrame,
  GOAWAY,
  HEADERS,
  PING,
  PRIORITY,
  RST_STREAM,
  SETTINGS,
} from "../src/http2/frames.ts";
import { KV, openServer } from "./http2-server.ts";
import { data, headers, RawClient } from "./raw-client.ts";

const NOTHING = Buffer.alloc(0);
const UNKNOWN_TYPE = 0xee;
const trailers = (streamId: number): Buffer =>
  encodeFrame(HEADERS, { streamId, flags: END_HEADERS | END_STREAM }, NOTHING);
/** What a client sends again and again, by the name of the attack. Each call has its own stream. */
const FLOODS: Readonly<Record<string, (streamId: number) => readonly Buffer[]>> = {
  "rapid resets": (id) => [headers(id, `${KV}/Put`), encodeNumberFrame(RST_STREAM, id, 8)],
  "resets by the server": (id) => [headers(id, `${KV}/Put`), data(id, NOTHING), data(id, NOTHING)],
  pings: () => [encodeFrame(PING, {}, Buffer.alloc(8))],
  settings: () => [encodeFrame(SETTINGS, {}, NOTHING)],
  priorities: (id) => [encodeFrame(PRIORITY, { streamId: id }, Buffer.alloc(5))],
  "empty data": (id) => [headers(id, `${KV}/Put`), data(id, NOTHING, 0)],
  "invalid headers": (id) => [encodeFrame(HEADERS, { streamId: id, flags: END_HEADERS }, NOTHING)],
  // The first frame closes the streams with lower numbers.
  "late trailers": (id) => [id === 1 ? headers(999, `${KV}/Put`) : trailers(id)],
  goaways: () => [encodeFrame(GOAWAY, {}, Buffer.alloc(8))],
  "unknown frames": () => [encodeFrame(UNKNOWN_TYPE, {}, NOTHING)],
};

test("the server pauses for a client that sends too many frames without a request, and then serves it", async () => {
  // The SETTINGS with which a connection begins count as 100.
  const { port, encode } = await openServer({ controlFramesMax: 150 });
  const range = encode(`${KV}/Range`, { key: Buffer.from("key"), limit: 1 });

  const pause = vi.spyOn(Socket.prototype, "pause");
  onTestFinished(() => pause.mockRestore());

  const floods = Object.entries(FLOODS).map(async ([name, frames]) => {
    const client = new RawClient(port);
    await client.synchronize();
    for (let count = 0; count < 60; count++) client.send(...frames(1 + 2 * count));
    client.send(headers(1_001, `${KV}/Range`), data(1_001, range));
    await client.frame(({ streamId }) => streamId === 1_001);
    const paused = pause.mock.contexts as Socket[];
    return [name, paused.some(({ remotePort }) => remotePort === client.port)];
  });

  expect(await Promise.all(floods)).toEqual(Object.keys(FLOODS).map((name) => [name, true]));
});
