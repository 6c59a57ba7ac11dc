import { EtcdEndpoint } from "@holdfast/client";
import { eventually, type NodeProcess, STARTS_WITHIN_MS } from "@holdfast/testkit";
import { beforeAll, expect, test } from "vitest";
import { sharedCluster, untilAllCaughtUp } from "../support/shared-cluster.ts";

/** Enough for many `Hello` requests: uninitialized nodes send one every 100 ms. */
const ROUNDS_MS = 1000;
const MISSING = /n1, n3|n3, n1/;

const cluster = sharedCluster();

let survivor: NodeProcess;
let wiped: readonly NodeProcess[];

// The wiped nodes include n1, because the uninitialized node with the lowest name creates a new
// cluster.
beforeAll(async () => {
  survivor = cluster().node("n2");
  wiped = cluster().others(survivor);
  await using client = await cluster().connect();
  await client.put("kept", "by the survivor");
  // Otherwise the survivor could lack acknowledged writes, which would be lost with the two others.
  await untilAllCaughtUp(cluster());
  await Promise.all(wiped.map(startEmpty));
});

test("two of three nodes that were wiped do not create an empty cluster", async () => {
  await stayUninitialized(wiped);
});

test("a wiped node reports that it is registered with a different store", async () => {
  for (const node of wiped) {
    const { reason, ...health } = await healthOf(node);

    expect(health).toMatchObject({ status: 503, health: "false" });
    expect(reason.replace(node.id, "NODE").replace(/[0-9a-f]{8,}/, "ID")).toMatchInlineSnapshot(
      `"RAFT NO LEADER: cluster ID has NODE registered with a different store: the local store is empty, so this node will not vote or serve until it is admitted"`,
    );
  }
});

test("the survivor reports that it has no majority, and which nodes are missing", async () => {
  await expect.poll(() => errorsOf(survivor), { timeout: 5000 }).toMatch(MISSING);
  expect(await healthOf(survivor)).toMatchObject({
    status: 503,
    reason: expect.stringMatching(MISSING),
  });
});

test("two wiped nodes name the third one, which does not respond, in their status and logs", async () => {
  await survivor.kill();

  await Promise.all(
    wiped.map((node) =>
      eventually(async () => (await errorsOf(node)).includes(`n2 (${survivor.peer})`), {
        within: 5000,
      }),
    ),
  );

  await stayUninitialized(wiped);
  for (const node of wiped) await node.untilLogged({ code: "waiting-for-cluster" });
});

test("wiped nodes do not mistake a restarted survivor for an uninitialized node", async () => {
  for (let restart = 0; restart < 3; restart++) {
    await survivor.kill();
    await survivor.start();
    await eventually(() => errorsOf(survivor), { within: STARTS_WITHIN_MS });
  }

  await stayUninitialized(wiped);
});

test("clients can still read the survivor's data", async () => {
  const endpoint = new EtcdEndpoint(survivor.client);

  const value = await endpoint.get("kept", { timeoutMs: 1000, serializable: true });

  endpoint.close();
  expect(new TextDecoder().decode(value)).toBe("by the survivor");
});

async function startEmpty(node: NodeProcess): Promise<void> {
  await node.kill();
  await node.wipe();
  await node.start();
}

/** Checks for a second that none of the nodes joins or creates a cluster. */
async function stayUninitialized(nodes: readonly NodeProcess[]): Promise<void> {
  await Promise.all(
    nodes.map((node) => eventually(() => errorsOf(node), { within: STARTS_WITHIN_MS })),
  );
  const since = performance.now();
  const outcome = await eventually(
    async () => {
      for (const node of nodes) {
        const status = await node.status();
        if (status.kind === "up" && status.memberId !== 0)
          return `${node.id} became member ${status.memberId}`;
      }
      return performance.now() - since > ROUNDS_MS ? "uninitialized" : false;
    },
    { within: 10 * ROUNDS_MS },
  );
  expect(outcome).toBe("uninitialized");
}

/**
 * Returns the errors in a node's status.
 *
 * @throws Error if the node does not answer
 */
async function errorsOf(node: NodeProcess): Promise<string> {
  const status = await node.status();
  if (status.kind === "down") throw new Error(`${node.id} is down: ${status.reason}`);
  return status.errors.join("\n");
}

async function healthOf(
  node: NodeProcess,
): Promise<{ readonly status: number; readonly health: string; readonly reason: string }> {
  const response = await fetch(`http://${node.client}/health`);
  const body = (await response.json()) as { readonly health: string; readonly reason: string };
  return { status: response.status, ...body };
}
