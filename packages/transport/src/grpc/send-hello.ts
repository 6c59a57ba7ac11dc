import { type Clock, messageOf } from "@holdfast/base";
import type { PeerIdentity } from "../interface/peer-network.ts";
import { PeerUnresponsiveError } from "../peer-errors.ts";
import type { PeerLimits } from "../peer-limits.ts";
import { decodeIdentity, encodeIdentity } from "./identity-codec.ts";
import { PeerClient } from "./peer-client.ts";
import type { Dial } from "./tcp-probe.ts";

interface HelloDeps {
  readonly clock: Clock;
  readonly limits: PeerLimits;
  /** Default: TCP without TLS. */
  readonly connect: Dial | undefined;
}

/**
 * Calls `Hello` at all addresses of a node, separated by commas. Returns the first response.
 *
 * @throws PeerUnresponsiveError
 */
export function sendHello(
  addresses: string,
  own: PeerIdentity,
  timeoutMs: number,
  { clock, limits, connect }: HelloDeps,
): Promise<PeerIdentity> {
  const responses = addresses.split(",").map(async (address) => {
    const request = encodeIdentity(own);
    const client = new PeerClient(address, clock, limits, connect);
    try {
      return decodeIdentity(await client.hello(request, timeoutMs));
    } catch (cause) {
      throw new PeerUnresponsiveError(`no response from peer ${address}: ${messageOf(cause)}`, {
        cause,
      });
    } finally {
      client.disconnect();
    }
  });
  return Promise.any(responses).catch(({ errors }: AggregateError) => Promise.reject(errors[0]));
}
