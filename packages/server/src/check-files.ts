import { existsSync } from "node:fs";
import { fileURLToPath } from "node:url";
import type { ClusterConfig } from "@holdfast/config";
import { JwtTokens } from "./auth/jwt-tokens.ts";
import { NodeCertificates } from "./node-certificates.ts";
import { pinoLogger } from "./telemetry/pino-logger.ts";

/**
 * Reads the certificates and public keys that the configuration names. Returns warnings of certificates that expire soon, and of a
 * missing backup directory.
 *
 * @throws CertificateError, JwtKeysError
 */
export async function checkFiles({ tls, jwt, backup }: ClusterConfig): Promise<readonly string[]> {
  const logger = pinoLogger(() => "silent");
  if (jwt !== undefined) await JwtTokens.open(jwt, { logger });
  const certificates = await NodeCertificates.open(tls, logger);
  certificates.close();
  return [...certificates.warnings(), ...missingDirectory(backup?.target)];
}

function missingDirectory(target: string | undefined): readonly string[] {
  if (target?.startsWith("file:///") !== true) return [];
  const path = fileURLToPath(target);
  if (existsSync(path)) return [];
  return [`the backup directory ${path} does not exist: mount or create it before the node starts`];
}
