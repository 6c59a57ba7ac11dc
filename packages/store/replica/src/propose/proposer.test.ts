import { encodeBatch } from "@holdfast/protocol/commands";
import { expect, test } from "vitest";
import { createFixture, OTHER, put } from "../../test/proposal-fixture.ts";

const HEADER = { session: new Uint8Array(16), firstSequence: 2 };
const CALL = { deadline: 5_000 };

function batchOf(user: string) {
  const bytes = encodeBatch({ ...HEADER, ackedBelow: 1, operations: [put(user)], user });
  return { ...HEADER, bytes, count: 1, user };
}

test("another user's batch with the same session and sequence neither answers nor replaces a pending one", async () => {
  const { proposer, apply } = createFixture();
  const pending = proposer.submit(batchOf("alice"), CALL);

  proposer.applied({ ...HEADER, index: 0, user: "bob", results: [] });
  await expect(proposer.submit(batchOf("bob"), CALL)).rejects.toMatchObject({ code: "OVERLOADED" });
  await apply();

  expect(await pending).toMatchObject([{ kind: "put" }]);
});

test("a follower gives a slow link time for a large batch before it sends a copy", async () => {
  const { proposer, state, time, forwarded } = createFixture();
  state.leader = OTHER;
  const bytes = encodeBatch({ ...HEADER, ackedBelow: 1, operations: [put("k".repeat(800_000))] });
  void proposer.submit({ ...HEADER, bytes, count: 1 }, CALL);

  await time.advance(2_500);
  expect(forwarded.length).toBe(1);
  await time.advance(1_000);
  expect(forwarded.length).toBe(2);
});

test("a follower sends a large batch again before a short deadline", async () => {
  const { proposer, state, time, forwarded } = createFixture();
  state.leader = OTHER;
  const bytes = encodeBatch({ ...HEADER, ackedBelow: 1, operations: [put("k".repeat(800_000))] });
  void proposer.submit({ ...HEADER, bytes, count: 1 }, { deadline: 3_000 });

  await time.advance(2_500);

  expect(forwarded.length).toBe(2);
});
