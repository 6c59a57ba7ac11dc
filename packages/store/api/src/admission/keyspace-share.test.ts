import { type BootId, type MemberId, silentLogger } from "@holdfast/base";
import { PeerRequests, type ReplicaStatus } from "@holdfast/replica";
import type { PeerMessage } from "@holdfast/transport/interface";
import { expect, onTestFinished, test, vi } from "vitest";
import { Admission } from "./admission.ts";
import { ADMISSION_LIMITS } from "./admission-limits.ts";
import { KeyspaceShare } from "./keyspace-share.ts";
import { RateLimit } from "./rate-limit.ts";

/** A clock and an event loop in which each iteration takes 1 ms. */
function fakeTime() {
  vi.useFakeTimers({ now: 0 });
  onTestFinished(() => void vi.useRealTimers());
  return {
    now: () => Date.now(),
    timer: (ms: number, fire: () => void) => {
      const timer = setTimeout(fire, ms);
      return () => clearTimeout(timer);
    },
    defer: (task: () => void) => void setTimeout(task, 1),
    advance: async (ms: number) => void vi.advanceTimersByTime(ms),
  };
}

/** The admissions of one keyspace on three nodes. */
function keyspaceWith(perSecond: number | undefined, hasNeighbours = true) {
  const time = fakeTime();
  const members = new Map<MemberId, PeerRequests>();
  const send = (to: MemberId, message: PeerMessage) => members.get(to)?.received(message);
  const settings = { perSecond };
  const profiles = [1, 2, 3].map((id) => ({ id: id as MemberId }));
  const admissions = profiles.map(({ id }) => {
    const status = () => ({ memberId: id, membership: { profiles } }) as unknown as ReplicaStatus;
    const requests = new PeerRequests(
      { bootId: String(id) as BootId, memberId: () => id, send },
      time,
      silentLogger,
    );
    members.set(id, requests);
    const rate = new RateLimit(time, { requests, status }, () => settings.perSecond);
    const node = { replicaCount: () => (hasNeighbours ? 2 : 1), waiting: { bytes: 0 } };
    const share = new KeyspaceShare({ clock: time, eventLoop: time }, node, rate);
    return new Admission({ clock: time, status }, ADMISSION_LIMITS, share);
  });
  const served: { readonly client: string; readonly iteration: number }[] = [];
  const rejected: string[] = [];
  const ask = (client: string, node = 0, operations = 1): void => {
    const caller = { client, priority: "normal", signal: { aborted: false } } as const;
    const terms = { deadline: time.now() + 5_000, bytes: 0, operations };
    const work = async () => served.push({ client, iteration: time.now() });
    const lane = client === "renewal" ? admissions[node]?.urgent : admissions[node];
    lane?.run(caller, terms, work).catch(({ message }) => rejected.push(`${client}: ${message}`));
  };
  const servedOf = (name: string): number => served.filter(({ client }) => client === name).length;
  return { time, settings, served, servedOf, rejected, ask };
}

test.for([
  { nodes: 1, operations: 1 },
  { nodes: 3, operations: 1 },
  { nodes: 3, operations: 5 },
])(
  "a flood through $nodes nodes in batches of $operations gets the rate of the keyspace",
  async ({ nodes, operations }) => {
    const { time, served, rejected, ask } = keyspaceWith(50);

    for (let at = 0; at < 2_500; at++) {
      ask("flood", at % nodes, operations);
      await time.advance(4);
    }

    // Ten seconds, and the saved operations.
    expect((served.length * operations) / 512).toBeCloseTo(1, 1);
    expect(rejected.at(-1)).toMatchInlineSnapshot(
      `"flood: keyspace rate limit exceeded: send fewer requests, or raise the limit with holdfast keyspace update"`,
    );
  },
);

test("a quiet client and renewals are served during a flood", async () => {
  const { time, servedOf, ask } = keyspaceWith(50);

  for (let at = 0; at < 1_000; at++) {
    ask("flood");
    if (at % 100 === 0) for (const node of [0, 1]) ask("quiet", node);
    ask("renewal");
    await time.advance(4);
  }

  expect([servedOf("quiet"), servedOf("renewal")]).toEqual([20, 1_000]);
});

test("waiting requests start when the limit is removed", async () => {
  const { time, settings, served, ask } = keyspaceWith(1);
  ask("client", 0, 1_000);
  ask("client");
  await time.advance(2_000);
  expect(served).toHaveLength(1);

  settings.perSecond = undefined;
  await time.advance(100);

  expect(served).toHaveLength(2);
});

test.for([
  { hasNeighbours: true, iterations: [0, 0, 1, 5] },
  { hasNeighbours: false, iterations: [0, 0, 0, 0] },
])(
  "a keyspace takes turns only beside others ($hasNeighbours)",
  async ({ hasNeighbours, iterations }) => {
    const { time, served, ask } = keyspaceWith(undefined, hasNeighbours);

    for (const operations of [128, 128, 1024, 1]) ask("client", 0, operations);
    await time.advance(10);

    expect(served.map(({ iteration }) => iteration)).toEqual(iterations);
  },
);

test("a flood that began with a full bucket does not starve another node", async () => {
  const { time, servedOf, ask } = keyspaceWith(1_000);
  ask("flood", 0, 250);

  for (let at = 0; at < 1_000; at++) {
    ask("flood", 0, 10);
    if (at % 100 === 50) ask("quiet", 1);
    await time.advance(4);
  }

  expect(servedOf("quiet")).toBe(10);
});

test("renewals skip the rate limit, but not the limit of concurrent requests", async () => {
  const { served, ask } = keyspaceWith(1);

  for (let at = 0; at < 100; at++) ask("renewal", 0, 0);

  expect(served).toHaveLength(ADMISSION_LIMITS.inFlightInitial);
});

test("waiting requests get the memory that other keyspaces leave, but at least an equal part", async () => {
  const time = fakeTime();
  const node = { replicaCount: () => 4, waiting: { bytes: 0 } };
  const limits = { ...ADMISSION_LIMITS, inFlightBytesMax: 1, waitingBytesMax: 8_000 };
  const caller = { client: "flood", priority: "normal", signal: { aborted: false } } as const;
  const responses: Promise<unknown>[] = [];
  const waitingAfterFlood = (): number => {
    const share = new KeyspaceShare({ clock: time, eventLoop: time }, node);
    const admission = new Admission(
      { clock: time, status: () => ({}) as ReplicaStatus },
      limits,
      share,
    );
    for (let at = 0; at < 20; at++)
      responses.push(admission.run(caller, { deadline: Infinity, bytes: 1_000 }, async () => at));
    return admission.waiting("normal");
  };

  expect([waitingAfterFlood(), waitingAfterFlood()]).toEqual([8, 2]);
  await Promise.allSettled(responses);
  expect(node.waiting.bytes).toBe(0);
});
