import { spawnSync } from "node:child_process";
import { cpSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { PassThrough, Readable } from "node:stream";
import picocolors from "picocolors";
import { expect, onTestFinished, test } from "vitest";
import { makeProgram } from "../src/program.ts";
import { run } from "../src/run.ts";
import { processTerminal } from "../src/terminal.ts";
import { listen } from "./ports.ts";

interface Printed {
  readonly exitCode: number;
  readonly out: string;
  readonly err: string;
}

interface Surroundings {
  readonly env?: NodeJS.ProcessEnv;
  readonly input?: string;
  readonly isInteractive?: boolean;
}

async function holdfast(
  given: readonly string[],
  { env = {}, input = "", isInteractive = false }: Surroundings = {},
): Promise<Printed> {
  const out = new PassThrough();
  const err = new PassThrough();
  const exitCode = await run(given, {
    out,
    err,
    input: Readable.from([Buffer.from(input)]),
    env,
    isInteractive,
    colours: picocolors.createColors(false),
  });
  return { exitCode, out: textOf(out), err: textOf(err) };
}

function textOf(stream: PassThrough): string {
  const bytes: unknown = stream.read(stream.readableLength);
  return bytes instanceof Buffer ? bytes.toString() : "";
}

function temporaryFile(name: string, text: string): string {
  const directory = mkdtempSync(join(tmpdir(), "holdfast-cli-"));
  onTestFinished(() => rmSync(directory, { recursive: true, force: true }));
  writeFileSync(join(directory, name), text);
  return join(directory, name);
}

test("the help lists all commands on one screen, and that of get shows examples", async () => {
  const all = await holdfast(["--help"]);
  const one = await holdfast(["get", "--help"]);

  expect(all.exitCode).toBe(0);
  expect(all.out).toMatch(
    /^Usage.*\n.*\n\nStart here:\n {2}up .*\n {2}put .*\n {2}get .*\n {2}status /,
  );
  expect(all.out).toMatch(/^(.{0,80}\n){1,45}$/);
  const program = makeProgram(processTerminal(), () => undefined);
  for (const command of program.commands.filter((each) => each.name() !== "etcd"))
    expect(all.out).toMatch(new RegExp(`^ {2}(\\w+, )*${command.name()}\\b`, "m"));
  expect(one.out).toMatch(/Examples:\n {2}holdfast get greeting\n/);
  expect(one.out).not.toContain("--endpoints <list>");
});

test.each([
  ["hash --help", "cluster hash"],
  ["--user top -o json drain --help", "member drain"],
  ["help top", "cluster top"],
  ["demo --help", "chaos run"],
  ["get hash --help", "get"],
  ["snapshot restore --help", "snapshot restore"],
])("%s shows the help of %s", async (line, command) => {
  expect((await holdfast(line.split(" "))).out).toContain(`Usage: holdfast ${command} `);
});

test.each([
  { given: ["put", "k", "v", "--ttl", "0"], says: "--ttl expects an integer from 1" },
  { given: ["put", "k", "v", "--ttl", "1", "--lease", "1"], says: "cannot be used with" },
  { given: ["backup", "restore-keys", "a.db"], says: "specify --only KEY or --prefix PREFIX" },
  { given: ["backup", "restore-keyspace", "a.db"], says: "name the new keyspace" },
  { given: ["nonsense"], says: "error USAGE: unknown command 'nonsense'" },
  { given: ["get"], says: "error USAGE: missing required argument 'key'" },
  { given: ["put", "k"], says: "error USAGE: missing value" },
  { given: ["put", "k", "v", "--if-revision", "x"], says: "--if-revision expects an integer" },
  { given: ["put", "k", "v", "--if-absent", "--if-value", "a"], says: "cannot be used with" },
  { given: ["get", "k", "--raw", "--prefix"], says: "cannot be used with" },
  { given: ["get", "k", "--raw", "-o", "json"], says: "--raw cannot be used with -o json" },
  { given: ["set", "k", "v"], says: "next: use holdfast put KEY VALUE" },
  { given: ["--timeout", "2s", "ls"], says: 'next: use holdfast get "" --prefix --keys-only' },
  { given: ["import", "keys.jsonl"], says: "for a file, use holdfast kv import" },
  { given: ["kv", "import", "no-such.jsonl"], says: "error FILE_UNUSABLE: no-such.jsonl" },
  { given: ["kv", "export", "."], says: ". is not a regular file" },
  { given: ["put", "", "v"], says: "error USAGE: a key must not be empty" },
  { given: ["get", "a", "--bogus"], says: "error USAGE: unknown option '--bogus'" },
  { given: ["get", "a", "-o", "xml"], says: "Allowed choices are simple, table, json" },
  { given: ["get", "a", "--limit", "-1"], says: "--limit expects an integer from 0" },
  { given: ["get", "a", "--timeout", "0"], says: "--timeout expects a duration from 1ms" },
  { given: ["get", "a", "--timeout", "2 days"], says: "--timeout expects a duration from 1ms" },
  { given: ["get", "a", "--prefix", "--range", "b"], says: "only one of --prefix, --range" },
  { given: ["del", "", "--prefix"], says: "add --yes to confirm" },
  { given: ["del", "", "--from-key"], says: "add --yes to confirm" },
  { given: ["member", "add", "n4"], says: "required option '--peer <address>' not specified" },
  { given: ["member", "add", "n 4", "--peer", "a:1"], says: "NAME must be the node's `id`" },
  {
    given: ["member", "add", "n4", "--peer", "0.0.0.0:2380"],
    says: "--peer expects a reachable host:port",
  },
  { given: ["member", "add", "n4", "--peer", "10.0.0.4"], says: "such as 10.0.0.4:2380" },
  {
    given: ["member", "update", "n4"],
    says: "nothing to update: specify --peer, --client or both",
  },
  { given: ["member", "remove"], says: "missing required argument 'member'" },
  { given: ["bench", "failover", "--rounds", "x"], says: "--rounds expects an integer" },
  {
    given: ["up", "no-such.yaml"],
    says: "no-such.yaml: expected a readable file, found none",
  },
  { given: ["up", "--log-level", "loud"], says: "--log-level: expected one of debug" },
])("$given is rejected with exit status 1", async ({ given, says }) => {
  const { exitCode, out, err } = await holdfast(given);

  expect(err).toContain(says);
  expect(out).toBe("");
  expect(exitCode).toBe(1);
});

test("a malformed transaction is rejected with the number of its line, before anything is sent", async () => {
  const { exitCode, err } = await holdfast(["txn"], { input: "version(k) = 0\n\nput k\n" });

  expect(err).toContain("error USAGE: line 3: put requires a key and a value");
  expect(exitCode).toBe(1);
});

test("nodes are not started if a port is in use, and the error names the process", async ({
  skip,
}) => {
  skip(process.platform !== "linux", "needs Linux: /proc names the process");
  const port = await listen(0);
  const file = temporaryFile(
    "cluster.yaml",
    `cluster: demo\nnodes: [{ id: n1, client: "127.0.0.1:${port}", peer: "127.0.0.1:1", data: n1 }]`,
  );

  const { exitCode, err } = await holdfast(["up", file]);

  expect(err).toContain(
    `127.0.0.1:${port} (n1 client) is in use by process ${process.pid}: ${process.argv0}`,
  );
  expect(err).toContain("next: stop that process");
  expect(exitCode).toBe(1);
});

test("a variable for a single node is rejected by the command that starts several", async () => {
  const { exitCode, err } = await holdfast(["up"], { env: { HOLDFAST_DATA: "here" } });

  expect(err).toContain("HOLDFAST_DATA: expected to be unset");
  expect(exitCode).toBe(1);
});

test("an unknown variable is rejected with the name of a similar one", async () => {
  const { exitCode, err } = await holdfast(["up"], { env: { HOLDFAST_HEARTBEAT: "5" } });

  expect(err).toContain("HOLDFAST_HEARTBEAT: expected HOLDFAST_HEARTBEAT_MS");
  expect(exitCode).toBe(1);
});

const ONE_NODE =
  'cluster: demo\nnodes: [{ id: n1, client: "127.0.0.1:1", peer: "127.0.0.1:2", data: n1 }]';

const REFUSED_NODES = [
  {
    given: ["--config", "FILE", "--node", "n2"],
    says: 'expected a node with one of the ids n1, found "n2"',
    code: "CONFIG_INVALID",
  },
  {
    given: ["--config", "no-such.yaml", "--node", "n1"],
    says: "no-such.yaml: expected a readable file, found none",
    code: "CONFIG_INVALID",
  },
  {
    given: ["--config", "FILE", "--node", "n1", "--heartbeat-ms", "often"],
    says: "--heartbeat-ms: expected",
    code: "CONFIG_INVALID",
  },
  {
    given: ["--node", "n1"],
    says: "required option '--config <file>' not specified",
    code: "USAGE",
  },
  {
    given: ["--config", "FILE", "--node", "n1", "--bogus"],
    says: "unknown option '--bogus'",
    code: "USAGE",
  },
];

test.each(REFUSED_NODES)(
  "serve $given ends with one line in the format of its log, or with text on a terminal",
  async ({ given, says, code }) => {
    const file = temporaryFile("cluster.yaml", ONE_NODE);
    const command = ["serve", ...given.map((word) => (word === "FILE" ? file : word))];

    const logged = await holdfast(command);
    const shown = await holdfast(command, { isInteractive: true });

    expect(logged).toMatchObject({ exitCode: 1, err: "" });
    expect(logged.out).toMatch(/^\{.*\}\n$/);
    expect(JSON.parse(logged.out)).toMatchObject({
      level: "error",
      time: expect.stringMatching(/^\d{4}-.*Z$/),
      code,
      next: expect.stringMatching(/./),
      msg: expect.stringContaining(says),
    });
    expect(shown).toMatchObject({ exitCode: 1, out: "" });
    expect(shown.err).toContain(`error ${code}: `);
    expect(shown.err).toContain(says);
    expect(shown.err).toContain("  next: ");
  },
);

test("without a build the command says so", () => {
  const directory = mkdtempSync(join(tmpdir(), "holdfast-bin-"));
  onTestFinished(() => rmSync(directory, { recursive: true, force: true }));
  const command = join(directory, "bin/holdfast.mjs");
  cpSync(new URL("../../../holdfast/bin", import.meta.url), join(directory, "bin"), {
    recursive: true,
  });

  const { status, stderr } = spawnSync(process.execPath, [command], { encoding: "utf8" });

  expect(stderr).toBe("holdfast is not built; run: npm run build\n");
  expect(status).toBe(1);
});
