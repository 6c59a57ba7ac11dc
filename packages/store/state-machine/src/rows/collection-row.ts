import { type ByteString, fromByteString, type Revision, toByteString } from "@holdfast/base";
import { CorruptRowError, RowDecoder } from "./row-decoder.ts";
import type { RowEncoder } from "./row-encoder.ts";

/**
 * The progress of the garbage collection after compactions. It is not replicated, because each
 * member collects at its own pace.
 */
export interface CollectionState {
  /** All garbage of compactions up to this revision is removed; -1 before the first collection. */
  readonly collected: Revision;
  /** `history` finds the garbage, `blocks` removes it. */
  readonly phase: "idle" | "history" | "blocks";
  /** The compaction whose garbage is being removed; equal to `collected` while idle. */
  readonly target: Revision;
  /** The next row to read; empty while idle. */
  readonly resume: ByteString;
}

export const NOTHING_COLLECTED: CollectionState = Object.freeze({
  collected: -1,
  phase: "idle",
  target: -1,
  resume: "",
});

const VERSION = 1;
const PHASES: readonly CollectionState["phase"][] = ["idle", "history", "blocks"];
const HEADER_BYTES_MAX = 2 + 2 * 8;

export function encodeCollection(encoder: RowEncoder, state: CollectionState): Uint8Array {
  const resume = fromByteString(state.resume);
  return encoder
    .begin(HEADER_BYTES_MAX + resume.length)
    .byte(VERSION)
    .byte(PHASES.indexOf(state.phase))
    .varint(state.collected + 1)
    .varint(state.target + 1)
    .raw(resume)
    .finish();
}

/** @throws CorruptRowError on bytes that {@link encodeCollection} never makes */
export function decodeCollection(row: Uint8Array): CollectionState {
  const decoder = new RowDecoder(row, "collection").version(VERSION);
  const phase = PHASES[decoder.byte()];
  if (phase === undefined) throw new CorruptRowError("a collection row has an unknown phase");
  return {
    phase,
    collected: decoder.varint() - 1,
    target: decoder.varint() - 1,
    resume: toByteString(decoder.rest()),
  };
}
