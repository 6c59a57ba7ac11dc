import { existsSync } from "node:fs";
import { join } from "node:path";
import { beforeAll, expect, test } from "vitest";
import { holdfast } from "../support/run-command.ts";
import { sharedCluster } from "../support/shared-cluster.ts";

const secured = sharedCluster({ nodes: 1 });
const open = sharedCluster({ nodes: 1 });
const REJECTED = { code: 1, stderr: expect.stringContaining("--allow-anonymous") };

const at = (name: string): string => join(secured().directory, name);
const onOpen = (line: string) => holdfast([...line.split(" "), `--endpoints=${open().endpoints}`]);
const onSecured = (line: string) =>
  holdfast([...line.split(" "), `--endpoints=${secured().endpoints}`, "--user=root:pw"]);

beforeAll(async () => {
  await using store = await secured().connect();
  for (const key of ["imported/a", "restored/a"]) await store.put(key, "secret");
  for (const line of ["auth enable --add-root", `snapshot save ${at("secured.db")}`])
    expect(await onSecured(line)).toMatchObject({ code: 0 });
});

test.for([
  ["imported/", () => `cluster import etcd://${secured().endpoints} --source-user root:pw`],
  ["restored/", () => `backup restore-keys ${at("secured.db")}`],
] as const)("secured keys are %s into an open cluster only on request", async ([prefix, line]) => {
  const command = `${line()} --prefix ${prefix}`;

  expect(await onOpen(command)).toMatchObject(REJECTED);
  expect(await onOpen(`get ${prefix}a`)).toMatchObject({ code: 2 });

  expect(await onOpen(`${command} --allow-anonymous`)).toMatchObject({ code: 0 });
  expect(await onOpen(`get ${prefix}a`)).toMatchObject({ stdout: "secret\n" });
});

test("a cluster with authentication accepts secured keys", async () => {
  const restore = `backup restore-keys ${at("secured.db")} --prefix restored/ --into copy/`;
  await onOpen("put new/a 1");
  const copy = `cluster import etcd://${open().endpoints} --source-user root:pw --prefix new/`;

  for (const line of [restore, copy]) expect(await onSecured(line)).toMatchObject({ code: 0 });
});

test("a snapshot with users is exported to etcd only on request", async () => {
  const args = ["snapshot", "export", at("secured.db"), at("etcd.db")];

  expect(await holdfast(args)).toMatchObject(REJECTED);
  expect(existsSync(at("etcd.db"))).toBe(false);

  expect(await holdfast([...args, "--allow-anonymous"])).toMatchObject({ code: 0, stderr: "" });
});
