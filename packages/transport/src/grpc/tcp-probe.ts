import { connect, type Socket } from "node:net";
import type { Duplex } from "node:stream";
import { type Clock, parseEndpoint } from "@holdfast/base";
import { lookUpName, nameProblem } from "@holdfast/base/node";
import { parsePeerAddress } from "../peer-address.ts";

/** `refused`: no process listens there. `silent`: nothing is known about the process. */
export type ProbeResponse = "open" | "refused" | "silent";

export interface ProbeOptions {
  readonly address: string;
  readonly timeoutMs: number;
  readonly clock: Clock;
  /** Opens the connection instead of `net.connect`. */
  readonly dial?: Dial | undefined;
}

/** Opens a connection to `host:port`, which may have injected faults. */
export type Dial = (address: string) => Duplex;

/** Opens a connection without TLS and without faults. */
export function dialTcp(address: string): Socket {
  return connect({ ...parsePeerAddress(address), lookup: lookUpName });
}

/** Returns why a probe got no response. */
export function probeTimeoutReason(address: string): string {
  const endpoint = parseEndpoint(address);
  return (endpoint && "host" in endpoint && nameProblem(endpoint.host)) || "no response";
}

/**
 * Opens and closes a TCP connection to an address.
 *
 * A name with several addresses counts as `refused` if each of them refuses the connection.
 */
export function probe({ address, timeoutMs, clock, dial }: ProbeOptions): Promise<ProbeResponse> {
  return new Promise((resolve) => {
    const socket = dial?.(address) ?? dialTcp(address);
    const cancel = clock.timer(timeoutMs, () => finish("silent"));
    const finish = (response: ProbeResponse): void => {
      cancel();
      socket.destroy();
      resolve(response);
    };
    socket.once("connect", () => finish("open"));
    socket.on("error", (failure) => finish(isRejected(failure) ? "refused" : "silent"));
  });
}

function isRejected(failure: Error & { readonly code?: string }): boolean {
  if (failure instanceof AggregateError && failure.errors.length > 0) {
    return failure.errors.every((each) => each instanceof Error && isRejected(each));
  }
  return failure.code === "ECONNREFUSED";
}
