import { reportFigure } from "@holdfast/testkit";
import { expect, test } from "vitest";
import { openEdge } from "../open-edge.ts";
import { longestIterationMs, RawWebSocket } from "./raw-web-socket.ts";

const KEY = Buffer.from("key").toString("base64");
const CREATE = JSON.stringify({ create_request: { key: KEY } });
const CREATED = '"created":true';
/**
 * Without pauses between requests, these floods blocked the event loop for seconds. An iteration
 * normally takes some tens of ms.
 */
const ITERATION_MS_MAX = 150;

async function opened() {
  const edge = await openEdge();
  const socket = new RawWebSocket(edge.target, "/v3/watch");
  await socket.waitFor("101 Switching Protocols");
  // The first request loads the codec, which is slow and not measured here.
  socket.send(CREATE);
  await socket.waitFor(CREATED);
  socket.received = "";
  return { ...edge, socket };
}

test("the gateway reads a long request in many small messages", async () => {
  const { socket } = await opened();
  const [head = "", tail = ""] = CREATE.split(KEY);
  socket.send(head + KEY.repeat(250_000));

  const longest = await longestIterationMs(async () => {
    socket.send(...Array.from({ length: 4_000 }, () => "A"));
    socket.send(tail);
    await socket.waitFor(CREATED);
  });

  reportFigure("longest iteration for a request in parts, ms", longest, {
    below: ITERATION_MS_MAX,
  });
});

test("the gateway reads many small messages in one write", async () => {
  const { socket } = await opened();

  const longest = await longestIterationMs(async () => {
    socket.send(...Array.from({ length: 10_000 }, () => "{}"), CREATE);
    await socket.waitFor(CREATED);
  });

  reportFigure("longest iteration for many messages, ms", longest, { below: ITERATION_MS_MAX });
});

test("the gateway reads many requests in one message", async () => {
  const { socket } = await opened();

  const longest = await longestIterationMs(async () => {
    socket.send("{}".repeat(300_000), CREATE);
    await socket.waitFor(CREATED);
  });

  reportFigure("longest iteration for a message of requests, ms", longest, {
    below: ITERATION_MS_MAX,
  });
}, 30_000);

test("the gateway reads many requests in one body", async () => {
  const { url } = await openEdge();
  const ask = async (body: string): Promise<string> => {
    const response = await fetch(`${url}/v3/watch`, { method: "POST", body });
    return response.text();
  };
  await ask("{}x");
  let answer = "";

  const longest = await longestIterationMs(async () => {
    answer = await ask(`${"{}".repeat(500_000)}x`);
  });

  expect(answer).toMatchInlineSnapshot(`
    "{"error":{"code":3,"message":"the body ends with an incomplete request","details":[]}}
    "
  `);

  reportFigure("longest iteration for a body of requests, ms", longest, {
    below: ITERATION_MS_MAX,
  });
});

test("a body with many requests is rejected at the second request if the method takes one", async () => {
  const { url } = await openEdge();
  const ask = async (body: string): Promise<string> => {
    const response = await fetch(`${url}/v3/kv/range`, { method: "POST", body });
    return response.text();
  };
  await ask("{}");
  let answer = "";

  const longest = await longestIterationMs(async () => {
    answer = await ask("{}".repeat(1_000_000));
  });

  expect(answer).toMatchInlineSnapshot(
    `"{"code":3,"message":"the body contains more than one request","details":[]}"`,
  );
  reportFigure("longest iteration for a rejected body, ms", longest, { below: ITERATION_MS_MAX });
});
