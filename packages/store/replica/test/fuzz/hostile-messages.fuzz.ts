import { below, InvariantViolation, type MemberId, type Random, randomBytes } from "@holdfast/base";
import { editValue, type FuzzTarget, mutateBytes, pick, scenarioTarget } from "@holdfast/base/fuzz";
import { type CommandBatch, encodeBatch, MalformedCommandError } from "@holdfast/protocol/commands";
import { LogRegressedError, NO_MEMBERSHIP } from "@holdfast/raft";
import type { PeerMessage } from "@holdfast/transport/interface";
import { HASHES } from "../../src/corruption-check.ts";
import { RENEW_LEASES } from "../../src/leases/leader-renewals.ts";
import { LEASE_TIMES } from "../../src/leases/ttl-requests.ts";
import { LEADER_REQUEST, type LeaderRequest } from "../../src/membership/leader-request.ts";
import type { Replica } from "../../src/replica.ts";
import { replicaOn } from "../lone-replica.ts";
import { ManualTime } from "../manual-time.ts";
import { MemoryDisk } from "../memory-disk.ts";

const MESSAGES_EACH = 12;
const UNKNOWN_MEMBER = 4_242 as MemberId;
const NUMBERS = [0, 1, 2, 7, 2 ** 31, 2 ** 32, 2 ** 53 - 2, 2 ** 53 - 1];
const STRINGS = ["", "n1", "n1:1", "\0", "x".repeat(5_000)];
/** The time in which a deposed leader leads again, in ms. */
const RECOVERY_MS = 60_000;
const WRITE_TIMEOUT_MS = 10_000;

const OWN = sessionOf(9);
const batch: CommandBatch = {
  session: OWN,
  firstSequence: 1,
  ackedBelow: 1,
  operations: [{ kind: "session-open" }],
};
const encoded = encodeBatch(batch);

function sessionOf(byte: number): Uint8Array {
  return new Uint8Array(16).fill(byte);
}

/**
 * Sends random messages to a replica. They can be encoded, but their contents may be wrong. The
 * replica either stops with one of the expected errors, or leads again and accepts writes.
 */
async function receiveMessages(random: Random): Promise<void> {
  const time = new ManualTime();
  const { replica, network } = await replicaOn(new MemoryDisk(), time);
  let failure: unknown;
  replica.onFailure((error) => {
    failure = error;
  });
  await replica.start(network);
  await time.advance(5_000);
  for (let count = 0; count < MESSAGES_EACH && failure === undefined; count++) {
    const messages = Array.from({ length: 1 + below(random, 3) }, () =>
      messageFor(random, replica),
    );
    replica.events.received(messages);
    await time.advance(below(random, 400));
  }
  await time.advance(RECOVERY_MS);
  if (failure === undefined) await expectToWrite(replica, time);
  else if (!isExpectedStop(failure)) throw failure;
  await time.until(replica.stop());
}

/** Whether a false message of a leader may stop a replica with this error. */
function isExpectedStop(failure: unknown): boolean {
  // A replica cannot skip a committed entry of newer software.
  const isNewer = failure instanceof MalformedCommandError && failure.unknownVersion !== undefined;
  return isNewer || failure instanceof InvariantViolation || failure instanceof LogRegressedError;
}

async function expectToWrite(replica: Replica, time: ManualTime): Promise<void> {
  const call = { deadline: time.now() + WRITE_TIMEOUT_MS };
  const submitted = { bytes: encoded, session: OWN, firstSequence: 1, count: 1 };
  const results = await time.until(replica.submit(submitted, call));
  if (results.length !== 1) throw new Error("a write after the messages got no result");
}

function messageFor(random: Random, replica: Replica): PeerMessage {
  const from =
    below(random, 4) === 0 ? (replica.status().memberId ?? UNKNOWN_MEMBER) : UNKNOWN_MEMBER;
  switch (below(random, 8)) {
    case 0:
      return { kind: "forward", from, batch: mutateBytes(random, [encoded]) };
    case 1: {
      const session = pick(random, [OWN, randomBytes(random, below(random, 20))]);
      const reason = pick(random, ["not-leader", "overloaded", "no-space"] as const);
      return { kind: "forward-rejected", from, session, firstSequence: number(random), reason };
    }
    case 2:
      return { kind: "disk-space", from, hasSpace: below(random, 2) === 0 };
    case 3:
    case 4:
      return {
        kind: "request",
        from,
        id: `${number(random)}`,
        timeoutMs: number(random),
        ...request(random),
      };
    case 5:
      return pick<PeerMessage>(random, [
        {
          kind: "response",
          from,
          id: `${replica.identity().bootId}-${number(random)}`,
          body: request(random).body,
          failure: undefined,
        },
        { kind: "notification", from, ...request(random) },
      ]);
    default:
      return { kind: "raft", message: raftMessage(random, replica, from) };
  }
}

function number(random: Random): number {
  return below(random, 2) === 0 ? pick(random, NUMBERS) : below(random, 12);
}

/** A third of the bodies have one wrong value. */
function request(random: Random): { readonly name: string; readonly body: unknown } {
  const [name, body] = pick<[string, unknown]>(random, [
    [LEADER_REQUEST.name, leaderRequest(random)],
    [RENEW_LEASES.name, { term: number(random), ids: [BigInt(number(random)), -1n] }],
    [LEASE_TIMES.name, [BigInt(number(random)), -1n]],
    [HASHES.name, { id: number(random), index: number(random), revision: number(random) }],
    [pick(random, STRINGS), number(random)],
  ]);
  return { name, body: below(random, 3) === 0 ? edited(random, body) : body };
}

function edited(random: Random, value: unknown): unknown {
  if (value?.constructor !== Object) return editValue(random, value);
  const [key, field] = pick(random, Object.entries(value));
  return { ...value, [key]: edited(random, field) };
}

function leaderRequest(random: Random): LeaderRequest {
  const id = pick(random, [UNKNOWN_MEMBER, (2 ** 53 - 1) as MemberId]);
  if (below(random, 2) === 0) return { kind: "transfer-leadership", to: id };
  const [name, peerAddress, clientAddress] = [
    pick(random, STRINGS),
    pick(random, STRINGS),
    pick(random, STRINGS),
  ];
  const request = pick(random, [
    { kind: "add", name, peerAddress, clientAddress, learner: true },
    { kind: "remove", id },
    { kind: "promote", id },
    { kind: "update", id, peerAddress, clientAddress },
  ] as const);
  return { kind: "change-membership", request };
}

type RaftMessage = Extract<PeerMessage, { readonly kind: "raft" }>["message"];

/** A message of any kind, for this member. It has the fields of all kinds. */
function raftMessage(random: Random, replica: Replica, from: MemberId): RaftMessage {
  const { memberId, term, lastIndex } = replica.status();
  const index = (): number => pick(random, [number(random), lastIndex, lastIndex + 1]);
  const id = () => ({ term: number(random), index: index() });
  const kind = pick(random, RAFT_KINDS);
  const prev = pick(random, [{ term, index: lastIndex }, id()]);
  return {
    kind,
    ...{
      from,
      to: memberId ?? UNKNOWN_MEMBER,
      term: pick(random, [term, term + 1, number(random)]),
    },
    ...{ last: id(), granted: true, transfer: below(random, 2) === 0 },
    ...{ epoch: number(random), round: number(random), prev, commit: index(), floor: index() },
    entries: Array.from({ length: below(random, 3) }, (_, at) => ({
      term: pick(random, [term, number(random)]),
      index: prev.index + 1 + at,
      kind: pick(random, ["noop", "commands", "membership"] as const),
      payload: mutateBytes(random, [encoded]),
    })),
    ...{ match: index(), rejected: index(), hint: id(), id: number(random), index: index() },
    meta: { last: id(), membership: NO_MEMBERSHIP },
  } as unknown as RaftMessage;
}

const RAFT_KINDS: readonly RaftMessage["kind"][] = [
  ...(["pre-vote-request", "pre-vote-response", "vote-request", "vote-response"] as const),
  ...(["append-request", "append-accepted", "append-rejected", "snapshot-offer"] as const),
  ...(["heartbeat-request", "heartbeat-response", "leader-durable", "timeout-now"] as const),
  ...(["read-index-request", "read-index-response"] as const),
];

export const HOSTILE_TARGETS: readonly FuzzTarget[] = [
  scenarioTarget({ name: "hostile-messages", inputCount: 25, runScenario: receiveMessages }),
];
