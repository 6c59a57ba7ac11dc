import { readFileSync } from "node:fs";
import { fromHex, type MemberId, toHex } from "@holdfast/base";
import { expect, test } from "vitest";
import { decodeMembership, encodeMembership } from "../src/codec/membership-codec.ts";
import { unpackPeerData } from "../src/codec/peer-data-reader.ts";
import { packPeerData } from "../src/codec/peer-data-writer.ts";
import { decodeMessage, encodeMessage } from "../src/codec/raft-message-codec.ts";
import { A, B, LEADER_DURABLE, MEMBERSHIP, MESSAGES } from "./peer-examples.ts";

// Never regenerate the golden file of a released format. A new encoding needs a new version and its
// own file.
const golden = readFileSync(new URL("./golden/peer-format-1.txt", import.meta.url), "utf8")
  .trim()
  .split("\n")
  .map((line) => line.split(" ") as [name: string, hex: string]);

const golden2 = readFileSync(
  new URL("./golden/membership-format-2.txt", import.meta.url),
  "utf8",
).trim();

const golden3 = readFileSync(
  new URL("./golden/membership-format-3.txt", import.meta.url),
  "utf8",
).trim();

const golden10 = readFileSync(
  new URL("./golden/leader-durable.txt", import.meta.url),
  "utf8",
).trim();

test("encodes messages and memberships as in format 1", () => {
  const written = [
    ...MESSAGES.map((message) => [message.kind, toHex(packPeerData(encodeMessage(message)))]),
    ["membership", toHex(encodeMembership(MEMBERSHIP))],
  ];

  expect(written).toEqual(golden);
});

test("decodes format 1", () => {
  const read = golden
    .filter(([name]) => name !== "membership")
    .map(([, hex]) => decodeMessage(unpackPeerData(fromHex(hex) as Uint8Array)));
  const membership = golden.find(([name]) => name === "membership")?.[1] ?? "";

  expect(plain(read)).toEqual(plain(MESSAGES));
  expect(decodeMembership(fromHex(membership) as Uint8Array)).toEqual(MEMBERSHIP);
});

test("encodes and decodes the message of cluster version 10", () => {
  const hex = toHex(packPeerData(encodeMessage(LEADER_DURABLE)));

  expect(hex).toBe(golden10);
  expect(decodeMessage(unpackPeerData(fromHex(golden10) as Uint8Array))).toEqual(LEADER_DURABLE);
});

test("a membership with promotions has format 2", () => {
  const promoting = {
    ...MEMBERSHIP,
    promotions: [
      { learner: 9 as MemberId, replaces: B },
      { learner: A, replaces: undefined },
    ],
  };

  const written = encodeMembership(promoting);

  expect(toHex(written)).toBe(golden2);
  expect(decodeMembership(written)).toEqual(promoting);
});

test("a membership with a cluster version has format 3", () => {
  const versioned = { ...MEMBERSHIP, clusterVersion: 6 };

  const written = encodeMembership(versioned);

  expect(toHex(written)).toBe(golden3);
  expect(decodeMembership(written)).toEqual(versioned);
});

test("a membership with paused healing has format 4, and otherwise the bytes of format 3", () => {
  const paused = { ...MEMBERSHIP, clusterVersion: 6, healingPaused: true } as const;

  const written = encodeMembership(paused);

  expect(toHex(written)).toBe(`04${golden3.slice(2)}`);
  expect(decodeMembership(written)).toEqual(paused);
});

/** Decoded bytes are Buffers, which equal plain arrays except for their class. */
function plain(value: unknown): unknown {
  if (value instanceof Uint8Array) return toHex(value);
  if (Array.isArray(value)) return value.map(plain);
  if (typeof value !== "object" || value === null) return value;
  return Object.fromEntries(Object.entries(value).map(([name, field]) => [name, plain(field)]));
}
