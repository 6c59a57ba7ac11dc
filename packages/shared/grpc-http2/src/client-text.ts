/** The part of a client's text that an error or a log line repeats, in characters. */
const EXCERPT_CHARACTERS_MAX = 200;

/**
 * Returns the beginning of a text from a client, with escapes for control characters. Never pass
 * credentials.
 */
export function excerpt(text: string, charactersMax: number = EXCERPT_CHARACTERS_MAX): string {
  const shown = text
    .slice(0, charactersMax)
    .replace(/[\p{Cc}\p{Cf}\p{Zl}\p{Zp}]/gu, (one) => `\\u{${one.codePointAt(0)?.toString(16)}}`);
  const isWhole = Math.max(text.length, shown.length) <= charactersMax;
  return isWhole ? shown : `${shown.slice(0, charactersMax)}…`;
}

/**
 * Whether gRPC allows a header as metadata. Check this first: grpc-js prints or throws the whole
 * value of other headers.
 */
export function isMetadata(name: string, value: string): boolean {
  return /^[0-9a-z_.-]+$/.test(name) && /^[ -~]*$/.test(value);
}
