import type { ClaimAction, WorkerTerms } from "@holdfast/protocol/commands";
import * as fc from "fast-check";
import type { NewJob } from "./naive-queue.ts";

export const QUEUES: readonly string[] = ["a", "b"];
export const LEASES: readonly bigint[] = [1n, 2n, 3n];

export type JobAction = { readonly queue: string } & (
  | ({ readonly do: "add"; readonly isLarge: boolean } & Omit<NewJob, "payload">)
  /** `which` selects one of the queue's claims, or one that has ended. */
  | { readonly do: ClaimAction; readonly which: number; readonly isStale: boolean }
);

export type Action =
  | JobAction
  | { readonly do: "txn"; readonly actions: readonly JobAction[] }
  | { readonly do: "work"; readonly queue: string; readonly lease: bigint; terms: WorkerTerms }
  /** It keeps all but the latest `tokens` of all workers. */
  | { readonly do: "release"; readonly queue: string; readonly lease: bigint; tokens: number }
  /** Each number counts back from the latest token, so some are stale, repeated or foreign. */
  | { readonly do: "finish many"; readonly queue: string; readonly ages: readonly number[] }
  | { readonly do: "grant" | "expire" | "revoke"; readonly lease: bigint }
  | { readonly do: "pause" | "resume" | "clear"; readonly queue: string }
  | { readonly do: "limit"; readonly queue: string; readonly runningMax: number }
  | { readonly do: "retry" | "delete"; readonly queue: string; readonly id: string }
  | { readonly do: "advance" }
  | { readonly do: "end a part" }
  | { readonly do: "recover" };

export interface Entry {
  /** The time since the last entry; `undefined` for the entry of a recovery, which has none. */
  readonly afterMs: number | undefined;
  readonly actions: readonly Action[];
  /** See `TwinStores.apply`. */
  readonly restartAt: number;
}

const queue = fc.constantFrom("a", "a", "a", "b");
const lease = fc.constantFrom(...LEASES);
const id = fc.constantFrom("i", "j", "k", "l");
const one = fc.constantFrom;

const add = fc.record({
  do: one("add"),
  queue,
  id,
  idTtlSeconds: one(0, 0, 1, 5),
  group: one("", "", "g", "h"),
  delayMs: one(0, 0, 0, 0, 5, 300, 2_000),
  isLarge: one(false, false, false, true),
});

const claim = fc.record({
  do: one(
    "finish",
    "finish",
    "fail",
    "fail",
    "start",
    "start",
    "check",
    "reject",
    "return",
    "postpone",
  ),
  queue,
  which: fc.nat({ max: 20 }),
  isStale: one(false, false, false, false, true),
});

const terms = fc.record({
  slots: one(1, 2, 3, 3, 0),
  attemptsMax: one(1, 2, 3, 5),
  backoffMs: one(0, 100),
  timeoutMs: one(995, 60_000, 60_000),
});

const single: fc.Arbitrary<Action> = fc.oneof(
  { weight: 8, arbitrary: add },
  { weight: 8, arbitrary: claim },
  {
    weight: 2,
    arbitrary: fc.record({
      do: one("txn"),
      actions: fc.array(fc.oneof(add, claim), { minLength: 1, maxLength: 3 }),
    }),
  },
  { weight: 1, arbitrary: fc.record({ do: one("work"), queue, lease, terms }) },
  { weight: 1, arbitrary: fc.record({ do: one("release"), queue, lease, tokens: one(1, 2, 9) }) },
  {
    weight: 2,
    arbitrary: fc.record({
      do: one("finish many"),
      queue,
      ages: fc.array(fc.nat(5), { maxLength: 5 }),
    }),
  },
  { weight: 3, arbitrary: fc.record({ do: one("expire", "expire", "revoke"), lease }) },
  { weight: 1, arbitrary: fc.record({ do: one("resume", "resume", "pause", "clear"), queue }) },
  { weight: 1, arbitrary: fc.record({ do: one("limit"), queue, runningMax: one(0, 0, 1, 3) }) },
  {
    weight: 1,
    arbitrary: fc.record({ do: one("retry", "delete"), queue, id: fc.oneof(id, one("")) }),
  },
  { weight: 3, arbitrary: fc.record({ do: one("advance") }) },
  { weight: 4, arbitrary: fc.record({ do: one("end a part") }) },
);

const newWorker: fc.Arbitrary<Action[]> = fc.record({ queue, lease, terms }).map((worker) => [
  { do: "grant", lease: worker.lease },
  { do: "work", ...worker },
]);

const actions = fc.oneof({ weight: 7, arbitrary: single.map((action) => [action]) }, newWorker);
const restartAt = one(9, 0, 1, 1, 2);

export const entries: fc.Arbitrary<Entry> = fc.oneof(
  {
    weight: 50,
    arbitrary: fc.record({
      afterMs: one(0, 0, 10, 100, 300, 1_000),
      actions: fc.array(actions, { minLength: 1, maxLength: 5 }).map((all) => all.flat()),
      restartAt,
    }),
  },
  fc.record({ afterMs: one(undefined), actions: one([{ do: "recover" }]), restartAt }),
);
