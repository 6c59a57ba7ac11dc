import type { WireMethod, WireRequest, WireResponse } from "../stores/wire-method.ts";

/** A request with the responses of both stores. */
export interface Exchange {
  readonly asked: WireRequest;
  readonly etcd: WireResponse;
  readonly holdfast: WireResponse;
}

/** A difference that the comparison accepts. docs/reference/compatibility.md lists all of them. */
export interface KnownDifference {
  readonly where: string;
  readonly etcd: string;
  readonly holdfast: string;
  readonly why: string;
  /** Fields of a method's response that are not compared. */
  readonly fields?: readonly `${WireMethod}.${string}`[];
  /** Whether this difference explains the different responses. */
  readonly excuses?: (exchange: Exchange) => boolean;
}

/** The codes of transactions that are rejected because of one of their operations. */
const REJECTED_STEPS: ReadonlySet<string> = new Set([
  "INVALID_ARGUMENT",
  "NOT_FOUND",
  "OUT_OF_RANGE",
]);
const COMPACTED = "etcdserver: mvcc: required revision has been compacted";

export const KNOWN_DIFFERENCES: readonly KnownDifference[] = [
  {
    where: "`cluster_id`, `member_id` and `raft_term` of headers; ids, names and URLs of members",
    etcd: "its own",
    holdfast: "its own",
    why: "They belong to a cluster. Only whether they are set is compared.",
    fields: ["MemberList.members"],
  },
  {
    where: "Status: version, sizes, indices, terms, leader",
    etcd: "3.7.4, bbolt file size",
    holdfast: "3.7.4, size of the state files",
    why: "They describe a process.",
    fields: [
      "Status.version",
      "Status.dbSize",
      "Status.dbSizeInUse",
      "Status.leader",
      "Status.raftIndex",
      "Status.raftTerm",
      "Status.raftAppliedIndex",
    ],
  },
  {
    where: "Status: `storageVersion`, `dbSizeQuota`, `downgradeInfo`; HashKV: `hash_revision`",
    etcd: "set; 3.4 does not have them",
    holdfast: "set",
    why: "3.6 added these fields.",
    fields: [
      "Status.storageVersion",
      "Status.dbSizeQuota",
      "Status.downgradeInfo",
      "HashKV.hash_revision",
    ],
  },
  {
    where: "Alarm: the header",
    etcd: "3.4: missing in the response to GET",
    holdfast: "set, as in 3.6",
    why: "A 3.4 bug.",
    fields: ["Alarm.header"],
  },
  {
    where: "HashKV: `hash`",
    etcd: "CRC-32C of bbolt's records",
    holdfast: "hash of its own rows",
    why: "Hashes are only comparable between members of one implementation.",
    fields: ["HashKV.hash"],
  },
  {
    where: "Range with an unknown sort order or sort target",
    etcd: "3.4: mishandles them",
    holdfast: '"invalid sort option", as in 3.6',
    why: "A 3.4 bug. Not compared.",
  },
  {
    where: "A compare with an unknown result or target",
    etcd: "the comparison succeeds, or counts as equal",
    holdfast: "rejected: INVALID_ARGUMENT",
    why: "A comparison that the server does not understand must not let a write pass. Not compared.",
  },
  {
    where: "Some transactions with deletions and `ignore_value` or `ignore_lease`",
    etcd: "no response",
    holdfast: "responds",
    why: "An etcd bug. Not compared.",
  },
  {
    where: "Reads after some compactions",
    etcd: "the process exits",
    holdfast: "responds",
    why: "An etcd bug. Not compared.",
  },
  {
    where: "A transaction that writes, and reads at a compacted revision, on several members",
    etcd: "some members reject it and others apply it, so they diverge",
    holdfast: "all members reject it",
    why: "etcd issue 21432. Compared on one member only.",
  },
  {
    where: "HTTP requests with a foreign `Origin` or `Host`",
    etcd: "served by default",
    holdfast: "rejected, unless `http.allowedOrigins` or `http.allowedHosts` lists them",
    why: "Any web page could otherwise change the keys of a local cluster. Not compared.",
  },
  {
    where: "An empty `range_end` that is present in the encoded message",
    etcd: "means all following keys",
    holdfast: "means no range end",
    why: "proto3 does not distinguish empty from missing, and no client sends it. Not compared.",
  },
  {
    where: "Sort with ties: their order, and which of them a limit drops",
    etcd: "random",
    holdfast: "by key",
    why: "etcd's sort is not stable. The comparison sorts them first.",
  },
  {
    where: "A watch that starts at the compact revision: a deletion at that revision",
    etcd: "3.4: lost",
    holdfast: "delivered, as in 3.4.34 and later",
    why: "A 3.4 bug. Not compared.",
  },
  {
    where: "A new watch that reuses the id of one cancelled by compaction, on the same stream",
    etcd: "rejected: duplicate watch ID",
    holdfast: "accepted",
    why: "etcd does not release the id. Not compared.",
  },
  {
    where:
      "A progress request while a watch on the stream is behind or starts at a future revision",
    etcd: "3.4: immediate response",
    holdfast: "no response, as in 3.4.31 and later",
    why: "The response would say that everything up to its revision was delivered. Not compared.",
  },
  {
    where: "Range with `keys_only`: the lease of each pair",
    etcd: "0, except with a sort by value; 3.4 sets it",
    holdfast: "set",
    why: "etcd 3.7 serves it from its index, which does not contain leases.",
  },
  {
    where: "A transaction with several invalid operations: the error",
    etcd: "that of the first operation; 3.4 checks puts before ranges",
    holdfast: "checks puts before ranges, as 3.4 does",
    why: "The error is a replicated result. Only the rejection itself is compared.",
    excuses: ({ asked, etcd, holdfast }) =>
      asked.method === "Txn" && REJECTED_STEPS.has(etcd.code) && REJECTED_STEPS.has(holdfast.code),
  },
  {
    where: "HashKV at an earlier compact revision",
    etcd: "the hash that it stored at that compaction, even if the revision has been compacted since",
    holdfast: "treated as any other revision",
    why: "etcd 3.7 stores the hashes of its last compactions.",
    excuses: ({ asked, etcd, holdfast }) =>
      asked.method === "HashKV" &&
      etcd.code === "OK" &&
      (holdfast.details === COMPACTED ||
        fieldOf(etcd, "compact_revision") !== fieldOf(holdfast, "compact_revision")),
  },
  {
    where: "A progress request on a stream with a watch cancelled by compaction",
    etcd: "never answered, except by 3.4",
    holdfast: "answered",
    why: "etcd keeps the cancelled watch and treats it as unsynced. Not compared.",
  },
  {
    where: "A progress request while a watch on the stream starts at the next revision",
    etcd: "answered only when that revision exists",
    holdfast: "answered",
    why: "Everything up to the current revision was delivered. Not compared.",
  },
  {
    where: "A compaction passes the last revision of a watch with `progress_notify`",
    etcd: "no message until the next interval",
    holdfast: "a progress notification",
    why: "Otherwise a broken stream could not resume. Not compared.",
  },
  {
    where: "HashKV at the compact revision",
    etcd: "3.4: rejected as compacted",
    holdfast: "answered",
    why: "That revision is readable, in etcd too.",
    excuses: ({ asked, etcd, holdfast }) =>
      asked.method === "HashKV" &&
      etcd.details === COMPACTED &&
      holdfast.code === "OK" &&
      Number(fieldOf(holdfast, "compact_revision")) <= Number(asked.request["revision"]),
  },
  {
    where: "MemberAdd: number of learners",
    etcd: "1",
    holdfast: "4, including new voters still catching up",
    why: "Holdfast has its own limit (docs/reference/limits.md). Not compared.",
  },
  {
    where: "MemberAdd of a second voter before the first new one has started",
    etcd: "rejected: not enough started members",
    holdfast: "accepted",
    why: "A new voter starts as a learner and does not count toward the quorum until it has caught up. Not compared.",
  },
  {
    where: "MemberAdd of a learner while a voter is down",
    etcd: "rejected: unhealthy cluster",
    holdfast: "accepted",
    why: "A learner does not count toward the quorum. Not compared.",
  },
  {
    where: "Auto-compaction if it is not configured",
    etcd: "off",
    holdfast: "periodic, 1 h",
    why: "Otherwise history would grow without limit (decision 15). Not compared.",
  },
  {
    where: "The NOSPACE alarm when the quota is reached",
    etcd: "each member raises it for itself; only `alarm disarm` clears it",
    holdfast:
      "the leader raises it after it has compacted history, and disarms it when there is space again",
    why: "The cluster recovers automatically (decision 16). An alarm that a client raised stays, as in etcd. Not compared.",
  },
  {
    where:
      "A request within the size limit with more than 16,384 messages or 131,072 fields, or 16,384 JSON values",
    etcd: "accepted",
    holdfast: "rejected",
    why: "Decoding it would block all other clients. Not compared.",
  },
  {
    where: "Many concurrent reads with responses over 2 MiB",
    etcd: "all run concurrently",
    holdfast:
      "they queue; after 15 s `too many requests`; a client that takes more than 10 s to read its response loses it if others are waiting",
    why: "A node limits the memory of large responses. Not compared.",
  },
  {
    where: "A put that would exceed the quota",
    etcd: "checked with its size (256 B, key and value); applied, but the client gets an error",
    holdfast: "applied; puts after the next measurement are rejected",
    why: "Holdfast measures the size of the state (decision 16). Not compared.",
  },
  {
    where: "Members with different data",
    etcd: "compared only with `--experimental-corrupt-check-time`",
    holdfast: "always compared; a member that differs from the majority is rebuilt",
    why: "A corrupted replica must not vote (decision 17). Not compared.",
  },
  {
    where: "MemberUpdate with invalid URLs; MemberUpdate of a learner that never started",
    etcd: "3.4: accepted; the process exits",
    holdfast: "rejected: invalid member URLs; accepted",
    why: "3.4 bugs. Not compared.",
  },
  {
    where: "Requests to a learner, except Status and serializable Range",
    etcd: "rejected: rpc not supported for learner",
    holdfast: "served; the learner forwards them to the leader",
    why: "Clients need not know which members vote. Not compared.",
  },
  {
    where: "A unary call that requires a leader, just after its node has lost the leader",
    etcd: "rejected: no leader",
    holdfast: "waits for up to 2.5 election timeouts, unless the node has lost the quorum too",
    why: "An election may end, or another node may still reach the leader. Not compared.",
  },
  {
    where: "Lock or Campaign with a lease that already has a key in the queue",
    etcd: "the key stays as it is, so the first of two such calls removes it when it ends",
    holdfast: "the key is put again and belongs to the last call",
    why: "A client that retries its call on another node must not lose the lock. Not compared.",
  },
  {
    where: "An invalid request without a valid token",
    etcd: "the request error",
    holdfast: "the token error",
    why: "Holdfast authenticates a request before validating it. Not compared.",
  },
  {
    where: "An empty transaction without a user",
    etcd: "runs",
    holdfast: "a missing-user error",
    why: "Every request needs a user. Not compared.",
  },
  {
    where: "A range that ends before its first key",
    etcd: "permitted to some users without a permission for the key",
    holdfast: "needs a permission too, but not always the same one",
    why: "It selects no key. Not compared.",
  },
  {
    where: "RoleGet: permissions for the same key",
    etcd: "in any order",
    holdfast: "ordered by range end",
    why: "Not compared.",
  },
  {
    where: "MemberAdd and MemberRemove within 5 s after the members have connected",
    etcd: "rejected: unhealthy cluster",
    holdfast: "accepted",
    why: "Holdfast checks which members respond now, and a new voter does not count toward the quorum until it has caught up. Not compared.",
  },
  {
    where: "RangeStream with a sort target, but without a sort order",
    etcd: "sorts each chunk separately",
    holdfast: "sorts all pairs; rejects more than one chunk of 1.5 MiB",
    why: "The chunks together must be the response of Range. Not compared.",
  },
  {
    where: "Status and serializable reads immediately after a node crash",
    etcd: "no response until the node has reached a quorum",
    holdfast:
      "`holdfast-etcd` and a single node wait for up to 5 s; otherwise answered, with an older revision until the node has replayed its log",
    why: "The state reaches the disk about a second after the log, and a node without a quorum must be able to say so. No write is lost. Not compared.",
  },
  {
    where: "`/debug/vars`",
    etcd: "the command line, Go's memory, the Raft status",
    holdfast: "`term`, `commit` and `applied` of `raft.status`",
    why: "The page needs no login. Not compared.",
  },
  {
    where: "Tokens",
    etcd: "known to the members that applied the login; 5 minutes",
    holdfast:
      "known to all nodes, also after a restart; 1 hour ([decision 41](../design/decisions/0041-authentication.md))",
    why: "A watch or a call on another member must not fail because of its token. Not compared.",
  },
  {
    where: "Lock and election calls without a permission; `Observe`",
    etcd: "code UNKNOWN; ends without an error",
    holdfast: "PERMISSION_DENIED or INVALID_ARGUMENT with the same text",
    why: "Clients in other languages check the code. Not compared.",
  },
  {
    where: "A watch whose user loses the permission",
    etcd: "continues",
    holdfast: "is cancelled with the rejected-watch message",
    why: "Not compared.",
  },
  {
    where: "An empty password; passwords above 72 bytes; names above 128 bytes",
    etcd: "accepted; rejected; accepted",
    holdfast: "only for a new user, who then needs a certificate; up to 1,024 bytes; rejected",
    why: "Nobody may log in with an empty one. Not compared.",
  },
];

function fieldOf({ response }: WireResponse, name: string): unknown {
  return (response as Readonly<Record<string, unknown>> | undefined)?.[name];
}

/** The fields of a method's response that are not compared. */
export function maskedFields(method: WireMethod): readonly string[] {
  const prefix = `${method}.`;
  return KNOWN_DIFFERENCES.flatMap(({ fields = [] }) => fields)
    .filter((field) => field.startsWith(prefix))
    .map((field) => field.slice(prefix.length));
}

/** Returns the known difference that explains different responses, if there is one. */
export function excuseOf(exchange: Exchange): KnownDifference | undefined {
  return KNOWN_DIFFERENCES.find(({ excuses }) => excuses?.(exchange) === true);
}
