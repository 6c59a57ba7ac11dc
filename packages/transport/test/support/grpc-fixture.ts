import { SeededRandom, silentLogger } from "@holdfast/base";
import { LinkFaults } from "../../src/faults/link-faults.ts";
import { GrpcPeerNetwork } from "../../src/grpc/grpc-peer-network.ts";
import type { PeerTls } from "../../src/grpc/peer-tls.ts";
import type { PeerLimits } from "../../src/peer-limits.ts";
import type { NetworkFixture, OpenNetworkOptions } from "../conformance/peer-cluster.ts";
import { realClock, until } from "./real-time.ts";

/**
 * gRPC networks on loopback; with `withFaults`, their sockets are ready for injected faults; with
 * `tls`, they use TLS.
 */
export function grpcFixture(
  limits: Partial<PeerLimits> = {},
  { withFaults = false, tls }: { readonly withFaults?: boolean; readonly tls?: PeerTls } = {},
): NetworkFixture {
  return {
    open: async ({ identity, events, address = "127.0.0.1:0" }: OpenNetworkOptions) => {
      const parts = { clock: realClock, random: new SeededRandom(7) };
      const network = new GrpcPeerNetwork({
        ...parts,
        identity,
        events,
        linkFaults: withFaults ? new LinkFaults(parts.clock, parts.random) : undefined,
        tls,
        logger: silentLogger,
        limits,
      });
      await network.listen(address);
      return {
        network,
        address: `127.0.0.1:${network.port}`,
        kill: () => network.stop(),
      };
    },
    until,
    settle: async () => {
      // Longer than several dials, so that unexpected events show up.
      const end = realClock.now() + 250;
      await until(() => realClock.now() > end, "time passes");
    },
  };
}
