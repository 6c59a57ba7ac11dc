import { join } from "node:path";
import { AuthEndpoint, NodeAccess } from "@holdfast/client";
import { expect, test } from "vitest";
import { holdfast } from "../support/run-command.ts";
import { sharedCluster } from "../support/shared-cluster.ts";

const LONG = { timeout: 180_000 };

// One node has no replica of the keyspace.
const cluster = sharedCluster({ nodes: 4 });
const file = () => join(cluster().directory, "secured.db");

function run(line: string) {
  return holdfast([...line.split(" "), `--endpoints=${cluster().endpoints}`, "--timeout=30000"]);
}

test("a keyspace has authentication only while default has it too", LONG, async () => {
  for (const line of ["keyspace create blog", "user add root:blog --keyspace blog"])
    expect(await run(line)).toMatchObject({ code: 0 });

  const early = await run("auth enable --keyspace blog");
  expect(early.code).toBe(3);
  expect(early.stderr).toMatchInlineSnapshot(`
    "error FAILED_PRECONDITION: holdfast: enable authentication in the keyspace default first: until then, any client can drop this keyspace
    "
  `);

  for (const line of ["auth enable --add-root", "auth enable --keyspace blog"])
    expect(await run(`${line} --user root:secret`)).toMatchObject({ code: 0 });
  for (const address of cluster().endpoints) {
    using auth = new AuthEndpoint(address, new NodeAccess({ user: "root", password: "secret" }));
    await expect(auth.disable({ timeoutMs: 30_000 })).rejects.toMatchObject({
      code: "FAILED_PRECONDITION",
    });
  }
  const late = await run("auth disable --user root:secret");
  expect(late.code).toBe(3);
  expect(late.stderr).toMatchInlineSnapshot(`
    "error FAILED_PRECONDITION: holdfast: any client could then drop the keyspaces that have their own users: first disable authentication in blog, or run holdfast auth disable --allow-anonymous
    "
  `);

  expect(await run(`snapshot save ${file()} --user root:secret`)).toMatchObject({ code: 0 });
  expect(await run("auth disable --keyspace blog --user root:blog")).toMatchObject({ code: 0 });
  expect(await run("auth disable --user root:secret")).toMatchObject({ code: 0 });
});

test("an open cluster restores a keyspace with users only on request", LONG, async () => {
  const restore = `backup restore-keyspace ${file()} --keyspace blog --into copy`;

  expect((await run(restore)).stderr).toMatchInlineSnapshot(`
    "error USAGE: the keyspace has users, but default has no authentication, so any client could drop it; run holdfast auth enable first, or add --allow-anonymous
      next: run the command with --help to see its arguments and options
    "
  `);
  expect(await run(`${restore} --allow-anonymous`)).toMatchObject({ code: 0 });
});
