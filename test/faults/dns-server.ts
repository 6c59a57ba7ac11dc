import { createSocket } from "node:dgram";
import { once } from "node:events";
import { writeFile } from "node:fs/promises";
import { join } from "node:path";
import { onTestFinished } from "vitest";

const HEADER_BYTES = 12;
/** The name of the question, type A, class IN, no time to live, and 127.0.0.1. */
const LOOPBACK_RECORD = Buffer.from("c00c000100010000000000047f000001", "hex");

export interface DnsServer {
  /** The server drops the queries for names that begin with one of these labels. */
  readonly dropped: Set<string>;
  /** A command prefix under which a program uses this server, with the search domain `test`. */
  readonly enter: readonly string[];
}

/** Answers each name below `test` with 127.0.0.1, until the test ends. Needs root. */
export async function startDnsServer(directory: string): Promise<DnsServer> {
  const dropped = new Set<string>();
  const socket = createSocket("udp4", (query, from) => {
    const labels: string[] = [];
    let at = HEADER_BYTES;
    for (; query[at]; at += 1 + query.readUInt8(at))
      labels.push(query.toString("latin1", at + 1, at + 1 + query.readUInt8(at)).toLowerCase());
    if (dropped.has(labels[0] ?? "")) return;
    const exists = labels.at(-1) === "test";
    const records = exists && query.readUInt16BE(at + 1) === 1 ? [LOOPBACK_RECORD] : [];
    const header = Buffer.of(0x81, exists ? 0x80 : 0x83, 0, 1, 0, records.length, 0, 0, 0, 0);
    const question = query.subarray(HEADER_BYTES, at + 5);
    socket.send([query.subarray(0, 2), header, question, ...records], from.port, from.address);
  });
  // The port is fixed, so each process takes another loopback address.
  const address = `127.53.${(process.pid >> 8) & 255}.${process.pid & 255}`;
  await once(socket.bind(53, address), "listening");
  onTestFinished(() => void socket.close());
  const file = join(directory, "resolv.conf");
  await writeFile(file, `nameserver ${address}\nsearch none test\n`);
  const script = 'mount --bind "$0" /etc/resolv.conf && exec "$@"';
  return { dropped, enter: ["unshare", "--mount", "sh", "-c", script, file] };
}
