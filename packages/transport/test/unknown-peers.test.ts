import { expect, test } from "vitest";
import type { GrpcPeerNetwork } from "../src/grpc/grpc-peer-network.ts";
import { encodeIdentity } from "../src/grpc/identity-codec.ts";
import { isConnected, type PeerProcess } from "./conformance/peer-cluster.ts";
import { clusterOf, dial, passMs } from "./support/peer-port-fixture.ts";
import { until } from "./support/real-time.ts";

function knownTo({ network }: PeerProcess): readonly number[] {
  return (network as GrpcPeerNetwork).stats().map(({ member }) => member);
}

test.each([
  ["stops", ({ kill }: PeerProcess) => kill()],
  ["sets other peers", ({ network }: PeerProcess) => Promise.resolve(network.setPeers([]))],
])("the link to an unknown member is closed when the member %s", async (_, leave) => {
  const { called, caller } = await clusterOf().addedWhileAway({ knowsMember: true });
  await until(() => isConnected(called, caller), "the caller is answered");
  expect(knownTo(called)).toContain(caller.id);

  await leave(caller);

  await until(() => !knownTo(called).includes(caller.id), "it is forgotten");
});

test("an unknown member gets responses as long as one of its streams is open", async () => {
  const { called, caller } = await clusterOf().addedWhileAway({ knowsMember: true });
  await until(() => isConnected(called, caller), "the caller is answered");
  const older = dial(called);
  older.write({ identity: encodeIdentity(caller.identity) });
  await passMs(300);
  older.cancel();
  await passMs(300);
  const before = caller.recorded.length;

  called.network.send(caller.id, [{ kind: "disk-space", from: called.id, hasSpace: true }]);

  await until(() => caller.recorded.length > before, "the response arrives");
});
