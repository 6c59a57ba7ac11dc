import { eventually } from "@holdfast/testkit";
import { expect, test } from "vitest";
import { holdfast } from "../support/run-command.ts";
import { sharedCluster } from "../support/shared-cluster.ts";

const cluster = sharedCluster();

interface Shown {
  readonly nodes: readonly {
    readonly name: string;
    readonly writes: { readonly perSecond: number; readonly p99Ms?: number };
  }[];
  readonly keys: readonly { readonly key: string }[];
  readonly prefixes: readonly { readonly key: string }[];
}

test("top shows the rates of all nodes and the most requested keys, of etcd's clients and the SDK", async () => {
  const { client: address } = await cluster().leader();
  await using client = await cluster().connect();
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
    const result = await holdfast(["--endpoints", address, "top", ...args]);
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
  expect(text).toMatch(/^NODE +ROLE +READS\/S/);
  expect(text).toMatch(/^carts\/hot +[\d.]+ +[\d.]+$/m);
});

test("top says why a node does not respond, and ends with status 4 if none does", async () => {
  const { code, stdout } = await holdfast(["--endpoints", "127.0.0.1:1", "top", "--interval", "1"]);

  expect(code).toBe(4);
  expect(stdout).toContain("127.0.0.1:1: connection refused");
});
