import { connectAdmin } from "@holdfast/client";
import { eventually, type NodeProcess } from "@holdfast/testkit";
import { Experiment } from "../experiment.ts";
import { describeOutcome, gapBudget, isCorrect, type Shown } from "../practice.ts";

const GAP_MS_MAX = 1000;
const WITHIN_MS = 60_000;

/** Grows a cluster from three to five nodes and shrinks it again, while clients write. */
export async function showScaling(print: (line: string) => void): Promise<Shown> {
  await using experiment = await Experiment.start();
  const { cluster } = experiment;
  const added: NodeProcess[] = [];
  for (let number = 0; number < 2; number++) {
    const node = await cluster.addNode();
    print(`add ${node.id}`);
    const end = experiment.mark(`added ${node.id}`);
    using admin = connectAdmin(cluster.endpoints);
    const change = { kind: "add", name: node.id, peerAddress: node.peer } as const;
    await admin.change(change, { timeoutMs: WITHIN_MS });
    await node.start();
    await untilVoters(experiment, 4 + number);
    end();
    added.push(node);
  }
  for (const node of added) {
    print(`remove ${node.id}`);
    const end = experiment.mark(`removed ${node.id}`);
    using admin = connectAdmin(cluster.endpoints);
    const members = await admin.members({ timeoutMs: WITHIN_MS });
    const id = members.find(({ name }) => name === node.id)?.id ?? 0;
    await admin.change({ kind: "remove", id }, { timeoutMs: WITHIN_MS });
    await cluster.dropNode(node);
    end();
  }
  const outcome = await experiment.finish();
  return {
    did: "scale from three to five nodes and back to three",
    found: describeOutcome(outcome),
    isCorrect: isCorrect(outcome) && outcome.failed === 0,
    budgets: [gapBudget(outcome, GAP_MS_MAX)],
    outcomes: [outcome],
  };
}

async function untilVoters({ cluster }: Experiment, wanted: number): Promise<void> {
  using admin = connectAdmin(cluster.endpoints);
  await eventually(
    async () => {
      const members = await admin.members({ timeoutMs: WITHIN_MS });
      return (
        members.filter((one) => one.isStarted && !one.isLearner && !one.becomesVoter).length ===
        wanted
      );
    },
    { within: WITHIN_MS, what: `${wanted} voters` },
  );
}
