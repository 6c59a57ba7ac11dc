import type { Faults } from "@holdfast/config";
import { eventually } from "@holdfast/testkit";
import { expect, onTestFinished, test } from "vitest";
import { holdfast } from "../support/run-command.ts";
import { sharedCluster } from "../support/shared-cluster.ts";

/**
 * Longer than the 30 s in which the command should find a fault, because other tests run at the
 * same time.
 */
const WITHIN_MS = 90_000;
const TEST_MS = 120_000;

const cluster = sharedCluster({ enableFaults: true, expectsErrors: true });

interface Finding {
  readonly severity: string;
  readonly code: string;
  readonly problem: string;
  readonly cause: string;
}

const endpoints = () => ["--endpoints", cluster().endpoints.join(",")];

async function findings(): Promise<readonly Finding[]> {
  const { code, stdout } = await holdfast([...endpoints(), "doctor", "--json"]);
  const found = (JSON.parse(stdout) as { readonly findings: readonly Finding[] }).findings;
  expect(code).toBe(found.some(({ severity }) => severity === "error") ? 5 : 0);
  return found;
}

/** Waits until the command reports a problem, and returns that finding. */
function found(
  code: string,
  problem: string,
  isWanted: (finding: Finding) => boolean = () => true,
): Promise<Finding> {
  const isFound = (each: Finding) =>
    each.code === code && each.problem === problem && isWanted(each);
  return eventually(async () => (await findings()).find(isFound), {
    within: WITHIN_MS,
    what: `the finding ${code}: ${problem}`,
  });
}

const FAULTS: readonly (readonly [code: string, faults: Faults, problem: string])[] = [
  ["slow-disk", { disk: { delayMs: 200 } }, "n1 is degraded: slow disk"],
  ["disk-full", { disk: { full: true } }, "n1 has a full disk"],
  ["clock", { clockOffsetMs: -3_600_000 }, "clock skew: n1 is 3600.0 s behind the others"],
  ["stall", { stallMs: 2_000 }, "n1 stalled"],
];

test.for(FAULTS)("%s", { timeout: TEST_MS }, async ([code, faults, problem]) => {
  const node = cluster().node("n1");
  await node.injectFaults(faults);
  onTestFinished(() => node.endFaults());

  await found(code, problem);
});

test("an event names a stalled disk while the write waits", { timeout: TEST_MS }, async () => {
  const node = cluster().node("n1");
  await node.injectFaults({ disk: { stalled: true } });
  onTestFinished(() => node.endFaults());

  await holdfast([...endpoints(), "put", "stalled", "1"]);

  const events = async () => (await holdfast([...endpoints(), "events"])).stdout;
  await expect.poll(events, { timeout: WITHIN_MS }).toMatch(/n1.*disk stall/);
});

test("peer-unreachable", { timeout: TEST_MS }, async () => {
  const [first, second] = [cluster().node("n1"), cluster().node("n2")];
  await first.injectFaults({ links: { n2: { send: { blocked: true } } } });
  onTestFinished(() => first.endFaults());

  // Either end may get the blame. The dial error appears once the node has tried all addresses.
  const links = async () => (await findings()).filter(({ code }) => code === "peer-unreachable");
  await expect.poll(links, { timeout: WITHIN_MS }).toMatchObject([
    {
      problem: expect.stringMatching(/^n[12] is degraded: faulty link to n[12]$/),
      cause: expect.stringMatching(
        `(n1 cannot connect to ${second.peer}|n2 cannot connect to ${first.peer}): no `,
      ),
    },
  ]);
});

test("healing-paused", { timeout: TEST_MS }, async () => {
  const heal = (action: string) =>
    eventually(
      async () => {
        const { code } = await holdfast([...endpoints(), "heal", action]);
        return code === 0;
      },
      { within: WITHIN_MS, what: `holdfast cluster heal ${action}` },
    );
  await heal("pause");

  await found("healing-paused", "healing is paused");
  await heal("resume");
});

test("node-down, no-quorum, crash", { timeout: 2 * TEST_MS }, async () => {
  const [first, second] = [cluster().node("n1"), cluster().node("n2")];
  await first.kill();
  expect((await found("node-down", "n1 is down")).cause).toContain("connection refused");

  second.pause();
  onTestFinished(() => second.resume());
  await found("no-quorum", "the cluster is not accepting writes");
  second.resume();
  await first.start();

  await found("crash", "n1 crashed or was killed");
});
