import { connect } from "@holdfast/client";
import { afterEach, expect, test } from "vitest";
import { repair, sharedCluster } from "../support/shared-cluster.ts";
import { nextLeader } from "./next-leader.ts";

const BLOCKED = { blocked: true };

const cluster = sharedCluster({ enableFaults: true });

afterEach(async () => {
  await Promise.all(cluster().nodes.map((node) => node.endFaults()));
  await repair(cluster());
});

test.each([
  { name: "only what it sends", fault: { send: BLOCKED } },
  { name: "only what it receives", fault: { receive: BLOCKED } },
])(
  "the others replace a leader when a fault blocks $name; it catches up when the fault ends",
  async ({ name, fault }) => {
    const former = await cluster().leader();

    await former.injectFaults({ links: { "*": fault } });
    const leader = await nextLeader(cluster(), former);
    await using writer = await connect([leader.client]);
    await writer.put(name, "1");
    await former.endFaults();

    await using reader = await connect([former.client]);
    expect((await reader.get(name))?.text()).toBe("1");
  },
);

test("a fault ends by itself after its time", async () => {
  const leader = await cluster().leader();

  await leader.injectFaults({ links: { "*": { send: BLOCKED, receive: BLOCKED } }, forMs: 1_000 });

  const active = async () => (await fetch(`http://${leader.client}/faults`)).json();
  await expect.poll(active, { timeout: 15_000 }).toEqual({});
  await using client = await connect([leader.client]);
  await client.put("after", "1");
});
