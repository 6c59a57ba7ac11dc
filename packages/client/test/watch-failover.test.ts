import { ServerCredentials } from "@grpc/grpc-js";
import { SeededRandom } from "@holdfast/base";
import { SystemClock } from "@holdfast/base/node";
import { createAuthority, issueCertificate } from "@holdfast/certificates/create";
import { expect, onTestFinished, test } from "vitest";
import { CLIENT_LIMITS } from "../src/core/client-limits.ts";
import { AddressBook } from "../src/core/session/address-book.ts";
import { Watch } from "../src/core/watch/watch.ts";
import { GrpcWatchTransport } from "../src/grpc/grpc-watch-transport.ts";
import { type AccessOptions, NodeAccess } from "../src/grpc/node-access.ts";
import { WatchNode } from "./watch-node.ts";

/** A watch from revision 2 with the addresses of two nodes. */
async function opened() {
  const nodes = [await WatchNode.start(), await WatchNode.start()] as const;
  return { nodes, watch: openWatch(nodes) };
}

function openWatch(nodes: readonly WatchNode[], access: AccessOptions = {}): Watch {
  const addresses = nodes.map(({ address }) => address);
  const transport = new GrpcWatchTransport(new NodeAccess(access));
  onTestFinished(() => transport.close());
  const watch = new Watch(
    { transport, clock: new SystemClock(), random: new SeededRandom(1) },
    { prefix: "" },
    {
      options: { from: 2 },
      addresses: new AddressBook(addresses, { max: 2, start: 0 }),
      limits: CLIENT_LIMITS,
      knownAddresses: () => addresses,
      closed: () => undefined,
    },
  );
  onTestFinished(() => watch.close());
  return watch;
}

test("a watch continues on another node if one has too many watches", async () => {
  const { nodes, watch } = await opened();
  const [full, other] = nodes;

  await full.reject({ kind: "full", reason: "watch limit of 100000 reached on this node" });
  const created = await other.accept();
  created.sendLast("2 a");

  expect(created.request.start_revision).toBe("2");
  expect((await watch.next()).value?.key).toBe("a");
});

test("a watch waits while all nodes have too many watches", async () => {
  const { nodes, watch } = await opened();
  const full = { kind: "full", reason: "watch limit of 100000 reached on this node" } as const;

  await nodes[0].reject(full);
  await nodes[1].reject(full);
  (await nodes[0].accept()).sendLast("2 a");

  expect((await watch.next()).value?.key).toBe("a");
});

test("a watch fails with the reason if a node rejects it as invalid", async () => {
  const { nodes, watch } = await opened();
  const next = watch.next();
  next.catch(() => undefined);

  await nodes[0].reject({ kind: "rejected", reason: "mvcc: watcher range is empty" });

  await expect(next).rejects.toMatchObject({
    code: "WATCH_REFUSED",
    message: "mvcc: watcher range is empty",
  });
});

test("a watch that reconnects uses the client's current certificate", async () => {
  const notAfter = new Date(Date.now() + 3_600_000);
  const authority = await createAuthority({ name: "CA", notAfter });
  const issue = async (name: string) => {
    const issued = await issueCertificate(authority, { name, hosts: ["127.0.0.1"], notAfter });
    return { cert: Buffer.from(issued.certificate), key: Buffer.from(issued.key) };
  };
  const ca = Buffer.from(authority.certificate);
  const { cert: cert_chain, key: private_key } = await issue("node");
  const credentials = ServerCredentials.createSsl(ca, [{ cert_chain, private_key }], true);
  const node = await WatchNode.start(credentials);
  let current = await issue("old");
  openWatch([node], { tls: () => ({ ca, ...current }) });
  const first = await node.accept();
  expect(first.certificateName).toBe("old");

  current = await issue("renewed");
  first.break();

  expect((await node.accept()).certificateName).toBe("renewed");
});
