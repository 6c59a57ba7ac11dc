// RUNTIME checks.mjs NAME
// Runs one use of the packed package in the current directory, and prints "passed".
import assert from "node:assert/strict";
import { spawn } from "node:child_process";
import { once } from "node:events";
import { readFileSync, writeFileSync } from "node:fs";
import { connect, open } from "holdfast";
import { eventually, startCluster } from "holdfast/testing";

const COMMAND = "node_modules/holdfast/packages/holdfast/bin/holdfast.mjs";
const IS_WINDOWS = process.platform === "win32";
const PATIENT = { timeoutMs: 60_000, callTimeoutMs: 60_000 };
const [script, name, file] = process.argv.slice(1);

const CHECKS = {
  async memory() {
    const store = await open();
    await store.put("greeting", "hello");
    assert.equal((await store.get("greeting")).text(), "hello");
    await store.close();
  },

  async durable() {
    const crashing = start(script, "crash");
    await once(crashing, "close");
    assert.match(crashing.output, /written/);
    for (const round of [1, 2]) {
      const store = await open({ data: "state" });
      assert.equal((await store.get("key/99")).value.length, 5_000);
      assert.equal((await store.add("reopened", 1)).value, round);
      await assert.rejects(runToEnd(script, "crash"), /DIRECTORY_IN_USE/);
      await store.close();
    }
  },

  async crash() {
    // Not every runtime prints the code of an uncaught error.
    const store = await open({ data: "state" }).catch(({ code, stack }) =>
      assert.fail(`${code} ${stack}`),
    );
    for (let at = 0; at < 100; at++) await store.put(`key/${at}`, "x".repeat(5_000));
    writeFileSync(1, "written");
    process.kill(process.pid, "SIGKILL");
  },

  async testing() {
    const cluster = await startCluster();
    const store = await cluster.connect(PATIENT);
    const leader = await cluster.leader();
    if (IS_WINDOWS) assert.throws(() => cluster.pause(leader), { code: "UNSUPPORTED_PLATFORM" });
    else cluster.pause(leader);
    await cluster.partition(leader);
    await store.add("count", 1);
    await cluster.heal();
    await cluster.kill(leader);
    await store.add("count", 1);
    await cluster.restart(leader);
    assert.equal((await store.get("count")).text(), "2");
    await store.close();
    assert.equal((await leader.stop()).code, 0);
    await cluster.stop();
  },

  /** `up` with TLS, a killed leader, and a clean stop. */
  async up() {
    const up = start(COMMAND, "up", file);
    await eventually(() => up.output.includes("Ctrl-C"), { within: 90_000 }).catch(() =>
      assert.fail(up.output),
    );
    const nodes = JSON.parse(readFileSync(file, "utf8")).nodes;
    const [ca, cert, key] = ["ca.crt", "root.crt", "root.key"].map((one) =>
      readFileSync(`tls/${one}`),
    );
    const store = await connect(
      nodes.map(({ client }) => client),
      { ...PATIENT, tls: { ca, cert, key } },
    );
    await store.add("count", 1);
    const { endpoint } = (await store.status()).find((node) => node.isLeader);
    const { data } = nodes.find(({ client }) => client === endpoint);
    process.kill(Number(readFileSync(`${data}/holdfast.pid`, "utf8")), "SIGKILL");
    await Promise.all(Array.from({ length: 50 }, () => store.add("count", 1)));
    assert.equal((await store.get("count")).text(), "51");
    const isRestarted = async () => (await store.status()).every(({ kind }) => kind === "up");
    await eventually(isRestarted, { within: 60_000 });
    await store.close();

    // No Windows process can send Ctrl-C to a single other one.
    if (IS_WINDOWS) up.send("holdfast:stop");
    else process.kill(up.pid, "SIGINT");
    const [code] = await once(up, "close");
    assert.equal(code, 0, up.output);
    for (const node of nodes)
      assert.match(readFileSync(`${node.data}.log`, "utf8"), /"event":"stop"/);
  },
};

function start(...args) {
  const child = spawn(process.execPath, args, {
    stdio: ["ignore", "pipe", "pipe", ...(IS_WINDOWS ? ["ipc"] : [])],
  });
  child.output = "";
  for (const stream of [child.stdout, child.stderr])
    stream.on("data", (bytes) => {
      child.output += bytes;
    });
  process.once("exit", () => child.kill());
  return child;
}

async function runToEnd(...args) {
  const child = start(...args);
  const [code] = await once(child, "close");
  if (code !== 0) throw new Error(child.output);
}

await CHECKS[name]();
writeFileSync(1, "passed\n");
