import { pathToFileURL } from "node:url";
import { openBackupStore } from "@holdfast/backup";
import { temporaryDirectory } from "@holdfast/testkit";
import { expect, onTestFinished, test } from "vitest";
import { holdfast } from "../support/run-command.ts";

test("backup status shows the history of a named keyspace from before a recovery", async () => {
  const directory = await temporaryDirectory();
  onTestFinished(() => directory.remove());
  const target = pathToFileURL(directory.path).href;
  const store = openBackupStore(target);
  const numbers = [1, 2, 3].map((number) => String(number).padStart(16, "0")).join("-");
  for (const [day, history] of ["a", "keyspaces/shop/b", "keyspaces/shop/b.0000000c"].entries()) {
    const name = `${numbers}-00000000-00000000-2026-01-0${day + 1}T000000.000Z.v1`;
    await store.write(`${history}/snapshots/${name}`, []);
  }

  const { stdout } = await holdfast(["backup", "status", target]);

  expect(stdout.match(/\bb\.0\w*/g)).toEqual(["b.0000000c", "b.0"]);
  expect(stdout.replace(/\d[\d.]* ?[a-z]+(?= \w+$)/gm, "AGE")).toMatchInlineSnapshot(`
    "cluster a.0 (name unknown); every state can be restored from
      revision 3 of 2026-01-01T00:00:00.000Z to revision 3 of 2026-01-01T00:00:00.000Z, AGE ago
    no restore drill has run yet

    keyspace shop, cluster b.0000000c (name unknown); every state can be restored from
      revision 3 of 2026-01-03T00:00:00.000Z to revision 3 of 2026-01-03T00:00:00.000Z, AGE ago
    no restore drill has run yet

    keyspace shop, cluster b.0 (name unknown); every state can be restored from
      revision 3 of 2026-01-02T00:00:00.000Z to revision 3 of 2026-01-02T00:00:00.000Z, AGE ago
    no restore drill has run yet
    "
  `);
});
