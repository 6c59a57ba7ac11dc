import { expect, test } from "vitest";
import { NodeLog } from "./node-log.ts";
import { type NodeEvent, RestartBackoff, SupervisedNode } from "./supervised-node.ts";

test("a process that cannot be started is reported and started again", async () => {
  const events: NodeEvent[] = [];
  let node: SupervisedNode | undefined;
  await new Promise<void>((resolve) => {
    node = new SupervisedNode(
      {
        id: "n1",
        client: "127.0.0.1:1",
        peer: "127.0.0.1:2",
        listen: { client: "127.0.0.1:1", peer: "127.0.0.1:2" },
        data: "unused",
        zone: undefined,
        role: "voter",
      },
      { command: "/no/such/program", argumentsOf: () => [], env: {} },
      new NodeLog("/no/such/directory/n1.log", () => {}),
      (event) => {
        events.push(event);
        if (events.length === 2) resolve();
      },
    );
    node.start();
  });
  await node?.stop();

  expect(events).toMatchObject([0, 200].map((delayMs) => ({ kind: "ended", delayMs })));
  expect(events[0]).toMatchInlineSnapshot(`
    {
      "delayMs": 0,
      "how": "could not be started",
      "kind": "ended",
    }
  `);
});

test("a node that keeps failing is restarted at once, then with growing delays up to ten seconds", () => {
  const backoff = new RestartBackoff();

  const delays = Array.from({ length: 9 }, () => backoff.next(10));

  expect(delays).toEqual([0, 200, 400, 800, 1600, 3200, 6400, 10_000, 10_000]);
});

test("a run of five seconds resets the delay", () => {
  const backoff = new RestartBackoff();
  for (let failure = 0; failure < 5; failure++) backoff.next(10);

  expect(backoff.next(5_000)).toBe(0);
  expect(backoff.next(4_999)).toBe(200);
});

test("the delay stays finite after any number of failures", () => {
  const backoff = new RestartBackoff();
  for (let failure = 0; failure < 2_000; failure++) backoff.next(0);

  expect(backoff.next(0)).toBe(10_000);
});
