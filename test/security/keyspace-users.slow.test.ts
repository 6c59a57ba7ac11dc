import { expect, test } from "vitest";
import { holdfast } from "../support/run-command.ts";
import { sharedCluster } from "../support/shared-cluster.ts";

const cluster = sharedCluster();

function run(line: string) {
  return holdfast([...line.split(" "), `--endpoints=${cluster().endpoints}`, "--timeout=30000"]);
}

test("a keyspace has authentication only while default has it too", async () => {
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
  const late = await run("auth disable --user root:secret");
  expect(late.code).toBe(1);
  expect(late.stderr).toMatchInlineSnapshot(`
    "error USAGE: any client could then drop the keyspaces that have their own users: first run holdfast auth disable --keyspace NAME for blog
      next: run the command with --help to see its arguments and options
    "
  `);

  expect(await run("auth disable --keyspace blog --user root:blog")).toMatchObject({ code: 0 });
  expect(await run("auth disable --user root:secret")).toMatchObject({ code: 0 });
});
