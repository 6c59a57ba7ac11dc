/** What a message may contain. */
export interface MessagePackLimits {
  /** The maximum number of nested arrays. */
  readonly depthMax: number;
  /** @default Infinity */
  readonly arraysMax?: number | undefined;
  /** The maximum number of elements of all arrays together. @default Infinity */
  readonly elementsMax?: number | undefined;
  /**
   * Also allows maps, which count as arrays, and strings, floats, nil and `undefined`. @default
   * false
   */
  readonly allowsObjects?: boolean;
}

/**
 * Checks that the bytes from `start` on are one MessagePack value of arrays, byte strings, booleans
 * and integers.
 *
 * The general decoder can then decode them safely: it allocates no memory for missing elements,
 * because no length exceeds the remaining bytes, and nested arrays cannot exhaust its stack.
 *
 * @throws {Error} that names the position
 */
export function checkMessagePack(
  bytes: Uint8Array,
  start: number,
  {
    depthMax,
    arraysMax = Number.POSITIVE_INFINITY,
    elementsMax = Number.POSITIVE_INFINITY,
    allowsObjects = false,
  }: MessagePackLimits,
): void {
  /** How many elements of each outer array are still to come. */
  const open: number[] = [];
  let arrays = 0;
  let allElements = 0;
  let at = start;
  let left = 1;
  while (left > 0) {
    left -= 1;
    const elements = elementCount(bytes, at);
    at = afterToken(bytes, at, allowsObjects);
    if (elements >= 0) {
      arrays += 1;
      allElements += elements;
      if (arrays > arraysMax) throw malformed(at, `more than ${arraysMax} arrays`);
      if (open.length >= depthMax) throw malformed(at, `nested deeper than ${depthMax} arrays`);
      open.push(left);
      left = elements;
    }
    while (left === 0 && open.length > 0) left = open.pop() ?? 0;
  }
  if (at < bytes.length) throw malformed(at, `${bytes.length - at} trailing bytes`);
  if (allElements > elementsMax) throw malformed(at, `more than ${elementsMax} elements`);
}

/** The position after the value that starts at `at`; for an array, that of its first element. */
function afterToken(bytes: Uint8Array, at: number, allowsObjects: boolean): number {
  const next =
    at < bytes.length ? at + tokenBytes(bytes, at, allowsObjects) : Number.POSITIVE_INFINITY;
  if (next > bytes.length) throw malformed(bytes.length, "unexpected end of input");
  return next;
}

/** The number of elements of the array that starts at `at`; -1 if it is not an array. */
export function arrayLength(bytes: Uint8Array, at: number): number {
  const token = bytes[at] ?? 0;
  if (token >= 0x90 && token <= 0x9f) return token & 0x0f;
  if (token === 0xdc) return unsigned(bytes, at + 1, 2);
  if (token === 0xdd) return unsigned(bytes, at + 1, 4);
  return -1;
}

/** Like {@link arrayLength}, but also counts the keys and values of a map. */
function elementCount(bytes: Uint8Array, at: number): number {
  const token = bytes[at] ?? 0;
  if (token >= 0x80 && token <= 0x8f) return 2 * (token & 0x0f);
  return token === 0xde ? 2 * unsigned(bytes, at + 1, 2) : arrayLength(bytes, at);
}

/** The size of the value that starts at `at`; for an array, without its elements. */
function tokenBytes(bytes: Uint8Array, at: number, allowsObjects: boolean): number {
  const token = bytes[at] as number;
  if (token < 0x80 || token >= 0xe0 || (token >= 0x90 && token <= 0x9f)) return 1;
  switch (token) {
    case 0xc2: // false
    case 0xc3: // true
      return 1;
    case 0xc4: // bytes
      return 2 + unsigned(bytes, at + 1, 1);
    case 0xc5:
      return 3 + unsigned(bytes, at + 1, 2);
    case 0xc6:
      return 5 + unsigned(bytes, at + 1, 4);
    case 0xcc: // integers
    case 0xd0:
      return 2;
    case 0xcd:
    case 0xd1:
    case 0xdc: // array
      return 3;
    case 0xce:
    case 0xd2:
    case 0xdd: // array
      return 5;
    case 0xcf:
    case 0xd3:
      return 9;
    default:
      if (allowsObjects) return objectTokenBytes(bytes, at, token);
      throw malformed(at, "unsupported type");
  }
}

function objectTokenBytes(bytes: Uint8Array, at: number, token: number): number {
  if (token === 0xcb) return 9; // float
  if (token <= 0x8f || token === 0xc0) return 1; // short map, nil
  if (token === 0xde) return 3; // map
  if (token <= 0xbf) return 1 + (token & 0x1f); // strings
  if (token === 0xd9) return 2 + unsigned(bytes, at + 1, 1);
  if (token === 0xda) return 3 + unsigned(bytes, at + 1, 2);
  if (token === 0xdb) return 5 + unsigned(bytes, at + 1, 4);
  // msgpackr writes `undefined` as an extension.
  if (token === 0xd4 && unsigned(bytes, at + 1, 2) === 0) return 3;
  throw malformed(at, "unsupported type");
}

function unsigned(bytes: Uint8Array, at: number, length: number): number {
  if (at + length > bytes.length) throw malformed(bytes.length, "unexpected end of input");
  let value = 0;
  for (let offset = 0; offset < length; offset++) {
    value = value * 256 + (bytes[at + offset] as number);
  }
  return value;
}

function malformed(at: number, what: string): Error {
  return new Error(`at byte ${at}: ${what}`);
}
