import { UniqueWrites } from "@holdfast/chaos";
import { EtcdEndpoint } from "@holdfast/client";
import { eventually, STARTS_WITHIN_MS } from "@holdfast/testkit";
import { beforeAll, expect, test } from "vitest";
import { sharedCluster } from "../support/shared-cluster.ts";

/** Three election timeouts, so that a candidate asks for votes more than once. */
const REJECTED_WITHIN_MS = 3000;
const cluster = sharedCluster();

const early = new UniqueWrites("with-all-three/");
const late = new UniqueWrites("without-n3/");
/** The member id of n2 before it was wiped. */
let formerId = 0;

// n3 is down while n1 and n2 acknowledge writes. Then n2 loses its disk. Only n1 has all writes.
beforeAll(async () => {
  const [n1, n2, n3] = [cluster().node("n1"), cluster().node("n2"), cluster().node("n3")];
  early.addEtcd(n1, 4);
  await early.untilMore(100);
  await early.stop();
  await n3.kill();
  await cluster().leader();
  late.addEtcd(n1, 4);
  await late.untilMore(100);
  await late.stop();
  const status = await n2.status();
  formerId = status.kind === "up" ? status.memberId : 0;
  await n2.kill();
  await n2.wipe();
  await n2.start();
  await eventually(async () => (await n2.status()).kind === "up", { within: STARTS_WITHIN_MS });
});

test("a wiped node does not vote, so one intact node cannot write", async () => {
  const endpoint = new EtcdEndpoint(cluster().node("n1").client);

  const put = endpoint.put("rejected", "never", { timeoutMs: REJECTED_WITHIN_MS });

  await expect(put).rejects.toMatchObject({ code: expect.stringMatching(/UNAVAILABLE|TIMEOUT/) });
  endpoint.close();
  const statuses = await Promise.all(["n1", "n2"].map((id) => cluster().node(id).status()));
  expect(statuses).toMatchObject([{ leaderId: 0 }, { leaderId: 0 }]);
});

test("a wiped node has no member id and no term, and reports why", async () => {
  const status = await cluster().node("n2").status();

  expect(status).toMatchObject({ kind: "up", memberId: 0, raftTerm: 0, isLeader: false });
  const errors = status.kind === "up" ? status.errors.join("\n") : "";
  expect(errors.replace(/[0-9a-f]{8,}/, "ID")).toMatchInlineSnapshot(`
    "etcdserver: no leader
    cluster ID has n2 registered with a different store: the local store is empty, so this node will not vote or serve until it is admitted"
  `);
});

test("writes succeed when the third node returns, and no acknowledged write is lost", async () => {
  await cluster().node("n3").start();
  await using client = await cluster().connect({ timeoutMs: 15_000 });

  await eventually(() => client.put("after", "n3 is back"), { within: STARTS_WITHIN_MS });

  expect(await early.lost(client)).toEqual([]);
  expect(await late.lost(client)).toEqual([]);
});

test("then the wiped node can join, as a new member", async () => {
  const admitted = await eventually(
    async () => {
      const status = await cluster().node("n2").status();
      return status.kind === "up" && status.memberId !== 0 && status.memberId;
    },
    { within: 15_000 },
  );

  expect(admitted).not.toBe(formerId);
});
