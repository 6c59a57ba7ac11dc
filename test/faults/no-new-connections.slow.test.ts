import { eventually } from "@holdfast/testkit";
import { expect, test } from "vitest";
import { cut } from "../support/private-network.ts";
import { sharedCluster } from "../support/shared-cluster.ts";
import { GatewayClient } from "./gateway-client.ts";
import { roles } from "./networked-cluster.ts";
import { sharedNetwork } from "./shared-network.ts";

const network = sharedNetwork();
const cluster = sharedCluster(() => {
  const hosts = network()?.hosts;
  return hosts && { hosts, enableFaults: true };
});

test("a slow replica serves the calls that it cannot forward", async () => {
  const { leader, follower, other } = await roles(cluster());
  const client = new GatewayClient(follower);
  const paths = cut(follower.id, leader.id, other.id);
  await client.put("key");
  await network()?.setFaults(paths.map((path) => ({ ...path, isSynOnly: true })));
  await follower.injectFaults({ disk: { delayMs: 100 } });
  await eventually(
    async () => {
      await new GatewayClient(leader).put("key");
      return (await follower.logged({ mode: "forwarding" })).length > 0;
    },
    { within: 30_000 },
  );

  const revision = await client.put("key");

  const { kvs } = await client.call("kv/range", { key: btoa("key") });
  expect(Number(kvs[0].mod_revision)).toBe(revision);
});
