import { writeFile } from "node:fs/promises";
import { join } from "node:path";
import { expect, test } from "vitest";
import { type CommandResult, holdfast } from "../support/run-command.ts";
import { sharedCluster } from "../support/shared-cluster.ts";

const cluster = sharedCluster({ enableFaults: true });

/** Runs a scenario with one step on the running cluster. */
async function chaos(step: string, gapMs: number): Promise<CommandResult> {
  const { directory, endpoints } = cluster();
  const file = join(directory, "scenario.yaml");
  await writeFile(file, `{ what: a test, steps: [${step}], budgets: { gapMs: ${gapMs} } }`);
  return holdfast(["chaos", "run", file, "--endpoints", endpoints.join(",")], { cwd: directory });
}

test("a scenario ends its faults as soon as a budget is exceeded, and deletes its keys", async () => {
  const silent = "{ send: { blocked: true }, receive: { blocked: true } }";
  const step = `{ do: faults, on: leader, forMs: 60000, faults: { links: { "*": ${silent} } } }`;

  const { code, stdout } = await chaos(step, 100);

  // The numbers of writes and calls vary, but none may be lost.
  const [stopped, checked] = stdout.split("\n").slice(2);
  expect([stopped, checked?.replace(/^.*, /, "").replace(/[1-9]\d*/, "N")]).toMatchInlineSnapshot(`
    [
      "budget exceeded: all faults were cleared, and the rest of the scenario was skipped",
      "0 lost; N calls are linearizable",
    ]
  `);
  expect(code).toBe(1);
  const faults = await Promise.all(
    cluster().nodes.map(async ({ client }) => (await fetch(`http://${client}/faults`)).json()),
  );
  expect(faults).toEqual([{}, {}, {}]);
  await using client = await cluster().connect();
  expect((await client.range({ prefix: "holdfast-chaos/" })).entries).toEqual([]);
});

test.each([
  {
    problem: "faults on more nodes than the cluster can lose",
    step: "{ do: faults, on: all, forMs: 1000, faults: { disk: { delayMs: 1 } } }",
  },
  {
    problem: "a fault of a process",
    step: "{ do: kill, on: leader }",
  },
])("$problem: the scenario is rejected", async ({ step }) => {
  const { code, stderr } = await chaos(step, 10_000);

  expect(stderr.split("\n")[0]).toMatchSnapshot();
  expect(code).toBe(1);
});
