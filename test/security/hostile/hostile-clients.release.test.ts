import { runFuzz } from "@holdfast/base/fuzz";
import { beforeEach, expect, test } from "vitest";
import { CLIENT_PORT_TARGETS } from "../fuzz/client-port.ts";
import { KINDS, MAIN_KINDS, type Misbehaviour } from "./misbehaviours.ts";
import { GROWTH_MIB_MAX, ObservedNode, problemsOf } from "./observed-node.ts";

beforeEach(({ skip }) => skip(process.platform !== "linux", "needs Linux"));

test("connections without a login neither exhaust a node nor delay a bystander", async () => {
  await using node = await ObservedNode.start({ hasAuth: true, hasTls: false });

  const harm = await node.endure(Object.values(MAIN_KINDS), 20_000);

  // A busy machine may exceed the latency that `npm run bench -- hostile` allows. Without budgets,
  // requests time out.
  expect(problemsOf(harm, GROWTH_MIB_MAX, 2_000)).toEqual([]);
});

test("the hashes of wrong passwords reuse their memory", async () => {
  await using node = await ObservedNode.start({ hasAuth: true, hasTls: false });

  const harm = await node.endure([KINDS["wrong-passwords"] as Misbehaviour], 3_000);

  expect(harm.growthMiB).toBeLessThan(GROWTH_MIB_MAX);
});

test.each(CLIENT_PORT_TARGETS)("$name endures generated clients", async (target) => {
  await using _node = await target.open?.();
  const { inputCount } = target;
  // The target checks the node's memory; that of this process does not matter.
  const run = { seed: 1, inputCount, now: () => performance.now(), peakBytes: () => 0 };

  expect(await runFuzz(target, run)).toBe(inputCount);
});
