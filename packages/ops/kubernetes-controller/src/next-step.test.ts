import type { MemberState } from "@holdfast/client/core";
import { expect, test } from "vitest";
import { LEADERLESS_MS_MAX, nextStep, type Observation, type ObservedPod } from "./next-step.ts";

const NAMES = [..."abcdefg"];
const OUTDATED = { isOutdated: true };
const DOWN = { phase: "down", node: "silent" } as const;
const FULL = { problem: "NOSPACE" };
const OUTDATED_FULL = { ...OUTDATED, ...FULL };
const EMPTY = { phase: "running", node: "uninitialized" } as const;

/** A working cluster that `c` leads, with one pod for each argument. */
function observed(
  ...pods: readonly Partial<ObservedPod>[]
): Observation & { cluster: MemberState } {
  const size = pods.length;
  const names = NAMES.slice(0, size);
  const voter = { isStarted: true, isLearner: false, becomesVoter: false, isConnected: true };
  const ready = { phase: "ready", node: "confirmed", isOutdated: false } as const;
  return {
    nodes: NAMES.map((id) => ({ id, peer: id, role: "voter" })),
    declaredSize: size,
    size,
    replicas: size,
    isFounded: true,
    leaderlessMs: 0,
    pods: names.map((name, at) => ({ ...ready, name, isLeader: name === "c", ...pods[at] })),
    cluster: {
      members: names.map((name, id) => ({ ...voter, id, name, peerAddress: name })),
      keyspaces: [],
      drainedNodes: [],
    },
  };
}

/** A wait whose reason names this pod, problem or keyspace. */
const waits = (subject: string) => ({
  kind: "wait",
  reason: expect.stringMatching(`\\b${subject}\\b`),
});

test.each<[string, readonly Partial<ObservedPod>[], object]>([
  ["nothing to do", [{}, {}, {}], { kind: "done" }],
  ["the leader last", [OUTDATED, {}, OUTDATED], { kind: "evict-pod", name: "a" }],
  ["a single node", [OUTDATED], { kind: "evict-pod", name: "a" }],
  [
    "a broken pod first",
    [{ ...OUTDATED, ...DOWN }, OUTDATED, {}],
    { kind: "delete-pod", name: "a" },
  ],
  ["no second pod after a bad one", [DOWN, OUTDATED, {}, {}, {}], waits("a")],
  [
    "no failed template for a pod that restarts",
    [DOWN, { ...OUTDATED, ...DOWN }, OUTDATED],
    waits("a"),
  ],
  [
    "a ready pod that clients cannot use",
    [{ ...OUTDATED, node: "silent" }, {}, {}],
    { kind: "evict-pod", name: "a" },
  ],
  ["one at a time", [{ phase: "terminating" }, OUTDATED, {}], waits("a")],
  ["an outdated probe", [{ node: "silent" }, OUTDATED, {}], waits("a")],
  ["a full disk", [{ problem: "NOSPACE" }, OUTDATED, {}], waits("NOSPACE")],
  ["two full disks", [OUTDATED_FULL, OUTDATED_FULL, OUTDATED], { kind: "evict-pod", name: "b" }],
  ["a full leader last", [OUTDATED_FULL, {}, OUTDATED_FULL], { kind: "evict-pod", name: "a" }],
  [
    "a full disk beside an updated one",
    [OUTDATED_FULL, FULL, {}],
    { kind: "evict-pod", name: "a" },
  ],
  ["a full disk that the quorum needs", [OUTDATED_FULL, DOWN, {}], waits("b")],
  ["one full disk at a time", [OUTDATED_FULL, { phase: "terminating" }, {}, {}, {}], waits("b")],
  [
    "a full pod that could not return",
    [{ ...OUTDATED_FULL, restartProblem: "no key" }, {}, {}],
    waits("no key"),
  ],
  ["a needed pod that is not ready", [DOWN, { ...OUTDATED, phase: "running" }, {}], waits("b")],
  ["a restore", [{ ...OUTDATED, ...DOWN, phase: "initializing" }, {}, {}], waits("initializing")],
  ["a pod that could not return", [{ ...OUTDATED, restartProblem: "no key" }], waits("no key")],
])("pod replacement: %s", (_name, pods, step) => {
  expect(nextStep(observed(...pods))).toEqual(step);
});

test("a pod stays while a named keyspace needs it", () => {
  const seen = observed(OUTDATED, {}, {});
  const nodes = NAMES.slice(0, 3);
  const replica = { role: "follower", zone: undefined, problem: undefined } as const;
  const members = nodes.map((node) => ({ ...replica, node, isBehind: node === "b" }));
  const keyspaces = [{ name: "shop", replicas: 3, quorum: 2, nodes, members }];

  expect(nextStep({ ...seen, cluster: { ...seen.cluster, keyspaces } })).toEqual(waits("shop"));
});

test("a running pod gets new settings only after a long time without a leader", () => {
  const pod = { ...OUTDATED, phase: "running", node: "unconfirmed" } as const;
  const seen = { ...observed(pod, pod, pod), cluster: undefined };

  expect(nextStep(seen)).toMatchInlineSnapshot(`
    {
      "kind": "wait",
      "reason": "no quorum; a is not ready (running); b is not ready (running); c is not ready (running)",
    }
  `);
  expect(nextStep({ ...seen, leaderlessMs: LEADERLESS_MS_MAX }).kind).toBe("delete-pod");
});

test.each<[string, Partial<Observation>, object]>([
  ["pods come before members", { declaredSize: 5 }, { size: 5, replicas: 5 }],
  ["members leave before pods", { declaredSize: 1 }, { kind: "set-voters" }],
  ["pods without members stop", { size: 5, replicas: 5 }, { size: 3, replicas: 3 }],
  [
    "a change ends after the last pod",
    { pods: observed({}, {}, {}, { phase: "terminating" }).pods },
    waits("d"),
  ],
  ["only a quorum allows fewer pods", { declaredSize: 1, cluster: undefined }, { kind: "wait" }],
  [
    "kubectl scale is undone",
    { declaredSize: 1, replicas: 1, cluster: undefined },
    { replicas: 3 },
  ],
])("scaling: %s", (_name, changes, step) => {
  expect(nextStep({ ...observed({}, {}, {}), ...changes })).toMatchObject(step);
});

test("an empty node bootstraps a smaller cluster only if none ever existed", () => {
  const seen = { ...observed(EMPTY, DOWN, DOWN), cluster: undefined, declaredSize: 1 };

  expect(nextStep(seen).kind).toBe("wait");
  expect(nextStep({ ...seen, isFounded: false })).toEqual({ kind: "resize", size: 1, replicas: 0 });
});

test("a scale-down does not leave only voters with full disks", () => {
  const seen = observed({ problem: "NOSPACE" }, {}, {});

  expect(nextStep({ ...seen, declaredSize: 1 })).toEqual(waits("NOSPACE"));
});

test("a member leaves although its pod stays on a dead machine", () => {
  const seen = observed({}, {}, {}, {}, { phase: "terminating", node: "silent" });
  const members = seen.cluster.members.map((one) => ({ ...one, isConnected: one.name !== "e" }));

  expect(nextStep({ ...seen, declaredSize: 3, cluster: { ...seen.cluster, members } }).kind).toBe(
    "set-voters",
  );
});
