import { startCluster } from "@holdfast/testkit";
import { expect, test } from "vitest";
import { masked } from "../support/masked.ts";
import { holdfast, RunningCommand } from "../support/run-command.ts";

const within = 60_000;

test("a first start restores only when all other nodes respond that they are empty", {
  timeout: 240_000,
}, async () => {
  await using cluster = await startCluster({ within });
  const options = {
    cwd: cluster.directory,
    env: {
      HOLDFAST_ENDPOINTS: cluster.endpoints.join(),
      HOLDFAST_USER: "root",
      HOLDFAST_PASSWORD: "secret",
    },
  };
  const run = async (line: string): Promise<string> => {
    const { code, stdout, stderr } = await holdfast(
      [...line.split(" "), `--timeout=${within}`],
      options,
    );
    expect(code, stderr).toBe(0);
    return stdout + stderr;
  };
  const restore = "backup restore-cluster all.db --config cluster.yaml --first-start";
  const empty = async (...ids: string[]): Promise<void> => {
    for (const id of ids) await cluster.kill(id).then(() => cluster.node(id).wipe());
  };
  for (const line of [
    "auth enable --add-root",
    "keyspace create shop",
    "put a 1 --keyspace shop",
    "snapshot save all.db",
  ])
    await run(line);

  expect(masked(await run(`${restore} n1`))).toMatchInlineSnapshot(
    `"nothing to restore: DIRECTORY/n1 is not empty"`,
  );
  await empty("n1");
  expect(masked(await run(`${restore} n1`))).toMatchInlineSnapshot(
    `"nothing to restore: n2 already has cluster data"`,
  );
  await empty("n2", "n3");
  expect(masked(await run(`${restore} n2`))).toMatchInlineSnapshot(
    `"nothing to restore: only n1 can bootstrap a cluster"`,
  );
  await cluster.node("n2").start();
  await using restoring = new RunningCommand(`${restore} n1`.split(" "), options);
  await expect.poll(() => restoring.stderr, { timeout: within }).toContain(cluster.node("n3").peer);
  await cluster.node("n3").start();
  expect(await restoring.exited, restoring.stderr).toBe(0);
  await cluster.node("n1").start();
  await cluster.node("n1").untilLogged({ code: "node-ready" });
  options.env.HOLDFAST_ENDPOINTS = cluster.node("n1").client;

  const members = async () => (await run("member list")).match(/\bn\d\b/g)?.toSorted();
  await run("member apply cluster.yaml --only-remove");
  expect(await members()).toEqual(["n1"]);
  await run("member apply cluster.yaml");
  expect(await members()).toEqual(["n1", "n2", "n3"]);
  expect(await run("get a --keyspace shop")).toBe("1\n");
});
