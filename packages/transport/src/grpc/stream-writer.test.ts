import { type MemberId, silentLogger } from "@holdfast/base";
import { expect, test } from "vitest";
import type { PeerMessage } from "../interface/peer-messages.ts";
import { decodePeerFrame, peerMessageBytes } from "../peer-codec.ts";
import { type PeerLimits, resolvePeerLimits } from "../peer-limits.ts";
import { newPeerCounters } from "../peer-stats.ts";
import { StreamWriter } from "./stream-writer.ts";

const from = 1 as MemberId;

test("messages that are queued together share a frame", () => {
  const { writer, frames } = writerOf({});

  for (let size = 1; size <= 10; size++) writer.push(forward(size));
  writer.flush();

  expect(frames.map(sizes)).toEqual([[1, 2, 3, 4, 5, 6, 7, 8, 9, 10]]);
});

test("messages that exceed a frame are split in order; a large message gets a frame of its own", () => {
  const { writer, frames } = writerOf({ frameBytesMax: 1_000 });

  for (const size of [300, 300, 300, 2_000, 10]) writer.push(forward(size));
  writer.flush();
  for (let taken = 0; taken < frames.length; taken++) frames[taken]?.taken();

  expect(frames.map(sizes)).toEqual([[300, 300], [300], [2_000], [10]]);
});

test("the number of frames in flight is limited; the next frame follows when the socket accepts one", () => {
  const { writer, frames } = writerOf({ frameBytesMax: 1_000, framesInFlightMax: 2 });
  for (let count = 0; count < 6; count++) {
    writer.push(forward(10));
    writer.flush();
  }

  expect(frames.map(sizes)).toEqual([[10], [10]]);
  frames[0]?.taken();
  expect(frames.map(sizes)).toEqual([[10], [10], [10, 10, 10, 10]]);
});

test("a full queue drops new messages, not queued ones", () => {
  const { writer, frames } = writerOf({ framesInFlightMax: 1, queueMessagesMax: 3 });
  writer.push(forward(1));
  writer.flush();

  const taken = [2, 3, 4, 5, 6].map((size) => writer.push(forward(size)));
  frames[0]?.taken();

  expect(taken).toEqual([true, true, true, false, false]);
  expect(frames.map(sizes)).toEqual([[1], [2, 3, 4]]);
});

test("a queue is limited in bytes as well as in messages", () => {
  const each = peerMessageBytes(forward(1_000));
  const { writer } = writerOf({ framesInFlightMax: 1, queueBytesMax: 2 * each });
  writer.push(forward(1));
  writer.flush();

  expect([1, 2, 3].map(() => writer.push(forward(1_000)))).toEqual([true, true, false]);
});

test("a message that exceeds the frame limit is dropped", () => {
  const { writer } = writerOf({});

  expect(writer.push(forward(12 * 1024 * 1024))).toBe(false);
});

test("a closed writer returns the number of lost messages and accepts no more", () => {
  const { writer, frames } = writerOf({});
  writer.push(forward(1));
  writer.push(forward(2));

  expect(writer.close()).toBe(2);
  writer.flush();

  expect(writer.push(forward(3))).toBe(false);
  expect(frames).toEqual([]);
});

interface Written {
  readonly frame: Uint8Array;
  readonly taken: () => void;
}

function writerOf(given: Partial<PeerLimits>): {
  readonly writer: StreamWriter;
  readonly frames: readonly Written[];
} {
  const frames: Written[] = [];
  const writer = new StreamWriter(
    (parts, taken) => frames.push({ frame: Buffer.concat(parts), taken }),
    newPeerCounters(),
    silentLogger,
    resolvePeerLimits(given),
  );
  return { writer, frames };
}

function forward(size: number): PeerMessage {
  return { kind: "forward", from, batch: new Uint8Array(size) };
}

function sizes({ frame }: Written): readonly number[] {
  return decodePeerFrame(frame).messages.map((message) =>
    message.kind === "forward" ? message.batch.length : 0,
  );
}
