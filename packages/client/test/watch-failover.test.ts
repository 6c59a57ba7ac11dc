import { ServerCredentials } from "@grpc/grpc-js";
import { SystemClock } from "@holdfast/base/node";
import { createAuthority, issueCertificate } from "@holdfast/certificates/create";
import { expect, onTestFinished, test } from "vitest";
import type { AccessOptions } from "../src/core/connection/access-options.ts";
import type { Watch } from "../src/core/watches/watch.ts";
import { GrpcWatchTransport } from "../src/grpc/grpc-watch-transport.ts";
import { NodeAccess } from "../src/grpc/node-access.ts";
import { watcherOf } from "./scripted-watches.ts";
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
  const watch = watcherOf({ transport, clock: new SystemClock() }, addresses)({ from: 2 });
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

const FULL = { kind: "full", reason: "watch limit of 100000 reached on this node" } as const;

test("a new watch fails if all nodes have too many watches", async () => {
  const { nodes, watch } = await opened();

  await nodes[0].reject(FULL);
  await nodes[1].reject(FULL);

  await expect(watch.next()).rejects.toMatchObject({ code: "WATCH_REFUSED", retryable: false });
  await expect(watch.next()).rejects.toThrow(/locks and elections.*reached on this node$/);
});

test("a watch that has started waits while all nodes have too many watches", async () => {
  const { nodes, watch } = await opened();
  (await nodes[0].accept()).break();

  await nodes[1].reject(FULL);
  await nodes[0].reject(FULL);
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
