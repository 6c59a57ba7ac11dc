/** Base64 in the standard or the URL-safe alphabet, without white space. */
const BASE64 = /^[\w+/-]*={0,2}$/;

interface Decoding {
  setFromBase64?:
    | ((text: string) => { readonly read: number; readonly written: number })
    | undefined;
}

/**
 * Loads `@bufbuild/protobuf` so that it decodes base64 with a Buffer.
 *
 * The library looks for `Uint8Array.prototype.setFromBase64` only once, when it is being loaded.
 * Node.js has that function from version 25 on. Without it, the library decodes each character in
 * JavaScript, which takes 15 ms for the largest value.
 */
export async function withFastBase64<Library>(load: () => Promise<Library>): Promise<Library> {
  const prototype = Uint8Array.prototype as Decoding;
  if (prototype.setFromBase64 !== undefined) return load();
  prototype.setFromBase64 = setFromBase64;
  try {
    return await load();
  } finally {
    delete prototype.setFromBase64;
  }
}

/**
 * Decodes a text into the beginning of this array. If this throws, the library decodes the text
 * itself, or rejects it.
 */
function setFromBase64(
  this: unknown,
  text: string,
): { readonly read: number; readonly written: number } {
  const { buffer, byteOffset, byteLength } = this as Uint8Array;
  // A Buffer ignores what is not base64, even a single leftover character at the end.
  const isCut = text.length % 4 === 1 && !text.endsWith("=");
  if (isCut || !BASE64.test(text)) throw new SyntaxError("not plain base64");
  const written = Buffer.from(buffer, byteOffset, byteLength).write(text, "base64");
  return { read: written === byteLength ? text.length : 0, written };
}
