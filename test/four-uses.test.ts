// The four uses of Holdfast, on the processes that `npm start` runs.
import { readFile } from "node:fs/promises";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { promisify } from "node:util";
import { credentials, makeClientConstructor, type ServiceDefinition } from "@grpc/grpc-js";
import { loadSync } from "@grpc/proto-loader";
import { connect } from "@holdfast/client";
import { eventually, STARTS_WITHIN_MS } from "@holdfast/testkit";
import { expect, onTestFinished, test } from "vitest";
import { localCluster } from "./cli/local-cluster.ts";
import { holdfastProcess } from "./support/run-command.ts";

const PROTO = fileURLToPath(new URL("../proto", import.meta.url));
const PATIENT = { timeoutMs: STARTS_WITHIN_MS, callTimeoutMs: STARTS_WITHIN_MS };

const cluster = localCluster();

test("a local cluster of three nodes serves the command", async () => {
  const run = (...args: string[]) =>
    holdfastProcess([
      ...args,
      `--endpoints=${cluster().endpoints}`,
      `--timeout=${STARTS_WITHIN_MS}`,
    ]);

  expect(await run("put", "greeting", "hello")).toMatchObject({ code: 0, stderr: "" });

  expect(await run("get", "greeting")).toEqual({ code: 0, stdout: "hello\n", stderr: "" });
});

test("the SDK writes, reads and watches keys", async () => {
  await using store = await connect(cluster().endpoints, PATIENT);
  const { revision } = await store.put("sdk/colour", "red");

  await store.transaction(async (tx) => {
    await tx.put("sdk/copy", (await tx.get("sdk/colour"))?.text() ?? "");
  });

  expect((await store.get("sdk/copy"))?.text()).toBe("red");
  const changed: string[] = [];
  for await (const { key } of store.watch({ prefix: "sdk/" }, { from: revision }))
    if (changed.push(key) === 2) break;
  expect(changed).toEqual(["sdk/colour", "sdk/copy"]);
});

test("a plain gRPC client writes on one node, and reads its write on the others", async () => {
  const definitions = loadSync("etcd/rpc.proto", { includeDirs: [PROTO], keepCase: true });
  const KV = makeClientConstructor(definitions["etcdserverpb.KV"] as ServiceDefinition, "KV");
  const call = (address: string, method: string, request: object) => {
    const client = new KV(address, credentials.createInsecure());
    onTestFinished(() => client.close());
    return promisify(client[method] as (request: object, done: () => void) => void).call(
      client,
      request,
    );
  };
  const [first = "", ...others] = cluster().endpoints;
  const pair = { key: Buffer.from("grpc"), value: Buffer.from("works") };

  // A plain client gets the error of an election, which a busy machine can cause.
  await eventually(() => call(first, "Put", pair));

  for (const address of others) {
    const response = await eventually(() => call(address, "Range", { key: pair.key }));
    expect(response).toMatchObject({ kvs: [pair] });
  }
});

test("after kill -9 of the leader, the nodes elect a leader, and each write is applied once", async () => {
  await using store = await connect(cluster().endpoints, PATIENT);
  const leader = () =>
    eventually(async () =>
      (await store.status()).filter((node) => node.kind === "up").find((node) => node.isLeader),
    );
  const count = (times: number) =>
    Promise.all(Array.from({ length: times }, () => store.add("counter", 1)));
  const killed = await leader();
  const { data = "" } = cluster().nodes.find(({ client }) => client === killed.endpoint) ?? {};
  const pid = Number(await readFile(join(data, "holdfast.pid"), "utf8"));
  await count(50);

  const inFlight = count(50);
  process.kill(pid, "SIGKILL");
  await inFlight;
  await count(50);

  expect((await store.get("counter"))?.text()).toBe("150");
  expect((await leader()).raftTerm).toBeGreaterThan(killed.raftTerm);
});
