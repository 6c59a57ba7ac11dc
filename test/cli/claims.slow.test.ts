import { expect, test } from "vitest";
import { masked } from "../support/masked.ts";
import { type CommandResult, holdfast } from "../support/run-command.ts";
import { workerCluster } from "../support/shared-cluster.ts";

const cluster = workerCluster();

function run(...args: readonly string[]): Promise<CommandResult> {
  return holdfast(["--endpoints", cluster().endpoints.join(","), ...args]);
}

test("a lease is granted, shown with its keys, renewed, listed and revoked", async () => {
  const granted = await run("lease", "grant", "60");
  const [id = ""] = /[0-9a-f]{16}/.exec(granted.stdout) ?? [];
  await run("put", "hangs", "here", "--lease", id);

  const shown = await run("lease", "ttl", id, "--keys");
  const renewed = await run("lease", "keep-alive", id, "--once");
  expect((await run("lease", "list")).stdout).toContain(`${id}\n`);
  const revoked = await run("lease", "revoke", id);

  const output = [granted, shown, renewed, revoked].map(({ stdout }) => stdout).join("");
  expect(output.replaceAll(id, "ID").replace(/\b[56]\d\b/g, "60")).toMatchInlineSnapshot(`
    "lease ID granted for 60 s
    lease ID: 60 of 60 s left
    hangs
    lease ID renewed for 60 s
    lease ID revoked
    "
  `);
  expect(await run("get", "hangs")).toMatchObject({ code: 2 });
});

test("for an unknown lease, ttl exits with 2, revoke and keep-alive with 3", async () => {
  const { code, stdout } = await run("lease", "ttl", "77");
  expect(code).toBe(2);
  expect(masked(stdout)).toMatchInlineSnapshot(`"lease ID does not exist; it may have expired"`);
  expect(await run("lease", "revoke", "77")).toMatchObject({ code: 3 });
  expect(await run("lease", "keep-alive", "77", "--once")).toMatchObject({ code: 3 });
  expect(await run("lease", "ttl", "no-id")).toMatchObject({ code: 1 });
});

test("lock runs a command while it holds the lock, and exits with its status", async () => {
  const words = ["sh", "-c", "echo $HOLDFAST_LOCK_KEY; exit 7"];
  const { code, stdout } = await run("lock", "deploy", "--", ...words);

  expect(code).toBe(7);
  expect(stdout).toMatch(/^deploy\/[0-9a-f]+\n$/);
  expect((await run("get", "deploy/", "--prefix", "--count-only")).stdout).toBe("0\n");
});

test("lock exits with 128 plus the number of the signal that ended the command", async () => {
  expect(await run("lock", "killed", "--", "sh", "-c", "kill -KILL $$")).toMatchObject({
    code: 137,
  });
});

test("two commands with the same lock both succeed, with different tokens", async () => {
  const words = ["sh", "-c", "echo $HOLDFAST_LOCK_TOKEN"];
  const both = await Promise.all([
    run("lock", "turns", "--", ...words),
    run("lock", "turns", "--", ...words),
  ]);

  const [first, second] = both.map(({ stdout }) => Number(stdout));
  expect(first).not.toBe(second);
  expect(both.map(({ code }) => code)).toEqual([0, 0]);
});

test("a command that cannot be started is reported, and the lock is released", async () => {
  const { code, stderr } = await run("lock", "broken", "--", "no-such-command");
  expect(code).toBe(1);
  expect(masked(stderr)).toMatchInlineSnapshot(`
    "error USAGE: cannot start the command: spawn no-such-command ENOENT
      next: run the command with --help to see its arguments and options"
  `);
  expect((await run("get", "broken/", "--prefix", "--count-only")).stdout).toBe("0\n");
});

test("elect needs either a value or --listen", async () => {
  for (const words of [["post"], ["post", "me", "--listen"]]) {
    expect(await run("elect", ...words)).toMatchObject({
      code: 1,
      stderr: expect.stringContaining("--listen"),
    });
  }
});
