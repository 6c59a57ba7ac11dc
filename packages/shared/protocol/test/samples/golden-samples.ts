import {
  type AuthChange,
  type CommandBatch,
  compactedRejection,
  futureRejection,
  type KeyValue,
  type Operation,
  type OperationResult,
  type QueueQuery,
  type QueueQueryResult,
  type RangeOutcome,
  type RangeQuery,
} from "@holdfast/protocol/commands";
import {
  bytes,
  compareNumber,
  compareValue,
  del,
  jobAdd,
  jobClaim,
  put,
  queryOf,
  queueChange,
  range,
  sessionId,
  txn,
} from "./builders.ts";

const GRANTED = { key: bytes("a"), rangeEnd: bytes("b") };

/** Every change of users and roles. */
export const USERS_AND_ROLES: readonly Operation[] = (
  [
    { action: "user-add", user: "root", password: bytes("hash") },
    { action: "user-add", user: "alice", password: bytes("") },
    { action: "user-password", user: "root", password: bytes("new") },
    { action: "role-add", role: "r" },
    { action: "role-add", role: "s" },
    { action: "role-grant", role: "r", permission: { type: "read", ...GRANTED } },
    { action: "role-grant", role: "s", permission: { type: "readwrite", ...GRANTED } },
    { action: "role-revoke", role: "s", range: GRANTED },
    { action: "user-grant", user: "root", role: "root" },
    { action: "user-grant", user: "alice", role: "r" },
    { action: "user-grant", user: "alice", role: "s" },
    { action: "user-revoke", user: "alice", role: "s" },
    { action: "role-delete", role: "s" },
    { action: "enable", secret: bytes("secret") },
    { action: "disable" },
    { action: "user-delete", user: "alice" },
  ] satisfies readonly AuthChange[]
).map((change) => ({ kind: "auth", change }));

/**
 * Together, the samples contain every variant of each encoded format. Never change one; add new
 * ones.
 */
export const BATCHES: Readonly<Record<string, CommandBatch>> = {
  put: batch(1, 0, [put("key", "value")]),
  "put-all-fields": batch(2 ** 40, 2 ** 33, [
    put("k", "", { lease: -(2n ** 63n), prevKv: true, ignoreValue: true, ignoreLease: true }),
  ]),
  "put-lease": batch(1, 1, [put("k", "v", { lease: 2n ** 53n + 1n })]),
  "delete-one": batch(1, 1, [del("k")]),
  "delete-all": batch(1, 1, [del("\0", "\0", true)]),
  txn: batch(7, 5, [
    txn(
      [
        compareNumber("k", "version", "equal", 0n),
        compareNumber("k", "create", "greater", 5_000_000_000n),
        compareNumber("k", "mod", "less", -1n),
        compareNumber("k", "lease", "not-equal", 2n ** 63n - 1n),
        { ...compareValue("a", "equal", "x"), rangeEnd: bytes("b") },
      ],
      [put("k", "1"), range({ from: "k" }), txn([], [del("x", "y")])],
      [range({ from: "a", to: "\0", limit: 3, countOnly: true })],
    ),
  ]),
  "session-open": batch(0, 0, [{ kind: "session-open" }]),
  "session-open-behind": batch(1, 1, [{ kind: "session-open", appliedIndex: 300 }]),
  "session-expire": batch(3, 3, [
    { kind: "session-expire", sessions: [{ session: sessionId(9), idleSince: 77 }] },
  ]),
  compact: batch(4, 3, [{ kind: "compact", revision: 5_000_000_000 }, put("k", "v")]),
  leases: batch(4, 3, [
    { kind: "lease-grant", id: 7n, ttlSeconds: 60 },
    { kind: "lease-grant", id: -(2n ** 63n), ttlSeconds: 9_000_000_000 },
    { kind: "lease-revoke", id: 2n ** 63n - 1n, expiry: undefined },
    { kind: "lease-revoke", id: 7n, expiry: { renewedIndex: 5_000_000_000, term: 3 } },
    { kind: "lease-renew", ids: [7n, 2n ** 53n + 1n] },
    {
      kind: "lease-checkpoint",
      leases: [{ id: 7n, renewedIndex: 12, remainingSeconds: 5_000_000_000 }],
    },
    { kind: "compact", revision: 3 },
  ]),
  alarms: batch(4, 3, [
    { kind: "alarm", action: "activate", alarm: { member: 5_000_000_000n, kind: "nospace" } },
    { kind: "alarm", action: "deactivate", alarm: { member: 2n ** 64n - 1n, kind: "corrupt" } },
    { kind: "alarm", action: "leader-raise", alarm: { member: 1n, kind: "nospace" } },
    { kind: "alarm", action: "leader-clear", alarm: { member: 1n, kind: "nospace" } },
    { kind: "lease-grant", id: 7n, ttlSeconds: 60 },
    { kind: "compact", revision: 3 },
  ]),
  users: batch(4, 3, [{ ...put("k", "v"), user: "ali\u00c3\u00a7e" }, ...USERS_AND_ROLES]),
  owners: {
    ...batch(4, 3, [
      { kind: "raise-revision", revision: 2 ** 50 },
      {
        kind: "session-expire",
        sessions: [{ session: sessionId(9), idleSince: 7, closedBy: "b" }],
      },
    ]),
    user: "a",
  },
  "ttl-and-additions": batch(4, 3, [
    put("k", "v", { ttlSeconds: 300 }),
    put("n", "", { amount: -5_000_000_000 }),
    txn([], [put("n", "", { amount: 1, ttlSeconds: 60 })]),
  ]),
  "dated-puts": batch(4, 3, [
    put("k", "v", { ttlSeconds: 300, writtenAtMs: 1_800_000_000_000 }),
    put("n", "", { amount: 0, ttlSeconds: 60, writtenAtMs: 7 }),
  ]),
  limits: batch(4, 3, [{ kind: "set-limits", revisionBytes: 5_000_000_000, items: 26_214 }]),
  shares: batch(4, 3, [
    {
      kind: "set-limits",
      revisionBytes: 7,
      items: 26_214,
      shares: { poolBytes: 5_000_000_000, leases: 100_000, sessions: 273 },
    },
  ]),
  deadlines: batch(4, 3, [
    put("k", "v", { ttlSeconds: 300, writtenAtMs: 1_800_000_000_000, clockOffsetMs: 0 }),
    put("n", "", { amount: 1, ttlSeconds: 60, writtenAtMs: 7, clockOffsetMs: -5_000_000_000 }),
    { kind: "expire-keys", timeMs: 1_800_000_000_000, offsetMs: -7, term: 2 },
  ]),
  "expire-due": batch(4, 3, [
    { kind: "expire-due", ids: [] },
    { kind: "expire-due", ids: [0x7474_6c39_e8d6_0801n] },
  ]),
  "hot-keys": batch(4, 3, [
    put("n", "", { amount: -30, bounds: { min: 0, max: Number.MAX_SAFE_INTEGER } }),
    put("log/~", "v", { isAppend: true }),
    {
      kind: "txn",
      compares: [
        {
          target: "integer",
          result: "greater",
          key: bytes("n"),
          rangeEnd: bytes(""),
          operand: 29n,
        },
      ],
      success: [],
      failure: [],
    },
  ]),
  "token-key": batch(4, 3, [
    { kind: "auth", change: { action: "token-key", publicKey: bytes("public") } },
  ]),
  nonce: { ...batch(4, 3, [put("k", "v")]), nonce: 0xffff_ffff },
  "nonce-and-user": { ...batch(4, 3, [put("k", "v")]), user: "alice", nonce: 1 },
  "root-password": batch(4, 3, [
    { kind: "auth", change: { action: "root-password", password: bytes("new") } },
  ]),
  "spares-claims": batch(4, 3, [
    { ...del("a", "b"), sparesClaims: true },
    { ...del("a", "", true), sparesClaims: true },
  ]),
  jobs: batch(4, 3, [
    jobAdd("q", "1"),
    jobAdd("q", "", { idTtlSeconds: 60, group: bytes("g"), delayMs: 2 ** 33, trace: bytes("t") }),
    ...(["check", "start", "finish", "return", "postpone"] as const).map((action) =>
      jobClaim("q", 2 ** 50, action),
    ),
    jobClaim("q", 1, "fail", "why"),
    jobClaim("q", 1, "reject", "why"),
  ]),
  queues: batch(4, 3, [
    ...(
      [
        { action: "work", lease: -7n, slots: 1, attemptsMax: 2, backoffMs: 3, timeoutMs: 2 ** 33 },
        { action: "pause" },
        { action: "resume" },
        { action: "limit", runningMax: 9 },
        { action: "retry", id: bytes("id"), cursor: bytes("") },
        { action: "delete", id: bytes(""), cursor: bytes("c") },
        { action: "clear" },
      ] as const
    ).map((change) => queueChange("q", change)),
    txn([], [jobAdd("q", "1"), jobClaim("q", 1, "finish"), queueChange("q", { action: "pause" })]),
  ]),
  release: batch(4, 3, [queueChange("q", { action: "release", lease: -7n, after: 2 ** 50 })]),
  finish: batch(4, 4, [queueChange("q", { action: "finish", tokens: [1, 2 ** 50] })]),
};

export const QUERIES: Readonly<Record<string, readonly RangeQuery[]>> = {
  prefix: [queryOf({ from: "a/", to: "a0", keysOnly: true })],
  full: [
    queryOf({
      from: "a",
      to: "\0",
      limit: 10,
      revision: 2 ** 34,
      sortOrder: "descend",
      sortTarget: "value",
      keysOnly: true,
      countOnly: true,
      minModRevision: 1,
      maxModRevision: 2,
      minCreateRevision: 3,
      maxCreateRevision: -4,
    }),
  ],
  page: [queryOf({ from: "a", to: "b", limit: 2, skipsCount: true })],
  sorted: (["key", "version", "create", "mod"] as const).map((sortTarget) =>
    queryOf({ from: "a", to: "b", sortOrder: "ascend", sortTarget }),
  ),
};

const PAIR: KeyValue = {
  key: bytes("k"),
  value: bytes("v"),
  createRevision: 2,
  modRevision: 5_000_000_000,
  version: 3,
  lease: 0n,
};

const AUTH_FAILURES = [
  "user-missing",
  "permission-denied",
  "no-root-user",
  "no-root-role",
  "invalid-auth-management",
  "user-exists",
  "user-not-found",
  "role-exists",
  "role-not-found",
  "role-not-granted",
  "permission-not-granted",
  "too-many-names",
] as const;

export const RESULTS: Readonly<Record<string, readonly OperationResult[]>> = {
  puts: [
    { kind: "put", revision: 2, prevKv: undefined },
    { kind: "put", revision: 2 ** 32, prevKv: { ...PAIR, lease: 2n ** 62n } },
  ],
  deletes: [
    { kind: "delete-range", revision: 2, deleted: 0, prevKvs: [] },
    { kind: "delete-range", revision: 2, deleted: 1, prevKvs: [PAIR] },
  ],
  txn: [
    {
      kind: "txn",
      revision: 9,
      succeeded: true,
      responses: [
        { kind: "put", revision: 9, prevKv: undefined },
        { kind: "range", range: { revision: 9, kvs: [PAIR], more: true, count: 7 } },
        { kind: "txn", revision: 9, succeeded: false, responses: [] },
      ],
    },
  ],
  sessions: [
    { kind: "session-open", revision: 1 },
    { kind: "session-expire", revision: 1 },
    { kind: "answer-gone", revision: 300 },
  ],
  failures: [
    { kind: "failed", revision: 4, failure: { reason: "lease-not-found" } },
    { kind: "failed", revision: 4, failure: { reason: "key-not-found" } },
    { kind: "failed", revision: 4, failure: { reason: "compacted", compactRevision: 3 } },
    { kind: "failed", revision: 4, failure: { reason: "future-revision" } },
    { kind: "failed", revision: 4, failure: { reason: "session-expired" } },
    { kind: "failed", revision: 4, failure: { reason: "too-many-sessions" } },
    { kind: "failed", revision: 4, failure: { reason: "sequence-forgotten" } },
    { kind: "failed", revision: 4, failure: { reason: "sequence-beyond-window" } },
    { kind: "failed", revision: 4, failure: { reason: "malformed" } },
  ],
  compact: [
    { kind: "compact", revision: 5_000_000_000 },
    { kind: "put", revision: 2, prevKv: undefined },
  ],
  owners: [
    { kind: "raise-revision", revision: 2 ** 50 },
    { kind: "failed", revision: 4, failure: { reason: "foreign-session" } },
  ],
  limits: [{ kind: "set-limits", revision: 4 }],
  "user-leases": [
    { kind: "failed", revision: 4, failure: { reason: "too-many-leases", user: "app" } },
  ],
  "too-many-deletions": [
    { kind: "failed", revision: 5_000_000_000, failure: { reason: "too-many-deletions" } },
    { kind: "failed", revision: 4, failure: { reason: "malformed" } },
  ],
  leases: [
    { kind: "lease-grant", revision: 4 },
    { kind: "lease-revoke", revision: 5_000_000_000, deleted: 3 },
    { kind: "lease-renew", revision: 4, ttls: [60, 0, 9_000_000_000] },
    { kind: "lease-checkpoint", revision: 4 },
    { kind: "failed", revision: 4, failure: { reason: "lease-exists" } },
    { kind: "failed", revision: 4, failure: { reason: "too-many-leases" } },
    { kind: "failed", revision: 4, failure: { reason: "lease-full" } },
    { kind: "failed", revision: 4, failure: { reason: "expiry-overtaken" } },
  ],
  alarms: [
    { kind: "alarm", revision: 4, found: true },
    { kind: "alarm", revision: 5_000_000_000, found: false },
    { kind: "failed", revision: 4, failure: { reason: "no-space" } },
    { kind: "failed", revision: 4, failure: { reason: "corrupt" } },
    { kind: "failed", revision: 4, failure: { reason: "too-many-alarms" } },
    { kind: "lease-grant", revision: 4 },
  ],
  users: [
    { kind: "auth", revision: 5_000_000_000 },
    ...AUTH_FAILURES.map(
      (reason) => ({ kind: "failed", revision: 4, failure: { reason } }) as const,
    ),
  ],
  additions: [
    { kind: "put", revision: 2, prevKv: undefined, sum: -5_000_000_000 },
    { kind: "put", revision: 3, prevKv: undefined, sum: 1 },
    { kind: "failed", revision: 4, failure: { reason: "not-an-integer" } },
    { kind: "failed", revision: 4, failure: { reason: "overflow" } },
    { kind: "failed", revision: 4, failure: { reason: "too-many-copies" } },
  ],
  deadlines: [{ kind: "expire-keys", revision: 4 }],
  "expire-due": [{ kind: "expire-due", revision: 4 }],
  "hot-keys": [
    { kind: "put", revision: 2, prevKv: undefined, key: bytes("log/~00000000000000020000") },
    { kind: "failed", revision: 4, failure: { reason: "out-of-bounds", position: 1, value: -5 } },
    { kind: "failed", revision: 4, failure: { reason: "no-later-key" } },
  ],
  "sequence-reused": [{ kind: "failed", revision: 4, failure: { reason: "sequence-reused" } }],
  queues: [
    { kind: "job-add", revision: 4, isNew: true },
    { kind: "job-claim", revision: 5_000_000_000 },
    { kind: "queue", revision: 4, count: 256, cursor: bytes("c") },
    { kind: "failed", revision: 4, failure: { reason: "claim-lost" } },
    { kind: "failed", revision: 4, failure: { reason: "too-many-queues" } },
    {
      kind: "txn",
      revision: 4,
      succeeded: true,
      responses: [
        { kind: "job-add", revision: 4, isNew: false },
        { kind: "job-claim", revision: 4 },
        { kind: "queue", revision: 4, count: 0, cursor: bytes("") },
      ],
    },
  ],
};

const OF_QUEUE = { kind: "queue-query", key: bytes("q") } as const;

export const QUEUE_QUERIES: Readonly<Record<string, QueueQuery>> = {
  queues: { ...OF_QUEUE, of: "queues", rangeEnd: bytes("r") },
  dead: { ...OF_QUEUE, of: "dead", cursor: bytes("c") },
  claims: { ...OF_QUEUE, of: "claims", lease: -7n, after: 2 ** 50 },
};

const JOB = {
  id: bytes("id"),
  group: bytes("g"),
  payload: bytes("1"),
  attempt: 2,
  addedAtMs: 1_800_000_000_000,
};

export const QUEUE_RESULTS: Readonly<Record<string, QueueQueryResult>> = {
  queues: {
    of: "queues",
    queues: [
      {
        ...{ name: bytes("q"), isPaused: true, ready: 1, delayed: 2, running: 3, dead: 4 },
        ...{ workers: 5, slots: 6, runningMax: 7, oldestAgeMs: 8 },
        ...{ added: 2 ** 33, finished: 10, failed: 11 },
      },
    ],
    more: false,
  },
  dead: {
    of: "dead",
    jobs: [{ ...JOB, error: bytes("why"), diedAtMs: 1_800_000_000_010 }],
    cursor: bytes("c"),
  },
  claims: {
    of: "claims",
    jobs: [{ ...JOB, token: 2 ** 50, trace: bytes("t"), isSuspect: true }],
    isRegistered: true,
  },
};

export const RANGE_RESULTS: Readonly<Record<string, readonly RangeOutcome[]>> = {
  found: [{ revision: 9, kvs: [PAIR], more: false, count: 1 }],
  missing: [{ revision: 9, kvs: [], more: false, count: 0 }],
  refused: [compactedRejection(5), futureRejection()],
};

export function batch(
  firstSequence: number,
  ackedBelow: number,
  operations: readonly Operation[],
): CommandBatch {
  return { session: sessionId(0xab), firstSequence, ackedBelow, operations };
}
