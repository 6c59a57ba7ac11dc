import type { ByteString } from "@holdfast/base";
import type { ValuePointer } from "./value-pointer.ts";

/** The key's length and its bytes. A block key fits; longer keys are not cached. */
const KEY_WORDS = 6;
const SLOT_WORDS = KEY_WORDS + 7;
const WAYS = 4;
const SET_WORDS = WAYS * SLOT_WORDS;
const MISSING = -1;

const KEY = new Uint32Array(KEY_WORDS);
const KEY_BYTES = new Uint8Array(KEY.buffer);

/**
 * The latest pointers of recently written or read rows, so that a value costs one read instead of
 * two (decision 84). A set-associative table in one buffer, which grows with the live pointers.
 */
export class PointerCache {
  /** Increases with each batch. A snapshot may use the cache only at its own version. */
  version = 0;
  readonly #bytesMax: number;
  #words = new Uint32Array(SET_WORDS);
  #count = 0;
  #evictions = 0;
  #isInBatch = false;

  constructor(bytesMax: number) {
    this.#bytesMax = bytesMax;
  }

  get(key: ByteString): ValuePointer | undefined {
    const slot = loadKey(key) ? this.#find() : MISSING;
    if (slot === MISSING) return undefined;
    const [words, at] = [this.#words, slot + KEY_WORDS];
    return {
      file: words[at] as number,
      offset: words[at + 1] as number,
      recordBytes: words[at + 2] as number,
      crc: words[at + 3] as number,
      start: words[at + 4] as number,
      valueBytes: words[at + 5] as number,
      liveBytes: words[at + 6] as number,
    };
  }

  /** Has no effect during a batch, which may replace the pointer. */
  set(key: ByteString, pointer: ValuePointer): void {
    if (this.#isInBatch || !loadKey(key)) return;
    const found = this.#find();
    const slot = found === MISSING ? this.#claim(KEY, 0) : found;
    const { file, offset, recordBytes, crc, start, valueBytes, liveBytes } = pointer;
    this.#words.set(KEY, slot);
    this.#words.set(
      [file, offset, recordBytes, crc, start, valueBytes, liveBytes],
      slot + KEY_WORDS,
    );
    const isHalfFull = 2 * this.#count * SLOT_WORDS > this.#words.length;
    if (isHalfFull && 2 * this.#words.byteLength <= this.#bytesMax) this.#grow();
  }

  /** Call this for each key of a batch before it is written, and {@link endBatch} afterwards. */
  invalidate(key: ByteString): void {
    this.#isInBatch = true;
    const slot = loadKey(key) ? this.#find() : MISSING;
    if (slot === MISSING) return;
    this.#words[slot] = 0;
    this.#count--;
  }

  endBatch(): void {
    this.#isInBatch = false;
    this.version++;
  }

  /** The slot of {@link KEY}. */
  #find(): number {
    const first = this.#setOf(KEY, 0);
    for (let slot = first; slot < first + SET_WORDS; slot += SLOT_WORDS) {
      let word = 0;
      while (word < KEY_WORDS && this.#words[slot + word] === KEY[word]) word++;
      if (word === KEY_WORDS) return slot;
    }
    return MISSING;
  }

  /** A free slot for the key at `source[at]`, or else one to overwrite. */
  #claim(source: Uint32Array, at: number): number {
    const first = this.#setOf(source, at);
    for (let slot = first; slot < first + SET_WORDS; slot += SLOT_WORDS) {
      if (this.#words[slot] !== 0) continue;
      this.#count++;
      return slot;
    }
    return first + SLOT_WORDS * (this.#evictions++ % WAYS);
  }

  #setOf(source: Uint32Array, at: number): number {
    let hash = 0;
    for (let word = at; word < at + KEY_WORDS; word++) {
      hash = Math.imul(hash ^ (source[word] as number), 0x9e37_79b1);
      hash ^= hash >>> 15;
    }
    return SET_WORDS * (hash & (this.#words.length / SET_WORDS - 1));
  }

  #grow(): void {
    const old = this.#words;
    this.#words = new Uint32Array(2 * old.length);
    this.#count = 0;
    for (let from = 0; from < old.length; from += SLOT_WORDS) {
      if (old[from] === 0) continue;
      const to = this.#claim(old, from);
      for (let word = 0; word < SLOT_WORDS; word++)
        this.#words[to + word] = old[from + word] as number;
    }
  }
}

/** Copies a key to {@link KEY}, whose first word is then never 0. Returns whether it fits. */
function loadKey(key: ByteString): boolean {
  const { length } = key;
  if (length >= KEY_BYTES.length) return false;
  KEY_BYTES[0] = length + 1;
  for (let at = 1; at < KEY_BYTES.length; at++)
    KEY_BYTES[at] = at <= length ? key.charCodeAt(at - 1) : 0;
  return true;
}
