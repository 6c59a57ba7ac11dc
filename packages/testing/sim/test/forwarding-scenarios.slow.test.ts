import type { Identity, WatchCreateRequest, WatchOutput } from "@holdfast/api";
import { fromByteString, type HoldfastError, toByteString } from "@holdfast/base";
import type { AuthChange } from "@holdfast/protocol/commands";
import { expect, test } from "vitest";
import { GRAY_FAULTS } from "../src/gray/gray-faults.ts";
import type { Machine } from "../src/machine/machine.ts";
import { Scenario } from "./scenario.ts";

const KEY = fromByteString("key");
const EMPTY = new Uint8Array();
const FAULT_MS = 600_000;
const TIMEOUT_MS = 10_000;

/** Puts through a node's router, and resolves with the revision. */
async function put(cluster: Scenario, on: Machine, value: string, user?: string): Promise<number> {
  const flags = { lease: 0n, prevKv: false, ignoreValue: false, ignoreLease: false };
  const result = await cluster.unary.call(on, TIMEOUT_MS, async (executor, _, caller) =>
    executor.run(
      { kind: "put", key: KEY, value: fromByteString(value), ...flags },
      { timeoutMs: TIMEOUT_MS, requireLeader: false, caller, identity: on.process?.logIn(user) },
    ),
  );
  if (result.kind !== "put") throw new Error(`the result of a put is ${result.kind}`);
  return result.revision;
}

function compact(cluster: Scenario, revision: number) {
  return cluster.operate((replica, call) => replica.propose({ kind: "compact", revision }, call));
}

/** Returns an array to which a watch adds what it receives after its creation. */
function watch(
  { process }: Machine,
  request: Partial<WatchCreateRequest> = {},
  identity?: Identity,
  requireLeader = false,
): readonly string[] {
  const seen: string[] = [];
  const send = (output: WatchOutput): void => {
    if (output.kind === "progress") seen.push(`progress ${output.revision}`);
    else if (output.kind !== "events")
      seen.push(...(output.kind === "created" ? [] : [output.kind]));
    else
      for (const { event, previous } of output.events)
        seen.push(
          [previous?.value ?? EMPTY, event.value].map((one) => toByteString(one)).join(">"),
        );
  };
  const fail = ({ code }: HoldfastError): void => void seen.push(code);
  void process?.services?.watches
    .open({ send, fail, outboxBytes: 0 }, { requireLeader, identity })
    .create({
      ...{ watchId: 0n, key: KEY, rangeEnd: EMPTY, startRevision: 0, prevKv: true },
      ...{ progressNotify: false, noPut: false, noDelete: false, fragment: false, ...request },
    });
  return seen;
}

async function freeze(cluster: Scenario, sick: Machine, user?: string): Promise<void> {
  GRAY_FAULTS["frozen-disk"].inject(cluster, sick, 1, FAULT_MS);
  await cluster.call(put(cluster, cluster.leader, "frozen", user));
  await cluster.until(() => sick.process?.services?.calls.forwarder.isActive === true);
}

test("new watches on a stale node start where they would on a healthy one", async () => {
  const cluster = await Scenario.start();
  const [sick] = cluster.followers;
  await freeze(cluster, sick);
  const startRevision = await cluster.call(put(cluster, sick, "a"));
  await cluster.call(put(cluster, sick, "b"));
  const fromNow = watch(sick);
  await cluster.run(1_000);
  const fromBefore = watch(sick, { startRevision });

  await cluster.call(put(cluster, sick, "c"));
  await cluster.run(1_000);

  expect(fromNow).toEqual(["b>c"]);
  expect(fromBefore).toEqual(["frozen>a", "a>b", "b>c"]);
});

test("a watch moves from a peer that dies to another one, and back to its own node", async () => {
  const cluster = await Scenario.start({ nodes: 5 });
  const [sick] = cluster.followers;
  const seen = watch(sick, { prevKv: false });
  const expected = [">frozen"];
  const write = async (value: string): Promise<void> => {
    await cluster.call(put(cluster, cluster.leader, value));
    await cluster.run(1_000);
    expected.push(`>${value}`);
    expect(seen).toEqual(expected);
  };
  await freeze(cluster, sick);
  await write("first peer");

  cluster.turnOff(cluster.leader, true);
  await cluster.run(6_000);
  await write("second peer");

  await cluster.run(FAULT_MS);
  await write("local");
});

test("a peer feeds no event to a node that has missed a change of permissions", async () => {
  const cluster = await Scenario.start();
  const change = (one: AuthChange) =>
    cluster.operate((replica, call) =>
      replica.propose({ kind: "auth", change: one }, { ...call, user: "root" }),
    );
  for (const user of ["root", "former"]) {
    await change({ action: "user-add", user, password: KEY });
    await change({ action: "user-grant", user, role: "root" });
  }
  await change({ action: "enable", secret: KEY });
  await cluster.untilSettled();
  const [sick] = cluster.followers;
  const seen = watch(sick, {}, sick.process?.logIn("former"));
  await freeze(cluster, sick, "root");
  await cluster.call(put(cluster, cluster.leader, "permitted", "root"));
  await cluster.run(1_000);

  await change({ action: "user-revoke", user: "former", role: "root" });
  await cluster.call(put(cluster, cluster.leader, "secret", "root"));
  await cluster.run(FAULT_MS + 10_000);

  expect(seen).toEqual([">frozen", "frozen>permitted", "canceled"]);
});

test("while no peer can feed a node, its lock waiter still gets its turn, and new streams are forwarded", async () => {
  const cluster = await Scenario.start();
  const [sick] = cluster.followers;
  const context = {
    timeoutMs: TIMEOUT_MS,
    requireLeader: false,
    signal: new AbortController().signal,
  };
  const lock = ({ process }: Machine) =>
    process?.services?.locks.lock({ name: KEY, lease: 0n }, context);
  const held = await cluster.call(Promise.resolve(lock(cluster.leader)));
  let isLocked = false;
  void lock(sick)?.then(() => (isLocked = true));
  await cluster.run(100);
  const seen = watch(sick, {}, undefined, true);
  GRAY_FAULTS["cut-link"].inject(cluster, sick, 1, FAULT_MS);
  // More events than a node without watches keeps in memory.
  let revision = 0;
  for (let count = 0; count < 50; count++)
    revision = await cluster.call(put(cluster, cluster.leader, ""));
  await compact(cluster, revision);
  await cluster.run(6_000);

  await cluster.call(
    Promise.resolve(cluster.leader.process?.services?.locks.unlock(held?.key ?? KEY, context)),
  );
  await cluster.run(2_000);

  expect([isLocked, seen]).toEqual([true, ["NO_LEADER"]]);
  expect(sick.process?.node?.router.local("default", "stream")).toBeUndefined();
});

test.for([
  { cutMs: 2_600, ended: [] },
  { cutMs: 10_000, ended: ["NO_LEADER"] },
])(
  "an observer that requires a leader ends with $ended after an isolation of $cutMs ms",
  async ({ cutMs, ended }) => {
    const cluster = await Scenario.start();
    const [sick] = cluster.followers;
    const { elections, watches } = sick.process?.services ?? {};
    const context = { timeoutMs: TIMEOUT_MS, requireLeader: true };
    const observing = elections?.observe(KEY, { ...context, signal: new AbortController().signal });
    const codes: string[] = [];
    observing?.next().catch(({ code }: HoldfastError) => codes.push(code));
    await cluster.run(500);
    const { network, timeline } = cluster;
    for (const { slot } of cluster.machines.filter((one) => one !== sick)) {
      network.cut(slot, sick.slot, timeline.now + cutMs);
      network.cut(sick.slot, slot, timeline.now + cutMs);
    }

    // The node tries a peer if their last reports look recent.
    await cluster.until(() => sick.process?.replica?.status().leader === undefined);
    sick.process?.time.run(() => watches?.feed.follow(true));
    await cluster.run(cutMs + 5_000);

    expect(codes).toEqual(ended);
  },
);

test("a feed whose events reach no watch keeps serializable reads available", async () => {
  const cluster = await Scenario.start();
  const [sick] = cluster.followers;
  watch(sick, { key: Uint8Array.of(1) });
  await freeze(cluster, sick);
  await cluster.call(put(cluster, cluster.leader, "unseen"));
  await cluster.run(1_000);

  const { watches, calls } = sick.process?.services ?? {};
  expect(watches?.hub.revision).toBeGreaterThan(calls?.floor.applied ?? 0);
  expect(calls?.floor.isApplied).toBe(true);
});

test("a watch that a partition has interrupted resumes across a compaction", async () => {
  const cluster = await Scenario.start();
  const [sick, healthy] = cluster.followers;
  watch(healthy);
  const startRevision = 1 + (await cluster.call(put(cluster, healthy, "seen")));
  GRAY_FAULTS.isolation.inject(cluster, sick, 1, FAULT_MS);
  await cluster.call(put(cluster, healthy, "a"));
  await compact(cluster, await cluster.call(put(cluster, healthy, "b")));
  cluster.hub.timeOutBrokenLinks();
  await cluster.run(4_000);

  const resumed = watch(healthy, { startRevision, prevKv: false });
  await cluster.run(30_000);
  const late = watch(healthy, { startRevision });
  await cluster.run(1_000);

  expect([resumed, late]).toEqual([[">a", ">b"], ["compacted"]]);
});

test("a node that stops sends the progress of its quiet watches first", async () => {
  const cluster = await Scenario.start();
  const [quiet, busy] = [watch(cluster.leader, { key: Uint8Array.of(1) }), watch(cluster.leader)];
  const revision = await cluster.call(put(cluster, cluster.leader, "a"));
  await cluster.run(100);

  cluster.leader.process?.services?.watches.drain();

  expect([quiet, busy]).toEqual([
    [`progress ${revision}`, "STOPPED"],
    [">a", "STOPPED"],
  ]);
});

test.each([
  ["frozen-disk", 5_000, []],
  ["isolation", 5_000, []],
  // The puts of the first two seconds wait for the local disk until their deadline.
  ["frozen-disk", 9_000, ["REQUEST_TIMED_OUT"]],
] as const)("%s for %i ms makes a node reject no put as an overload", async (fault, ms, codes) => {
  const cluster = await Scenario.start({ inFlightMax: 16_384 });
  const [sick] = cluster.followers;
  const failures = new Set<string>();
  GRAY_FAULTS[fault].inject(cluster, sick, 1, ms);
  for (let step = 0; step < 1_200; step++) {
    put(cluster, sick, "").catch(({ code }: HoldfastError) => failures.add(code));
    if (step % 250 === 0) cluster.hub.timeOutBrokenLinks();
    await cluster.run(10);
  }
  await cluster.run(TIMEOUT_MS);

  expect([...failures]).toEqual(codes);
});
