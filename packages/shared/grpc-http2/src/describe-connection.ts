import type { Socket } from "node:net";
import type { Duplex } from "node:stream";
import { TLSSocket } from "node:tls";
import type { CallConnection } from "./calls.ts";
import { ConnectionBudget } from "./limits/connection-budget.ts";

/** The parts of a TCP socket that a connection uses. */
export type ClientSocket = Duplex &
  Pick<Socket, "remoteAddress" | "remotePort"> & { readonly localPort?: number | undefined };

/** Returns what handlers may know about the connection of a call. */
export function describeConnection(socket: ClientSocket): CallConnection {
  return {
    peer: `${socket.remoteAddress}:${socket.remotePort}`,
    certificateName: certificateNameOf(socket),
    budget: ConnectionBudget.of(socket),
    localPort: socket.localPort,
  };
}

function certificateNameOf(socket: ClientSocket): string | undefined {
  if (!(socket instanceof TLSSocket) || !socket.authorized) return undefined;
  // Without a certificate there is no subject. Node.js returns a list if the subject has several
  // CommonNames, and etcd uses the last.
  const { subject } = socket.getPeerCertificate() as Partial<
    ReturnType<TLSSocket["getPeerCertificate"]>
  >;
  return [subject?.CN].flat().at(-1);
}
