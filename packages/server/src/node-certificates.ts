import type { Logger } from "@holdfast/base";
import { CertificateFiles } from "@holdfast/certificates";
import { type NodeConfig, parseAddress, type TlsPorts } from "@holdfast/config";
import type { PeerTls } from "@holdfast/transport";

/** `holdfast status` warns of a certificate that expires in less than this time, in days. */
const WARNING_DAYS = 30;

type Port = "client" | "peer";

/** The certificates of a node's ports. A port without a certificate does not use TLS. */
export class NodeCertificates {
  readonly client: CertificateFiles | undefined;
  readonly peer: PeerTls | undefined;

  constructor(client?: CertificateFiles, peer?: PeerTls) {
    this.client = client;
    this.peer = peer;
  }

  /** @throws CertificateError */
  static async open(tls: TlsPorts, node: NodeConfig, logger: Logger): Promise<NodeCertificates> {
    const host = parseAddress(node.client)?.host;
    const client = tls.client && (await CertificateFiles.open(tls.client, { logger, host }));
    try {
      return new NodeCertificates(client, tls.peer && (await openPeerTls(tls.peer, node, logger)));
    } catch (failure) {
      client?.close();
      throw failure;
    }
  }

  /** Returns the URL of an address: https if the port has a certificate, otherwise http. Empty without an address. */
  urlOf(port: Port, address: string): string {
    if (address === "") return "";
    return `${this[port] === undefined ? "http" : "https"}://${address}`;
  }

  /** Returns the days until the certificates of the ports expire. */
  daysLeft(): readonly { readonly port: Port; readonly days: number }[] {
    return this.#ports().map(({ port, files }) => ({ port, days: files.daysLeft }));
  }

  /** Returns why connections fail with the files in use. */
  problems(): readonly string[] {
    return this.#ports().flatMap(({ port, files }) =>
      files.problems.map((problem) => `tls.${port}: ${problem}`),
    );
  }

  /** Returns why the node does not use changed files. After a restart it would have only these. */
  refusals(): readonly string[] {
    return this.#ports().flatMap(({ port, files: { refusal } }) =>
      refusal === undefined ? [] : `the changed files of tls.${port} are invalid: ${refusal}`,
    );
  }

  /** Returns a warning for each certificate that expires soon, and the {@link problems} and {@link refusals}. */
  warnings(): readonly string[] {
    const expiring = this.#ports()
      .filter(({ files }) => files.daysLeft < WARNING_DAYS)
      .map(({ port, files: { firstToExpire, daysLeft } }) =>
        daysLeft <= 0
          ? `${firstToExpire} of the ${port} port has expired`
          : `${firstToExpire} of the ${port} port expires in ${Math.floor(daysLeft)} days`,
      );
    return [...expiring, ...this.problems(), ...this.refusals()];
  }

  /** Looks for changed files now. */
  async refresh(): Promise<void> {
    await Promise.all(this.#ports().map(({ files }) => files.refresh()));
  }

  #ports(): readonly { readonly port: Port; readonly files: CertificateFiles }[] {
    return (["client", "peer"] as const).flatMap((port) => {
      const files = port === "client" ? this.client : this.peer?.files;
      return files === undefined ? [] : { port, files };
    });
  }

  close(): void {
    this.client?.close();
    this.peer?.files.close();
  }
}

/** @throws CertificateError */
export async function openPeerTls(
  { allowedNames, ...paths }: NonNullable<TlsPorts["peer"]>,
  node: NodeConfig,
  logger: Logger,
): Promise<PeerTls> {
  const use = { isPeer: true, host: parseAddress(node.peer)?.host, allowedNames };
  return { files: await CertificateFiles.open(paths, { ...use, logger }), allowedNames };
}
