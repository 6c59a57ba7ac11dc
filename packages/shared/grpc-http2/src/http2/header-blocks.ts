/** Headers in their order: name, value, name, value. Each character is one byte (Latin-1). */
export type HeaderList = readonly string[];

/**
 * A header of a request. Requests share the fields of the tables, so a reader can store what it
 * knows about a field.
 */
export class HeaderField {
  readonly name: string;
  readonly value: string;
  /** The size in the dynamic table, in bytes (section 4.1). */
  readonly bytes: number;
  /** The field's role in a request; 0 until `RequestReader` has set it. */
  role = 0;

  constructor(name: string, value: string) {
    this.name = name;
    this.value = value;
    this.bytes = name.length + value.length + ENTRY_OVERHEAD_BYTES;
  }
}

/** Added to the size of each entry's name and value (RFC 7541, section 4.1). */
const ENTRY_OVERHEAD_BYTES = 32;

/** The static table (RFC 7541, appendix A). */
const STATIC_TABLE: readonly HeaderField[] = [
  [":authority", ""],
  [":method", "GET"],
  [":method", "POST"],
  [":path", "/"],
  [":path", "/index.html"],
  [":scheme", "http"],
  [":scheme", "https"],
  [":status", "200"],
  [":status", "204"],
  [":status", "206"],
  [":status", "304"],
  [":status", "400"],
  [":status", "404"],
  [":status", "500"],
  ["accept-charset", ""],
  ["accept-encoding", "gzip, deflate"],
  ["accept-language", ""],
  ["accept-ranges", ""],
  ["accept", ""],
  ["access-control-allow-origin", ""],
  ["age", ""],
  ["allow", ""],
  ["authorization", ""],
  ["cache-control", ""],
  ["content-disposition", ""],
  ["content-encoding", ""],
  ["content-language", ""],
  ["content-length", ""],
  ["content-location", ""],
  ["content-range", ""],
  ["content-type", ""],
  ["cookie", ""],
  ["date", ""],
  ["etag", ""],
  ["expect", ""],
  ["expires", ""],
  ["from", ""],
  ["host", ""],
  ["if-match", ""],
  ["if-modified-since", ""],
  ["if-none-match", ""],
  ["if-range", ""],
  ["if-unmodified-since", ""],
  ["last-modified", ""],
  ["link", ""],
  ["location", ""],
  ["max-forwards", ""],
  ["proxy-authenticate", ""],
  ["proxy-authorization", ""],
  ["range", ""],
  ["referer", ""],
  ["refresh", ""],
  ["retry-after", ""],
  ["server", ""],
  ["set-cookie", ""],
  ["strict-transport-security", ""],
  ["transfer-encoding", ""],
  ["user-agent", ""],
  ["vary", ""],
  ["via", ""],
  ["www-authenticate", ""],
].map(([name = "", value = ""]) => new HeaderField(name, value));

/**
 * The lengths of the Huffman codes (RFC 7541, appendix B) for the bytes 0 to 255 and the
 * end-of-string symbol, in bits, as digits of base 36. The code is canonical, so the codes follow
 * from their lengths.
 */
const HUFFMAN_LENGTHS =
  "dnsssssssoussussssssssusssssssss6aacd68baa8b8666555666666678f6cad67777777777777777777777878djde6" +
  "f56565666577666567655677777fbedskmkkmmmnmnnnnnonoomnonnnnlmnmnnomlkmmnnlnmmolmnnllmlnmnnkmmmnmmn" +
  "qqkjmnmpqqqrrqopjlqrrqrollqqsrrrkoklmllnmmppooqnqrqqrrrrrsrrrrrqu";
const END_OF_STRING = 256;

/** Maximum size of the dynamic table, in bytes: the default of SETTINGS_HEADER_TABLE_SIZE. */
const TABLE_BYTES_MAX = 4_096;
/**
 * Maximum size of a request's headers, in bytes, including ENTRY_OVERHEAD_BYTES for each header.
 */
export const HEADER_LIST_BYTES_MAX = 65_536;

/**
 * A header block cannot be decoded. The server must close the connection, because later blocks
 * refer to this one.
 */
export class HeaderBlockError extends Error {}

/**
 * Decodes the header blocks of one connection (RFC 7541). Call it for each block, in the order of
 * arrival.
 */
export class HeaderDecoder {
  /** The newest entry is the last. */
  readonly #entries: HeaderField[] = [];
  #entriesBytes = 0;
  #bytesMax = TABLE_BYTES_MAX;
  #block: Buffer = Buffer.alloc(0);
  #at = 0;

  /** @throws HeaderBlockError */
  decode(block: Buffer): readonly HeaderField[] {
    this.#block = block;
    this.#at = 0;
    const list: HeaderField[] = [];
    let bytes = 0;
    while (this.#at < block.length) {
      const first = block[this.#at] as number;
      if ((first & 0xe0) === 0x20) {
        if (list.length > 0)
          throw new HeaderBlockError("dynamic table size update in the middle of a header block");
        this.#resize(this.#integer(5));
        continue;
      }
      const field = first >= 0x80 ? this.#entry(this.#integer(7)) : this.#literal(first);
      bytes += field.bytes;
      if (bytes > HEADER_LIST_BYTES_MAX) {
        throw new HeaderBlockError(`the headers exceed ${HEADER_LIST_BYTES_MAX} bytes`);
      }
      list.push(field);
    }
    return list;
  }

  #literal(first: number): HeaderField {
    const isIndexed = first >= 0x40;
    const index = this.#integer(isIndexed ? 6 : 4);
    const name = index === 0 ? this.#text() : this.#entry(index).name;
    const field = new HeaderField(name, this.#text());
    if (isIndexed) {
      this.#entries.push(field);
      this.#entriesBytes += field.bytes;
      this.#evict();
    }
    return field;
  }

  #entry(index: number): HeaderField {
    const entry =
      index <= STATIC_TABLE.length
        ? STATIC_TABLE[index - 1]
        : this.#entries[this.#entries.length - (index - STATIC_TABLE.length)];
    if (entry === undefined) throw new HeaderBlockError(`invalid header table index ${index}`);
    return entry;
  }

  #resize(bytesMax: number): void {
    if (bytesMax > TABLE_BYTES_MAX) throw new HeaderBlockError("the header table is too large");
    this.#bytesMax = bytesMax;
    this.#evict();
  }

  #evict(): void {
    while (this.#entriesBytes > this.#bytesMax) {
      const oldest = this.#entries.shift();
      if (oldest === undefined) return;
      this.#entriesBytes -= oldest.bytes;
    }
  }

  #text(): string {
    const isHuffman = this.#byte() >= 0x80;
    const length = this.#integer(7);
    const from = this.#at;
    this.#at += length;
    if (this.#at > this.#block.length)
      throw new HeaderBlockError("string overruns the header block");
    return isHuffman
      ? decodeHuffman(this.#block, from, this.#at)
      : this.#block.toString("latin1", from, this.#at);
  }

  /** Decodes an integer (section 5.1). */
  #integer(prefixBits: number): number {
    const prefixMax = (1 << prefixBits) - 1;
    let value = this.#byte() & prefixMax;
    this.#at++;
    if (value < prefixMax) return value;
    for (let shift = 0; shift <= 21; shift += 7) {
      const byte = this.#byte();
      this.#at++;
      value += (byte & 0x7f) << shift;
      if (byte < 0x80) return value;
    }
    throw new HeaderBlockError("integer overflow");
  }

  #byte(): number {
    const byte = this.#block[this.#at];
    if (byte === undefined) throw new HeaderBlockError("truncated header block");
    return byte;
  }
}

/**
 * Encodes a header block. The headers are literals without indexing, so they need no dynamic table.
 */
export function encodeHeaders(list: HeaderList): Buffer {
  const parts: Buffer[] = [NO_TABLE];
  for (let at = 0; at < list.length; at += 2) {
    parts.push(NOT_INDEXED, encodeText(list[at] ?? ""), encodeText(list[at + 1] ?? ""));
  }
  return Buffer.concat(parts);
}

/**
 * Sets the size of the dynamic table to 0. After the receiver has lowered its
 * SETTINGS_HEADER_TABLE_SIZE, the next block must begin with such an update (RFC 9113, section
 * 4.3.1). Any block may (RFC 7541, section 4.2), so all do, and connections can share them.
 */
const NO_TABLE = Buffer.from([0x20]);
const NOT_INDEXED = Buffer.from([0]);

function encodeText(text: string): Buffer {
  const length: number[] = [];
  let rest = text.length;
  if (rest < 0x7f) length.push(rest);
  else {
    length.push(0x7f);
    for (rest -= 0x7f; rest >= 0x80; rest >>>= 7) length.push((rest & 0x7f) | 0x80);
    length.push(rest);
  }
  return Buffer.concat([Buffer.from(length), Buffer.from(text, "latin1")]);
}

/**
 * Decoding tables, indexed by the next 8 bits. A positive entry is `length << 9 | symbol`: the code
 * ends within these bits. A negative entry `-n` means that the code is longer, and that table `n`
 * decodes the rest of it.
 */
const HUFFMAN_TABLES: readonly Int32Array[] = huffmanTables();

function huffmanTables(): Int32Array[] {
  const tables = [new Int32Array(256)];
  const symbols = [...HUFFMAN_LENGTHS]
    .map((length, symbol) => ({ symbol, length: Number.parseInt(length, 36) }))
    .sort((a, b) => a.length - b.length || a.symbol - b.symbol);
  let code = 0;
  let codeLength = 0;
  for (const { symbol, length } of symbols) {
    code *= 2 ** (length - codeLength);
    codeLength = length;
    let table = tables[0] as Int32Array;
    let left = length;
    for (; left > 8; left -= 8) {
      const byte = Math.floor(code / 2 ** (left - 8)) & 0xff;
      if (table[byte] === 0) {
        table[byte] = -tables.length;
        tables.push(new Int32Array(256));
      }
      table = tables[-(table[byte] as number)] as Int32Array;
    }
    const from = (code << (8 - left)) & 0xff;
    table.fill((left << 9) | symbol, from, from + 2 ** (8 - left));
    code++;
  }
  return tables;
}

/**
 * Space for the longest string of a block; the shortest code has 5 bits. A string that grew
 * character by character would take 32 bytes for each.
 */
const DECODED: Buffer = Buffer.allocUnsafeSlow(Math.ceil((HEADER_LIST_BYTES_MAX * 8) / 5));

function decodeHuffman(block: Buffer, from: number, to: number): string {
  const bytes = block.subarray(from, to);
  const end = 8 * bytes.length;
  let length = 0;
  /** The offset of the current code, in bits. */
  let codeAt = 0;
  /** The offset of the next bits to read. */
  let at = 0;
  let table = HUFFMAN_TABLES[0] as Int32Array;
  while (at < end) {
    const entry = table[eightBits(bytes, at)] as number;
    at += entry < 0 ? 8 : entry >> 9;
    if (entry < 0) {
      table = HUFFMAN_TABLES[-entry] as Int32Array;
      continue;
    }
    if (at > end) break;
    const symbol = entry & 0x1ff;
    if (symbol === END_OF_STRING)
      throw new HeaderBlockError("a string contains the end-of-string symbol");
    DECODED[length++] = symbol;
    codeAt = at;
    table = HUFFMAN_TABLES[0] as Int32Array;
  }
  // The last byte is padded with at most 7 bits, which are all 1 (section 5.2).
  if (end - codeAt >= 8 || (codeAt < end && eightBits(bytes, codeAt) !== 0xff)) {
    throw new HeaderBlockError("a string ends with an incomplete Huffman code");
  }
  return DECODED.toString("latin1", 0, length);
}

/** Returns the 8 bits at an offset. All bits after the last byte are 1. */
function eightBits(bytes: Buffer, at: number): number {
  const [first, second = 0xff] = [bytes[at >> 3] as number, bytes[(at >> 3) + 1]];
  return (((first << 8) | second) >> (8 - (at & 7))) & 0xff;
}
