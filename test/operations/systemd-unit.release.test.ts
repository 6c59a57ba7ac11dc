// The shipped unit under a real systemd, with its system call filter and its other restrictions.
import { existsSync } from "node:fs";
import { copyFile, mkdir, readFile, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import {
  eventually,
  freePorts,
  STARTS_WITHIN_MS,
  Subprocess,
  temporaryDirectory,
} from "@holdfast/testkit";
import { connect } from "holdfast";
import { expect, onTestFinished, type TestContext, test } from "vitest";
import { linesWith } from "../support/process-log.ts";

const ROOT = fileURLToPath(new URL("../..", import.meta.url));
const SYSTEMD = "/lib/systemd/systemd";
const UNIT = "holdfast@.service";

/**
 * Starts a node with the unit, and waits until it accepts writes. Only the user and the paths
 * differ from an installation.
 *
 * @param settings further lines of the section `[Service]`
 */
async function startUnit(context: TestContext, settings = "") {
  context.skip(process.getuid?.() !== 0 || !existsSync(SYSTEMD), "needs root and systemd");
  const directory = await temporaryDirectory();
  onTestFinished(() => directory.remove());
  const [port, peerPort] = await freePorts(2);
  const address = `127.0.0.1:${port}`;
  const own = { id: "n1", client: address, peer: `127.0.0.1:${peerPort}`, data: "/run/test/n1" };
  const cluster = {
    cluster: "unit",
    backup: { target: "file:///run/test/backup" },
    nodes: [own],
  };
  await writeFile(join(directory.path, "cluster.yaml"), JSON.stringify(cluster));
  const units = join(directory.path, "units");
  await mkdir(join(units, `${UNIT}.d`), { recursive: true });
  await copyFile(join(ROOT, "cluster-configs/systemd", UNIT), join(units, UNIT));
  const overrides = `[Unit]
    DefaultDependencies=no
    [Service]
    User=
    ExecStart=
    ExecStart=/run/node /run/checkout/packages/holdfast/bin/holdfast.mjs serve --config cluster.yaml --node %i
    WorkingDirectory=/run/test
    ReadWritePaths=/run/test
    StandardOutput=append:/run/test/log
    ExecStopPost=sh -c 'echo $$EXIT_STATUS >>exits'
    ${settings}\n`;
  await writeFile(join(units, `${UNIT}.d/test.conf`), overrides);
  const script = join(ROOT, "scripts/test/with-systemd.sh");
  const systemd = new Subprocess({
    command: ["sh", script, directory.path, "holdfast@n1.service"],
  });
  onTestFinished(() => systemd[Symbol.asyncDispose]());
  const read = (name: string) => readFile(join(directory.path, name), "utf8").catch(() => "");
  const writes = async (): Promise<boolean> => {
    await using client = await connect(address, { callTimeoutMs: 1_000 });
    await client.put("started", "yes");
    return true;
  };
  await eventually(writes, { within: STARTS_WITHIN_MS, what: "a write" }).catch(async (cause) => {
    throw new Error(`exit statuses: ${await read("exits")}\n${await read("log")}`, { cause });
  });
  return { address, read };
}

test("a node serves and backs up without a system call that the unit forbids", async (context) => {
  // A forbidden call then kills the node, so that no failure goes unnoticed.
  const { address, read } = await startUnit(context, "SystemCallErrorNumber=kill");
  await using client = await connect(address);

  await client.put("large", "x".repeat(1_000_000));

  expect((await client.get("large"))?.value).toHaveLength(1_000_000);
  await expect
    .poll(async () => linesWith(await read("log"), { name: expect.stringContaining("snapshots/") }))
    .not.toEqual([]);
  expect(await read("exits")).toBe("");
});

test("a forbidden system call that Node.js can do without does not kill the node", async (context) => {
  const { read } = await startUnit(context, "SystemCallFilter=~pkey_alloc");

  expect(await read("exits")).toBe("");
});

test("the node starts after six failed starts in a row", async (context) => {
  const { read } = await startUnit(
    context,
    "ExecStartPre=sh -c 'echo >>starts; test $$(wc -l <starts) -gt 6'",
  );

  expect(await read("starts")).toHaveLength(7);
});
