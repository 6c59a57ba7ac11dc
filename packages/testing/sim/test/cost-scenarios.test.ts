// The counts of decision 85. A change that adds a message or a wake-up must change them here.
import { emptyBytes } from "@holdfast/base";
import { resolveRaftOptions } from "@holdfast/raft";
import type { Replica } from "@holdfast/replica";
import { expect, test } from "vitest";
import type { Plan } from "../src/plan/plan.ts";
import { Scenario } from "./scenario.ts";

const SECONDS = 20;
const LEASE = 7n;
const PUT = {
  ...({ kind: "put", key: Uint8Array.of(1), value: emptyBytes(), lease: 0n } as const),
  ...{ prevKv: false, ignoreValue: false, ignoreLease: false },
};

type Request = (replica: Replica, call: { readonly deadline: number }) => Promise<unknown>;

const REQUESTS = {
  put: (replica, call) => replica.propose(PUT, call),
  get: (replica, call) => replica.barrier(call),
  renewal: (replica, call) => replica.leases.renew(LEASE, call),
} satisfies Record<string, Request>;

async function start(changes: Partial<Plan> = {}): Promise<Scenario> {
  const cluster = await Scenario.start({ flushDelayMs: 1000, ...changes });
  await cluster.run(20_000);
  return cluster;
}

/** The messages and the fired timers of all nodes in a second, with two calls of `act` in each. */
async function costPerSecond(cluster: Scenario, act?: () => unknown) {
  const timers = () =>
    cluster.machines.reduce((sum, { process }) => sum + (process?.time.firedTimers ?? 0), 0);
  const { peerMessages } = cluster.network;
  const before = timers();
  peerMessages.clear();
  for (let step = 0; step < 2 * SECONDS; step++) await Promise.all([act?.(), cluster.run(500)]);
  const messages = new Map([...peerMessages].map(([kind, count]) => [kind, count / SECONDS]));
  return { messages, timers: (timers() - before) / SECONDS };
}

test("three idle members send heartbeats, and share a few timers for all other work", async () => {
  const { messages, timers } = await costPerSecond(await start());

  expect(Object.fromEntries(messages)).toEqual({
    "heartbeat-request": 8,
    "heartbeat-response": 8,
    // The reports of clocks and limits.
    request: 0.6,
    response: 0.6,
    // The probes of decision 86.
    notification: 0.6,
  });
  // Four ticks of each node, and the election timers.
  expect(timers).toBeLessThanOrEqual(14);
});

test("an idle member without peers wakes only at the ticks", async () => {
  expect((await costPerSecond(await start({ nodes: 1 }))).timers).toBeLessThanOrEqual(4);
});

const WRITE = { "append-request": 2, "append-accepted": 2, "leader-durable": 2 };

test.for([
  ["put", "leader", WRITE],
  ["put", "follower", { ...WRITE, forward: 1 }],
  ["renewal", "leader", { "heartbeat-request": 2, "heartbeat-response": 2 }],
  ["renewal", "follower", { request: 1, response: 1 }],
  ["get", "leader", { "heartbeat-request": 2, "heartbeat-response": 2 }],
  ["get", "follower", { "read-index-request": 1, "read-index-response": 1 }],
] as const)("a %s on a %s needs no timer, and the messages %o", async ([kind, role, expected]) => {
  // At this interval, the heartbeats do not depend on the writes.
  const cluster = await start({ raft: resolveRaftOptions({ heartbeatMs: 250 }) });
  await cluster.call(cluster.connect().lease({ id: LEASE, ttlSeconds: 3600 }));
  const { process } = role === "leader" ? cluster.leader : cluster.followers[0];
  if (process?.replica === undefined) throw new Error("the member does not run");
  const { replica, time } = process;
  const send = (): Promise<unknown> => REQUESTS[kind](replica, { deadline: time.now() + 5000 });
  await cluster.call(send());

  const idle = await costPerSecond(cluster);
  const busy = await costPerSecond(cluster, send);

  const added = [...busy.messages]
    .map(([name, count]) => [name, Math.round((count - (idle.messages.get(name) ?? 0)) / 2)])
    .filter(([, count]) => count !== 0);
  expect(Object.fromEntries(added)).toEqual(expected);
  // Each node flushes its state once a second, after any number of writes.
  const flushes = kind === "put" ? 3 : 0;
  expect(busy.timers - idle.timers - flushes).toBeLessThan(0.5);
});
