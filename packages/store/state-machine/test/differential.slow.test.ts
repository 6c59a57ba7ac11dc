import { isDeepStrictEqual } from "node:util";
import { type Row, toByteString } from "@holdfast/base";
import {
  type CommandBatch,
  DEFAULT_OPERATION_LIMITS,
  datedEntry,
  encodeBatch,
  type Operation,
  type OperationResult,
  type RangeQuery,
  validateOperation,
} from "@holdfast/protocol/commands";
import {
  deletes,
  operations,
  plain,
  put,
  queryOf,
  sessionId,
  txns,
} from "@holdfast/protocol/samples";
import * as fc from "fast-check";
import { expect, test } from "vitest";
import { attachedKeysSteps, ResponseBudget, rangeSteps } from "../src/index.ts";
import { decodeCurrent, encodeCurrent } from "../src/rows/current-row.ts";
import { RowEncoder } from "../src/rows/row-encoder.ts";
import { drive, type SortedRows } from "./memory-rows.ts";
import { attachedTo } from "./naive-leases.ts";
import { NaiveStore } from "./naive-store.ts";
import {
  claimActions,
  datedActions,
  deadlineActions,
  deletionLimits,
  fills,
  inlineLimits,
  partLimits,
  type RandomAction,
  randomActions,
} from "./random-actions.ts";
import { TestStore, type TestStoreOptions } from "./test-store.ts";

/** Command sequences in one run. `npm run test:release` runs more. */
const RUNS = process.env["TESTS"] === "release" ? 1_000 : 100;
/** A low limit, so that the hash needs several passes. */
const PASS_REFERENCES = 20;
const seed = Number(process.env["HOLDFAST_SEED"] ?? Math.floor(Math.random() * 0x7fff_ffff));
process.stdout.write(`state-machine, random commands: HOLDFAST_SEED=${seed}\n`);

/** A listed version has 4 bytes in these tests. */
const listSizes = fc.constantFrom(0, 4, 8, 64);

/**
 * Runs the state machine and a naive model with the same input and compares them after each step. A
 * second state machine never restarts, collects garbage at other times and has other inline values.
 * The first one also restarts in the middle of entries, from the durable parts.
 */
class Pair {
  store: TestStore;
  readonly other: TestStore;
  readonly naive: NaiveStore;
  readonly #limits: TestStoreOptions;
  readonly #sent: CommandBatch[] = [];
  readonly #next = new Map<number, number>();
  #timeMs: number | undefined;

  constructor(options: {
    readonly inlineBytesMax: number;
    readonly revisionDeletionsMax: number;
    readonly partDeletions: number;
    readonly earlierBytesMax: number;
  }) {
    const { inlineBytesMax, revisionDeletionsMax, partDeletions, earlierBytesMax } = options;
    const keyIndexLimits = { pageKeysMax: 2, loadedBytesMax: 300, changesBytesMax: 300 };
    this.#limits = { revisionDeletionsMax, partDeletions, earlierBytesMax, keyIndexLimits };
    this.store = new TestStore(undefined, this.#limits);
    this.other = new TestStore(undefined, { ...this.#limits, inlineBytesMax, keyIndexLimits: {} });
    this.naive = new NaiveStore(revisionDeletionsMax);
    for (const session of [1, 2]) this.perform({ kind: "open", session });
  }

  perform(action: RandomAction): void {
    switch (action.kind) {
      case "batch":
        this.#batch(action);
        break;
      case "wait":
        this.#timeMs = Math.max(0, (this.#timeMs ?? 0) + action.ms);
        break;
      case "fill":
        this.#sendNew(
          1,
          action.keys.map((key) => put(key, "f")),
        );
        break;
      case "again":
        this.#again(action.which);
        break;
      case "open":
        this.#send(this.#batchOf(action.session, [{ kind: "session-open" }], 0, 0));
        break;
      case "expire":
        this.#expire(action);
        break;
      case "expire-lease":
      case "checkpoint":
        this.#sendAsLeader(action);
        break;
      case "unchecked":
        this.#sendNew(1, [action.operation]);
        break;
      case "read":
        this.#read(action.query);
        break;
      case "compact": {
        const revision = Math.max(0, this.naive.revision - action.back);
        this.#sendNew(1, [{ kind: "compact", revision }]);
        break;
      }
      case "collect":
        (action.here ? this.store : this.other).collect(action.parts);
        break;
      case "restart":
        this.store = this.store.restarted({
          inlineBytesMax: action.inlineBytesMax,
          ...this.#limits,
        });
    }
  }

  /** Compares everything readable before and after the garbage collection, and then the rows. */
  compareEverything(): void {
    this.#readEverything();
    for (const store of [this.store, this.other]) store.collect();
    this.#readEverything();
    expect(this.store.machine.collected).toBe(this.naive.compacted);
    expectSame(rowsWithoutInlineValues(this.store), rowsWithoutInlineValues(this.other));
    const versions = this.store.events().map(({ key, modRevision }) => `${modRevision}/${key}`);
    expect(new Set(versions).size).toBe(this.naive.versionsLeft());
    expect(this.store.rowsOf("history").length).toBeLessThanOrEqual(this.naive.versionsLeft());
    this.store = this.store.restarted(this.#limits);
    this.#readEverything();
  }

  #readEverything(): void {
    const { compacted, revision } = this.naive;
    for (let at = Math.max(1, compacted); at <= revision; at++) {
      const query = queryOf({ from: "\0", to: "\0", revision: at });
      const expected = this.naive.range(query);
      for (const store of [this.store, this.other]) {
        const { machine, rows } = store;
        expectSame(rows.read(rangeSteps(query, machine.point, machine.layout)), expected);
      }
      for (const key of new Set(this.naive.versions.map((version) => version.key))) {
        const one = { from: key, revision: at };
        expectSame(this.store.range(one), this.naive.range(queryOf(one)));
      }
      expectSame(this.store.hashKv(at), this.other.hashKv(at, PASS_REFERENCES));
    }
  }

  #expire({ session, idleSince }: RandomAction & { readonly kind: "expire" }): void {
    const idle = { session: sessionId(session), idleSince };
    this.#sendNew(1, [{ kind: "session-expire", sessions: [idle] }]);
  }

  #sendAsLeader(action: RandomAction & { readonly kind: "expire-lease" | "checkpoint" }): void {
    const id = action.lease;
    const renewedIndex = this.naive.leases.get(id)?.renewedIndex ?? 1;
    if (action.kind === "expire-lease") {
      return this.#sendNew(1, [{ kind: "lease-revoke", id, expiry: { renewedIndex, term: 1 } }]);
    }
    const { remainingSeconds } = action;
    const leases = [{ id, renewedIndex, remainingSeconds }];
    this.#sendNew(1, [{ kind: "lease-checkpoint", leases }]);
  }

  #batch(action: RandomAction & { readonly kind: "batch" }): void {
    const valid = action.operations.filter(
      (operation) => validateOperation(operation, DEFAULT_OPERATION_LIMITS) === undefined,
    );
    if (valid.length === 0) return;
    const next = this.#next.get(action.session) ?? 0;
    const first = Math.max(0, next + action.shift);
    const acked = Math.max(0, next - action.acknowledges);
    if (action.shift === 0) this.#next.set(action.session, next + valid.length);
    const batch = this.#batchOf(
      action.session,
      valid,
      first,
      action.acknowledges === 0 ? 0 : acked,
    );
    this.#send({ ...batch, nonce: action.nonce });
  }

  #again(which: number): void {
    const batch = this.#sent[which % Math.max(1, this.#sent.length)];
    if (batch !== undefined) this.#send(batch);
  }

  #sendNew(session: number, list: readonly Operation[]): void {
    const next = this.#next.get(session) ?? 0;
    this.#next.set(session, next + list.length);
    this.#send(this.#batchOf(session, list, next, 0));
  }

  #batchOf(
    session: number,
    list: readonly Operation[],
    firstSequence: number,
    ackedBelow: number,
  ): CommandBatch {
    return { session: sessionId(session), firstSequence, ackedBelow, operations: list };
  }

  #send(batch: CommandBatch): void {
    if (this.#sent.push(batch) % 2 === 0) this.store.loadPages();
    const timeMs = this.#timeMs;
    const expected = this.naive.apply(batch, timeMs);
    const bytes = encodeBatch(batch);
    const payload = timeMs === undefined ? bytes : datedEntry(bytes, { timeMs, offsetMs: 0 });

    const results = this.#applyInterrupted(payload);
    this.other.applyBytes(payload);

    expectSame(results, expected);
    expectSame(this.store.hashKv(), this.other.hashKv());
    expect(this.store.machine.revision).toBe(this.naive.revision);
    expect(this.store.machine.compactRevision).toBe(this.naive.compacted);
    expect(this.store.machine.rollingHash).toBe(this.other.machine.rollingHash);
    expect(this.store.machine.sessionCount).toBe(this.naive.sessions.size);
    this.#compareLeases();
    const alarms = this.store.machine.alarms.all().map(({ member, kind }) => `${member} ${kind}`);
    expect(alarms.sort()).toEqual([...this.naive.alarms.keys()].sort());
    for (const id of this.naive.sessions.keys()) {
      expect(this.store.machine.hasSession(id)).toBe(true);
    }
  }

  #compareLeases(): void {
    const { machine, rows } = this.store;
    expect(machine.leases.count).toBe(this.naive.leases.size);
    const state = this.naive.stateAt(this.naive.revision);
    for (const [id, lease] of this.naive.leases) {
      const keys = attachedTo(state, id);
      expectSame(machine.leases.find(id), { id, ...lease, keys: keys.length });
      const attached = rows.read(attachedKeysSteps(id, machine.layout, new ResponseBudget()));
      expectSame(attached.map(toByteString), keys);
    }
  }

  /**
   * Applies an entry. If parts of it became durable, applies it again after a restart from one of
   * them.
   */
  #applyInterrupted(payload: Uint8Array): readonly OperationResult[] {
    const { machine, rows } = this.store;
    const parts: SortedRows[] = [];
    const index = machine.applied.index + 1;
    const results = drive(machine.apply({ index, term: 1, payload }), rows.own, ({ kind }) => {
      if (kind === "commit") parts.push(rows.published.copy());
    });
    const part = parts[this.#sent.length % Math.max(1, parts.length)];
    if (part === undefined) return results;
    this.store = new TestStore(part, this.#limits);
    for (const [at, again] of this.store.applyBytes(payload).entries()) {
      // No caller waits for a restarted node, so the missing large results do not matter.
      if (again.kind === "answer-gone") continue;
      // A session does not store its own rejections, so they report the current revision.
      const isRepeated = again.kind === "failed" && again.failure.reason.startsWith("sequence-");
      expectSame(isRepeated ? { ...again, revision: results[at]?.revision } : again, results[at]);
    }
    return results;
  }

  #read(query: RangeQuery): void {
    const { machine, rows } = this.store;
    const expected = this.naive.range(query);

    const response = rows.read(rangeSteps(query, machine.point, machine.layout));

    if (typeof expected === "string") {
      expect(response).toMatchObject({ kind: "rejection", reason: expected });
      return;
    }
    expectSame(response, expected);
  }
}

/** Much faster than `toEqual`, which only runs to show a difference. */
function expectSame(actual: unknown, expected: unknown): void {
  const [one, other] = [plain(actual), plain(expected)];
  if (!isDeepStrictEqual(one, other)) expect(one).toEqual(other);
}

/** All rows but the pages; those of `current` without their optional values. */
function rowsWithoutInlineValues({ rows, machine }: TestStore): readonly Row[] {
  const { currentPrefix, currentEnd, pagePrefix } = machine.layout;
  const encoder = new RowEncoder();
  const shared = rows.published.all().filter(({ key }) => !key.startsWith(pagePrefix));
  return shared.map(({ key, value }) => {
    if (key < currentPrefix || key >= currentEnd) return { key, value };
    return { key, value: encodeCurrent(encoder, { ...decodeCurrent(value), value: undefined }) };
  });
}

test.each([
  ["all operations", randomActions],
  ["deadlines", fc.oneof({ weight: 4, arbitrary: deadlineActions }, randomActions)],
  [
    "entries with a time",
    fc.oneof({ weight: 5, arbitrary: datedActions }, deadlineActions, randomActions),
  ],
  ["claims", fc.oneof({ weight: 4, arbitrary: claimActions }, randomActions)],
])(
  "the state machine returns the same results as the naive model: %s",
  async (_, actions) => {
    await fc.assert(
      fc.property(
        fc.array(actions, { minLength: 1, maxLength: 40, size: "medium" }),
        inlineLimits,
        deletionLimits,
        partLimits,
        listSizes,
        (list, inlineBytesMax, revisionDeletionsMax, partDeletions, earlierBytesMax) => {
          const pair = new Pair({
            inlineBytesMax,
            revisionDeletionsMax,
            partDeletions,
            earlierBytesMax,
          });
          for (const action of list) pair.perform(action);
          pair.compareEverything();
        },
      ),
      { numRuns: RUNS, seed },
    );
  },
  120_000,
);

test("an expiry of feature level 6 in an entry with a time leaves the same clock after a replay", () => {
  const limits = { revisionDeletionsMax: 1, partDeletions: 1 };
  const pair = new Pair({ inlineBytesMax: 0, earlierBytesMax: 0, ...limits });
  pair.perform({ kind: "wait", ms: 0 });
  pair.perform({ kind: "unchecked", operation: { ...put("a", "1"), ttlSeconds: 1 } });
  pair.perform({ kind: "wait", ms: 1010 });

  pair.perform({
    kind: "unchecked",
    operation: { kind: "expire-keys", timeMs: 0, offsetMs: 5, term: 1 },
  });

  pair.compareEverything();
  expect(pair.store.machine.deadlines.clock).toEqual(pair.other.machine.deadlines.clock);
});

test("the results are also the same with operations on many keys and a low limit of deletions", async () => {
  const next = {
    kind: "batch",
    session: 1,
    shift: 0,
    acknowledges: 0,
  } as const;
  await fc.assert(
    fc.property(
      fc.array(fc.tuple(fills, fc.oneof(deletes, txns, txns)), { minLength: 1, maxLength: 6 }),
      fc.integer({ min: 1, max: 4 }),
      partLimits,
      listSizes,
      (list, revisionDeletionsMax, partDeletions, earlierBytesMax) => {
        const pair = new Pair({
          inlineBytesMax: 0,
          revisionDeletionsMax,
          partDeletions,
          earlierBytesMax,
        });
        for (const [fill, operation] of list) {
          pair.perform(fill);
          pair.perform({ ...next, operations: [operation] });
        }
        pair.compareEverything();
      },
    ),
    { numRuns: 100, seed },
  );
}, 120_000);

test("the results are also the same if revisions are skipped", async () => {
  const next = {
    kind: "batch",
    session: 1,
    shift: 0,
    acknowledges: 0,
  } as const;
  const steps = fc.tuple(randomActions, txns, fc.integer({ min: -1, max: 6 }), txns);
  await fc.assert(
    fc.property(
      fc.array(steps, { minLength: 1, maxLength: 8 }),
      partLimits,
      (list, partDeletions) => {
        // A cluster that can raise its revision always lists versions.
        const earlierBytesMax = 8;
        const pair = new Pair({
          inlineBytesMax: 0,
          revisionDeletionsMax: 100,
          partDeletions,
          earlierBytesMax,
        });
        for (const [action, before, by, after] of list) {
          const raise = { kind: "raise-revision", revision: pair.naive.revision + by } as const;
          pair.perform({ ...next, operations: [before, raise, after] });
          pair.perform(action);
        }
        pair.compareEverything();
      },
    ),
    { numRuns: RUNS, seed },
  );
}, 120_000);

test("equal logs give equal rows and hashes, wherever a machine restarts", async () => {
  await fc.assert(
    fc.property(
      fc.array(fc.array(operations, { minLength: 1, maxLength: 3 }), {
        minLength: 1,
        maxLength: 15,
      }),
      fc.nat({ max: 15 }),
      (log, restartAt) => {
        const steady = TestStore.withSession();
        let restarting = TestStore.withSession();
        for (const [at, list] of log.entries()) {
          const sent = { firstSequence: at * 3, ackedBelow: Math.max(0, at - 4) * 3 };
          steady.send(list, sent);
          restarting.send(list, sent);
          if (at === restartAt) restarting = restarting.restarted();
        }

        expect(restarting.rows.published.all()).toEqual(steady.rows.published.all());
        expect(restarting.machine.rollingHash).toBe(steady.machine.rollingHash);
        expect(restarting.machine.applied).toEqual(steady.machine.applied);
      },
    ),
    { numRuns: 100 },
  );
}, 120_000);

test("the rolling hash differs for different logs of equal length and effect", () => {
  const one = TestStore.withSession();
  const other = TestStore.withSession();

  one.applyBytes(undefined);
  one.send([{ kind: "session-open" }]);
  other.send([{ kind: "session-open" }]);
  other.applyBytes(undefined);

  expect(one.machine.applied).toEqual(other.machine.applied);
  expect(one.machine.rollingHash).not.toBe(other.machine.rollingHash);
  expect(toByteString(one.session)).toBe(toByteString(other.session));
});
