import { NEWEST_LEVEL } from "@holdfast/base";
import { connectAdmin } from "@holdfast/client";
import {
  type Cluster,
  eventually,
  type NodeProcess,
  startCluster,
  temporaryDirectory,
} from "@holdfast/testkit";
import { expect, test } from "vitest";
import { CheckedLoad } from "../faults/checked-load.ts";
import {
  askForLease,
  commitTransactions,
  installNextBuild,
  restartWith,
  THIS_BUILD,
} from "./upgraded-cluster.ts";
import { WatchedWrites } from "./watched-writes.ts";

/** Long enough for six restarts of nodes on a busy machine. */
const UPGRADED_WITHIN_MS = 240_000;

const CALL = { timeoutMs: 20_000 };

const ORDERS = ["n2 n3 n1", "n1 n2 n3", "n1 n3 n2", "n2 n1 n3", "n3 n1 n2", "n3 n2 n1"];
/** `npm run test:soak` tests all orders. */
const TESTED = process.env["TESTS"] === "soak" ? ORDERS : ORDERS.slice(0, 1);

test.for(TESTED)(
  "a rolling upgrade in the order %s, with one downgrade, causes no errors and no failed writes",
  { timeout: UPGRADED_WITHIN_MS },
  async (order) => {
    await using installed = await temporaryDirectory();
    const nextBuild = await installNextBuild(installed.path);
    await using cluster = await startCluster();
    await using load = await CheckedLoad.begin("upgraded", cluster);
    const [first, second, third] = order.split(" ").map((id) => cluster.node(id)) as [
      NodeProcess,
      NodeProcess,
      NodeProcess,
    ];

    await restartWith(cluster, first, nextBuild);
    expect(await askForLease(first)).toMatch(/not capable: .*: upgrade or start n\d and n\d$/);
    await commitTransactions(cluster);
    await restartWith(cluster, first, THIS_BUILD);
    await commitTransactions(cluster);
    await restartWith(cluster, first, nextBuild);
    await load.writes.untilMore(20);
    await using watched = await WatchedWrites.onNode(first, load.writes);
    await changeMembers(cluster);
    await restartWith(cluster, second, nextBuild);
    // Until it has connected to the first node, it names that one too.
    await expect.poll(() => askForLease(second)).toContain(`upgrade or start ${third.id}`);
    await commitTransactions(cluster);
    await changeMembers(cluster);
    await restartWith(cluster, third, nextBuild);
    await load.writes.untilMore(20);

    for (const node of cluster.nodes) await untilLeaseIsGranted(node);
    await commitTransactions(cluster);
    await changeMembers(cluster);
    expect(cluster.nodes.every((node) => node.isRunning)).toBe(true);
    expect(load.sdkFailures).toEqual([]);
    await watched.untilAllReceived();
    await load.check({ atLeast: 100 });
    expect(await errorsIn(cluster)).toEqual([]);

    await first.stop();
    first.command = THIS_BUILD;
    await first.start();
    await eventually(() => !first.isRunning, { within: 60_000, what: "the older build ends" });
    expect(await first.logs()).toContain(
      `up to ${NEWEST_LEVEL}, but the cluster uses ${NEWEST_LEVEL + 1}: start a newer build`,
    );
  },
);

/**
 * Waits until a node grants a lease. It does so after the last node was upgraded, because then the
 * leader raises the cluster version.
 */
async function untilLeaseIsGranted(node: NodeProcess): Promise<void> {
  await eventually(async () => /^\d+$/.test(await askForLease(node)), {
    within: 20_000,
    what: `${node.id} grants a lease`,
  });
}

/** Adds and removes a member. All builds must be able to read both entries. */
async function changeMembers(cluster: Cluster): Promise<void> {
  using admin = connectAdmin(cluster.endpoints);
  const member = { name: "n9", peerAddress: "127.0.0.1:1", clientAddress: "", learner: true };
  const { id } = await admin.change({ kind: "add", ...member }, CALL);
  await admin.change({ kind: "remove", id }, CALL);
}

async function errorsIn(cluster: Cluster): Promise<readonly string[]> {
  const logs = await Promise.all(cluster.nodes.map((node) => node.logs()));
  return logs.flatMap((text) =>
    text.split("\n").filter((line) => /"level":"(error|fatal)"/.test(line)),
  );
}
