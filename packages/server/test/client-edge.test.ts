import { once } from "node:events";
import { connect } from "node:net";
import { expect, test } from "vitest";
import { createEdge } from "./open-edge.ts";

test("a client port that is still opening when the node stops is closed afterwards", async () => {
  const edge = await createEdge();

  const starting = edge.start();
  await Promise.all([edge.drain(0), starting]);

  const { port = 0 } = edge.listening ?? {};
  const [failure] = await once(connect({ port, host: "127.0.0.1" }), "error");
  expect(failure).toMatchObject({ code: "ECONNREFUSED" });
});
