import { PassThrough, Readable } from "node:stream";
import { freePorts } from "@holdfast/testkit";
import { expect, test } from "vitest";
import { run } from "../src/run.ts";
import { processTerminal } from "../src/terminal.ts";

/** Runs a command line without a cluster. `$UNSET` is an empty argument. */
async function errorOf(line: string): Promise<string> {
  const [port] = await freePorts(1);
  const err = new PassThrough();
  const args = line.replace("PORT", String(port)).split(" ");
  const input = Readable.from(['{"key":"a/1","value":""}']);
  await run(
    [
      ...args.map((arg) => arg.replace("$UNSET", "")),
      `--endpoints=127.0.0.1:${port}`,
      "--timeout=1",
    ],
    { ...processTerminal(), out: err, err, input },
  );
  return String(err.read(err.readableLength));
}

test.for([
  "del $UNSET --prefix",
  "role grant-permission app read $UNSET --prefix",
  "role grant-permission app read $UNSET --from-key",
  "role grant-permission app read $UNSET z",
  "role revoke-permission app $UNSET --prefix",
  "backup restore-keys no-such.db --prefix $UNSET",
  "backup restore-keys no-such.db --prefix a/ --into $UNSET",
  "kv export - --prefix $UNSET",
  "kv import - --prefix $UNSET",
  "kv import - --prefix a/ --into $UNSET",
  "cluster import etcd://127.0.0.1:PORT --prefix $UNSET",
])("%s needs --yes", async (line) => {
  expect(await errorOf(line)).toMatch(/^error USAGE: .*--yes/);
  expect(await errorOf(`${line} --yes`)).toMatch(/^error (?!USAGE)/);
});

test("a dry run needs no confirmation", async () => {
  expect(await errorOf("kv import - --prefix $UNSET --dry-run")).not.toContain("error");
});

test("restore-keys rejects an empty key", async () => {
  expect(await errorOf("backup restore-keys no-such.db --only $UNSET")).toMatch(/^error USAGE/);
});
