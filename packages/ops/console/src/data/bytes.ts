const DECODER = new TextDecoder("utf-8", { fatal: true, ignoreBOM: true });
/** Control characters other than tabs and line ends: such bytes are no text for people. */
// biome-ignore lint/suspicious/noControlCharactersInRegex: looks for them
const CONTROL = /[\0-\x08\x0b\x0c\x0e-\x1f]/;

export function bytesOf(text: string): Uint8Array {
  return new TextEncoder().encode(text);
}

export function fromBase64(base64 = ""): Uint8Array {
  return Uint8Array.fromBase64(base64);
}

/** Whether `toBase64` can return this text. */
export function isBase64(text: string): boolean {
  return /^([A-Za-z\d+/]{4})*([A-Za-z\d+/]{2}==|[A-Za-z\d+/]{3}=)?$/.test(text);
}

/** Returns the text that the bytes are in UTF-8; `undefined` if they are none. */
export function textOf(bytes: Uint8Array): string | undefined {
  try {
    const text = DECODER.decode(bytes);
    return CONTROL.test(text) ? undefined : text;
  } catch {
    return undefined;
  }
}

/**
 * Returns the text of a value that the editor would save unchanged. A text area removes carriage
 * returns.
 */
export function editableText(value: Uint8Array): string | undefined {
  const text = textOf(value);
  return text?.includes("\r") ? undefined : text;
}

/** Returns a key for people: as text, or with `\xNN` for all bytes that are not ASCII. */
export function keyName(key: Uint8Array): string {
  const hex = (byte: number): string => `\\x${byte.toString(16).padStart(2, "0")}`;
  const character = (byte: number): string =>
    byte >= 0x20 && byte < 0x7f ? String.fromCharCode(byte) : hex(byte);
  return textOf(key) ?? Array.from(key, character).join("");
}

/**
 * The range of all keys with a prefix, as etcd's API writes it: `"\0"` as the end means all keys
 * from the first one on.
 */
export function prefixRange(prefix: Uint8Array): {
  readonly key: string;
  readonly range_end: string;
} {
  const start = prefix.length === 0 ? Uint8Array.of(0) : prefix;
  const last = prefix.findLastIndex((byte) => byte < 0xff);
  const end = prefix.slice(0, last + 1);
  if (last >= 0) end[last] = (prefix[last] ?? 0) + 1;
  return { key: start.toBase64(), range_end: (last < 0 ? Uint8Array.of(0) : end).toBase64() };
}
