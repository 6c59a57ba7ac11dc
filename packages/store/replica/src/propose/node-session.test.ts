import { setFlagsFromString } from "node:v8";
import { runInNewContext } from "node:vm";
import {
  type CommandBatch,
  decodeBatch,
  decodeBatchHeader,
  type Operation,
} from "@holdfast/protocol/commands";
import { describe, expect, test } from "vitest";
import { APPLIED, createFixture, OTHER, put, SELF } from "../../test/proposal-fixture.ts";
import type { ReplicaCall } from "../replica-api.ts";
import { NodeSession } from "./node-session.ts";

const RANGE = { type: "read", key: new Uint8Array(1), rangeEnd: new Uint8Array(0) } as const;
const GRANT: Operation = { kind: "lease-grant", id: 1n, ttlSeconds: 60 };

function openingIn(log: readonly { readonly bytes: Uint8Array }[]): CommandBatch {
  const [opening] = log;
  if (opening === undefined || log.length > 1)
    throw new Error(`${log.length} proposals instead of one`);
  return decodeBatch(opening.bytes);
}

function collectGarbage(): void {
  setFlagsFromString("--expose-gc");
  runInNewContext("gc")();
}

function keysOf(bytes: Uint8Array | undefined): readonly string[] {
  if (bytes === undefined) return [];
  return decodeBatch(bytes).operations.map((operation) =>
    operation.kind === "put" ? String.fromCharCode(...operation.key) : operation.kind,
  );
}

describe("the session of a node", () => {
  test("is opened once; then the operations of an event-loop iteration are one batch", async () => {
    const { time, log, session, apply, opened } = createFixture();
    await opened();
    const all = ["a", "b", "c"].map((key) => session.propose(put(key), { deadline: 5_000 }));
    await time.runDeferred();
    expect(log.map(({ bytes }) => keysOf(bytes))).toEqual([["a", "b", "c"]]);

    await apply();

    await expect(Promise.all(all)).resolves.toHaveLength(3);
  });

  test.for(["sequence-reused", "sequence-forgotten"] as const)(
    "is replaced after the result %s, which a node gets when it is restored from a memory snapshot",
    async (reason) => {
      const { time, state, log, session, apply, opened } = createFixture();
      state.clusterVersion = 7;
      await opened();
      const written = session.propose(put("a"), { deadline: 5_000 });
      await time.runDeferred();
      const [rejected] = log.map(({ bytes }) => decodeBatch(bytes));

      await apply(reason);
      expect(openingIn(log).session).not.toEqual(rejected?.session);
      await apply();
      await apply();

      expect(rejected?.nonce).toBeGreaterThan(0);
      expect(await written).toMatchObject({ kind: "put" });
    },
  );

  test("gathers operations in one batch while enough batches have no result", async () => {
    const { time, log, session, apply, opened } = createFixture();
    await opened();
    const all: Promise<unknown>[] = [];
    for (const key of [..."abcdefghijk"]) {
      all.push(session.propose(put(key), { deadline: 5_000 }));
      await time.runDeferred();
    }
    expect(log.map(({ bytes }) => keysOf(bytes))).toEqual([..."abcdefgh"].map((key) => [key]));

    await apply();
    await time.runDeferred();

    expect(log.map(({ bytes }) => keysOf(bytes)).at(-1)).toEqual(["i", "j", "k"]);
    await apply();
    await expect(Promise.all(all)).resolves.toHaveLength(11);
  });

  test("rejects an operation that a member cannot read, and names the member", async () => {
    const { time, state, log, session, apply, opened } = createFixture();
    state.clusterVersion = 6;
    await opened();
    const rejected = session.propose(GRANT, { deadline: 5_000 }).catch((e) => e);
    const written = session.propose(put("a"), { deadline: 5_000 });
    await time.runDeferred();

    expect(await rejected).toMatchObject({
      code: "CLUSTER_VERSION",
      outcome: "not-applied",
      retryable: true,
    });
    expect(await rejected).toMatchInlineSnapshot(
      `[ClusterVersionError: this requires cluster version 7, but the cluster is at 6: upgrade or start n2]`,
    );
    expect(log.map(({ bytes }) => keysOf(bytes))).toEqual([["a"]]);
    await apply();
    await written;
  });

  test("does not send a batch again after a truncation has lowered the cluster version", async () => {
    const { time, state, forwarded, proposer, session, opened } = createFixture();
    state.clusterVersion = 7;
    await opened();
    state.leader = OTHER;
    session.propose(GRANT, { deadline: 50_000 }).catch(() => undefined);
    await time.runDeferred();

    state.clusterVersion = 6;
    proposer.sendAgain();
    await time.advance(3_000);
    expect(forwarded).toHaveLength(1);

    state.clusterVersion = 7;
    await time.advance(200);
    expect(forwarded).toHaveLength(2);
  });

  test("sends nothing without a leader, so that 'not applied' is certain", async () => {
    const { time, state, log, session, opened } = createFixture();
    await opened();
    state.leader = undefined;
    const short = session.propose(put("short"), { deadline: time.now() + 1_000 }).catch((e) => e);
    session.propose(put("long"), { deadline: time.now() + 10_000 }).catch(() => undefined);
    const abort = new AbortController();
    const given = session
      .propose(put("given up"), { deadline: time.now() + 10_000, signal: abort.signal })
      .catch((e) => e);
    await time.advance(1_500);
    abort.abort();
    expect(await short).toMatchObject({ code: "REQUEST_TIMED_OUT", outcome: "not-applied" });
    expect(await given).toMatchObject({ code: "ABORTED", outcome: "not-applied" });

    state.leader = SELF;
    session.leaderKnown();
    await time.runDeferred();

    expect(log.map(({ bytes }) => keysOf(bytes))).toEqual([["long"]]);
  });

  test("keeps no reference to cancelled operations while there is no leader", async () => {
    const { time, state, session } = createFixture();
    state.leader = undefined;
    const gone: WeakRef<Operation>[] = [];
    const proposeUntil = (call: ReplicaCall): void => {
      const operation = put("gone");
      gone.push(new WeakRef(operation));
      session.propose(operation, call).catch(() => undefined);
    };
    for (let round = 0; round < 3; round++) {
      proposeUntil({ deadline: time.now() + 500 });
      await time.advance(1000);
      const leaves = new AbortController();
      proposeUntil({ deadline: time.now() + 5_000, signal: leaves.signal });
      leaves.abort();
    }
    await time.runDeferred();
    await new Promise(setImmediate);
    collectGarbage();
    expect(gone.filter((operation) => operation.deref() !== undefined)).toEqual([]);
    expect(session, "still in use").toBeInstanceOf(NodeSession);
  });

  test("is replaced if it ended because it was idle, without failing a write", async () => {
    const { time, log, session, apply, opened } = createFixture();
    await opened();
    const write = session.propose(put("a"), { deadline: 60_000 });
    await time.runDeferred();

    await apply("session-expired");
    expect(log.map(({ bytes }) => keysOf(bytes))).toEqual([["session-open"]]);
    await apply();
    await apply();

    await expect(write).resolves.toMatchObject({ kind: "put" });
  });

  test("is replaced if the cluster rejects its opening, because the applied index in it is too old", async () => {
    const { time, log, session, apply } = createFixture();
    const write = session.propose(put("a"), { deadline: 60_000 });
    await time.runDeferred();
    const first = openingIn(log);

    await apply("session-expired", { openings: false });

    const second = openingIn(log);
    expect(second.operations).toEqual([{ kind: "session-open", appliedIndex: APPLIED }]);
    expect(second.session).not.toEqual(first.session);
    await apply();
    await apply();
    await expect(write).resolves.toMatchObject({ kind: "put" });
  });

  test("reports 'unknown' if it ended and an earlier copy may have been applied", async () => {
    const { time, state, proposer, session, apply, opened } = createFixture();
    await opened();
    const write = session.propose(put("a"), { deadline: 60_000 }).catch((e) => e);
    await time.runDeferred();
    state.term = 2;
    proposer.sendAgain();

    await apply("session-expired");

    expect(await write).toMatchObject({ outcome: "unknown" });
  });

  test("is replaced without an error if it ended and the earlier copy was rejected", async () => {
    const { time, log, proposer, session, apply, opened } = createFixture();
    await opened();
    const write = session.propose(put("a"), { deadline: 60_000 }).catch((e) => e);
    await time.runDeferred();
    log.pop()?.settle({ kind: "rejected", token: 0, reason: "not-leader" });
    proposer.sendAgain();

    await apply("session-expired");
    await apply();
    await apply();

    expect(await write).toMatchObject({ kind: "put" });
  });

  test("reports 'unknown' if it ended and only one of two earlier copies was rejected", async () => {
    const { time, log, proposer, session, apply, opened } = createFixture();
    await opened();
    const write = session.propose(put("a"), { deadline: 60_000 }).catch((e) => e);
    await time.runDeferred();
    log.pop()?.settle({ kind: "rejected", token: 0, reason: "not-leader" });
    proposer.sendAgain();
    proposer.sendAgain();

    await apply("session-expired");

    expect(await write).toMatchObject({ outcome: "unknown" });
  });

  test("is not opened again at once if the leader is overloaded", async () => {
    const { time, state, forwarded, proposer, session } = createFixture();
    state.leader = OTHER;
    session.propose(put("a"), { deadline: 10_000 }).catch(() => undefined);
    let openings = 0;
    const reject = async (): Promise<void> => {
      await time.runDeferred();
      for (const bytes of forwarded.splice(0)) {
        openings++;
        const opening = decodeBatch(bytes);
        proposer.forwardRejected(opening, "overloaded");
      }
    };

    for (let round = 0; round < 100; round++) await reject();
    expect(openings).toBe(1);

    for (let ms = 0; ms < 1_000; ms++) {
      await time.advance(1);
      await reject();
    }
    expect(openings).toBe(11);
  });

  test("still checks deadlines after all operations have failed once", async () => {
    const { time, session, opened } = createFixture();
    await opened();
    session.failAll({ name: "x" } as never);

    const write = session.propose(put("a"), { deadline: time.now() + 500 }).catch((e) => e);
    await time.advance(1_000);

    expect(await write).toMatchObject({ code: "REQUEST_TIMED_OUT", outcome: "unknown" });
  });

  test("rejects operations that are too large, and all operations while applying is behind", async () => {
    const { state, session } = createFixture();
    const large = { ...put("k"), value: new Uint8Array(20_000) } as Operation;
    const role = "r".repeat(20_000);
    const grant = { action: "role-grant", role, permission: RANGE } as const;
    for (const operation of [large, { kind: "auth", change: grant } as const]) {
      await expect(session.propose(operation, { deadline: 1 })).rejects.toMatchObject({
        code: "REQUEST_TOO_LARGE",
      });
    }
    state.behind = true;
    await expect(session.propose(put("a"), { deadline: 1 })).rejects.toMatchObject({
      code: "OVERLOADED",
      outcome: "not-applied",
    });
  });
});

describe("a batch without a result", () => {
  test("is not proposed again while it is in the own log", async () => {
    const { time, log, session, opened } = createFixture();
    await opened();
    session.propose(put("a"), { deadline: time.now() + 60_000 }).catch(() => undefined);
    await time.runDeferred();
    const id = { term: 1, index: 1 };
    for (const { settle } of log) settle({ kind: "accepted", token: 0, id });

    await time.advance(30_000);

    expect(log).toHaveLength(1);
  });

  test("is sent to a new leader at once, and repeated at growing intervals", async () => {
    const { time, state, forwarded, proposer, session, opened } = createFixture();
    await opened();
    state.leader = OTHER;
    session.propose(put("a"), { deadline: time.now() + 60_000 }).catch(() => undefined);
    await time.advance(15_500);
    expect(forwarded.length).toBeGreaterThan(2);
    expect(forwarded.length).toBeLessThan(7);

    const before = forwarded.length;
    proposer.sendAgain();
    expect(forwarded).toHaveLength(before + 1);
  });

  test("fails with 'unknown' if its client sends it again", async () => {
    const { time, log, proposer } = createFixture();
    const failures: unknown[] = [];
    const batch = () => ({
      session: "s",
      firstSequence: 5,
      count: 1,
      bytes: new Uint8Array(3),
      deadline: 60_000,
      timesSent: 0,
      timesRejected: 0,
      sentAt: time.now(),
      acceptedInTerm: undefined,
      settle: () => undefined,
      fail: (failure: unknown) => failures.push(failure),
    });
    proposer.add(batch());
    proposer.add(batch());
    expect(failures).toMatchObject([{ outcome: "unknown" }]);

    // The batch is in no log only if both copies were rejected.
    const [first, second] = log;
    first?.settle({ kind: "rejected", token: 0, reason: "busy" });
    expect(failures).toHaveLength(1);
    second?.settle({ kind: "rejected", token: 0, reason: "busy" });
    expect(failures[1]).toMatchObject({ code: "OVERLOADED", outcome: "not-applied" });
  });
});

describe("a leader whose disk is nearly full", () => {
  test("rejects writes at once, and accepts them again when there is disk space", async () => {
    const { time, state, session, log, opened, apply } = createFixture();
    await opened();
    state.policy = "reject";
    await expect(session.propose(put("a"), { deadline: 60_000 })).rejects.toMatchObject({
      code: "NO_SPACE",
      outcome: "not-applied",
      retryable: false,
      message: "data/n1 is nearly full",
    });
    expect(log).toEqual([]);

    state.policy = "accept";
    const write = session.propose(put("a"), { deadline: 60_000 });
    await time.runDeferred();
    await apply();

    await expect(write).resolves.toMatchObject({ kind: "put" });
  });

  test("holds writes while it transfers leadership, and sends them to the next leader", async () => {
    const { time, state, session, proposer, log, forwarded, opened } = createFixture();
    await opened();
    state.policy = "hold";
    session.propose(put("a"), { deadline: 60_000 }).catch(() => undefined);
    await time.runDeferred();
    expect([log.length, forwarded.length]).toEqual([0, 0]);

    state.leader = OTHER;
    proposer.sendAgain();

    expect(forwarded.map((bytes) => keysOf(bytes))).toEqual([["a"]]);
  });

  test("fails the held writes if no voter can take over", async () => {
    const { time, state, session, opened } = createFixture();
    await opened();
    state.policy = "hold";
    const write = session.propose(put("a"), { deadline: 60_000 }).catch((failure) => failure);
    await time.runDeferred();

    state.policy = "reject";
    await time.advance(1_200);

    expect(await write).toMatchObject({ code: "NO_SPACE", outcome: "not-applied" });
  });

  test("rejects forwarded writes, and the other node fails them", async () => {
    const { time, state, session, proposer, forwarded, opened } = createFixture();
    await opened();
    state.leader = OTHER;
    const write = session.propose(put("a"), { deadline: 60_000 }).catch((failure) => failure);
    await time.runDeferred();
    const header = decodeBatchHeader(forwarded[0] ?? new Uint8Array());
    if (header === undefined) throw new Error("nothing was forwarded");

    proposer.forwardRejected(header, "no-space");

    expect(await write).toMatchObject({ code: "NO_SPACE", outcome: "not-applied" });
  });

  test("fails operations that wait for the node's session, instead of opening it repeatedly", async () => {
    const { time, state, session, proposer, forwarded } = createFixture();
    state.leader = OTHER;
    const write = session.propose(put("a"), { deadline: 60_000 }).catch((failure) => failure);
    await time.runDeferred();
    const opening = decodeBatchHeader(forwarded[0] ?? new Uint8Array());
    if (opening === undefined) throw new Error("nothing was forwarded");

    proposer.forwardRejected(opening, "no-space");
    await time.advance(5_000);

    expect(await write).toMatchObject({ code: "NO_SPACE" });
    expect(forwarded).toHaveLength(1);
  });
});
