import { freePorts } from "@holdfast/testkit";
import { describe, expect, test } from "vitest";
import { masked, NODE_NAMES, NUMBERS } from "../support/masked.ts";
import {
  type CommandOptions,
  type CommandResult,
  holdfastProcess,
} from "../support/run-command.ts";
import { workerCluster } from "../support/shared-cluster.ts";

const cluster = workerCluster();

function run(args: readonly string[], options: CommandOptions = {}): Promise<CommandResult> {
  return holdfastProcess(["--endpoints", cluster().endpoints.join(","), ...args], options);
}

// These tests run the built command, unlike most others. Each has its own keys.
describe.concurrent("holdfast", () => {
  test("put prints OK and the revision, and get prints only the value", async ({ expect }) => {
    const put = await run(["put", "greeting", "hello"]);

    expect(put).toMatchObject({ code: 0, stderr: "" });
    expect(masked(put.stdout, NUMBERS)).toMatchInlineSnapshot(`"OK, revision …"`);
    expect(await run(["get", "greeting"])).toEqual({ code: 0, stdout: "hello\n", stderr: "" });
  });

  test("get of a missing key prints nothing and exits with 2", async () => {
    expect(await run(["get", "nothing"])).toEqual({ code: 2, stdout: "", stderr: "" });
  });

  test("put with the value - reads it from standard input", async () => {
    await run(["put", "piped", "-"], { input: "from a pipe" });

    expect((await run(["get", "piped"])).stdout).toBe("from a pipe\n");
  });

  test("get --prefix prints a line KEY<tab>VALUE for each key in a pipe", async () => {
    await run(["put", "list/b", "two"]);
    await run(["put", "list/a", "one"]);

    expect((await run(["get", "list/", "--prefix"])).stdout).toBe("list/a\tone\nlist/b\ttwo\n");
  });

  test("get -o json has the revisions with etcd's field names", async () => {
    await run(["put", "json", "value"]);

    const { kvs, count } = JSON.parse((await run(["get", "json", "-o", "json"])).stdout);

    expect(count).toBe("1");
    expect(kvs).toMatchObject([{ key: "json", value: "value", version: "1", lease: "0" }]);
  });

  test("HOLDFAST_ENDPOINTS sets the addresses", async () => {
    await run(["put", "environment", "works"]);
    const env = { HOLDFAST_ENDPOINTS: cluster().endpoints.join(",") };

    expect(await holdfastProcess(["get", "environment"], { env })).toMatchObject({
      stdout: "works\n",
    });
  });

  test("del prints the number of deleted keys, and succeeds if there were none", async ({
    expect,
  }) => {
    await run(["put", "doomed", "1"]);

    const first = await run(["del", "doomed"]);
    const second = await run(["del", "doomed", "-o", "json"]);

    expect([first.code, second.code]).toEqual([0, 0]);
    expect(masked(first.stdout, /\b(?!1\b)\d+/g)).toMatchInlineSnapshot(`"deleted 1, revision …"`);
    expect(JSON.parse(second.stdout)).toMatchObject({ deleted: "0" });
  });

  test("del --no-atomic deletes a prefix", async () => {
    for (const key of ["steps/1", "steps/2"]) await run(["put", key, "1"]);

    const { stdout } = await run(["del", "steps/", "--prefix", "--no-atomic", "-o", "json"]);

    expect(JSON.parse(stdout)).toMatchObject({ deleted: "2" });
  });

  test("del of all keys is rejected without --yes", async () => {
    const { code, stderr } = await run(["del", "", "--prefix"]);

    expect(code).toBe(1);
    expect(stderr).toContain("--yes");
  });

  test("txn prints which branch it ran, and exits with 0 for both", async () => {
    const input = "version(lock) = 0\n\nput lock me\n\nget lock\n";

    expect(await run(["txn"], { input })).toMatchObject({
      code: 0,
      stdout: expect.stringMatching(/^SUCCESS\n.*\bOK\b.*\n$/),
    });
    expect(await run(["txn"], { input })).toMatchObject({
      code: 0,
      stdout: "FAILURE\nlock\tme\n",
    });
  });

  test("get of a future revision exits with 3 and prints the next step", async ({ expect }) => {
    const { code, stderr } = await run(["get", "greeting", "--rev", "1000000"]);

    expect(code).toBe(3);
    expect(stderr).toContain("FUTURE_REVISION");
    expect(masked(stderr, NUMBERS)).toMatchInlineSnapshot(`
      "error FUTURE_REVISION: the requested revision is a future revision; use a revision that this keyspace has returned
        next: omit --rev to read the latest revision"
    `);
  });

  test("status first prints what the cluster can lose, then the state of each", async ({
    expect,
  }) => {
    const { code, stdout } = await run(["status"]);

    expect(code).toBe(0);
    expect(masked(stdout.split("\n")[0] ?? "", NODE_NAMES, /\d+$/g)).toMatchInlineSnapshot(
      `"HEALTHY: can lose any 1 node; 3 of 3 nodes take part, leader …, term …"`,
    );
    for (const endpoint of cluster().endpoints) expect(stdout).toContain(endpoint);
  });

  test("status -o json has one object for each node", async () => {
    const nodes: readonly { readonly endpoint: string }[] = JSON.parse(
      (await run(["status", "-o", "json"])).stdout,
    );

    const endpoints = nodes.map(({ endpoint }) => endpoint);
    expect(endpoints.sort()).toEqual([...cluster().endpoints].sort());
  });

  test("without a responding node the exit status is 4, and the error has the next step", async () => {
    const [port] = await freePorts(1);

    const { code, stderr } = await holdfastProcess([
      "--endpoints",
      `127.0.0.1:${port}`,
      "--timeout",
      "500",
      "get",
      "key",
    ]);

    expect(code).toBe(4);
    expect(stderr).toMatch(/(TIMEOUT|UNAVAILABLE).*\n.*--(timeout|endpoints)/s);
  });

  test.each([
    { args: ["gett", "key"], says: "gett" },
    { args: ["get"], says: "key" },
    { args: ["get", "a", "--limit", "many"], says: "--limit" },
  ])("wrong usage exits with 1 and names what is wrong: $args", async ({ args, says }) => {
    const { code, stderr } = await holdfastProcess(args);

    expect(code).toBe(1);
    expect(stderr).toContain("USAGE");
    expect(stderr).toContain(says);
  });
});
