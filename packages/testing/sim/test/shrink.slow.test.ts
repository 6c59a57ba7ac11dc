import { expect, test } from "vitest";
import { RandomStreams } from "../src/dice.ts";
import {
  type Candidate,
  FAULT_KINDS,
  PlanFileError,
  parsePlanFile,
  planFile,
  runSeed,
  shrinkRun,
} from "../src/index.ts";
import { drawPlan, type Plan } from "../src/plan/plan.ts";
import { SIMPLIFICATIONS } from "../src/shrink/simplifications.ts";
import { settle } from "./settle.ts";

const FAULTS_MS = 20_000;

function drawn(seed: number): Plan {
  return drawPlan(new RandomStreams(seed).stream("plan"), FAULTS_MS);
}

/** Has all kinds of faults. */
const FULL: Plan = {
  ...drawn(1),
  nodes: 5,
  standbys: 2,
  spares: 1,
  workload: { ...drawn(1).workload, queueWorkers: 2 },
  faults: {
    ...drawn(1).faults,
    ...Object.fromEntries(FAULT_KINDS.map((kind) => [kind, 5_000])),
  },
};

function simplified(name: string, plan: Plan): Plan | undefined {
  const one = SIMPLIFICATIONS.find((each) => each.name === name);
  if (one === undefined) throw new Error(`there is no simplification "${name}"`);
  return one.apply(plan);
}

test.each(SIMPLIFICATIONS)("$name changes a plan, but not endlessly", ({ apply }) => {
  for (const first of [FULL, ...[1, 2, 3, 4, 5].map(drawn)]) {
    let times = 0;
    for (let plan = apply(first), before = first; plan !== undefined; plan = apply(plan)) {
      expect(plan).not.toEqual(before);
      before = plan;
      times++;
    }
    expect(times).toBeLessThan(20);
  }
});

test("a file can contain each simplified plan", () => {
  for (const { name, apply } of SIMPLIFICATIONS) {
    const plan = apply(FULL);
    if (plan === undefined) continue;
    expect(parsePlanFile(planFile({ seed: 7, plan })), name).toEqual({ seed: 7, plan });
  }
});

test("the names of simplifications are unique", () => {
  expect(new Set(SIMPLIFICATIONS.map(({ name }) => name)).size).toBe(SIMPLIFICATIONS.length);
});

test.each<[string, (plan: Plan) => unknown, unknown]>([
  ["half the time with faults", (plan) => plan.faultsMs, FAULTS_MS / 2],
  ["no pauses", (plan) => plan.faults.pause, undefined],
  ["half as many pauses", (plan) => plan.faults.pause, 10_000],
  ["one node", (plan) => plan.nodes, 1],
  ["three nodes", (plan) => plan.nodes, 3],
  ["no standbys", (plan) => plan.standbys, 0],
  ["no spares", (plan) => plan.spares, 0],
  ["no watches", (plan) => plan.workload.watchClients, 0],
])("%s", (name, part, expected) => {
  const plan = simplified(name, FULL);

  expect(plan && part(plan)).toBe(expected);
  // All other parts are the same.
  expect(Object.keys(FULL).filter((key) => differ(key as keyof Plan, plan))).toHaveLength(1);
});

function differ(key: keyof Plan, plan: Plan | undefined): boolean {
  return JSON.stringify(plan?.[key]) !== JSON.stringify(FULL[key]);
}

test("a simplification does not apply twice", () => {
  const plan = simplified("no pauses", FULL);

  expect(plan && simplified("no pauses", plan)).toBeUndefined();
  expect(plan && simplified("half as many pauses", plan)).toBeUndefined();
});

test("without one kind of faults, the others occur at the same times", async () => {
  const settings = { seed: 3, faultsMs: 6_000, settle };
  const intervals = { crash: 900, breakStreams: 700, powerShare: 0, leaderShare: 0 };
  const none = Object.fromEntries(FAULT_KINDS.map((kind) => [kind, undefined]));
  const crashes = async (change: Partial<Plan["faults"]>): Promise<readonly string[]> => {
    const { plan } = await runSeed({ ...settings, faultsMs: 0 });
    const faults = { ...plan.faults, ...none, ...intervals, ...change };
    const { faults: seen, faultsFrom = 0 } = await runSeed({
      ...settings,
      adjust: () => ({ ...plan, faults, faultsMs: settings.faultsMs }),
    });
    return seen
      .filter(({ kind }) => kind === "crash")
      .map(({ at, text }) => `${(at - faultsFrom).toFixed(3)} ${text}`)
      .slice(0, -1);
  };
  const all = await crashes({});

  expect(all.length).toBeGreaterThan(3);
  expect(await crashes({ breakStreams: undefined })).toEqual(all);
});

function repeat({ seed, plan }: Candidate) {
  return runSeed({ seed, adjust: () => plan, settle });
}

test("a plan file repeats its run", async () => {
  const first = await runSeed({ seed: 5, faultsMs: 2_000, settle });
  const again = await repeat(parsePlanFile(planFile(first)));

  expect(again.hash).toBe(first.hash);
  expect(again.events).toBe(first.events);
});

/** All messages are lost. */
const DISCONNECTED: Candidate = {
  seed: 1,
  plan: { ...FULL, network: { ...FULL.network, lossProbability: 1 } },
};

test("a plan keeps only what violates the invariant, and each search has the same result", {
  tags: "release",
}, async () => {
  const before = await repeat(DISCONNECTED);
  const first = await shrinkRun(DISCONNECTED, { settle });
  const { plan } = first.smallest;
  const reported: Candidate[] = [];
  const progress = (_runs: number, smallest: Candidate): void => void reported.push(smallest);
  const second = await shrinkRun(DISCONNECTED, { settle, runsMax: 20, progress });

  expect(before.violation?.invariant).toBe("liveness");
  expect(first.violation.invariant).toBe("liveness");
  expect(first.endedBy).toBeUndefined();
  // A single node does not need messages.
  expect(plan.nodes).toBe(2);
  expect(plan.network.lossProbability).toBe(1);
  expect(plan.spares).toBe(0);
  expect(FAULT_KINDS.filter((kind) => plan.faults[kind] !== undefined)).toEqual([]);
  expect(plan.workload).toMatchObject({ clients: 0, etcdClients: 0, keys: 1 });
  expect(first.run.events).toBeLessThan(before.events);
  expect(first.simplifications).not.toEqual([]);

  expect(second).toMatchObject({ runs: 20, endedBy: "runs" });
  expect(reported.length).toBe(19);
  expect(first.simplifications.slice(0, second.simplifications.length)).toEqual(
    second.simplifications,
  );
  // The plan alone repeats the run.
  const again = await repeat(first.smallest);
  expect(again.hash).toBe(first.run.hash);
});

test("without time or a violation nothing is simplified", async () => {
  const late = await shrinkRun(DISCONNECTED, { settle, isOver: () => true });
  const correct = { seed: 8, plan: { ...drawn(8), faultsMs: 0 } };

  expect(late).toMatchObject({
    runs: 1,
    endedBy: "time",
    simplifications: [],
    smallest: DISCONNECTED,
  });
  await expect(shrinkRun(correct, { settle })).rejects.toThrowErrorMatchingInlineSnapshot(
    `[Error: nothing to shrink: seed 8 violates no invariant]`,
  );
});

const FULL_FILE = planFile({ seed: 7, plan: FULL });

test.each<[string, string, string]>([
  ["without JSON", "{", ""],
  ["of another version", "plan-10", "plan-1"],
  ["without a seed", '"seed": 7', '"seed": "7"'],
  ["without nodes", '"nodes": 5', '"nodes": 0'],
  ["with too many machines", '"nodes": 5', '"nodes": 50'],
  ["with an unknown field", '"spares"', '"spars"'],
  ["with endless pauses", '"pause": 5000', '"pause": 0'],
  ["with a wrong type", '"clients": ', '"clients": "x", "_": '],
  ["with invalid Raft options", '"electionTimeoutMs": ', '"electionTimeoutMs": 0e'],
])("a plan %s is rejected", (_what, code, instead) => {
  const text = instead === "" ? code : FULL_FILE.replace(code, instead);

  expect(() => parsePlanFile(text)).toThrow(PlanFileError);
  expect(() => parsePlanFile(text)).toThrowErrorMatchingSnapshot();
});
