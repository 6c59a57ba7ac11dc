import { randomBytes } from "node:crypto";
import { EtcdEndpoint } from "@holdfast/client";
import { eventually } from "@holdfast/testkit";
import { expect, test } from "vitest";
import { untilVoter } from "../operations/operator.ts";
import { sharedCluster, untilAllCaughtUp } from "../support/shared-cluster.ts";

const MIB = 1024 * 1024;
/**
 * Several times the size of the applied entries that nodes keep in the log (32 MiB), so that the
 * first entries are gone.
 */
const WRITES = 75;
const KEYS = 4;
/** The lowest possible rate. With the default, the transfer would take less than a second. */
const STATE_BYTES_PER_SECOND = MIB;
const CHUNK_BYTES = 256 * 1024;
const cluster = sharedCluster({ limits: { snapshotBytesPerSecond: STATE_BYTES_PER_SECOND } });

test("a node that starts late catches up, although the first entries are not in the log any more", async () => {
  await using client = await cluster().connect();
  for (let at = 0; at < WRITES; at++) {
    await client.put(`large/${at % KEYS}`, randomBytes(MIB), { timeoutMs: 20_000 });
  }
  await untilAllCaughtUp(cluster());
  await Promise.all(cluster().nodes.map((node) => node.kill()));

  // The leader has had no contact with n3 since its own start.
  await Promise.all([cluster().node("n1").start(), cluster().node("n2").start()]);
  await cluster().leader();
  await cluster().node("n3").start();
  await client.put("after", "n3 is back", { timeoutMs: 20_000 });

  await untilAllCaughtUp(cluster());
  expect((await cluster().node("n3").status()).kind).toBe("up");
});

test("a wiped node receives a snapshot, at the rate that the cluster file sets", async () => {
  const [n1, n3] = [cluster().node("n1"), cluster().node("n3")];
  await using client = await cluster().connect();
  const { revision } = await client.put("compacted", "all that was overwritten");
  const endpoint = new EtcdEndpoint(n1.client);
  await endpoint.compact(revision, { physical: true, timeoutMs: 20_000 });
  endpoint.close();
  await n3.kill();
  await n3.wipe();

  await n3.start();
  await untilVoter(cluster(), n3);
  await untilAllCaughtUp(cluster());

  const sent = await eventually(
    async () => {
      const logs = cluster().nodes.map((node) => node.logged({ code: "sent-snapshot-to-peer" }));
      const lines = (await Promise.all(logs)).flat();
      return lines.length > 0 && lines;
    },
    { within: 15_000, what: "a sent snapshot in a log" },
  );
  expect(sent).toHaveLength(1);
  for (const { bytes, seconds } of sent) {
    expect(bytes).toBeGreaterThan(KEYS * MIB);
    // The rate limit does not apply to the first chunk.
    expect(seconds).toBeGreaterThan((0.9 * (Number(bytes) - CHUNK_BYTES)) / STATE_BYTES_PER_SECOND);
  }
});
