import { describe, expect, test } from "vitest";
import { MemoryPeerHub } from "../src/memory/memory-peer-hub.ts";
import { type NetworkFixture, PeerCluster } from "./conformance/peer-cluster.ts";
import { PEER_NETWORK_PROPERTIES } from "./conformance/peer-network-properties.ts";
import { SNAPSHOT_SOURCE_PROPERTIES } from "./conformance/snapshot-source-properties.ts";
import { grpcFixture } from "./support/grpc-fixture.ts";
import { certificatesOf } from "./support/peer-certificates.ts";
import { realClock, realEventLoop, until } from "./support/real-time.ts";

const tls = await certificatesOf("n1");

const fixtures: Readonly<Record<string, () => NetworkFixture>> = {
  gRPC: grpcFixture,
  "gRPC with injectable faults": () => grpcFixture({}, { withFaults: true }),
  "gRPC with TLS": () => grpcFixture({}, { tls }),
  "gRPC with TLS and injectable faults": () => grpcFixture({}, { tls, withFaults: true }),
  memory: () => memoryFixture({ encode: false }),
  "encoded memory": () => memoryFixture({ encode: true }),
};

describe.each(Object.entries(fixtures))("the %s peer network", (_name, makeFixture) => {
  test.each([...PEER_NETWORK_PROPERTIES, ...SNAPSHOT_SOURCE_PROPERTIES])(
    "$name",
    async ({ holds }) => {
      const fixture = makeFixture();
      await using cluster = new PeerCluster(fixture);

      expect(await holds(cluster, fixture)).toBe(true);
    },
  );
});

function memoryFixture({ encode }: { readonly encode: boolean }): NetworkFixture {
  const hub = new MemoryPeerHub(realClock, realEventLoop, { encode });
  let opened = 0;
  return {
    open: ({ identity, events, address = `memory:${++opened}` }) => {
      const network = hub.join({ address, identity, events });
      const kill = (): Promise<void> => {
        hub.crash(address);
        return Promise.resolve();
      };
      return Promise.resolve({ network, address, kill });
    },
    until,
    settle: async () => {
      for (let turn = 0; turn < 10; turn++) await realEventLoop.next();
    },
  };
}
