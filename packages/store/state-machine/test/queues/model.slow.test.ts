import { toByteString } from "@holdfast/base";
import type { Operation, TxnBranchOperation } from "@holdfast/protocol/commands";
import { bytes, jobAdd, jobClaim, plain, put, queueChange, txn } from "@holdfast/protocol/samples";
import * as fc from "fast-check";
import { expect, test } from "vitest";
import { decodeJob, payloadKey, SECTIONS } from "../../src/rows/job-row.ts";
import { decodeWorker, workerKey } from "../../src/rows/queue-row.ts";
import { uint64At } from "../../src/rows/row-layout.ts";
import type { TestStore } from "../test-store.ts";
import { LEASE_TTL_SECONDS, NaiveQueue } from "./naive-queue.ts";
import {
  type Action,
  type Entry,
  entries,
  type JobAction,
  LEASES,
  QUEUES,
} from "./queue-actions.ts";
import { claimsOf, deadOf, queueRows, summaryOf } from "./queue-reads.ts";
import { END_OF_PART, TwinStores } from "./twin-stores.ts";

/** An operation, and its effect on the model, which returns the expected result. */
interface Step<One = Operation> {
  readonly operation: One;
  readonly failure?: string | undefined;
  run(): unknown;
}

/** Leaves nothing in any queue. */
const CLEANUP: Entry = {
  afterMs: 10_000,
  restartAt: 0,
  actions: [
    ...LEASES.map((lease) => ({ do: "revoke", lease }) as const),
    ...QUEUES.flatMap((queue): Action[] => [
      { do: "clear", queue },
      { do: "delete", queue, id: "" },
      { do: "resume", queue },
      { do: "limit", queue, runningMax: 0 },
    ]),
    { do: "advance" },
  ],
};

class Comparison {
  readonly twins = new TwinStores();
  suspects = 0;
  readonly #models = new Map(QUEUES.map((name) => [name, new NaiveQueue()]));
  /** The index of the entry that has granted each lease. */
  readonly #leases = new Map<bigint, number>();
  readonly #tokens: number[] = [];
  #timeMs = 1_800_000_000_000;
  #jobs = 0;

  /** Compares the model with the machine after each operation, and the twins after the entry. */
  apply({ afterMs, actions, restartAt }: Entry): void {
    this.#timeMs += afterMs ?? 0;
    const timeMs = afterMs === undefined ? undefined : this.#timeMs;
    const operations: Operation[] = [];
    for (const action of actions) {
      if (action.do === "end a part") {
        operations.push(...END_OF_PART);
        continue;
      }
      const { operation, failure, run } = this.#step(action);
      operations.push(operation);
      const { store, result } = this.twins.preview(operations, timeMs);
      const unexplained = this.#offerChoices(store);
      const expected = failure
        ? { failure: { reason: failure } }
        : { kind: operation.kind, ...Object(run()) };
      expect(result).toMatchObject(expected);
      for (const model of this.#models.values()) model.dispatch();
      expect(unexplained.flat(), "claims that the model has not made").toEqual([]);
      for (const name of QUEUES) this.#compare(store, name);
    }
    this.twins.apply(operations, timeMs, restartAt);
  }

  #model(name: string): NaiveQueue {
    return this.#models.get(name) as NaiveQueue;
  }

  #step(action: Action & { readonly do: Exclude<Action["do"], "end a part"> }): Step {
    const all = [...this.#models.values()];
    switch (action.do) {
      case "txn": {
        const steps = action.actions.map((one) => this.#jobStep(one));
        return {
          operation: txn([], [...steps.map(({ operation }) => operation), put("key")]),
          failure: steps.find(({ failure }) => failure)?.failure,
          run: () => ({ responses: [...steps.map(({ run }) => run()), { kind: "put" }] }),
        };
      }
      case "grant":
      case "expire":
      case "revoke":
        return this.#leaseStep(action.do, action.lease);
      case "advance":
        return {
          operation: { kind: "expire-due", ids: [] },
          run: () => all.forEach((model) => void model.advance()),
        };
      case "recover":
        return {
          operation: { kind: "raise-revision", revision: 1_000 },
          run: () => LEASES.forEach((lease) => void this.#endWorkers(lease, false)),
        };
      default:
        return this.#queueStep(action);
    }
  }

  #queueStep(action: Extract<Action, { readonly queue: string }>): Step {
    const { queue } = action;
    const model = this.#model(queue);
    switch (action.do) {
      case "work":
        return {
          operation: queueChange(queue, { action: "work", lease: action.lease, ...action.terms }),
          failure: this.#leases.has(action.lease) ? undefined : "lease-not-found",
          run: () => model.work(action.lease, action.terms),
        };
      case "release": {
        const [{ lease }, after] = [action, this.#tokens.at(-1 - action.tokens) ?? 0];
        return {
          operation: queueChange(queue, { action: "release", lease, after }),
          run: () => ({ count: model.release(lease, after) }),
        };
      }
      case "finish many": {
        const tokens = action.ages.map((age) => this.#tokens.at(-1 - age) ?? 1);
        const run = () => {
          const cursor = Uint8Array.from(tokens, (token) => Number(!model.hasClaim(token)));
          for (const token of tokens) if (model.hasClaim(token)) model.act(token, "finish");
          return { cursor };
        };
        return { operation: queueChange(queue, { action: "finish", tokens }), run };
      }
      case "pause":
      case "resume":
        return {
          operation: queueChange(queue, { action: action.do }),
          run: () => void Object.assign(model, { isPaused: action.do === "pause" }),
        };
      case "limit":
        return {
          operation: queueChange(queue, { action: "limit", runningMax: action.runningMax }),
          run: () => void Object.assign(model, { runningMax: action.runningMax }),
        };
      case "clear":
        return {
          operation: queueChange(queue, { action: "clear" }),
          run: () => ({ count: model.clear() }),
        };
      case "retry":
      case "delete": {
        const change = { action: action.do, id: bytes(action.id), cursor: bytes("") };
        return {
          operation: queueChange(queue, change),
          run: () => ({ count: model[change.action](action.id) }),
        };
      }
      default:
        return this.#jobStep(action);
    }
  }

  #jobStep(action: JobAction): Step<Operation & TxnBranchOperation> {
    const model = this.#model(action.queue);
    const dispatched = (result: object): object => {
      model.dispatch();
      return result;
    };
    if (action.do === "add") {
      const { id, idTtlSeconds, group, delayMs, isLarge } = action;
      const payload = `${this.#jobs++}`.padEnd(isLarge ? 1024 : 0);
      const fields = { id: bytes(id), idTtlSeconds, group: bytes(group), delayMs };
      return {
        operation: jobAdd(action.queue, payload, fields),
        run: () => dispatched({ isNew: model.add({ id, idTtlSeconds, group, delayMs, payload }) }),
      };
    }
    const tokens = this.#tokens.filter((token) => model.hasClaim(token) !== action.isStale);
    const token = tokens[action.which % tokens.length] ?? 1;
    return {
      operation: jobClaim(action.queue, token, action.do, "why"),
      failure: model.hasClaim(token) ? undefined : "claim-lost",
      run: () => {
        model.act(token, action.do);
        return dispatched({ kind: "job-claim" });
      },
    };
  }

  #leaseStep(what: "grant" | "expire" | "revoke", id: bigint): Step {
    const renewedIndex = this.#leases.get(id);
    if (what === "grant")
      return {
        operation: { kind: "lease-grant", id, ttlSeconds: LEASE_TTL_SECONDS },
        failure: renewedIndex === undefined ? undefined : "lease-exists",
        run: () => void this.#leases.set(id, this.twins.steady.machine.applied.index + 1),
      };
    const expiry = what === "expire" ? { renewedIndex: renewedIndex ?? 0, term: 1 } : undefined;
    return {
      operation: { kind: "lease-revoke", id, expiry },
      failure: renewedIndex === undefined ? "lease-not-found" : undefined,
      run: () => {
        this.#leases.delete(id);
        this.#endWorkers(id, what === "expire");
      },
    };
  }

  #endWorkers(lease: bigint, hasCrashed: boolean): void {
    for (const model of this.#models.values()) model.endWorker(lease, hasCrashed);
  }

  /** Returns the new claims of each queue. Its model takes them from that list. */
  #offerChoices(store: TestStore): readonly object[][] {
    const highest = Math.max(0, ...this.#tokens);
    return [...this.#models].map(([name, model]) => {
      const fresh = LEASES.flatMap((lease) => {
        const row = store.rows.published.get(workerKey(store.machine.layout, lease, name));
        return (row ? decodeWorker(row).claims : []).map(({ token }) => ({ token, lease }));
      })
        .filter(({ token }) => token > highest)
        .sort((a, b) => a.token - b.token);
      this.#tokens.push(...fresh.map(({ token }) => token));
      model.nowMs = this.#timeMs;
      model.choices = { nextClaim: () => fresh.shift(), dueMsOf: (job) => dueMsOf(store, job) };
      return fresh;
    });
  }

  #compare(store: TestStore, name: string): void {
    const model = this.#model(name);
    expect(summaryOf(store, name) ?? new NaiveQueue().counts).toMatchObject(model.counts);
    expect(plain(deadOf(store, name))).toMatchObject(model.dead);
    for (const lease of LEASES) {
      const { jobs, isRegistered } = claimsOf(store, name, lease);
      expect(plain(jobs)).toMatchObject(model.deliverable(lease));
      expect(isRegistered).toBe(model.workers.has(lease));
      if (jobs[0]?.isSuspect) this.suspects++;
    }
  }
}

function dueMsOf(store: TestStore, wanted: string): number | undefined {
  const { layout } = store.machine;
  const at = layout.jobPrefix.length + 8;
  const row = queueRows(store).find(({ key, value }) => {
    if (!key.startsWith(layout.jobPrefix) || key[at] !== SECTIONS.delayed) return false;
    const { payload } = decodeJob(value);
    const found =
      "number" in payload ? store.rows.published.get(payloadKey(layout, payload.number)) : payload;
    return found !== undefined && toByteString(found) === wanted;
  });
  return row && uint64At(row.key, at + 1);
}

test("queues agree with a naive model, survive restarts, and leave no rows", async () => {
  const reached = { suspects: 0, restartsInEntries: 0 };

  await fc.assert(
    fc.property(fc.array(entries, { maxLength: 60, size: "max" }), (log) => {
      const comparison = new Comparison();
      for (const entry of [...log, CLEANUP]) comparison.apply(entry);

      expect(queueRows(comparison.twins.steady)).toEqual([]);
      expect(comparison.twins.steady.machine.queues.items).toBe(0);
      reached.suspects += comparison.suspects;
      reached.restartsInEntries += comparison.twins.restartsInEntries;
    }),
    { numRuns: process.env["TESTS"] === "release" ? 1_000 : 50 },
  );

  expect(reached.suspects).toBeGreaterThan(0);
  expect(reached.restartsInEntries).toBeGreaterThan(0);
});
