import { AdminEndpoint, type FrequentClient } from "@holdfast/client";
import { eventually, type NodeProcess } from "@holdfast/testkit";
import { expect, test } from "vitest";
import { oneNoisyAmong100 } from "../support/noisy-client.ts";
import { holdfast } from "../support/run-command.ts";
import { sharedCluster } from "../support/shared-cluster.ts";

const cluster = sharedCluster({ enableFaults: true });

interface Shown {
  readonly nodes: readonly {
    readonly name: string;
    readonly writes: { readonly perSecond: number; readonly p99Ms?: number };
  }[];
  readonly clients: readonly FrequentClient[];
  readonly keys: readonly { readonly key: string }[];
  readonly prefixes: readonly { readonly key: string }[];
}

test("top shows the rates of all nodes and the most requested keys, of etcd's clients and the SDK", async () => {
  const { client: address } = await cluster().leader();
  await using client = await cluster().connect({ clientName: "shop" });
  const body = JSON.stringify({ key: Buffer.from("of etcd").toString("base64") });
  const requests = [
    () => client.put("carts/hot", ""),
    () => client.get(`carts/${Math.random()}`),
    () => fetch(`http://${address}/v3/kv/range`, { method: "POST", body }),
  ];
  let isOver = false;
  const load = async (): Promise<void> => {
    // A busy machine may let requests fail.
    while (!isOver) await Promise.allSettled(requests.map((request) => request()));
  };
  const top = async (...args: readonly string[]): Promise<string> => {
    const result = await holdfast(["--endpoints", address, "cluster", "top", ...args]);
    expect(result).toMatchObject({ code: 0, stderr: "" });
    return result.stdout;
  };

  const measure = async () => {
    const shown = await eventually(
      async () => {
        const found = JSON.parse(await top("-o", "json")) as Shown;
        return found.nodes.some(({ writes }) => writes?.perSecond > 0) ? found : undefined;
      },
      { within: 30_000, what: "an interval with writes" },
    );
    return { ...shown, text: await top("--interval", "1") };
  };

  const loading = load();
  const { nodes, keys, prefixes, text } = await measure().finally(() => {
    isOver = true;
  });
  await loading;

  expect(nodes.map(({ name }) => name)).toEqual(["n1", "n2", "n3"]);
  expect(nodes.some(({ writes }) => Number(writes.p99Ms) > 0)).toBe(true);
  expect(keys.map(({ key }) => key)).toEqual(expect.arrayContaining(["carts/hot", "of etcd"]));
  expect(prefixes.map(({ key }) => key)).toEqual(["carts/"]);
  const heads = text
    .split("\n\n")
    .map((table) => table.split("\n", 1)[0]?.replace(/ {2,}/g, " | "));
  expect(heads).toMatchInlineSnapshot(`
    [
      "NODE | ROLE | READS/S | P50 | P99 | WRITES/S | P50 | P99 | FAILED/S | CONFLICTS/S | IN/S | OUT/S | CPU | LOOP P99 | CONNS | WATCHES | EVENTS/S",
      "CLIENTS OF THE LAST 10 S | USER | HOST | READS/S | WRITES/S | BUSIEST PORTS",
      "KEYS OF THE LAST MINUTE | READS/S | WRITES/S",
      "PREFIXES OF THE LAST MINUTE | READS/S | WRITES/S",
    ]
  `);
  expect(text).toMatch(/^shop +- +127\.0\.0\.1 +[\d.,]+ +[\d.,]+ +\d+ \(\d+%\)/m);
  expect(text).toMatch(/^carts\/hot +[\d.]+ +[\d.]+$/m);
});

test("top names the noisy client among 100", async () => {
  await using load = await oneNoisyAmong100(cluster());
  const args = ["cluster", "top", "-o", "json", "--interval", "1"];

  load.makeNoise();

  const { clients } = await eventually(
    async () => {
      const { stdout } = await holdfast([...args, "--endpoints", cluster().endpoints.join()]);
      const shown = JSON.parse(stdout) as Shown;
      return shown.clients[0]?.name === "noisy" ? shown : undefined;
    },
    { within: 10_000, what: "the noisy client in the first row" },
  );
  expect(clients).toHaveLength(10);
  expect(clients[0]).toMatchObject({ user: "", host: "127.0.0.1", readsPerSecond: 0 });
});

test.each(["", "two words", "ü", "a".repeat(65)])(
  "the SDK rejects the name %j",
  async (clientName) => {
    await expect(cluster().connect({ clientName })).rejects.toMatchObject({
      code: "INVALID_ARGUMENT",
    });
  },
);

test("top says why a node does not respond, and ends with status 4 if none does", async () => {
  const { code, stdout } = await holdfast([
    "--endpoints",
    "127.0.0.1:1",
    "cluster",
    "top",
    "--interval",
    "1",
  ]);

  expect(code).toBe(4);
  expect(stdout).toMatchInlineSnapshot(`
    "127.0.0.1:1: connection refused
    "
  `);
});

test("a write that a degraded node forwards counts once, for its client", async (context) => {
  const leader = await cluster().leader();
  const [degraded] = cluster().others(leader) as [NodeProcess];
  const put = ({ client }: NodeProcess, name: string) =>
    fetch(`http://${client}/v3/kv/put`, {
      method: "POST",
      body: '{"key":"YQ=="}',
      headers: { "grpc-metadata-holdfast-client-name": name },
    });
  await degraded.injectFaults({ disk: { stalled: true } });
  context.onTestFinished(() => degraded.endFaults());
  await eventually(
    async () => {
      await put(leader, "other");
      return !(await fetch(`http://${degraded.client}/readyz?include=degraded`)).ok;
    },
    { within: 20_000, what: "a degraded node" },
  );

  // A node samples only some operations while it is busy.
  const listing = await eventually(async () => {
    await put(degraded, "forwarded");
    const names = await Promise.all(
      cluster().nodes.map(async ({ id, client }) => {
        using node = new AdminEndpoint(client);
        const { clients } = await node.load({ timeoutMs: 5_000 });
        return clients.some(({ name }) => name === "forwarded") ? [id] : [];
      }),
    );
    return names.flat().length > 0 && names.flat();
  });
  expect(listing).toHaveLength(1);
  expect(listing).not.toContain(degraded.id);
});
