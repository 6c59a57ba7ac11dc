import { FILES } from "./generated/files.ts";

export type { LoadSample, NodeReport, ReportedMember } from "./node-report.ts";

/**
 * Returns a file of the console, compressed with gzip; `undefined` if there is none with this name.
 */
export function consoleFile(name: string): Uint8Array | undefined {
  const base64 = Object.hasOwn(FILES, name) ? FILES[name] : undefined;
  return base64 === undefined ? undefined : Uint8Array.fromBase64(base64);
}
