import { RowDecoder } from "./row-decoder.ts";
import { RowEncoder } from "./row-encoder.ts";

/** A reading of the clock on which keys with a TTL have their deadlines (decision 76). */
export interface TtlTime {
  readonly timeMs: number;
  /** How far the TTL clock is ahead of the wall clock. It changes when the wall clock jumps. */
  readonly offsetMs: number;
}

const VERSION = 1;
const BYTES_MAX = 2 + 2 * 8;

export function encodeTtlClock({ timeMs, offsetMs }: TtlTime): Uint8Array {
  return new RowEncoder()
    .begin(BYTES_MAX)
    .byte(VERSION)
    .varint(timeMs)
    .byte(offsetMs < 0 ? 1 : 0)
    .varint(Math.abs(offsetMs))
    .finish();
}

/** @throws CorruptRowError on bytes that {@link encodeTtlClock} never makes */
export function decodeTtlClock(row: Uint8Array): TtlTime {
  const decoder = new RowDecoder(row, "TTL clock").version(VERSION);
  const timeMs = decoder.varint();
  const isNegative = decoder.byte() !== 0;
  const magnitude = decoder.varint();
  return { timeMs, offsetMs: isNegative ? -magnitude : magnitude };
}

/** Where the TTL clock continues after its stored reading, if the wall clock now shows `wallMs`. */
export function resumeTtlClock(stored: TtlTime | undefined, wallMs: number): TtlTime {
  const { timeMs = 0, offsetMs = 0 } = stored ?? {};
  // A wall clock that was set back may be right again. The offset would then expire keys early.
  const kept = wallMs >= timeMs ? Math.min(0, offsetMs) : offsetMs;
  return { timeMs: Math.max(timeMs, wallMs + kept), offsetMs: kept };
}
