import type { CommandBatch } from "@holdfast/protocol/commands";
import {
  batch,
  bytes,
  del,
  jobAdd,
  jobClaim,
  put,
  queueChange,
  txn,
  USERS_AND_ROLES,
} from "@holdfast/protocol/samples";

/**
 * A log whose stored rows are compared with recorded ones: small and large values, a second
 * version, deletions, a transaction, acknowledgements.
 */
export const LOG: readonly CommandBatch[] = [
  batch(0, 0, [{ kind: "session-open" }]),
  batch(0, 0, [put("a", "1"), put("zero\0key", "2"), put("large", "x".repeat(300))]),
  batch(3, 0, [put("a", "3", { prevKv: true }), del("zero", "zz"), del("nothing")]),
  batch(6, 4, [txn([], [put("t", "4"), del("a"), put("u", "")])]),
];

/** A log with leases: one is renewed and one ends; keys are attached, detached and moved. */
export const LEASE_LOG: readonly CommandBatch[] = [
  batch(0, 0, [{ kind: "session-open" }]),
  batch(1, 0, [
    { kind: "lease-grant", id: 7n, ttlSeconds: 60 },
    { kind: "lease-grant", id: -1n, ttlSeconds: 300 },
    { kind: "lease-grant", id: 8n, ttlSeconds: 2 },
    put("a", "1", { lease: 7n }),
    put("b\0", "2", { lease: 7n }),
    put("moves", "3", { lease: 7n }),
    put("dies", "4", { lease: 8n }),
  ]),
  batch(8, 8, [
    put("moves", "5", { lease: -1n }),
    put("a", "6"),
    { kind: "lease-renew", ids: [7n, 9n] },
    { kind: "lease-checkpoint", leases: [{ id: -1n, renewedIndex: 2, remainingSeconds: 250 }] },
    { kind: "lease-revoke", id: 8n, expiry: { renewedIndex: 2, term: 3 } },
  ]),
];

/**
 * A log whose lists of versions stay with their key, or move to `history` rows because of their
 * size, a deletion or a lease.
 */
export const LISTS_LOG: readonly CommandBatch[] = [
  batch(0, 0, [{ kind: "session-open" }]),
  batch(1, 0, [
    { kind: "lease-grant", id: 7n, ttlSeconds: 60 },
    ...["1", "2", "3", "4", "5"].map((value) => put("a", value)),
    ...[put("b", "1"), put("b", "2"), del("b")],
    ...[put("c", "1"), put("c", "2", { lease: 7n }), put("c", "3")],
    put("d", "1", { lease: 7n }),
  ]),
];

/**
 * A log with alarms and operations that they block. Member 5's alarm remains: only a client can end
 * it.
 */
export const ALARM_LOG: readonly CommandBatch[] = [
  batch(0, 0, [{ kind: "session-open" }]),
  batch(1, 0, [
    { kind: "alarm", action: "activate", alarm: { member: 0x1234n, kind: "corrupt" } },
    del("a"),
    { kind: "alarm", action: "deactivate", alarm: { member: 0x1234n, kind: "corrupt" } },
    { kind: "alarm", action: "leader-raise", alarm: { member: 2n ** 64n - 1n, kind: "nospace" } },
    { kind: "alarm", action: "activate", alarm: { member: 5n, kind: "nospace" } },
    { kind: "alarm", action: "leader-clear", alarm: { member: 5n, kind: "nospace" } },
    put("a", "1"),
  ]),
];

/** A log with users and roles, which ends before authentication is disabled. */
export const USER_LOG: readonly CommandBatch[] = [
  batch(0, 0, [{ kind: "session-open" }]),
  batch(1, 0, USERS_AND_ROLES.slice(0, -2)),
];

/** Follows {@link LOG}. The rows are compared during the garbage collection and after it. */
export const COMPACTION: CommandBatch = batch(9, 9, [{ kind: "compact", revision: 6 }]);

/**
 * A log whose session has an owner, with a counter and with keys that share a lease for their TTL.
 */
export const TTL_LOG: readonly CommandBatch[] = [
  batch(0, 0, [{ kind: "session-open" }]),
  batch(1, 0, [put("a", "1", { ttlSeconds: 60 }), put("n", "", { amount: -7, ttlSeconds: 60 })]),
].map((each) => ({ ...each, user: "alice" }));

/** A log with deadlines: one key expires, and one gets its TTL from an addition. */
export const DEADLINE_LOG: readonly CommandBatch[] = [
  batch(0, 0, [{ kind: "session-open" }]),
  batch(1, 0, [
    put("a", "1", { ttlSeconds: 1, writtenAtMs: 1_800_000_000_001, clockOffsetMs: 0 }),
    put("n", "1"),
    put("n", "", {
      amount: 1,
      ttlSeconds: 60,
      writtenAtMs: 1_800_000_000_001,
      clockOffsetMs: -300,
    }),
    { kind: "expire-keys", timeMs: 1_800_000_001_250, offsetMs: -300, term: 3 },
  ]),
];

/** A log whose second batch has a nonce. */
export const NONCE_LOG: readonly CommandBatch[] = [
  batch(0, 0, [{ kind: "session-open" }]),
  { ...batch(1, 1, [del("nothing")]), nonce: 0x0102_0304 },
];

/** The time of each entry of {@link QUEUE_LOG}. */
export const QUEUE_LOG_MS = 1_800_000_000_000;
/** The queue takes the first number, and the claims take the next ones. */
const FIRST_TOKEN = QUEUE_LOG_MS * 1000 + 1;
const TERMS = { action: "work", attemptsMax: 5, backoffMs: 100, timeoutMs: 9_000 } as const;

/** A log that leaves a row in each section of a queue, a worker with a claim, and a payload. */
export const QUEUE_LOG: readonly CommandBatch[] = [
  batch(0, 0, [{ kind: "session-open" }]),
  batch(1, 0, [
    { kind: "lease-grant", id: 7n, ttlSeconds: 60 },
    queueChange("q", { ...TERMS, lease: 7n, slots: 4 }),
    jobAdd("q", "finished", { id: bytes("f"), idTtlSeconds: 60 }),
    jobAdd("q", "dead", { id: bytes("d"), idTtlSeconds: 60 }),
    jobAdd("q", "running", { group: bytes("g"), trace: bytes("t") }),
    jobAdd("q", "returned"),
    jobAdd("q", "grouped", { group: bytes("g") }),
    jobAdd("q", "x".repeat(1024), { delayMs: 500 }),
    queueChange("q", { action: "limit", runningMax: 1 }),
    jobClaim("q", FIRST_TOKEN, "finish"),
    jobClaim("q", FIRST_TOKEN + 1, "reject", "why"),
    jobClaim("q", FIRST_TOKEN + 3, "return"),
  ]),
];
