import { cp, readdir, rm } from "node:fs/promises";
import { createRequire } from "node:module";
import { join } from "node:path";
import { fileURLToPath, pathToFileURL } from "node:url";
import { eventually, freePorts, temporaryDirectory } from "@holdfast/testkit";
import { type EmbeddedStore, open } from "holdfast";
import { build } from "rolldown";
import { expect, onTestFinished, test } from "vitest";
import { holdfast } from "../support/run-command.ts";
import { runProgram, startProgram } from "./run-program.ts";

const OPEN =
  'import { open } from "holdfast"; const store = await open({ data: process.argv[1] });';

test("after a crash, the expired keys and the locks of the former process are gone", async () => {
  await using directory = await temporaryDirectory();
  await using former = startProgram(
    `${OPEN}
    await store.lock("job", { ttlSeconds: 3600 });
    await store.put("leased", "", { lease: (await store.lease({ ttlSeconds: 3600 })).id });
    await store.put("long", "", { ttlSeconds: 3600 });
    await store.transaction((tx) => tx.add("short", 1, { ttlSeconds: 2 }));
    process.kill(process.pid, "SIGKILL");`,
    directory.path,
  );
  await former.exited;
  const expiresAt = Date.now() + 2000;
  await eventually(() => Date.now() > expiresAt);

  await using store = await open({ data: directory.path });

  expect((await store.range({ prefix: "" })).entries.map(({ key }) => key)).toEqual([
    "leased",
    "long",
  ]);
  expect(await store.timeToLive("long")).toBeLessThanOrEqual(3598);
});

test("open waits for the directory of a predecessor, until its timeout", async () => {
  await using directory = await temporaryDirectory();
  const options = { data: directory.path, waitForDirectory: true };
  await using former = startProgram(
    `${OPEN} await store.put("a", "1"); console.log("open");`,
    options.data,
  );
  await former.prints(/open/, { within: 60_000 });
  await expect(open({ ...options, timeoutMs: 2000 })).rejects.toMatchObject({ code: "TIMEOUT" });

  const opening = open(options);
  await former[Symbol.asyncDispose]();

  await using store = await opening;
  expect((await store.get("a"))?.text()).toBe("1");
});

test("two copies of the module share a member, and another thread is rejected", async () => {
  await using directory = await temporaryDirectory();
  const code = `
    import { createRequire } from "node:module";
    import { Worker } from "node:worker_threads";
    import { once } from "node:events";
    const require = createRequire(process.cwd() + "/");
    const options = { data: process.argv[1] };
    const [one, other] = await Promise.all([1, 2].map(() => {
      for (const path in require.cache) delete require.cache[path];
      return require("holdfast").open(options);
    }));
    await one.close();
    await one.close();
    console.log(one.constructor === other.constructor, (await other.put("a", "1")).revision);
    const inThread = 'require("holdfast").open(require("worker_threads").workerData)';
    const [error] = await once(new Worker(inThread, { eval: true, execArgv: [], workerData: options }), "error");
    console.log(error.code);
    await other.close();`;

  expect(await runProgram(code, directory.path)).toBe("false 2\nDIRECTORY_IN_USE\n");
});

test("code that a bundler has moved names the remedy", async () => {
  await using directory = await temporaryDirectory();
  const moved = join(directory.path, "out");
  await cp(new URL("../../packages/holdfast/bundle", import.meta.url), moved, { recursive: true });
  const code = `await (await import(process.argv[1])).open({ data: process.argv[2] })
    .catch(({ code, message }) => console.log(code, message));`;

  const output = await runProgram(code, join(moved, "index.js"), join(moved, "state"));

  expect(output.replace(/'\/.*'/, "PATH")).toMatchInlineSnapshot(`
    "NODE_FAILED the member has stopped: Cannot find module PATH; if you bundle your application, mark holdfast as external
    "
  `);
});

test("a bundle of the package needs no binary to connect", async () => {
  await using directory = await temporaryDirectory();
  const input = fileURLToPath(new URL("../../packages/holdfast/bundle/index.js", import.meta.url));
  const output = { dir: directory.path, format: "cjs" } as const;
  await build({ input, platform: "node", output, logLevel: "silent" });
  const code = `const { connect } = (await import(process.argv[1])).default;
    await connect("127.0.0.1:1", { timeoutMs: 100 }).catch(({ code }) => console.log(code));`;

  expect(await runProgram(code, join(directory.path, "index.js"))).toBe("TIMEOUT\n");
});

test("a store acknowledges no write after a writer without a claim has opened its directory", async () => {
  await using directory = await temporaryDirectory();
  const data = join(directory.path, "state");
  await using store = await open({ data });
  store.member.on("failure", () => undefined);
  await cp(join(data, "store"), join(directory.path, "copy"), { recursive: true });
  const level = createRequire(new URL("../../packages/storage/", import.meta.url)).resolve("level");

  await runProgram(
    "const { Level } = await import(process.argv[1]); await new Level(process.argv[2]).open();",
    level,
    join(data, "store"),
  );

  const { code, message } = await store.put("a", "1").catch((error) => error);
  expect(code).toBe("NODE_FAILED");
  expect(message.replace(data, "DATA")).toMatchInlineSnapshot(
    `"embedded: the member has stopped: a WAL write failed, so this member has stopped: another process has opened or replaced DATA, so this store has stopped writing: stop one of the two, and restart the other"`,
  );
});

test("a snapshot and a continuous backup restore a store", async () => {
  await using directory = await temporaryDirectory();
  const at = (name: string) => join(directory.path, name);
  const target = pathToFileURL(at("backup")).href;
  await using store = await open({ data: at("state"), config: { backup: { target } } });
  const { revision } = await store.put("a", "1");
  await store.saveSnapshot(at("state.snap"));
  await expect(store.saveSnapshot(at("no/state.snap"))).rejects.toMatchObject({
    code: "FILE_UNUSABLE",
  });
  await store.close();

  for (const [number, restoreFrom] of [at("state.snap"), target].entries()) {
    await using restored = await open({ data: at(`restored-${number}`), restoreFrom });
    expect(await restored.get("a")).toMatchObject({ modRevision: revision });
    expect((await restored.put("b", "")).revision).toBeGreaterThan(revision + 1);
  }
  expect((await readdir(directory.path)).filter((name) => name.endsWith(".part"))).toEqual([]);
});

test("a store grows to a cluster, replaces each disk as soon as open resolves, and lets a member leave", {
  timeout: 300_000,
}, async () => {
  const directory = await temporaryDirectory();
  const stores = new Map<string, EmbeddedStore>();
  onTestFinished(() =>
    Promise.all([...stores.values()].map((one) => one.close())).then(() => directory.remove()),
  );
  const addresses = (await freePorts(8)).map((port) => `127.0.0.1:${port}`);
  const clients = addresses.slice(0, 4);
  const nodes = clients.map((client, at) => ({
    id: `n${at + 1}`,
    client,
    peer: addresses[at + 4] as string,
  }));
  const start = async (node: string) => {
    const config = { nodes: nodes.filter(({ id }) => id === node) };
    const store = await open({
      data: join(directory.path, node),
      config,
      node,
      join: clients,
      callTimeoutMs: 60_000,
    });
    stores.set(node, store);
    return store;
  };
  await using lone = await open({ data: join(directory.path, "n1") });
  for (let at = 0; at < 5; at++) await lone.put(`large/${at}`, new Uint8Array(1_000_000));
  await lone.close();

  const [first] = await Promise.all([start("n1"), start("n2"), start("n3")]);
  await first.keyspaces.create("shop", { quotaBytes: 2 ** 30 });
  await first
    .keyspace("shop")
    .withLock("l", ({ store }) => store.put("cart", "", { ttlSeconds: 900 }));
  const writtenBy = Date.now();
  for (const node of ["n1", "n2", "n3"]) {
    await stores.get(node)?.close();
    await rm(join(directory.path, node), { recursive: true });
    expect((await start(node)).member.status.role).not.toBe("learner");
  }
  await expect(stores.get("n1")?.member.leave()).rejects.toMatchObject({ code: "TOO_FEW_NODES" });
  const store = await start("n4");
  for (let call = 0; call < 2; call++) await stores.get("n1")?.member.leave();
  await stores.get("n2")?.close();

  expect(stores.get("n1")?.member).toMatchObject({
    status: { role: "stopped" },
    failure: undefined,
  });
  expect((await store.range({ prefix: "large/" }, { countOnly: true })).count).toBe(5);
  const leftSeconds = 901 - (Date.now() - writtenBy) / 1000;
  expect(await store.keyspace("shop").timeToLive("cart")).toBeLessThan(leftSeconds);
  const file = join(directory.path, "all.snap");
  await store.saveSnapshot(file);
  expect((await holdfast(["snapshot", "status", file])).stdout).toMatch(/default.*\nshop/);
  await expect(
    open({ data: join(directory.path, "alone"), restoreFrom: file }),
  ).rejects.toMatchObject({
    code: "INVALID_ARGUMENT",
    message: expect.stringContaining("restore-cluster"),
  });
});
