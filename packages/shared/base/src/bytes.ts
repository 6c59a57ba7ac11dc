/**
 * Bytes as a string of the code units 0–255 ("latin1"). Keys have this form because a `Map`
 * compares strings by content, and `<` orders them bytewise.
 */
export type ByteString = string;

/** Methods of Node's Buffer, detected at run time, so that this package needs no Node types. */
interface Latin1Bytes {
  latin1Slice?(start: number, end: number): string;
}
interface BufferLike {
  from(text: string, encoding: "latin1"): Uint8Array;
}

const nodeBuffer = (globalThis as unknown as { readonly Buffer?: BufferLike }).Buffer;
const EMPTY: Uint8Array = new Uint8Array(0);
const latin1Slice = (nodeBuffer as unknown as { readonly prototype?: Latin1Bytes } | undefined)
  ?.prototype?.latin1Slice;

export function emptyBytes(): Uint8Array {
  return EMPTY;
}

export function toByteString(bytes: Uint8Array): ByteString {
  return sliceByteString(bytes, 0, bytes.length);
}

/** Like {@link toByteString} for the bytes `[start, end)`, without creating a view of them. */
export function sliceByteString(bytes: Uint8Array, start: number, end: number): ByteString {
  if (latin1Slice !== undefined) return latin1Slice.call(bytes as Latin1Bytes, start, end);
  let text = "";
  for (const byte of bytes.subarray(start, end)) text += String.fromCharCode(byte);
  return text;
}

export function fromByteString(text: ByteString): Uint8Array {
  if (nodeBuffer !== undefined) return nodeBuffer.from(text, "latin1");
  const bytes = new Uint8Array(text.length);
  for (let at = 0; at < text.length; at++) bytes[at] = text.charCodeAt(at);
  return bytes;
}

/** Compares bytewise: the result is negative, 0 or positive. */
export function compareBytes(a: Uint8Array, b: Uint8Array): number {
  const shared = Math.min(a.length, b.length);
  for (let at = 0; at < shared; at++) {
    const difference = (a[at] ?? 0) - (b[at] ?? 0);
    if (difference !== 0) return difference;
  }
  return a.length - b.length;
}

export function equalBytes(a: Uint8Array, b: Uint8Array): boolean {
  return a.length === b.length && compareBytes(a, b) === 0;
}

/** Decodes UTF-8 for display. Returns invalid input unchanged. */
export function toText(bytes: ByteString): string {
  try {
    // The core has no `TextDecoder`.
    return decodeURIComponent(fromByteString(bytes).toHex().replace(/../g, "%$&"));
  } catch {
    return bytes;
  }
}
