import { encodeBatch } from "@holdfast/protocol/commands";
import { del, txn } from "@holdfast/protocol/samples";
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

function withNonce(nonce: number) {
  const bytes = encodeBatch({ ...HEADER, ackedBelow: 1, operations: [put("k")], nonce });
  return { ...HEADER, bytes, count: 1, nonce };
}

test("a batch with another nonce neither answers nor replaces a pending one", async () => {
  const { proposer, state, apply } = createFixture();
  state.clusterVersion = 7;
  const pending = proposer.submit(withNonce(1), CALL);

  proposer.applied({ ...HEADER, index: 0, nonce: 2, results: [] });
  await expect(proposer.submit(withNonce(2), CALL)).rejects.toMatchObject({ code: "OVERLOADED" });
  await apply();

  expect(await pending).toMatchObject([{ kind: "put" }]);
});

test.for(["session-expired", "sequence-forgotten"] as const)(
  "the result %s has an unknown outcome if the member has proposed the batch twice",
  async (reason) => {
    const { proposer, state, apply } = createFixture();
    state.clusterVersion = 7;
    const pending = proposer.submit(withNonce(1), CALL).catch((failure: unknown) => failure);

    proposer.sendAgain();
    await apply(reason);

    expect(await pending).toMatchObject({ outcome: "unknown" });
  },
);

test("below cluster version 7, a nonce and a deletion that spares claims are rejected", async () => {
  const { proposer, state, log } = createFixture();
  state.clusterVersion = 6;
  const operations = [txn([], [], [{ ...del("a", "b"), sparesClaims: true }])];
  const deletion = {
    ...HEADER,
    bytes: encodeBatch({ ...HEADER, ackedBelow: 1, operations }),
    count: 1,
  };

  for (const batch of [withNonce(1), deletion])
    await expect(proposer.submit(batch, CALL)).rejects.toMatchObject({ code: "CLUSTER_VERSION" });
  expect(log).toEqual([]);
});

test("a leader appends no batch until it has raised the cluster version to 6", async () => {
  const { proposer, appender, state, log, apply } = createFixture();
  state.clusterVersion = 5;
  const pending = proposer.submit(batchOf("alice"), CALL);
  expect(log).toEqual([]);

  state.clusterVersion = 6;
  appender.resume();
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
