import { endpointsOf, type Logger, type Problem, urlOf } from "@holdfast/base";
import { CertificateFiles, type CertificateUse } from "@holdfast/certificates";
import {
  type AccessSettings,
  ConfigError,
  isWildcardHost,
  type NodeConfig,
  openSslCipher,
  peerAccessProblem,
  type TlsConfig,
  type TlsPorts,
} from "@holdfast/config";
import type { PeerTls } from "@holdfast/transport";
import { completesWithin } from "./completes-within.ts";

/** `holdfast status` warns of a certificate that expires in less than this time, in days. */
const WARNING_DAYS = 30;
/** How long the status of a node waits for its certificate files, in ms. Their volume may hang. */
const REFRESH_MS_MAX = 1_000;

type Port = "client" | "peer";

/** The certificates of a node's ports. A port without a certificate does not use TLS. */
export class NodeCertificates {
  readonly client: CertificateFiles | undefined;
  readonly peer: PeerTls | undefined;
  readonly #checksPeerNames: boolean;

  constructor(client?: CertificateFiles, peer?: PeerTls, checksPeerNames = false) {
    this.#checksPeerNames = checksPeerNames;
    this.client = client;
    this.peer = peer;
  }

  /** @throws CertificateError, ConfigError if strangers could act as members */
  static async open(
    settings: AccessSettings,
    node: NodeConfig,
    logger: Logger,
  ): Promise<NodeCertificates> {
    const certificates = await NodeCertificates.#open(settings.tls, node, logger);
    // `checkHost` is not enough: it admits a client whose certificate names its own machine.
    const acceptsClients = certificates.#sharesCa && settings.tls.peer?.allowedNames === undefined;
    const problem = peerAccessProblem(settings, node.listen.peer, acceptsClients);
    if (problem === undefined) return certificates;
    certificates.close();
    throw new ConfigError(`node ${node.id}`, [problem]);
  }

  static async #open(tls: TlsPorts, node: NodeConfig, logger: Logger): Promise<NodeCertificates> {
    const client =
      tls.client && (await openFiles(tls.client, { host: secureHost(node.client) }, logger));
    try {
      const peer = tls.peer && (await openPeerTls(tls.peer, node, logger));
      const { checkHost = false, allowedNames } = tls.peer ?? {};
      return new NodeCertificates(client, peer, checkHost || allowedNames !== undefined);
    } catch (error) {
      client?.close();
      throw error;
    }
  }

  /**
   * Returns the URLs of a list of endpoints. Those of peers, and those without a scheme, use TLS if
   * the port has a certificate.
   */
  urlsOf(port: Port, list: string): string[] {
    const hasTls = this[port] !== undefined;
    return endpointsOf(list).map((one) =>
      urlOf(one, port === "peer" ? hasTls : (one.tls ?? hasTls)),
    );
  }

  /** Returns the URL of the main address in a list. Empty without an address. */
  urlOf(port: Port, list: string): string {
    const urls = this.urlsOf(port, list);
    return urls.find((url) => url.startsWith("http")) ?? urls[0] ?? "";
  }

  /** Returns the days until the certificates of the ports expire. */
  daysLeft(): readonly { readonly port: Port; readonly days: number }[] {
    return this.#ports().map(({ port, files }) => ({ port, days: files.daysLeft }));
  }

  /** Returns why connections fail with the files in use. */
  problems(): readonly Problem[] {
    return this.#ports().flatMap(({ port, files }) =>
      files.problems.map((reason) => ({ code: "certificate-unusable", port, reason }) as const),
    );
  }

  /** Returns why the node does not use changed files. After a restart it would have only these. */
  rejections(): readonly Problem[] {
    return this.#ports().flatMap(({ port, files: { rejection } }) =>
      rejection === undefined
        ? []
        : ({ code: "certificate-files-invalid", port, reason: rejection } as const),
    );
  }

  /**
   * Returns a warning for each certificate that expires soon, and the {@link problems} and
   * {@link rejections}.
   */
  warnings(): readonly Problem[] {
    const expiring = this.#ports()
      .filter(({ files }) => files.daysLeft < WARNING_DAYS)
      .map(
        ({ port, files: { expiringCa: ca, daysLeft } }): Problem => ({
          code: "certificate-expiry",
          port,
          ca,
          daysLeft,
        }),
      );
    const shared = this.#sharesCa && !this.#checksPeerNames ? [{ code: "shared-ca" } as const] : [];
    return [...expiring, ...shared, ...this.problems(), ...this.rejections()];
  }

  /** Whether the peer port trusts a CA of the clients. */
  get #sharesCa(): boolean {
    return this.client !== undefined && this.peer?.files.trustsCaOf(this.client) === true;
  }

  /** Looks for changed files now. */
  async refresh(): Promise<void> {
    await completesWithin(
      Promise.all(this.#ports().map(({ files }) => files.refresh())),
      REFRESH_MS_MAX,
    );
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
  { verify = "both", ...tls }: NonNullable<TlsPorts["peer"]>,
  node: NodeConfig,
  logger: Logger,
): Promise<PeerTls> {
  const isUnverified = verify === "none";
  const host = isUnverified ? undefined : secureHost(node.peer);
  return { files: await openFiles(tls, { isPeer: verify === "both", host }, logger), isUnverified };
}

function openFiles(
  { allowedNames, cipherSuites, ...paths }: TlsConfig,
  use: CertificateUse,
  logger: Logger,
): Promise<CertificateFiles> {
  const ciphers = cipherSuites?.map(openSslCipher).join(":");
  return CertificateFiles.open({ ...paths, ciphers }, { ...use, allowedNames, logger });
}

/** The first host in a list of endpoints that others dial with TLS. */
function secureHost(list: string): string | undefined {
  return endpointsOf(list)
    .filter((one) => "host" in one)
    .find(({ host, tls }) => tls !== false && !isWildcardHost(host))?.host;
}
