import { checkServerIdentity, connect } from "node:tls";
import { type CertificateFiles, hasAllowedName } from "@holdfast/certificates";
import { parsePeerAddress } from "../peer-address.ts";
import type { Dial } from "./tcp-probe.ts";

/** The certificates of the connections between peers. */
export interface PeerTls {
  readonly files: CertificateFiles;
  /** The names that the certificates of peers may have. Default: any. */
  readonly allowedNames?: readonly string[] | undefined;
}

/** Returns a function that connects with TLS, over the connections of `dial` if it is given. */
export function dialWithTls({ files, allowedNames }: PeerTls, dial: Dial | undefined): Dial {
  return (address) => {
    const { host, port } = parsePeerAddress(address);
    return connect({
      ...files.options,
      ...(dial === undefined ? { port } : { socket: dial(address) }),
      host,
      ALPNProtocols: ["h2"],
      // The names are checked here, so that a peer with another name gets none of the requests that wait for the handshake.
      checkServerIdentity: (name, certificate) => {
        if (hasAllowedName(certificate, allowedNames))
          return checkServerIdentity(name, certificate);
        return new Error("the certificate of the peer has no allowed name");
      },
    });
  };
}
