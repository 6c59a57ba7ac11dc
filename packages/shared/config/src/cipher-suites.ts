const TLS_1_3 = /^TLS_(AES_128_GCM_SHA256|AES_256_GCM_SHA384|CHACHA20_POLY1305_SHA256)$/;
const TLS_1_2 = /^TLS_(?:RSA|(ECDHE_(?:RSA|ECDSA)))_WITH_([A-Z0-9_]+)$/;

/**
 * The second half of a suite's name: IANA's, and OpenSSL's. OpenSSL skips 3DES and RC4, which old
 * lists still contain.
 */
const CIPHERS: ReadonlyMap<string, string> = new Map([
  ["AES_128_GCM_SHA256", "AES128-GCM-SHA256"],
  ["AES_256_GCM_SHA384", "AES256-GCM-SHA384"],
  ["AES_128_CBC_SHA256", "AES128-SHA256"],
  ["AES_128_CBC_SHA", "AES128-SHA"],
  ["AES_256_CBC_SHA", "AES256-SHA"],
  ["CHACHA20_POLY1305_SHA256", "CHACHA20-POLY1305"],
  ["CHACHA20_POLY1305", "CHACHA20-POLY1305"],
  ["3DES_EDE_CBC_SHA", "DES-CBC3-SHA"],
  ["RC4_128_SHA", "RC4-SHA"],
]);

/**
 * Returns OpenSSL's name of a cipher suite for IANA's name; `undefined` if the suite is unknown.
 */
export function openSslCipher(suite: string): string | undefined {
  if (TLS_1_3.test(suite)) return suite;
  const [, exchange, rest = ""] = TLS_1_2.exec(suite) ?? [];
  const cipher = CIPHERS.get(rest);
  return cipher && exchange ? `${exchange.replace("_", "-")}-${cipher}` : cipher;
}
