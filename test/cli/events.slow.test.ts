import { expect, test } from "vitest";
import { holdfast, RunningCommand } from "../support/run-command.ts";
import { repair, sharedCluster } from "../support/shared-cluster.ts";

const cluster = sharedCluster();

test("a surviving node explains the end of the leader, and the leader's own events remain", async () => {
  const leader = await cluster().leader();
  const [other] = cluster().others(leader);
  const endpoints = ["--endpoints", other?.client ?? ""];
  await using follow = new RunningCommand([
    ...endpoints,
    "cluster",
    "events",
    "--follow",
    "--json",
  ]);
  await follow.prints(new RegExp(`"node":"${leader.id}".*"code":"became-leader"`));

  await leader.kill();

  await follow.prints(new RegExp(`"code":"started-election".*"formerLeader":"${leader.id}"`), {
    within: 15_000,
  });
  const ofLeader = await holdfast([
    ...endpoints,
    "cluster",
    "events",
    "--node",
    leader.id,
    "--json",
  ]);
  const kinds = ofLeader.stdout
    .trim()
    .split("\n")
    .map((line) => JSON.parse(line).kind);
  expect(kinds).toEqual(expect.arrayContaining(["start", "election", "leader"]));

  await repair(cluster());
  await follow.prints(new RegExp(`"node":"${leader.id}".*"code":"unclean-shutdown"`));
});

test("the leader records membership changes", async () => {
  const { client } = await cluster().leader();
  const run = (...args: readonly string[]) => holdfast(["--endpoints", client, ...args]);
  await run("cluster", "heal", "pause");
  await run("cluster", "heal", "resume");

  await expect
    .poll(async () => (await run("cluster", "events", "--since", "5m", "--json")).stdout, {
      timeout: 15_000,
    })
    .toMatch(/"code":"healing-paused".*"code":"healing-resumed"/s);
  const lines = (await run("cluster", "events", "--since", "5m")).stdout.match(
    /(?<=^\S+ +n\d +)healing .*/gm,
  );
  expect(lines).toMatchInlineSnapshot(`
    [
      "healing         healing is paused",
      "healing         healing is resumed",
    ]
  `);
  expect(await run("cluster", "events", "--since", "2099-01-01")).toMatchObject({
    code: 0,
    stdout: "",
  });
  expect(await run("cluster", "events", "--since", "2")).toMatchObject({ code: 1, stdout: "" });
  expect((await run("cluster", "events", "--since", "soon")).stderr).toMatchInlineSnapshot(`
    "error USAGE: --since expects a duration such as 30m, 2h or 7d, or a date such as 2026-01-31T12:00Z, found "soon"
      next: run the command with --help to see its arguments and options
    "
  `);
});
