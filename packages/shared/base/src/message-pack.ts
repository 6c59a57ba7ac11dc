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

/** What the first byte of a value says about it. */
interface Format {
  /** The number of further bytes that every such value has. */
  readonly size: number;
  /** Whether those bytes are the length of a string, which follows them. */
  readonly hasString: boolean;
  /** 1 for an array, 2 for a map, otherwise 0. A short one has its length in the first byte. */
  readonly elementsEach: number;
  /** Whether it needs {@link MessagePackLimits.allowsObjects}. */
  readonly isObject: boolean;
}

/** msgpackr writes `undefined` as an extension: this byte, and two zeros. */
const UNDEFINED = 0xd4;
/** The supported formats, by their first byte. */
const FORMATS: readonly (Format | undefined)[] = makeFormats();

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
    const from = at;
    at = afterToken(bytes, at, allowsObjects);
    const format = FORMATS[bytes[from] as number] as Format;
    if (format.elementsEach > 0) {
      const elements = elementCount(bytes, from, format);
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
  const first = bytes[at] ?? 0;
  const format = FORMATS[first];
  const isSupported = format !== undefined && (allowsObjects || !format.isObject);
  if (!isSupported || (first === UNDEFINED && unsigned(bytes, at + 1, 2) !== 0))
    throw malformed(at, "unsupported type");
  const next = at + 1 + format.size + (format.hasString ? unsigned(bytes, at + 1, format.size) : 0);
  if (next > bytes.length) throw malformed(bytes.length, "unexpected end of input");
  return next;
}

/** The number of elements of the array that starts at `at`; -1 if it is not an array. */
export function arrayLength(bytes: Uint8Array, at: number): number {
  const format = FORMATS[bytes[at] ?? 0];
  return format?.elementsEach === 1 ? elementCount(bytes, at, format) : -1;
}

function elementCount(bytes: Uint8Array, at: number, { size, elementsEach }: Format): number {
  return elementsEach * (size === 0 ? (bytes[at] as number) & 0x0f : unsigned(bytes, at + 1, size));
}

function makeFormats(): readonly (Format | undefined)[] {
  const formats = new Array<Format | undefined>(256).fill(undefined);
  /** Defines one format for each size, with consecutive first bytes. */
  const define = (first: number, sizes: readonly number[], traits: Partial<Format> = {}): void => {
    for (const [at, size] of sizes.entries())
      formats[first + at] = { size, hasString: false, elementsEach: 0, isObject: false, ...traits };
  };
  const zeros = (count: number): number[] => new Array<number>(count).fill(0);
  define(0x00, zeros(128)); // small integers
  define(0x80, zeros(16), { elementsEach: 2, isObject: true }); // short maps
  define(0x90, zeros(16), { elementsEach: 1 }); // short arrays
  define(0xa0, [...zeros(32).keys()], { isObject: true }); // short strings
  define(0xc0, [0], { isObject: true }); // nil
  define(0xc2, [0, 0]); // booleans
  define(0xc4, [1, 2, 4], { hasString: true }); // byte strings
  define(0xcb, [8], { isObject: true }); // floats
  define(0xcc, [1, 2, 4, 8, 1, 2, 4, 8]); // unsigned and signed integers
  define(UNDEFINED, [2], { isObject: true });
  define(0xd9, [1, 2, 4], { hasString: true, isObject: true }); // strings
  define(0xdc, [2, 4], { elementsEach: 1 }); // arrays
  define(0xde, [2], { elementsEach: 2, isObject: true }); // maps
  define(0xe0, zeros(32)); // small negative integers
  return formats;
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
