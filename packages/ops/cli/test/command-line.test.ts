import { spawnSync } from "node:child_process";
import { cpSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { PassThrough, Readable } from "node:stream";
import { expect, onTestFinished, test } from "vitest";
import { makeProgram } from "../src/program.ts";
import { run } from "../src/run.ts";
import { markedColours, processTerminal } from "../src/terminal.ts";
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
    colours: markedColours(false),
  });
  return { exitCode, out: textOf(out), err: textOf(err).replace(/\S*\/(?=docs\/)/g, "") };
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
  expect(all.out).toMatch(/^.*\n.*\n\n.*\n {2}up .*\n {2}put .*\n {2}get .*\n {2}status /);
  expect(all.out).toMatch(/^(.{0,80}\n){1,45}$/);
  const program = makeProgram(processTerminal(), () => undefined);
  for (const command of program.commands.filter((each) => each.name() !== "etcd"))
    expect(all.out).toMatch(new RegExp(`^ {2}(\\w+, )*${command.name()}\\b`, "m"));
  expect(one.out).toContain("\n  holdfast get greeting\n");
  expect(one.out).not.toContain("--endpoints <list>");
});

test.each([
  ["--user top -o json member drain --help", "member drain"],
  ["help cluster top", "cluster top"],
  ["-o json help cluster bench put", "cluster bench put"],
  ["cluster help bench put", "cluster bench put"],
  ["get hash --help", "get"],
])("%s shows the help of %s", async (line, command) => {
  expect((await holdfast(line.split(" "))).out).toContain(`Usage: holdfast ${command} `);
});

test.each(
  [
    ["put", "k", "v", "--ttl", "0"],
    ["put", "k", "v", "--ttl", "1", "--lease", "1"],
    ["backup", "restore-keys", "a.db"],
    ["backup", "restore-keyspace", "a.db"],
    ["nonsense"],
    ["get"],
    ["put", "k"],
    ["put", "k", "v", "--if-revision", "x"],
    ["put", "k", "v", "--if-absent", "--if-value", "a"],
    ["get", "k", "--raw", "--prefix"],
    ["get", "k", "--raw", "-o", "json"],
    ["set", "k", "v"],
    ["--timeout", "2s", "ls"],
    ["import", "keys.jsonl"],
    ["rolling-restart"],
    ["snapshot", "restore", "backup.snap"],
    ["cluster", "import", "keys.jsonl"],
    ["kv", "import", "no-such.jsonl"],
    ["kv", "export", "."],
    ["put", "", "v"],
    ["get", "a", "--bogus"],
    ["get", "a", "-o", "xml"],
    ["get", "a", "--limit", "-1"],
    ["get", "a", "--timeout", "0"],
    ["get", "a", "--timeout", "2 days"],
    ["get", "a", "--prefix", "--range", "b"],
    ["del", "", "--prefix"],
    ["del", "", "--from-key"],
    ["member", "add", "n4"],
    ["member", "add", "n 4", "--peer", "a:1"],
    ["member", "add", "n4", "--peer", "0.0.0.0:2380"],
    ["member", "add", "n4", "--peer", "10.0.0.4"],
    ["member", "update", "n4"],
    ["member", "remove"],
    ["cluster", "bench", "failover", "--rounds", "x"],
    ["queue", "add", "sms"],
    ["queue", "add", "sms", "hello"],
    ["queue", "add", "sms", `${"[".repeat(65)}${"]".repeat(65)}`],
    ["queue", "add", "sms", "1", "--file", "job.json"],
    ["queue", "add", "sms", "--file", "no-such.json"],
    ["queue", "add", "sms", "1", "--delay", "30"],
    ["queue", "add", "", "1"],
    ["queue", "dead", "sms", "--limit", "0"],
    ["queue", "retry", "sms"],
    ["queue", "delete", "sms", "a", "--all"],
    ["queue", "delete", "sms", "a", ""],
    ["queue", "limit", "sms", "0"],
    ["up", "no-such.yaml"],
    ["up", "--log-level", "loud"],
  ].map((given) => [given]),
)("%j is rejected with exit status 1", async (given) => {
  const { exitCode, out, err } = await holdfast(given);

  expect(err).toMatchSnapshot();
  expect(out).toBe("");
  expect(exitCode).toBe(1);
});

test("a malformed transaction is rejected with the number of its line, before anything is sent", async () => {
  const { exitCode, err } = await holdfast(["txn"], { input: "version(k) = 0\n\nput k\n" });

  expect(err).toMatchInlineSnapshot(`
    "error USAGE: line 3: put requires a key and a value; quote text that contains spaces
      next: run the command with --help to see its arguments and options
    "
  `);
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

  for (const part of ["PORT_TAKEN", `127.0.0.1:${port}`, `${process.pid}`, process.argv0])
    expect(err).toContain(part);
  expect(exitCode).toBe(1);
});

test("a variable for a single node is rejected by the command that starts several", async () => {
  const { exitCode, err } = await holdfast(["up"], { env: { HOLDFAST_DATA: "here" } });

  expect(err).toMatchInlineSnapshot(`
    "error CONFIG_INVALID: environment: HOLDFAST_DATA: expected to be unset, because it would apply to every node, found "here"
      next: correct the configuration; docs/reference/configuration.md describes every field
    "
  `);
  expect(exitCode).toBe(1);
});

test("an unknown variable is rejected with the name of a similar one", async () => {
  const { exitCode, err } = await holdfast(["up"], { env: { HOLDFAST_HEARTBEAT: "5" } });

  expect(err).toMatchInlineSnapshot(`
    "error CONFIG_INVALID: environment: HOLDFAST_HEARTBEAT: expected HOLDFAST_HEARTBEAT_MS, found an unknown variable; rename or unset it
      next: correct the configuration; docs/reference/configuration.md describes every field
    "
  `);
  expect(exitCode).toBe(1);
});

const ONE_NODE =
  'cluster: demo\nnodes: [{ id: n1, client: "127.0.0.1:1", peer: "127.0.0.1:2", data: n1 }]';

const REJECTED_NODES = [
  { given: ["--config", "FILE", "--node", "n2"], code: "CONFIG_INVALID" },
  { given: ["--config", "no-such.yaml", "--node", "n1"], code: "CONFIG_INVALID" },
  {
    given: ["--config", "FILE", "--node", "n1", "--heartbeat-ms", "often"],
    code: "CONFIG_INVALID",
  },
  { given: ["--node", "n1"], code: "USAGE" },
  { given: ["--config", "FILE", "--node", "n1", "--bogus"], code: "USAGE" },
];

test.each(REJECTED_NODES)(
  "serve $given ends with one line in the format of its log, or with text on a terminal",
  async ({ given, code }) => {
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
    });
    expect(shown).toMatchObject({ exitCode: 1, out: "" });
    for (const part of [code, JSON.parse(logged.out).msg]) expect(shown.err).toContain(part);
    expect(shown.err).toMatchSnapshot();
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

test.each([
  ["resilience --only failovr", "failover"],
  ["chaos run leader-kiled", "leader-killed"],
  ["chaos run backup --endpoints 127.0.0.1:1", "--endpoints"],
])("%s is a usage error that names %s", async (line, name) => {
  const { exitCode, err } = await holdfast(line.split(" "));

  expect(exitCode).toBe(1);
  expect(err).toMatch(/^error USAGE: /);
  expect(err).toContain(name);
});
