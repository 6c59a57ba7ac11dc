import { expect, test } from "vitest";
import { plainEvent } from "./plain-event.ts";

const WARNING = { node: "n1", number: 1, time: "", severity: "warn", kind: "connection" };
const NOT_CONNECTED = "peer is not connected (peer n2): 127.0.0.1:22380";

test("a peer that has not joined yet is no warning", () => {
  const text = `${NOT_CONNECTED}: FAILED_PRECONDITION: node n2 is uninitialized: it accepts no messages before it has joined a cluster`;

  expect(plainEvent({ ...WARNING, text })).toMatchObject({
    severity: "info",
    text: "waits until n2 has joined the cluster",
  });
});

test("a peer that is down remains a warning", () => {
  const event = { ...WARNING, text: `${NOT_CONNECTED}: connection refused` };

  expect(plainEvent(event)).toEqual(event);
});
