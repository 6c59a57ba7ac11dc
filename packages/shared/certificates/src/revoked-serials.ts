const SEQUENCE = 0x30;
const INTEGER = 0x02;
/**
 * The tags in a list's content (RFC 5280, section 5.1): version, algorithm, issuer, dates, entries,
 * extensions.
 */
const CONTENT_TAGS = /^(02)?3030(1[78]){1,2}(30)?(a0)?$/;

export const NOT_A_LIST = "crlFile does not contain valid revocation lists";

interface DerValue {
  readonly tag: number;
  readonly bytes: Buffer;
}

/**
 * Returns the serial numbers in a revocation list, which is given as DER. Checks neither its dates
 * nor its signature.
 *
 * @throws Error for every byte that does not fit, because a skipped entry would admit a revoked
 * certificate
 */
export function revokedSerials(der: Buffer): readonly bigint[] {
  const [list, ...others] = valuesIn({ tag: SEQUENCE, bytes: der });
  const content = valuesIn(valuesIn(list)[0]);
  const tags = Buffer.from(content.map(({ tag }) => tag)).toString("hex");
  if (others.length > 0 || !CONTENT_TAGS.test(tags)) throw new Error(NOT_A_LIST);
  const [, , entries] = content.filter(({ tag }) => tag === SEQUENCE);
  return (entries === undefined ? [] : valuesIn(entries)).map((entry) => {
    const [serial] = valuesIn(entry);
    if (serial?.tag !== INTEGER) throw new Error(NOT_A_LIST);
    return BigInt.asIntN(8 * serial.bytes.length, serialOf(serial.bytes.toString("hex")));
  });
}

/** Reads a serial number as Node.js prints it. Some CAs issue negative ones. */
export function serialOf(hex: string): bigint {
  return hex.startsWith("-") ? -serialOf(hex.slice(1)) : BigInt(`0x0${hex}`);
}

function valuesIn(sequence: DerValue | undefined): readonly DerValue[] {
  if (sequence?.tag !== SEQUENCE) throw new Error(NOT_A_LIST);
  const values: DerValue[] = [];
  for (let rest = sequence.bytes; rest.length > 0;) {
    // The second byte is the length, or from 128 on tells how many bytes the length has.
    const [tag = 0, first = 0] = rest;
    const start = 2 + Math.max(0, first - 128);
    const length =
      first < 128 ? first : rest.subarray(2, start).reduce((sum, byte) => 256 * sum + byte, 0);
    if (first === 128 || start + length > rest.length) throw new Error(NOT_A_LIST);
    values.push({ tag, bytes: rest.subarray(start, start + length) });
    rest = rest.subarray(start + length);
  }
  return values;
}
