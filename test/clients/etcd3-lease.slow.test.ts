import { eventually } from "@holdfast/testkit";
import { Etcd3 } from "etcd3";
import { afterAll, beforeAll, expect, test } from "vitest";
import { workerCluster } from "../support/shared-cluster.ts";

const cluster = workerCluster();

let client: Etcd3;
beforeAll(() => {
  client = new Etcd3({ hosts: [...cluster().endpoints] });
});
afterAll(() => client.close());

test("keys of a lease exist until it is revoked", async () => {
  const lease = client.lease(60);
  await lease.put("held").value("1");
  expect(await client.get("held").string()).toBe("1");

  await lease.revoke();

  expect(await client.get("held")).toBeNull();
});

test("a lease can be renewed, and reports its loss after it is revoked", async () => {
  const lease = client.lease(60);
  const id = await lease.grant();
  const lost = new Promise<Error>((resolve) => lease.on("lost", resolve));
  expect(await lease.keepaliveOnce()).toMatchObject({ ID: id, TTL: "60" });

  await client.leaseClient.leaseRevoke({ ID: id });

  await expect(lease.keepaliveOnce()).rejects.toThrow("expired or revoked");
  await expect(lost).resolves.toMatchObject({ message: expect.stringContaining("expired") });
});

test("automatic renewals keep a lease beyond its TTL; after `release` it expires", async () => {
  const lease = client.lease(2);
  await lease.put("alive").value("1");
  let renewals = 0;
  lease.on("keepaliveSucceeded", () => {
    renewals++;
  });
  // The client renews a lease three times within its TTL.
  await eventually(async () => renewals >= 4, { within: 20_000, what: "four renewals" });
  expect(await client.get("alive").string()).toBe("1");

  lease.release();

  await eventually(async () => (await client.get("alive")) === null, {
    within: 10_000,
    what: "the end of a lease that is not renewed",
  });
});
