import { status } from "@grpc/grpc-js";
import { eventually } from "@holdfast/testkit";
import { expect, test } from "vitest";
import { choose, clientAt, startFourNodes } from "./four-nodes.ts";

const { nodes, create, holder, forwarder } = await startFourNodes();
await create("shop");

test("a job that Take has handed to three crashing workers is dead", async () => {
  const { call } = clientAt(forwarder, choose("shop"));
  const queue = { queue: "poison" };
  await call("Queue/Add", { ...queue, json: "1" });

  for (const attempt of [1, 2, 3]) {
    const { ID: lease } = await call("Lease/LeaseGrant", { TTL: 1 });
    const take = () => call("Queue/Take", { ...queue, lease, after: 0, attempts_max: 3 });
    const { jobs, after } = await take();
    expect(jobs).toMatchObject([{ attempt }]);
    // Nobody renews the lease.
    await expect(
      call("Queue/Take", { ...queue, lease, after, attempts_max: 3 }),
    ).rejects.toMatchObject({ code: status.NOT_FOUND });
  }

  expect((await call("Queue/ListDeadJobs", queue)).jobs).toMatchObject([{ attempts: 3 }]);
});

test("a forwarding node that stops ends a waiting Take, and its worker goes on elsewhere", async () => {
  const { call } = clientAt(holder, choose("shop"));
  const queue = { queue: "sms" };
  const take = { ...queue, lease: (await call("Lease/LeaseGrant", { TTL: 600 })).ID, after: 0 };
  const waiting = clientAt(forwarder, choose("shop"))
    .call("Queue/Take", take)
    .catch((failure) => failure);
  await eventually(async () => (await call("Queue/ListQueues", queue)).queues.length > 0);

  await nodes[3]?.stop();

  expect(await waiting).toMatchObject({
    code: status.UNAVAILABLE,
    details: "etcdserver: server stopped",
  });
  await call("Queue/Add", { ...queue, json: "1", id: "a" });
  expect((await call("Queue/Take", take)).jobs).toMatchObject([{ id: "a", attempt: 1 }]);
});
