import { expect, test } from "vitest";
import { FAST_COMMITS_MIN } from "../../src/early-commit.ts";
import { newCommandRunner } from "../scenarios/commands.ts";

/**
 * Returns a function that commits an entry `waitMs` after the leader's write, and tells whether the
 * leader announced it.
 */
function committer(): (waitMs: number) => boolean {
  const run = newCommandRunner();
  run("cluster n1 n2 n3");
  run("elect n1");
  let entries = 0;
  return (waitMs) => {
    const sent = run(`propose n1 x${entries++}`);
    run(`wait ${waitMs}`);
    run("settle");
    return sent.some((line) => line.includes("leader-durable"));
  };
}

function countAnnounced(commit: (waitMs: number) => boolean, entries: number): number {
  return Array.from({ length: entries }, () => commit(1)).filter(Boolean).length;
}

test("after one slow commit, the leader announces its entries again when commits are fast", () => {
  const commit = committer();
  expect([commit(50), commit(51)]).toEqual([true, true]);

  expect(countAnnounced(commit, FAST_COMMITS_MIN)).toBe(0);
  expect(countAnnounced(commit, 3)).toBe(3);
});

test("a slow commit during the pause resets the count", () => {
  const commit = committer();
  commit(51);
  countAnnounced(commit, FAST_COMMITS_MIN - 1);
  commit(51);

  expect(countAnnounced(commit, FAST_COMMITS_MIN + 1)).toBe(1);
});

test("the leader announces nothing for as long as its followers are slow", () => {
  const commit = committer();

  expect(Array.from({ length: 1_000 }, () => commit(100)).filter(Boolean)).toHaveLength(1);
});

test("entries that only the second follower lacks do not end the pause", () => {
  const run = newCommandRunner();
  for (const command of ["cluster n1 n2 n3", "elect n1", "stall n3"]) run(command);
  for (const command of ["propose n1 slow", "wait 51", "settle"]) run(command);
  for (let step = 0; step < 2 * FAST_COMMITS_MIN; step++) run("tick n1");

  expect(run("propose n1 next").join("\n")).not.toContain("leader-durable");
});

test("the leader announces its entries to distant followers, unless their disks are slow", () => {
  const run = newCommandRunner();
  for (const command of ["cluster n1 n2 n3", "elect n1"]) run(command);
  const isAnnounced = (command: string, waitMs: number): boolean => {
    const sent = run(command);
    run(`wait ${waitMs}`);
    run("settle");
    return sent.some((line) => line.includes("leader-durable"));
  };
  for (let round = 0; round < 100; round++) isAnnounced(`read n1 r${round}`, 150);

  const announced = [160, 160, 160, 500, 160].map((ms, at) => isAnnounced(`propose n1 x${at}`, ms));

  expect(announced).toEqual([true, true, true, true, false]);
});

test("a follower gets a read index with the announced entries without a further round", () => {
  const run = newCommandRunner();
  for (const command of [
    "cluster n1 n2 n3",
    "elect n1",
    "propose n1 x",
    "read n2 r",
    "deliver read-index-request n2->n1",
  ])
    run(command);

  expect(run("deliver read-index-response n1->n2")).toContain("n2 r ready at 2");
});
