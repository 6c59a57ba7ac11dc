import { randomBytes } from "node:crypto";
import { readdirSync, readFileSync, readlinkSync } from "node:fs";
import { connect as connectTls } from "node:tls";
import type { NodeProcess } from "@holdfast/testkit";
import { expect, test } from "vitest";
import { COLLECTOR_FLAGS, memoryAfterCollection } from "../support/collected-memory.ts";
import { sharedCluster } from "../support/shared-cluster.ts";
import { dial, untilClosed } from "./raw-connection.ts";
import { type CertificateFile, TrialCertificates } from "./trial-certificates.ts";

/** Connections on each port. */
const CONNECTIONS = 1_000;
/** The first connections compile code and fill caches. */
const WARM_UP = 200;
const AT_ONCE = 20;
/** A leak of 2 KB for each connection. */
const GROWTH_BYTES_MAX = 2 * CONNECTIONS * 2_048;

const certificates = await TrialCertificates.create();
const { caFile } = certificates;
const node = await certificates.issue("node");
const expired = await certificates.issue("expired", { days: -1 });
const unknown = await certificates.issue("unknown");
certificates.use(node);
const foreign = await (await TrialCertificates.create()).issue("node");

const cluster = sharedCluster({
  nodes: 1,
  nodeFlags: COLLECTOR_FLAGS,
  tls: {
    client: { ...node, trustedCaFile: caFile, clientCertAuth: true },
    peer: { ...node, trustedCaFile: caFile, allowedNames: ["node"] },
  },
});

async function sendPlain(address: string, bytes: Uint8Array | string): Promise<void> {
  const socket = await dial(address);
  socket.resume();
  socket.end(bytes);
  await untilClosed(socket);
}

/** Begins a TLS connection. The node closes it. */
async function handshake(address: string, certificate?: CertificateFile): Promise<void> {
  const [host = "", port] = address.split(":");
  const pair = certificate && {
    cert: readFileSync(certificate.certFile),
    key: readFileSync(certificate.keyFile),
  };
  const socket = connectTls({ host, port: Number(port), rejectUnauthorized: false, ...pair });
  socket.on("error", () => undefined);
  socket.resume();
  await untilClosed(socket);
}

type Scan = (address: string) => Promise<void>;

/** The node has another reason to reject each of them. */
const STRANGERS: readonly Scan[] = [
  (address) => sendPlain(address, "GET / HTTP/1.1\r\n\r\n"),
  // The header of a TLS record, followed by garbage.
  (address) => sendPlain(address, Buffer.of(22, 3, 1, 0, 95, 255, ...randomBytes(94))),
  (address) => handshake(address),
  (address) => handshake(address, expired),
  (address) => handshake(address, foreign),
];

const SCANS: readonly Scan[] = [
  ...STRANGERS,
  (address) => sendPlain(address, ""),
  (address) => sendPlain(address, randomBytes(100)),
];

async function scan(address: string, count: number, scans = SCANS): Promise<void> {
  for (let at = 0; at < count; at += AT_ONCE) {
    const batch = Array.from({ length: AT_ONCE }, (_, of) => scans[(at + of) % scans.length]);
    await Promise.all(batch.map((one) => one?.(address)));
  }
}

/** Counts sockets only, because the store opens and closes files meanwhile. */
function openSockets({ pid }: NodeProcess): number {
  const directory = `/proc/${pid}/fd`;
  const targets = readdirSync(directory).map((name) => {
    try {
      return readlinkSync(`${directory}/${name}`);
    } catch {
      return "closed meanwhile";
    }
  });
  return targets.filter((target) => target.startsWith("socket:")).length;
}

test("each port logs why it has rejected a stranger", async () => {
  const running = cluster().node("n1");

  for (const address of [running.client, running.peer])
    for (const stranger of STRANGERS) await stranger(address);
  await handshake(running.peer, unknown);

  const rejections = () => running.logged({ code: "connections-rejected", from: "127.0.0.1" });
  await expect.poll(rejections).toHaveLength(2 * STRANGERS.length + 1);
  const reasons = (await rejections()).map(({ port, reason }) => `${port}: ${reason}`);
  expect(reasons).toMatchInlineSnapshot(`
    [
      "client: the remote side is not using TLS",
      "client: the handshake failed: unexpected message",
      "client: no certificate",
      "client: an expired certificate",
      "client: a certificate from an untrusted CA",
      "peer: the remote side is not using TLS",
      "peer: the handshake failed: unexpected message",
      "peer: no certificate",
      "peer: an expired certificate",
      "peer: a certificate from an untrusted CA",
      "peer: a certificate without an allowed name",
    ]
  `);
});

test(`${2 * CONNECTIONS} connections of strangers are rejected, and leave nothing behind`, async () => {
  const [config] = cluster().config.nodes;
  const [running] = cluster().nodes;
  if (config === undefined || running === undefined) throw new Error("there is no node");
  const { pid } = running;
  const scanBoth = (count: number) =>
    Promise.all([
      scan(config.client, count),
      scan(config.peer, count, [...SCANS, (address) => handshake(address, unknown)]),
    ]);
  await scanBoth(WARM_UP);
  const [before] = await memoryAfterCollection(cluster());
  const sockets = openSockets(running);

  await scanBoth(CONNECTIONS);

  const [after] = await memoryAfterCollection(cluster());
  expect(running.pid).toBe(pid);
  // The node closes the last connections a moment later.
  await expect.poll(() => openSockets(running)).toBeLessThanOrEqual(sockets + 2);
  expect((after?.liveBytes ?? 0) - (before?.liveBytes ?? 0)).toBeLessThan(GROWTH_BYTES_MAX);
});
