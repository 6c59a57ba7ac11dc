import { FIRST_GROUP, type LogIndex, type Row } from "@holdfast/base";
import { RowDecoder, rowLayout } from "@holdfast/state-machine";

const LAYOUT = rowLayout(FIRST_GROUP);
const GROUP = LAYOUT.metaKey.slice(0, 2);
/** Releases use this kind for users and roles. */
const SESSIONS_END_KEY = `${GROUP}\x08`;
/** Releases use this kind for the replicated limits. */
const AUTH_PREFIX = `${GROUP}\x09`;
const STATE_FORMAT_MAX = 6;
/** Below state format 4, a meta row lacks the last 8 bytes. */
const META_BYTES = 46;

/** Converts the rows of a development build, in the order of their keys, and keeps that order. */
export class RowConverter {
  /** Session openings that were proposed before this entry are rejected. */
  sessionsEnd: LogIndex = 0;

  /** @throws CorruptRowError */
  convert(rows: readonly Row[]): readonly Row[] {
    return rows.flatMap((row) => this.#convert(row) ?? []);
  }

  #convert(row: Row): Row | undefined {
    const { key, value } = row;
    if (key === LAYOUT.metaKey) return { key, value: convertMeta(value) };
    if (key.startsWith(LAYOUT.answersPrefix)) return { key, value: inFirstVersion(value) };
    if (key.startsWith(AUTH_PREFIX))
      return { key: LAYOUT.authPrefix + key.slice(AUTH_PREFIX.length), value };
    if (key !== SESSIONS_END_KEY) return row;
    this.sessionsEnd = new RowDecoder(value, "sessions-end").version(1).varint();
    return undefined;
  }
}

/**
 * Relabels a message of the command format. Its versions 2 to 9 only added operations and results,
 * and version 1 of the releases has all of them.
 */
export function inFirstVersion(message: Uint8Array): Uint8Array {
  return Buffer.concat([Uint8Array.of(1), message.subarray(1)]);
}

/** Each state format only added kinds of rows, and format 1 of the releases has all of them. */
function convertMeta(row: Uint8Array): Uint8Array {
  const format = new RowDecoder(row, "meta").version(1).byte();
  if (format > STATE_FORMAT_MAX) return row;
  const converted = Buffer.concat([row], META_BYTES);
  converted[1] = 1;
  return converted;
}
