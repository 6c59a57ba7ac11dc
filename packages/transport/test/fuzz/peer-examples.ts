import type { ClusterId, MemberId } from "@holdfast/base";
import type { PeerMessage } from "../../src/interface/peer-messages.ts";

const from = 1_000 as MemberId;
const to = 2_000 as MemberId;
const session = new Uint8Array(16).fill(7);
const link = { from, to, term: 5 } as const;

const GROUP_MESSAGES: readonly PeerMessage[] = [
  {
    kind: "raft",
    message: { kind: "vote-request", ...link, last: { term: 4, index: 9 }, transfer: false },
  },
  {
    kind: "raft",
    message: { kind: "heartbeat-request", ...link, epoch: 2, round: 3, commit: 8, floor: 1 },
  },
  {
    kind: "raft",
    message: {
      kind: "append-request",
      ...{ ...link, epoch: 2, round: 3, prev: { term: 4, index: 9 }, commit: 8, floor: 1 },
      entries: [
        { term: 5, index: 10, kind: "noop", payload: new Uint8Array(0) },
        { term: 5, index: 11, kind: "commands", payload: Uint8Array.of(1, 2, 3) },
        { term: 5, index: 12, kind: "membership", payload: Uint8Array.of(1, 2) },
      ],
    },
  },
  { kind: "forward", from, batch: Uint8Array.of(1, 2, 3) },
  { kind: "forward-rejected", from, session, firstSequence: 9, reason: "not-leader" },
  { kind: "disk-space", from, hasSpace: true },
  {
    kind: "request",
    from,
    id: "b-1",
    name: "n",
    timeoutMs: 5_000,
    body: { a: [7n, -1], b: undefined },
  },
  { kind: "response", from, id: "b-1", body: 5_000_000_000, failure: undefined },
  {
    kind: "response",
    from,
    id: "b-2",
    body: undefined,
    failure: { code: "NO", message: "no", outcome: "unknown", retryable: true },
  },
  { kind: "notification", from, name: "n", body: "ü" },
];

/** At least one message of each kind, alone and inside the message of a keyspace. */
export const PEER_MESSAGES: readonly PeerMessage[] = GROUP_MESSAGES.flatMap((message) => [
  message,
  { kind: "keyspace", from, keyspace: 77 as ClusterId, to, message },
]);
