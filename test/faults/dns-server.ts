import { createSocket, type Socket } from "node:dgram";
import { once } from "node:events";
import { writeFile } from "node:fs/promises";
import { join } from "node:path";
import { onTestFinished } from "vitest";

const HEADER_BYTES = 12;
/** The name of the question, type A, class IN, no TTL, and the length of an address. */
const RECORD_HEAD = Buffer.from("c00c00010001000000000004", "hex");

export interface DnsServer {
  /** The server drops the queries for names that begin with one of these labels. */
  readonly dropped: Set<string>;
  /** A command prefix under which a program uses this server, with the search domain `test`. */
  readonly enter: readonly string[];
}

/**
 * Serves DNS at an address of this machine. Needs root.
 *
 * @param addressesOf Returns no addresses for an unknown name, and `undefined` to drop the query.
 */
export async function serveDns(
  address: string,
  addressesOf: (labels: readonly string[]) => readonly string[] | undefined,
): Promise<Socket> {
  const socket = createSocket("udp4", (query, from) => {
    const labels: string[] = [];
    let at = HEADER_BYTES;
    for (; query[at]; at += 1 + query.readUInt8(at))
      labels.push(query.toString("latin1", at + 1, at + 1 + query.readUInt8(at)).toLowerCase());
    const found = addressesOf(labels);
    if (found === undefined) return;
    const exists = found.length > 0;
    const records = (query.readUInt16BE(at + 1) === 1 ? found : []).map((ip) =>
      Buffer.of(...RECORD_HEAD, ...ip.split(".").map(Number)),
    );
    const header = Buffer.of(0x81, exists ? 0x80 : 0x83, 0, 1, 0, records.length, 0, 0, 0, 0);
    const question = query.subarray(HEADER_BYTES, at + 5);
    socket.send([query.subarray(0, 2), header, question, ...records], from.port, from.address);
  });
  await once(socket.bind(53, address), "listening");
  return socket;
}

/** Answers each name below `test` with 127.0.0.1, until the test ends. Needs root. */
export async function startDnsServer(directory: string): Promise<DnsServer> {
  const dropped = new Set<string>();
  // The port is fixed, so each process takes another loopback address.
  const address = `127.53.${(process.pid >> 8) & 255}.${process.pid & 255}`;
  const socket = await serveDns(address, (labels) => {
    if (dropped.has(labels[0] ?? "")) return undefined;
    return labels.at(-1) === "test" ? ["127.0.0.1"] : [];
  });
  onTestFinished(() => void socket.close());
  const file = join(directory, "resolv.conf");
  await writeFile(file, `nameserver ${address}\nsearch none test\n`);
  const script = 'mount --bind "$0" /etc/resolv.conf && exec "$@"';
  return { dropped, enter: ["unshare", "--mount", "sh", "-c", script, file] };
}
