import { execFile } from "node:child_process";
import { existsSync } from "node:fs";
import { readFile } from "node:fs/promises";
import { join } from "node:path";
import { promisify } from "node:util";
import type { Namespace } from "@holdfast/client";
import { eventually, freePorts, Subprocess } from "@holdfast/testkit";
import { expect, test } from "vitest";
import { etcdctl } from "../etcd/etcd-tools.ts";
import { requireTool } from "../support/require-tool.ts";
import { holdfast } from "../support/run-command.ts";
import { workerCluster } from "../support/shared-cluster.ts";

const cluster = workerCluster({ nodes: 1 });
const run = (args: readonly string[], input = "") =>
  holdfast([...args, "--endpoints", cluster().endpoints.join(",")], { input });
/** `dGV4dA==` is also valid base64, and must not be decoded. */
const VALUES = { binary: Buffer.of(0xff, 0), empty: Buffer.of(), text: Buffer.from("dGV4dA==") };

async function contents(store: Namespace, prefix: string): Promise<Record<string, Buffer>> {
  const { entries } = await store.namespace(prefix).range({ prefix: "" });
  return Object.fromEntries(entries.map(({ key, value }) => [key, Buffer.from(value)]));
}

test.for([[[]], [["--no-atomic"]]])(
  "the guide's commands undo del %j, and keep a rewritten key",
  async ([flags = []]) => {
    await using store = await cluster().connect();
    for (const [key, value] of Object.entries(VALUES)) await store.put(`cart/${key}`, value);
    await store.put("cart/timed", "", { ttlSeconds: 6_000 });
    const { stderr } = await run(["del", "cart/", "--prefix", ...flags]);
    await store.put("cart/text", "newer");
    const guide = await readFile(new URL("../../docs/guides/backup.md", import.meta.url), "utf8");
    const commands = guide.match(/(?<=^holdfast )kv .*/gm) ?? [];

    for (const command of commands) {
      const own = command
        .replace("41", /\b\d+\b/.exec(stderr)?.[0] ?? "")
        .replace("cart.jsonl", join(cluster().directory, "cart.jsonl"));
      expect(await run(own.split(" "))).toMatchObject({ code: 0 });
    }

    expect(await contents(store, "cart/")).toEqual({
      ...VALUES,
      text: Buffer.from("newer"),
      timed: Buffer.of(),
    });
    expect(await store.timeToLive("cart/timed")).toBeCloseTo(6_000, -2.3);
  },
);

test("an undo that cannot bring back a leased key fails, and offers the other keys", async () => {
  await using store = await cluster().connect();
  await using lease = await store.lease();
  await store.put("job/owner", "", { lease: lease.id });
  const { revision } = await store.put("job/state", "");
  const [file, snapshot] = [join(cluster().directory, "job"), join(cluster().directory, "job.db")];
  await store.saveSnapshot(snapshot);
  await store.delete({ prefix: "job/" });
  const exporting = ["kv", "export", file, "--prefix=job/", `--rev=${revision}`];
  const restoring = ["backup", "restore-keys", snapshot, "--prefix=job/"];

  expect(await run(exporting)).toMatchObject({ code: 3 });
  expect(existsSync(file)).toBe(false);
  expect(await readFile(`${file}.incomplete`, "utf8")).toBe('{"key":"job/state","value":""}\n');
  expect(await run(restoring)).toMatchObject({ code: 3 });
  expect(await contents(store, "job/")).toEqual({ state: Buffer.of() });

  for (const args of [exporting, restoring])
    expect(await run([...args, "--skip-leased"])).toMatchObject({ code: 0 });
});

test("restore-keys --if-absent keeps a rewritten key", async () => {
  await using store = await cluster().connect();
  for (const [key, value] of Object.entries(VALUES)) await store.put(`saved/${key}`, value);
  const file = join(cluster().directory, "undo.db");
  await store.saveSnapshot(file);
  await store.delete({ prefix: "saved/" });
  await store.put("saved/text", "newer");

  const { stdout } = await run([
    "backup",
    "restore-keys",
    file,
    "--prefix=saved/",
    "--if-absent",
    "-o",
    "json",
  ]);

  expect(JSON.parse(stdout)).toMatchObject({ created: 2, replaced: 0, kept: 1 });
  expect(await contents(store, "saved/")).toEqual({ ...VALUES, text: Buffer.from("newer") });
});

test.for(["holdfast", "etcdctl"])(
  "the JSON of %s get is imported under another prefix, without leased keys",
  async (tool, context) => {
    if (tool === "etcdctl") requireTool(tool, context);
    await using store = await cluster().connect();
    for (const [key, value] of Object.entries(VALUES)) await store.put(`source/${key}`, value);
    await store.put("source/leased", "", { ttlSeconds: 600 });
    const get = ["get", "source/", "--prefix"];
    const { stdout } = await (tool === "etcdctl"
      ? etcdctl(cluster(), [...get, "-w", "json"])
      : run([...get, "-o", "json"]));

    const args = ["kv", "import", "-", "--prefix=source/", `--into=${tool}/`, "-o", "json"];
    expect(await run(args, stdout)).toMatchObject({ code: 1 });
    expect(await contents(store, `${tool}/`)).toEqual({});

    const imported = await run([...args, "--skip-leased"], stdout);

    expect(JSON.parse(imported.stdout)).toEqual({ keys: 3, leased: 1 });
    expect(await contents(store, `${tool}/`)).toEqual(VALUES);
  },
);

test("the output of consul kv export is imported", { tags: "release" }, async (context) => {
  requireTool("consul", context);
  const [http, server, lan] = await freePorts(3);
  const ports = `ports { http = ${http}, server = ${server}, serf_lan = ${lan}, serf_wan = -1, dns = -1, grpc = -1 }`;
  await using _agent = new Subprocess({
    command: ["consul", "agent", "-dev", "-bind=127.0.0.1", `-hcl=${ports}`],
  });
  for (const [key, body] of Object.entries(VALUES)) {
    const url = `http://127.0.0.1:${http}/v1/kv/${key}?flags=${body.length}`;
    await eventually(async () => (await fetch(url, { method: "PUT", body })).ok);
  }
  const { stdout } = await promisify(execFile)("consul", [
    "kv",
    "export",
    `-http-addr=127.0.0.1:${http}`,
  ]);
  await using store = await cluster().connect();

  const imported = await run(["kv", "import", "-", "--into=consul/", "-o", "json"], stdout);

  expect(JSON.parse(imported.stdout)).toEqual({ keys: 3, withFlags: 2 });
  expect(await contents(store, "consul/")).toEqual(VALUES);
});
