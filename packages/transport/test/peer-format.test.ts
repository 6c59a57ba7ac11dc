import { readFileSync } from "node:fs";
import { expect, test } from "vitest";
import { decodeMembership, encodeMembership } from "../src/codec/membership-codec.ts";
import { packPeerData, unpackPeerData } from "../src/codec/peer-data.ts";
import { decodeMessage, encodeMessage } from "../src/codec/raft-message-codec.ts";
import { MEMBERSHIP, MESSAGES } from "./peer-examples.ts";

// Never regenerate the golden file of a released format. A new encoding needs a new version and its
// own file.
const golden = readFileSync(new URL("./golden/peer-format-1.txt", import.meta.url), "utf8")
  .trim()
  .split("\n")
  .map((line) => line.split(" ") as [name: string, hex: string]);

test("encodes messages and memberships as in format 1", () => {
  const written = [
    ...MESSAGES.map((message) => [message.kind, packPeerData(encodeMessage(message)).toHex()]),
    ["membership", encodeMembership(MEMBERSHIP).toHex()],
  ];

  expect(written).toEqual(golden);
});

test("decodes format 1", () => {
  const read = golden
    .filter(([name]) => name !== "membership")
    .map(([, hex]) => decodeMessage(unpackPeerData(Uint8Array.fromHex(hex))));
  const membership = golden.find(([name]) => name === "membership")?.[1] ?? "";

  expect(plain(read)).toEqual(plain(MESSAGES));
  expect(decodeMembership(Uint8Array.fromHex(membership))).toEqual(MEMBERSHIP);
});

/** Decoded bytes are Buffers, which equal plain arrays except for their class. */
function plain(value: unknown): unknown {
  if (value instanceof Uint8Array) return value.toHex();
  if (Array.isArray(value)) return value.map(plain);
  if (typeof value !== "object" || value === null) return value;
  return Object.fromEntries(Object.entries(value).map(([name, field]) => [name, plain(field)]));
}
