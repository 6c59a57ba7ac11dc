import { readFile, rm, writeFile } from "node:fs/promises";
import { connect } from "node:net";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { parseClusterConfig } from "@holdfast/config";
import { freePorts, temporaryDirectory } from "@holdfast/testkit";
import { expect, onTestFinished, test } from "vitest";
import { type CommandResult, holdfast, RunningCommand } from "../support/run-command.ts";

const FILE = fileURLToPath(
  new URL("../../cluster-configs/secure-three-nodes.yaml", import.meta.url),
);
const UP_WITHIN_MS = 50_000;
const CLIENT = /\bput .*--cacert (\S+) --cert (\S+) --key (\S+)/;

/**
 * Returns the first byte that a port sends to a connection without TLS; `undefined` if it sends
 * none.
 */
function firstByte(address: string): Promise<number | undefined> {
  return new Promise((resolve) => {
    const [host = "", port] = address.split(":");
    const socket = connect({ host, port: Number(port) });
    onTestFinished(() => void socket.destroy());
    socket.on("error", () => undefined);
    socket.once("data", ([byte]: Buffer) => resolve(byte));
    socket.once("close", () => resolve(undefined));
    socket.write("PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n");
  });
}

test("secure-three-nodes.yaml starts with new certificates, and rejects everybody without one", async () => {
  const temporary = await temporaryDirectory();
  onTestFinished(() => temporary.remove());
  const cwd = temporary.path;
  const ports = [...(await freePorts(6))];
  const text = (await readFile(FILE, "utf8")).replace(/(?<=127\.0\.0\.1:)\d+/g, () =>
    String(ports.shift()),
  );
  const { nodes } = parseClusterConfig(text, FILE);
  await writeFile(join(cwd, "cluster.yaml"), text);
  await using up = new RunningCommand(["up", "cluster.yaml"], { cwd });
  const [, cacert = "", cert = "", key = ""] = await up.prints(CLIENT, { within: UP_WITHIN_MS });
  const endpoints = nodes.map(({ client }) => client).join(",");
  const run = (...args: readonly string[]): Promise<CommandResult> =>
    holdfast(["--endpoints", endpoints, ...args], { cwd });

  const root = ["--cacert", cacert, "--cert", cert, "--key", key];
  expect(await run(...root, "put", "greeting", "hello")).toMatchObject({ code: 0, stderr: "" });
  expect(await run("get", "greeting", "--timeout", "500")).toMatchObject({ code: 4 });
  expect(await run("--cacert", cacert, "get", "greeting", "--timeout", "500")).toMatchObject({
    code: 4,
  });

  expect(
    (await holdfast(["cluster", "cert", "cluster.yaml", "--client", "alice"], { cwd })).stdout,
  ).toContain(".data/secure/alice.crt");
  const alice = join(".data/secure", "alice");
  const asAlice = ["--cacert", cacert, "--cert", `${alice}.crt`, "--key", `${alice}.key`];
  expect(await run(...asAlice, "get", "greeting")).toMatchObject({ stdout: "hello\n" });

  await rm(join(cwd, `${alice}.key`));
  await writeFile(join(cwd, "moved.yaml"), text.replaceAll("127.0.0.1", "127.0.0.5"));
  await writeFile(join(cwd, "no-ca.yaml"), text.replace("/ca.crt", "/lost.crt"));
  const complaint = async (...args: readonly string[]) =>
    (await holdfast(["cluster", "cert", ...args], { cwd })).stderr.replaceAll(cwd, "DIR");
  expect(await complaint("cluster.yaml", "--client", "alice")).toMatchInlineSnapshot(`
    "error USAGE: .data/secure/alice.crt exists, but .data/secure/alice.key does not: restore it, or move the other file aside
      next: run the command with --help to see its arguments and options
    "
  `);
  expect(await complaint("moved.yaml")).toMatchInlineSnapshot(`
    "warning: .data/secure/node.crt is missing the host 127.0.0.5: move it and its key aside, then rerun this command
    warning: .data/secure/peer.crt is missing the host 127.0.0.5: move it and its key aside, then rerun this command
    "
  `);
  expect(await complaint("no-ca.yaml")).toMatchInlineSnapshot(`
    "warning: .data/secure/node.crt exists, but its CA .data/secure/lost.crt does not: restore the CA. Otherwise move it and its key aside, then rerun this command
    "
  `);
  expect(await holdfast(["cluster", "cert", "cluster.yaml"], { cwd })).toMatchObject({
    code: 0,
    stderr: "",
  });

  // 21 begins a TLS alert.
  for (const { client, peer } of nodes) {
    expect([21, undefined]).toContain(await firstByte(client));
    expect([21, undefined]).toContain(await firstByte(peer));
  }
});
