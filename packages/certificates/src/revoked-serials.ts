import "./create/metadata-polyfill.ts";
import { X509Crl } from "@peculiar/x509";
import { serialOf } from "./tls-rules.ts";

/**
 * Returns the serial numbers in revocation lists, which are given as PEM. Checks neither dates nor signatures.
 *
 * @throws Error if a text is not a revocation list
 */
export function revokedSerials(lists: readonly string[]): ReadonlySet<bigint> {
  const entries = lists.flatMap((list) => new X509Crl(list).entries);
  return new Set(entries.map(({ serialNumber }) => serialOf(serialNumber)));
}
