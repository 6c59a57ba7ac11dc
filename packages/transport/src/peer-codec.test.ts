import type { MemberId } from "@holdfast/base";
import { NO_MEMBERSHIP } from "@holdfast/raft";
import * as fc from "fast-check";
import { describe, expect, test } from "vitest";
import { PEER_MESSAGES } from "../test/fuzz/peer-examples.ts";
import { packPeerData } from "./codec/peer-data.ts";
import { MalformedPeerDataError } from "./codec/peer-fields.ts";
import type { PeerMessage } from "./interface/peer-messages.ts";
import { decodePeerFrame, encodePeerFrame, peerMessageBytes } from "./peer-codec.ts";

const from = 1_000 as MemberId;
const to = 2_000 as MemberId;
const session = Uint8Array.from({ length: 16 }, (_, at) => at);

const golden: readonly PeerMessage[] = [
  {
    kind: "raft",
    message: { kind: "heartbeat-response", from, to, term: 3, epoch: 4, round: 5 },
  },
  { kind: "forward", from, batch: Uint8Array.of(1, 2, 3) },
  { kind: "forward-rejected", from, session, firstSequence: 9, reason: "not-leader" },
  { kind: "forward-rejected", from, session, firstSequence: 300, reason: "overloaded" },
];

const diskSpaces: readonly PeerMessage[] = [
  { kind: "forward-rejected", from, session, firstSequence: 9, reason: "no-space" },
  { kind: "disk-space", from, hasSpace: true },
  { kind: "disk-space", from, hasSpace: false },
];

const requests = PEER_MESSAGES.filter((message) => "body" in message);

test("the encoding of format 1 never changes", () => {
  const bytes = encodePeerFrame({ groupId: 1, messages: golden });

  expect(bytes.toHex()).toBe(
    [
      "01", // format
      "92", // [group, messages]
      "01",
      "94",
      "9201", // raft
      "9609cd03e8cd07d0030405", // heartbeat response: from, to, term, epoch, round
      "9302cd03e8c403010203", // forward: from, batch
      // rejected: from, session, sequence, reason
      "9503cd03e8c410000102030405060708090a0b0c0d0e0f0900",
      "9503cd03e8c410000102030405060708090a0b0c0d0e0fcd012c01",
    ].join(""),
  );
});

test("the encoding of requests, responses and notifications never changes", () => {
  const bytes = encodePeerFrame({ groupId: 1, messages: requests });

  expect(bytes.toHex()).toBe(
    [
      "01920194",
      "9604cd03e8a3622d31a16ecd1388", // request: from, id, name, timeout in ms
      "82a16192d30000000000000007ffa162d40000", // its body
      "9505cd03e8a3622d31cb41f2a05f20000000d40000", // response: from, id, body, no failure
      "9505cd03e8a3622d32d4000094a24e4fa26e6f02c3", // response: from, id, no body, failure
      "9407cd03e8a16ea2c3bc", // notification: from, name, body
    ].join(""),
  );
});

test("the encoding of disk space messages never changes", () => {
  const bytes = encodePeerFrame({ groupId: 1, messages: diskSpaces });

  expect(bytes.toHex()).toBe(
    [
      "01920193",
      // rejected: no space
      "9503cd03e8c410000102030405060708090a0b0c0d0e0f0902",
      "9306cd03e8c3", // disk space: from, whether there is enough
      "9306cd03e8c2",
    ].join(""),
  );
});

test("decoding returns the encoded messages", () => {
  const frame = { groupId: 1, messages: [...golden, ...requests, ...diskSpaces] };

  const read = decodePeerFrame(encodePeerFrame(frame));

  expect(plain(read.messages)).toEqual(plain(frame.messages));
});

test("a message's estimated size is at least its encoded size", () => {
  const huge = Number.MAX_SAFE_INTEGER as MemberId;
  const profiles = Array.from({ length: 7 }, (_, at) => ({
    id: (huge - 7 + at) as MemberId,
    name: "ü".repeat(64),
    storeId: "f".repeat(32) as never,
    peerAddress: "h".repeat(200),
    clientAddress: "h".repeat(200),
  }));
  const ids = profiles.map(({ id }) => id);
  const numbers = { from: huge, to: huge, term: huge, epoch: huge, round: huge };
  const last = { term: huge, index: huge };
  const membership = {
    voters: ids,
    outgoing: ids,
    learners: ids,
    learnersNext: ids,
    promotions: ids.map((learner) => ({ learner, replaces: huge })),
    autoLeave: true,
    clusterVersion: 1,
    profiles,
  };
  const entries = Array.from({ length: 50 }, (_, at) => ({
    term: huge,
    index: at + 1,
    kind: "commands" as const,
    payload: new Uint8Array(at * 1_000),
  }));
  const prev = { term: huge, index: 0 };
  const messages: readonly PeerMessage[] = [
    ...golden,
    ...diskSpaces,
    ...requests,
    { kind: "raft", message: { kind: "snapshot-offer", ...numbers, meta: { last, membership } } },
    {
      kind: "raft",
      message: {
        kind: "append-request",
        ...numbers,
        prev,
        entries,
        commit: huge,
        floor: huge,
      },
    },
    {
      kind: "raft",
      message: { kind: "append-rejected", ...numbers, rejected: huge, hint: last },
    },
  ];

  const light = messages.filter(
    (message) =>
      encodePeerFrame({ groupId: 1, messages: [message] }).length > peerMessageBytes(message),
  );

  expect(light).toEqual([]);
});

describe("an invalid frame is rejected with a reason", () => {
  const body = (value: readonly unknown[]): Uint8Array => Uint8Array.of(1, ...packPeerData(value));

  test.each([
    { what: "an empty frame", bytes: new Uint8Array(0) },
    { what: "another format", bytes: Uint8Array.of(2, 0x92, 1, 0x90) },
    { what: "only a version", bytes: Uint8Array.of(1) },
    { what: "a truncated frame", bytes: body([1, [[2, 5, session]]]).subarray(0, 9) },
    { what: "a number instead of an array", bytes: Uint8Array.of(1, 7) },
    { what: "another group", bytes: body([2, []]) },
    { what: "an unknown kind", bytes: body([1, [[99, 1]]]) },
    { what: "a negative kind", bytes: body([1, [[-1, 1]]]) },
    { what: "a missing field", bytes: body([1, [[2, 5]]]) },
    { what: "text instead of bytes", bytes: body([1, [[2, 5, "x"]]]) },
    { what: "an invalid member id", bytes: body([1, [[2, 0, session]]]) },
    { what: "a long id", bytes: body([1, [[4, 5, "i".repeat(65), "n", 1, 1]]]) },
    { what: "an unknown outcome", bytes: body([1, [[5, 5, "i", 1, ["C", "m", 3, true]]]]) },
    { what: "an unknown reason", bytes: body([1, [[3, 5, session, 1, 3]]]) },
  ])("$what", ({ bytes }) => {
    expect(() => decodePeerFrame(bytes)).toThrow(MalformedPeerDataError);
    expect(() => decodePeerFrame(bytes)).toThrowErrorMatchingSnapshot();
  });

  test("any bytes at all", async () => {
    await fc.assert(
      fc.property(fc.uint8Array({ maxLength: 200 }), fc.boolean(), (bytes, versioned) => {
        if (versioned) bytes[0] = 1;
        try {
          decodePeerFrame(bytes);
        } catch (error) {
          expect(error).toBeInstanceOf(MalformedPeerDataError);
        }
      }),
      { numRuns: 2_000 },
    );
  });

  test("a frame with one changed byte is decoded or rejected", () => {
    const good = encodePeerFrame({
      groupId: 1,
      messages: [
        ...golden,
        {
          kind: "raft",
          message: {
            kind: "snapshot-offer",
            from,
            to,
            term: 1,
            epoch: 1,
            round: 1,
            meta: { last: { term: 1, index: 1 }, membership: NO_MEMBERSHIP },
          },
        },
      ],
    });
    for (let at = 0; at < good.length; at++) {
      for (const flipped of [0x00, 0x7f, 0x80, 0xc1, 0xdd, 0xff]) {
        const bytes = Uint8Array.from(good);
        bytes[at] = flipped;
        try {
          decodePeerFrame(bytes);
        } catch (error) {
          expect(error).toBeInstanceOf(MalformedPeerDataError);
        }
      }
    }
  });
});

/** Converts all byte strings to plain Uint8Arrays. */
function plain(messages: readonly PeerMessage[]): readonly PeerMessage[] {
  return messages.map((message) => {
    if (message.kind === "forward") return { ...message, batch: Uint8Array.from(message.batch) };
    if (message.kind !== "forward-rejected") return message;
    return { ...message, session: Uint8Array.from(message.session) };
  });
}
