import { Etcd3 } from "etcd3";
import type { Holdfast, WatchOptions } from "holdfast";
import { beforeAll, describe, expect, test } from "vitest";
import { sharedCluster } from "../support/shared-cluster.ts";

const cluster = sharedCluster({ nodes: 1 });

interface Step {
  readonly kind: string;
  readonly key: string;
  readonly cursor: string;
}
type Open = (options: WatchOptions) => AsyncIterable<Step>;

let client: Holdfast;
let from: number;
let live: Step[];
const ALL = ["delete a", "put a", "put b", "delete a", "delete b", "put z", "delete z"];

// Like etcd, the cluster does not see that a range without an end overlaps the puts.
beforeAll(async () => {
  client = await cluster().connect({ callTimeoutMs: 60_000 });
  await client.put("n/a", "0");
  const watch = client.watch({ prefix: "n/" });
  from = (await watch.startRevision) + 1;
  const etcd = new Etcd3({ hosts: [...cluster().endpoints] });
  const put = (key: string) => ({
    request_put: { key: Buffer.from(key), value: Buffer.from("1") },
  });
  const clear = { request_delete_range: { key: Buffer.from("n/"), range_end: Buffer.of(0) } };
  await etcd.kv.txn({ success: [clear, put("n/a"), put("n/b"), clear] });
  etcd.close();
  await client.put("n/z", "1");
  await client.delete("n/z");
  live = await take(ALL.length, watch);
  return () => client.close();
});

async function take(count: number, changes: AsyncIterable<Step>): Promise<Step[]> {
  const taken: Step[] = [];
  for await (const change of changes) if (taken.push(change) === count) break;
  return taken;
}

const textOf = ({ kind, key }: Step) => `${kind} ${key.replace("n/", "")}`;
const ofStore: Open = (options) => client.watch({ prefix: "n/" }, options);

async function resumeAfterEach(count: number, open: Open, only?: WatchOptions["only"]) {
  const steps = await take(1, open({ from, only }));
  while (steps.length < count)
    steps.push(...(await take(1, open({ after: steps.at(-1)?.cursor, only }))));
  return steps.map(textOf);
}

describe("if a revision changes a key several times", () => {
  describe.for<[string, Open]>([
    ["the store", ofStore],
    ["a namespace", (options) => client.namespace("n/").watch({ prefix: "" }, options)],
    ["a collection", (options) => client.collection("n/").watch(options)],
  ])("a watch of %s that resumes after each change", ([, open]) => {
    test.for([
      ["change", undefined, ""],
      ["put", "puts", "put"],
      ["deletion", "deletions", "delete"],
    ] as const)("reports each %s once", async ([, only, kind]) => {
      const expected = ALL.filter((text) => text.startsWith(kind));

      expect(await resumeAfterEach(expected.length, open, only)).toEqual(expected);
    });
  });

  test("a cursor without a count, as from 0.5.0, resumes after the key's first change", async () => {
    const [clusterId] = live[0]?.cursor.split(".") ?? [];
    const after = `${clusterId}.${from}.${Buffer.from("n/b").toString("base64url")}`;

    expect((await take(4, ofStore({ after }))).map(textOf)).toEqual(ALL.slice(3));
  });

  test("the cursors of a live watch are valid after the node has restarted", async () => {
    await cluster().restart("n1");

    expect(live.map(textOf)).toEqual(ALL);
    for (const [at, { cursor }] of live.slice(0, -1).entries()) {
      const rest = await take(ALL.length - at - 1, ofStore({ after: cursor }));
      expect(rest.map(textOf)).toEqual(ALL.slice(at + 1));
    }
  });
});
