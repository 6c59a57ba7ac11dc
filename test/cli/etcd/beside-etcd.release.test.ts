// What surrounds a member, with the same flags and expectations for etcd and for Holdfast.
import { spawn } from "node:child_process";
import { connect } from "node:http2";
import { availableParallelism } from "node:os";
import { EtcdEndpoint } from "@holdfast/client";
import { freePorts } from "@holdfast/testkit";
import { beforeEach, describe, expect, onTestFinished, test, vi } from "vitest";
import { startDnsServer } from "../../faults/dns-server.ts";
import { requireTool } from "../../support/require-tool.ts";
import { EtcdMembers, ready, STORES, urlFlags } from "./etcd-members.ts";

const POLL = { timeout: 60_000, interval: 200 };

beforeEach((context) => requireTool("etcd", context));

/** Prepares the flags of four members, of which the first three found the cluster. */
async function clusterOf(members: EtcdMembers, enter: readonly string[] = []) {
  const ports = await freePorts(8);
  const client = (n: number) => `127.0.0.1:${ports[n]}`;
  const peer = (n: number) =>
    `http://${enter.length > 0 ? `m${n}.test` : "127.0.0.1"}:${ports[4 + n]}`;
  const start = (n: number) =>
    members.start(
      `--name m${n} ${urlFlags(`http://${client(n)}`, peer(n))} --listen-peer-urls http://127.0.0.1:${ports[4 + n]}
      --initial-cluster ${[...new Set([0, 1, 2, n])].map((m) => `m${m}=${peer(m)}`)} --initial-cluster-state ${n < 3 ? "new" : "existing"}`,
      {},
      enter,
    );
  const first = [0, 1, 2].map(start);
  await Promise.all(first.map(ready));
  const kill = (n: number) => {
    first[n]?.signal("SIGKILL");
    return first[n]?.exited;
  };
  const etcdctl = (args: string) => members.etcdctl(`--endpoints ${client(0)} ${args}`);
  return { client, peer, start, kill, etcdctl };
}

describe.each(STORES)("%s", (store) => {
  test("a name without a response from DNS does not take the quorum", async (context) => {
    requireTool("tmpfs", context);
    const members = await EtcdMembers.open(store);
    const { dropped, enter } = await startDnsServer(members.path);
    const { start, kill, etcdctl } = await clusterOf(members, enter);
    dropped.add("m2");
    await kill(2);
    await expect.poll(() => etcdctl("put a 1"), POLL).toBe("OK\n");
    await kill(1);
    // Meanwhile the look-ups of the first member could pile up.
    await expect(etcdctl("put a 2")).rejects.toThrow();

    start(1);

    await expect.poll(() => etcdctl("put a 3"), { ...POLL, timeout: 20_000 }).toBe("OK\n");
  });

  test("the first responses are right, in a new directory and after a crash", async () => {
    const [members, [port, peer]] = [await EtcdMembers.open(store), await freePorts(2)];
    const flags = `--name a ${urlFlags(`http://127.0.0.1:${port}`, `http://127.0.0.1:${peer}`)}`;
    const first = async (method: string, fields: object = {}) => {
      const request = {
        method: "POST",
        headers: { "grpc-metadata-hasleader": "true" },
        body: JSON.stringify({ key: "YQ==", ...fields }),
      };
      return (
        await vi.waitFor(() => fetch(`http://127.0.0.1:${port}/v3/kv/${method}`, request), {
          ...POLL,
          interval: 1,
        })
      ).json();
    };
    const killed = members.start(flags);
    for (let put = 0; put < 50; put++) expect(await first("put")).toHaveProperty("header");
    killed.signal("SIGKILL");
    await killed.exited;

    members.start(flags);

    expect(await first("range", { serializable: true })).toMatchObject({
      kvs: [{ version: "50" }],
    });
  });

  test("on busy cores, a burst of 1,000 writers waits", async () => {
    const { client } = await clusterOf(await EtcdMembers.open(store));
    const connections = Array.from({ length: 100 }, () => new EtcdEndpoint(client(0)));
    onTestFinished(() => {
      for (const one of connections) one.close();
    });
    for (let core = 0; core < availableParallelism(); core++) {
      const loop = spawn("sh", ["-c", "while :; do :; done"], { timeout: POLL.timeout });
      onTestFinished(() => void loop.kill());
    }
    const failures: string[] = [];
    const write = async (connection: EtcdEndpoint): Promise<void> => {
      for (const key of "abc")
        await connection
          .put(key, "", { timeoutMs: POLL.timeout })
          .catch(({ code }) => failures.push(code));
    };

    await Promise.all(connections.flatMap((one) => Array(10).fill(one).map(write)));

    expect([...new Set(failures)], `${failures.length} of 3,000 puts`).toEqual([]);
  });

  test("the peer port rejects a certificate of its CA for a foreign address", async () => {
    const [members, [client, peer]] = [await EtcdMembers.open(store), await freePorts(2)];
    await members.issue("own");
    await ready(
      members.start(`--name a ${urlFlags(`http://127.0.0.1:${client}`, `https://127.0.0.1:${peer}`)}
      --peer-cert-file own.crt --peer-key-file own.key --peer-trusted-ca-file ca.crt --peer-client-cert-auth`),
    );
    const isServed = async (host: string): Promise<boolean> => {
      const { certificate: cert, key } = await members.issue("caller", [host]);
      const session = connect(`https://127.0.0.1:${peer}`, {
        ca: (await members.authority()).certificate,
        cert,
        key,
      });
      return new Promise<boolean>((resolve) => {
        session.on("remoteSettings", () => resolve(true));
        // The peer port of etcd responds in HTTP/1.1.
        session.on("error", ({ code }: NodeJS.ErrnoException) =>
          resolve(code === "ERR_HTTP2_ERROR"),
        );
        session.on("close", () => resolve(false));
      }).finally(() => session.destroy());
    };

    expect([await isServed("127.0.0.1"), await isServed("192.0.2.9")]).toEqual([true, false]);
  });

  test("a learner stays one while a voter is down for 75 s", async () => {
    const { peer, start, kill, etcdctl } = await clusterOf(await EtcdMembers.open(store));
    await expect
      .poll(() => etcdctl(`member add m3 --learner --peer-urls ${peer(3)}`), POLL)
      .toContain("added");
    await ready(start(3));

    await kill(2);
    const lease = await vi.waitFor(() => etcdctl("lease grant 75"), POLL);
    await expect
      .poll(() => etcdctl(`lease timetolive ${lease.split(" ")[1]}`), {
        timeout: 180_000,
        interval: 3_000,
      })
      .toContain("expired");

    expect((await etcdctl("member list")).match(/m\d(?=,.*true)/g)).toEqual(["m3"]);
  });
});
